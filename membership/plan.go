package membership

import (
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

type changeKind string

const (
	removeServer  changeKind = "remove"
	addNonvoter   changeKind = "add as non-voter"
	changeAddress changeKind = "change the address of"
)

// change is one step that brings the Raft configuration closer to the member list.
type change struct {
	kind   changeKind
	server raft.Server // for changeAddress, this holds the new address
	reason string
}

// planInput holds the inputs of nextChange.
type planInput struct {
	local   raft.ServerID
	servers []raft.Server
	members []Member // sorted by name, then by ID
	// unseen maps each server that gossip does not know to the time at which the leader first noticed that.
	unseen          map[raft.ServerID]time.Time
	now             time.Time
	removeDeadAfter time.Duration
	minVoters       int
	// given reports whether a server was deliberately removed from the cluster. It may be nil.
	given func(raft.ServerID) bool
	// minFormat is the log format that a new member must support.
	minFormat int
	// nameOf returns the name of a server that is unknown to gossip. It may be nil.
	nameOf func(raft.ServerID) string
	// silence returns how long a server has certainly gone without responding to Raft requests.
	silence func(raft.ServerID) time.Duration
}

// nextChange returns the most urgent change, or false if none is needed. Each change is planned from the configuration
// that the previous change produced, so the rules about majorities hold after every step.
//
// Removals come first, so that a machine's old identity is removed before its new identity is added. Address changes
// come next, and new members come last, always as non-voters.
func nextChange(in planInput) (change, bool) {
	for _, s := range in.servers {
		if c, ok := in.removal(s); ok {
			return c, true
		}
	}
	for _, s := range in.servers {
		if c, ok := in.move(s); ok {
			return c, true
		}
	}
	for _, s := range in.servers {
		if c, ok := in.makeWay(s); ok {
			return c, true
		}
	}
	for _, m := range in.members {
		if c, ok := in.addition(m); ok {
			return c, true
		}
	}
	return change{}, false
}

func (in planInput) removal(s raft.Server) (change, bool) {
	if s.ID == in.local {
		return change{}, false
	}
	reason, gone := in.goneForGood(s)
	if !gone {
		if reason, gone = in.longDead(s); !gone || !in.spare(s) && !in.hasHeir(s) {
			return change{}, false
		}
	}
	if !in.majorityWithout(s) {
		return change{}, false
	}
	return change{kind: removeServer, server: s, reason: reason}, true
}

// goneForGood reports whether a server has left, was deliberately removed, or was replaced, and gives the reason.
func (in planInput) goneForGood(s raft.Server) (reason string, gone bool) {
	m, known := in.member(s.ID)
	switch {
	case known && m.Status == StatusAlive:
		return "", false
	case in.given != nil && in.given(s.ID):
		return "it was deliberately removed from the cluster", true
	case known && m.Status == StatusLeft:
		return "it left", true
	case in.responds(s.ID):
		return "", false
	case known && m.Status == StatusReplaced && in.hasNewHeir(m):
		return "it was replaced by a node with a new identity", true
	}
	for _, other := range in.members {
		if other.Status == StatusAlive && !in.configured(other.ID) && raft.ServerAddress(other.RaftAddr) == s.Address {
			return fmt.Sprintf("its address belongs to node %s now", other.ID), true
		}
	}
	if heir, ok := in.successorOfUnseen(s); ok {
		return fmt.Sprintf("the new node %s joined with its name after it went down", heir), true
	}
	return "", false
}

// hasNewHeir reports whether a live node that is not yet in the Raft configuration replaces the given member. An existing
// server that has moved to the member's address does not count, because the member may return at another address.
func (in planInput) hasNewHeir(gone Member) bool {
	return slices.ContainsFunc(in.members, func(m Member) bool {
		return m.Status == StatusAlive && !in.configured(m.ID) && succeeds(m, gone)
	})
}

// introduced is how long a server must be unknown to gossip before another node may take its name. A node that has
// just started learns of all live members within this time.
const introduced = 5 * time.Second

// successorOfUnseen returns the ID of a new member that has taken the name of server s. It applies only if gossip has
// never seen s, which means that s went away before this node started.
func (in planInput) successorOfUnseen(s raft.Server) (id string, ok bool) {
	since, unseen := in.unseen[s.ID]
	if _, known := in.member(s.ID); known || !unseen || in.now.Sub(since) < introduced {
		return "", false
	}
	name := in.name(s.ID)
	i := slices.IndexFunc(in.members, func(m Member) bool {
		return name != "" && m.Name == name && m.Status == StatusAlive && m.FormatVersion >= in.minFormat && !in.configured(m.ID) && cameAfter(m, since)
	})
	if i < 0 {
		return "", false
	}
	return in.members[i].ID, true
}

func (in planInput) longDead(s raft.Server) (reason string, dead bool) {
	since, unseen := in.unseen[s.ID]
	if m, known := in.member(s.ID); known {
		if m.Status == StatusAlive {
			return "", false
		}
		since = m.Since
	} else if !unseen {
		return "", false
	}
	away := min(in.now.Sub(since), in.silence(s.ID))
	return fmt.Sprintf("dead for %s", away.Round(time.Second)), away >= in.removeDeadAfter && !in.responds(s.ID)
}

// silentAfter is how long a server must go without responding to Raft before it may be removed as failed.
const silentAfter = 2 * time.Second

// responds reports whether a server responds to Raft. Such a server is alive, even if gossip considers it failed.
func (in planInput) responds(id raft.ServerID) bool { return in.silence(id) < silentAfter }

// spare reports whether a dead server can be removed without leaving fewer than minVoters voters. Below that number, a
// dead voter that returns with its disk may be needed for the next majority.
func (in planInput) spare(s raft.Server) bool {
	return s.Suffrage == raft.Nonvoter || in.voters(nil) > in.minVoters
}

// hasHeir reports whether a live member with the same name as server s is waiting to be added to the configuration.
func (in planInput) hasHeir(s raft.Server) bool {
	name := in.name(s.ID)
	return name != "" && slices.ContainsFunc(in.members, func(m Member) bool {
		return m.Status == StatusAlive && m.Name == name && m.FormatVersion >= in.minFormat && !in.configured(m.ID)
	})
}

// nameKept reports whether a new member's name is reserved for a server that is temporarily down.
func (in planInput) nameKept(m Member) bool {
	return slices.ContainsFunc(in.servers, func(s raft.Server) bool {
		if s.ID == raft.ServerID(m.ID) || in.name(s.ID) != m.Name {
			return false
		}
		if _, gone := in.goneForGood(s); gone {
			return false
		}
		_, gone := in.longDead(s)
		return !gone
	})
}

// name returns the name of a server, or "" if it is unknown.
func (in planInput) name(id raft.ServerID) string {
	if m, known := in.member(id); known {
		return m.Name
	}
	if in.nameOf == nil {
		return ""
	}
	return in.nameOf(id)
}

// majorityWithout reports whether a majority of the voters other than s are alive. If not, the removal of s could
// never be committed.
func (in planInput) majorityWithout(s raft.Server) bool {
	if s.Suffrage == raft.Nonvoter {
		return true
	}
	remaining := in.voters(func(v raft.Server) bool { return v.ID != s.ID })
	live := in.voters(func(v raft.Server) bool { return v.ID != s.ID && (v.ID == in.local || in.alive(v.ID)) })
	return live >= remaining/2+1
}

func (in planInput) voters(which func(raft.Server) bool) int {
	n := 0
	for _, s := range in.servers {
		if s.Suffrage != raft.Nonvoter && (which == nil || which(s)) {
			n++
		}
	}
	return n
}

// move returns the change that updates the Raft address of a server, if it has a new address that is not in use.
func (in planInput) move(s raft.Server) (change, bool) {
	m, moved := in.moved(s)
	if !moved || in.addressTaken(m) {
		return change{}, false
	}
	reason := fmt.Sprintf("it moved from %s", s.Address)
	s.Address = raft.ServerAddress(m.RaftAddr)
	return change{kind: changeAddress, server: s, reason: reason}, true
}

// moved returns the gossip member of server s, and reports whether it is alive and announces a different Raft address.
func (in planInput) moved(s raft.Server) (Member, bool) {
	m, known := in.member(s.ID)
	return m, known && m.Status == StatusAlive && m.RaftAddr != "" && raft.ServerAddress(m.RaftAddr) != s.Address
}

// makeWay handles servers that have swapped Raft addresses, since the configuration cannot contain an address twice. It
// temporarily lists s under its HTTP address. That is harmless, because connections look up a server's address by ID.
func (in planInput) makeWay(s raft.Server) (change, bool) {
	m, moved := in.moved(s)
	if !moved {
		return change{}, false
	}
	wanted := slices.ContainsFunc(in.servers, func(other raft.Server) bool {
		heir, moved := in.moved(other)
		return moved && raft.ServerAddress(heir.RaftAddr) == s.Address
	})
	if !wanted || raft.ServerAddress(m.HTTPAddr) == s.Address {
		return change{}, false
	}
	s.Address = raft.ServerAddress(m.HTTPAddr)
	return change{kind: changeAddress, server: s, reason: "it has exchanged addresses with another server"}, true
}

func (in planInput) addition(m Member) (change, bool) {
	if m.Status != StatusAlive || m.RaftAddr == "" || m.FormatVersion < in.minFormat || in.configured(m.ID) || in.contested(m) || in.nameKept(m) || in.addressTaken(m) {
		return change{}, false
	}
	s := raft.Server{Suffrage: raft.Nonvoter, ID: raft.ServerID(m.ID), Address: raft.ServerAddress(m.RaftAddr)}
	return change{kind: addNonvoter, server: s, reason: "it joined"}, true
}

// contested reports whether another live node has the same name or Raft address as m.
func (in planInput) contested(m Member) bool {
	return slices.ContainsFunc(in.members, func(other Member) bool {
		return other.Status == StatusAlive && samePlace(m, other)
	})
}

func (in planInput) addressTaken(m Member) bool {
	return slices.ContainsFunc(in.servers, func(s raft.Server) bool {
		return s.ID != raft.ServerID(m.ID) && s.Address == raft.ServerAddress(m.RaftAddr)
	})
}

func (in planInput) configured(id string) bool {
	return slices.ContainsFunc(in.servers, func(s raft.Server) bool { return s.ID == raft.ServerID(id) })
}

func (in planInput) alive(id raft.ServerID) bool {
	m, known := in.member(id)
	return known && m.Status == StatusAlive
}

func (in planInput) member(id raft.ServerID) (Member, bool) {
	i := slices.IndexFunc(in.members, func(m Member) bool { return raft.ServerID(m.ID) == id })
	if i < 0 {
		return Member{}, false
	}
	return in.members[i], true
}
