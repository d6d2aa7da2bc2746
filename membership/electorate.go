package membership

import (
	"cmp"
	"slices"

	"github.com/hashicorp/raft"
	autopilot "github.com/hashicorp/raft-autopilot"
)

// candidate is the leader's view of one server in the Raft configuration, used to decide which servers vote.
type candidate struct {
	id raft.ServerID
	// region is the server's region, or empty. All servers without a region count as being in the same one.
	region string
	rank   int
	// settled means that the server has been healthy for at least settleFactor × StabilizationTime under this leader.
	settled bool
}

func (c candidate) votes() bool { return c.rank != rankStandby && c.rank != rankUnfit }

// electorate decides which servers vote.
//
// The number of voters is odd, because an extra voter would need one more acknowledgement without tolerating another
// failure. With five or more servers, five vote (or maxVoters); with three or four, three vote. With two, both vote
// unless one is retiring, so that an acknowledged write is on both disks. Fewer servers vote if that is the only way
// for the quorum to survive the loss of any region.
//
// A voter loses its vote only if a stable non-voter can take it, or if there are too many voters. A failure therefore
// never reduces the number of voters. Votes move between healthy servers only if the move improves their distribution
// over regions, so they never move back and forth.
type electorate struct {
	maxVoters    int
	leaderRegion string // the preferred region of the leader, or empty
	servers      []candidate
	retiring     raft.ServerID // a server that should give up its vote, or empty
}

// nextChanges returns the promotions that fill vacant votes, and at most one demotion. If neither is needed, it may
// return one promotion that spreads the voters better over regions; a later call then demotes the surplus voter.
func (e electorate) nextChanges() autopilot.RaftChanges {
	var changes autopilot.RaftChanges
	if server, retires := e.retiringFollower(); retires {
		if server.votes() {
			changes.Demotions = []raft.ServerID{server.id}
		}
		return changes
	}
	size := e.size()
	for i, server := range e.order(e.servers, size) {
		switch {
		case i < size && !server.votes():
			changes.Promotions = append(changes.Promotions, server.id)
		case i >= size && server.votes():
			changes.Demotions = []raft.ServerID{server.id} // the voter with the lowest priority is demoted
		}
	}
	// Postpone the demotion, because autopilot would apply it before the promotion. Three voters would briefly become two,
	// and the quorum would be lost permanently if one of those two had just lost its disk.
	if len(changes.Promotions) > 0 && len(e.where(candidate.votes)) <= 3 {
		changes.Demotions = nil
	}
	if len(changes.Promotions)+len(changes.Demotions) == 0 && e.calm() {
		changes.Promotions = e.improvement(size)
	}
	return changes
}

// retiringFollower returns the server that should give up its vote, if it is the follower in a cluster of two servers.
func (e electorate) retiringFollower() (candidate, bool) {
	found := e.where(func(c candidate) bool { return c.id == e.retiring && c.rank != rankLeader })
	if len(e.servers) != 2 || len(found) == 0 {
		return candidate{}, false
	}
	return found[0], true
}

// size returns how many servers should vote. Failed servers count until they are removed, so the outage of a region
// does not change the result.
func (e electorate) size() int {
	full := min(len(e.servers), e.maxVoters)
	if full > 2 && full%2 == 0 {
		full--
	}
	for size := full; size >= 3; size -= 2 {
		if !canSpread(e.servers, size) {
			continue
		}
		// Reduce the number of voters only if all are healthy, and long-healthy servers can fill the smaller set.
		if len(e.where(candidate.votes)) >= full && (!e.calm() || !canSpread(e.settled(), size)) {
			return full
		}
		return size
	}
	return full
}

// calm reports whether all voters are healthy, and the leader has been stable for long enough to count as settled.
func (e electorate) calm() bool {
	return !slices.ContainsFunc(e.servers, func(c candidate) bool {
		return c.rank == rankShakyVoter || c.rank == rankDeadVoter || c.rank == rankLeader && !c.settled
	})
}

func (e electorate) where(keep func(candidate) bool) []candidate {
	return slices.DeleteFunc(slices.Clone(e.servers), func(c candidate) bool { return !keep(c) })
}

func (e electorate) settled() []candidate {
	return e.where(func(c candidate) bool { return c.settled })
}

// order sorts the eligible servers by their priority to become one of size voters. Servers are sorted by rank first.
// Within a rank, the leader's preferred region gets one vote, and then the region with the fewest votes gets the next.
func (e electorate) order(servers []candidate, size int) []candidate {
	ordered := slices.DeleteFunc(slices.Clone(servers), func(c candidate) bool { return c.rank == rankUnfit })
	votes, spreadable := map[string]int{}, canSpread(e.servers, size)
	for next := range ordered {
		rank := func(c candidate) int {
			// Prefer a dead voter to a standby whose vote would give one region a majority, provided that the quorum can still
			// survive another failure. Once the dead voter returns, the cluster again survives the loss of any region.
			if c.rank == rankStandby && spreadable && votes[c.region] >= minority(size) && next > size/2+1 {
				return rankDeadVoter + 1
			}
			return c.rank
		}
		crowding := func(c candidate) int {
			if e.leaderRegion != "" && c.region == e.leaderRegion && votes[c.region] == 0 {
				return -1
			}
			return votes[c.region]
		}
		best := slices.MinFunc(ordered[next:], func(a, b candidate) int {
			return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(crowding(a), crowding(b)))
		})
		i := slices.Index(ordered, best)
		copy(ordered[next+1:], ordered[next:i]) // shift instead of swapping, because the existing order breaks ties
		ordered[next] = best
		votes[best.region]++
	}
	return ordered
}

// improvement returns a long-healthy non-voter whose promotion would spread the voters better over regions, or nil.
func (e electorate) improvement(size int) []raft.ServerID {
	spreadable := canSpread(e.where(func(c candidate) bool { return c.votes() || c.settled }), size)
	defects := func(voters []candidate) (n int) {
		votes := countByRegion(voters)
		if spreadable { // count surplus votes per region only if they can be avoided
			for _, count := range votes {
				n += max(count-minority(size), 0)
			}
		}
		if e.leaderRegion != "" && votes[e.leaderRegion] == 0 {
			n++
		}
		return n
	}
	var best []raft.ServerID
	fewest := defects(e.where(candidate.votes))
	for _, server := range e.settled() {
		if server.votes() {
			continue
		}
		promoted := e.where(func(c candidate) bool { return c.votes() || c.id == server.id })
		promoted[slices.Index(promoted, server)].rank = rankHealthyVoter
		if n := defects(e.order(promoted, size)[:min(size, len(promoted))]); n < fewest {
			best, fewest = []raft.ServerID{server.id}, n
		}
	}
	return best
}

// minority returns how many of size voters may fail without the loss of the quorum.
func minority(size int) int { return (size - 1) / 2 }

// canSpread reports whether size voters can be chosen so that the quorum survives the loss of any one region.
func canSpread(servers []candidate, size int) bool {
	usable := 0
	for _, count := range countByRegion(servers) {
		usable += min(count, minority(size))
	}
	return usable >= size
}

func countByRegion(servers []candidate) map[string]int {
	counts := map[string]int{}
	for _, server := range servers {
		counts[server.region]++
	}
	return counts
}
