package membership

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// Status is the state of a member according to gossip.
type Status string

const (
	StatusAlive  Status = "alive"
	StatusFailed Status = "failed" // does not respond, but its processes may still be running
	StatusLeft   Status = "left"   // announced that it was leaving
	// StatusReplaced means that the member failed or left, and a live member has taken its name or address, for example
	// after a disk was wiped. See succeeds.
	StatusReplaced Status = "replaced"
)

// Attributes are the properties that a node announces through gossip. Labels are in the replicated state instead,
// because gossip metadata is small. The JSON key "l" was formerly used for labels.
type Attributes struct {
	HTTPAddr        string `json:"h,omitempty"` // the ip:port of the node's HTTP API
	RaftAddr        string `json:"r,omitempty"` // the ip:port of the node's Raft listener
	Region          string `json:"g,omitempty"`
	Zone            string `json:"z,omitempty"`
	Capacity        int    `json:"c,omitempty"`
	Version         string `json:"v,omitempty"` // the version of rota that the node runs
	FormatVersion   int    `json:"f,omitempty"` // the highest log format that the node supports
	BootstrapExpect int    `json:"e,omitempty"` // the value of --bootstrap-expect; 0 if the node only joins
	Bootstrapped    bool   `json:"b,omitempty"` // the node has Raft state
	BootstrapView   string `json:"w,omitempty"` // hash of the members it would create a cluster with
	// Cluster is the UUID of the node's cluster, or empty if it has none yet. Nodes ignore the members of other clusters.
	Cluster string `json:"-"`
}

// Member is this node's view of one node. It is a copy, which the caller may modify.
type Member struct {
	ID          string // UUID
	Name        string
	Incarnation uint64
	Addr        string // gossip ip:port
	Attributes
	Status Status
	Since  time.Time // when this node noticed the current status, by the local clock
	Seen   time.Time // when the member first appeared: the earlier of Noticed and its announced start time
	// Noticed is when this node first heard of the member, by its own clock.
	Noticed time.Time
	// LastHeard is when a failed or departed member was last known to be running, or the zero time if that is unknown.
	LastHeard time.Time
}

// samePlace reports whether two different identities have the same name or Raft address.
func samePlace(a, b Member) bool {
	return a.ID != b.ID && (a.Name == b.Name || sameRaft(a, b))
}

func sameRaft(a, b Member) bool { return a.RaftAddr != "" && a.RaftAddr == b.RaftAddr }

// coexistence is the longest time that gossip needs to detect a failure. If two members with the same name both appear
// alive for longer, the newer member is a duplicate and not a replacement.
const coexistence = 15 * time.Second

// succeeds reports whether a live member (heir) replaces a failed or departed one (gone). It does if it has the same
// Raft address. With only the same name, it must have the same gossip address or have appeared after the old member
// went away. So a duplicate that was already running cannot take the name while its owner reboots.
func succeeds(heir, gone Member) bool {
	switch {
	case !samePlace(heir, gone):
		return false
	case sameRaft(heir, gone) || heir.Addr == gone.Addr:
		return true
	}
	ranTogether := gone.LastHeard.After(heir.Noticed)
	return !ranTogether && cameAfter(heir, gone.Since)
}

// cameAfter reports whether a member first appeared after the given time, with a tolerance for slow failure detection.
func cameAfter(heir Member, gone time.Time) bool { return heir.Seen.Add(coexistence).After(gone) }

func sortMembers(members []Member) {
	slices.SortFunc(members, func(a, b Member) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
}

// markReplaced sets StatusReplaced on each failed or departed member that a live member has replaced.
func markReplaced(members []Member) {
	for i := range members {
		if members[i].Status == StatusAlive {
			continue
		}
		taken := slices.ContainsFunc(members, func(other Member) bool {
			return other.Status == StatusAlive && succeeds(other, members[i])
		})
		if taken {
			members[i].Status = StatusReplaced
		}
	}
}

// Conflict is a name that several live nodes claim.
type Conflict struct {
	Name    string
	Members []Member // sorted by ID
}

// conflicts returns the name conflicts in a sorted member list. Two live members at the same gossip address do not
// conflict: only one process can hold the address, so one of them is dead but not yet detected as failed.
func conflicts(members []Member) []Conflict {
	var found []Conflict
	byName := make(map[string][]Member)
	for _, m := range members {
		if m.Status == StatusAlive {
			byName[m.Name] = append(byName[m.Name], m)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		same := byName[name]
		elsewhere := func(m Member) bool { return m.Addr != same[0].Addr }
		if slices.ContainsFunc(same, elsewhere) {
			found = append(found, Conflict{Name: name, Members: same})
		}
	}
	return found
}
