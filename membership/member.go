package membership

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// Status is what gossip believes of a member.
type Status string

const (
	StatusAlive  Status = "alive"
	StatusFailed Status = "failed" // does not answer; its processes may well run
	StatusLeft   Status = "left"   // said good-bye
	// StatusReplaced is a failed or left member whose place a live one has taken, as a
	// machine does after its disk was wiped; see succeeds.
	StatusReplaced Status = "replaced"
)

// Attributes are what a node announces about itself. Labels are not among them: what
// gossip carries of a node is small, and theirs is in the replicated state. The short
// key "l" was theirs.
type Attributes struct {
	HTTPAddr        string `json:"h,omitempty"` // ip:port that peers dial
	RaftAddr        string `json:"r,omitempty"` // ip:port that peers dial
	Region          string `json:"g,omitempty"`
	Zone            string `json:"z,omitempty"`
	Capacity        int    `json:"c,omitempty"`
	Version         string `json:"v,omitempty"` // release of the binary
	FormatVersion   int    `json:"f,omitempty"` // highest log format it knows
	BootstrapExpect int    `json:"e,omitempty"` // 0: never founds a cluster
	Bootstrapped    bool   `json:"b,omitempty"` // has Raft state
	BootstrapView   string `json:"w,omitempty"` // see DecideBootstrap
	// Cluster is the UUID of the node's cluster, once that has one. Members of two clusters
	// keep away from each other.
	Cluster string `json:"-"`
}

// Member is one node as this node sees it. It is a copy: change it freely.
type Member struct {
	ID          string // UUID
	Name        string
	Incarnation uint64
	Addr        string // gossip ip:port
	Attributes
	Status Status
	Since  time.Time // when this node noticed the status, by its own clock
	Seen   time.Time // when the member came: when this node first heard of it, or sooner by its own word
	// Noticed is when this node first heard of the member, by its own clock.
	Noticed time.Time
	// LastHeard is set for a member that is not alive. It is the last time at which this node knew it to be running,
	// or the zero time if that is unknown.
	LastHeard time.Time
}

// samePlace reports whether two identities claim one place in the cluster.
func samePlace(a, b Member) bool {
	return a.ID != b.ID && (a.Name == b.Name || sameRaft(a, b))
}

func sameRaft(a, b Member) bool { return a.RaftAddr != "" && a.RaftAddr == b.RaftAddr }

// coexistence is how long two members may both count as alive before the newer one is
// a rival and no successor: a failure is noticed within this time.
const coexistence = 15 * time.Second

// succeeds reports whether a live member has taken the place of one that is gone: it
// runs at its address, or has its name and came when the other went. One that was there
// before wanted a name that was taken, and does not get it because its owner reboots.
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

// cameAfter reports whether a member came once another one had gone, as far as that can be
// told.
func cameAfter(heir Member, gone time.Time) bool { return heir.Seen.Add(coexistence).After(gone) }

func sortMembers(members []Member) {
	slices.SortFunc(members, func(a, b Member) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
}

// markReplaced changes the status of those whose place a live member has taken.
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
	Members []Member // by ID
}

// conflicts expects sorted members. Two live members at one gossip address are
// no conflict: one process holds the address, so the other is a dead identity
// that the failure detector has not caught up with.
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
