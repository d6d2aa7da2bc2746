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
	HTTPAddr        string `json:"h,omitempty"` // ip:port that peers dial
	RaftAddr        string `json:"r,omitempty"` // ip:port that peers dial
	Region          string `json:"g,omitempty"`
	Zone            string `json:"z,omitempty"`
	Capacity        int    `json:"c,omitempty"`
	Version         string `json:"v,omitempty"` // release of the binary
	FormatVersion   int    `json:"f,omitempty"` // the highest log format that the node supports
	BootstrapExpect int    `json:"e,omitempty"` // 0 if the node never creates a cluster
	Bootstrapped    bool   `json:"b,omitempty"` // the node has Raft state
	BootstrapView   string `json:"w,omitempty"` // see DecideBootstrap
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
	Seen   time.Time // the earlier of Noticed and the start time that the member announced
	// Noticed is when this node first heard of the member, by its own clock.
	Noticed time.Time
	// LastHeard is set for a member that is not alive. It is the last time at which this node knew it to be running,
	// or the zero time if that is unknown.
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

// succeeds reports whether the live member heir replaces the member gone. That is so if heir has its Raft address, or
// has its name and either has its gossip address or appeared after it went away. A member that ran at the same time as
// the owner of its name does not get the name just because the owner reboots.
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

// cameAfter reports whether heir appeared after the time gone, allowing for the delay in detecting a failure.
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

// conflicts returns the name conflicts among members, which must be sorted. Two live members at the same gossip address do
// not conflict. Only one process can hold the address, so the other identity is dead but not yet detected as failed.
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
