package membership

import (
	"cmp"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	autopilot "github.com/hashicorp/raft-autopilot"
)

// settleFactor times StabilizationTime is how long both the leader and a server must have been healthy before that
// server may take over a vote or the leadership from a healthy server.
const settleFactor = 3

// promoter tells autopilot which servers should vote; [electorate] has the rules.
type promoter struct {
	autopilot.StablePromoter
	maxVoters    int
	regionOf     func(raft.ServerID) string
	leaderRegion func() string
	retiring     func() raft.ServerID // returns the server that should give up its vote; may be nil
	// counted lists the voters at the time of autopilot's latest decision. Only autopilot's goroutine accesses it.
	counted []raft.ServerID
}

// CalculatePromotionsAndDemotions implements autopilot.Promoter.
func (p *promoter) CalculatePromotionsAndDemotions(c *autopilot.Config, s *autopilot.State) autopilot.RaftChanges {
	p.counted = s.Voters
	e := electorate{maxVoters: p.maxVoters, leaderRegion: p.leaderRegion(), servers: p.candidates(c, s, time.Now())}
	if p.retiring != nil {
		e.retiring = p.retiring()
	}
	return e.nextChanges()
}

// candidates describes the servers, ordered so that the server that has been healthy the longest comes first.
func (p *promoter) candidates(c *autopilot.Config, s *autopilot.State, now time.Time) []candidate {
	servers := make([]candidate, 0, len(s.Servers))
	for id, server := range s.Servers {
		servers = append(servers, candidate{
			id: id, region: p.regionOf(id), rank: voterRank(server, c, s, now),
			settled: server.Health.IsStable(now, settleFactor*c.ServerStabilizationTime),
		})
	}
	slices.SortFunc(servers, func(a, b candidate) int {
		return cmp.Or(s.Servers[a.id].Health.StableSince.Compare(s.Servers[b.id].Health.StableSince), cmp.Compare(a.id, b.id))
	})
	return servers
}

// These ranks give the order in which servers get a vote, starting with the highest priority.
const (
	rankLeader = iota
	rankHealthyVoter
	rankShakyVoter // a voter that has been unhealthy for less than the stabilization time
	rankStandby    // a stable non-voter
	rankDeadVoter  // a voter that has been unhealthy for at least the stabilization time
	rankUnfit      // a non-voter that is not stable
)

func voterRank(server *autopilot.ServerState, c *autopilot.Config, s *autopilot.State, now time.Time) int {
	switch {
	case server.State == autopilot.RaftLeader:
		return rankLeader
	case !server.HasVotingRights() && server.Health.IsStable(now, s.ServerStabilizationTime(c)):
		return rankStandby
	case !server.HasVotingRights():
		return rankUnfit
	case server.Health.Healthy:
		return rankHealthyVoter
	case now.Sub(server.Health.StableSince) < c.ServerStabilizationTime:
		return rankShakyVoter
	default:
		return rankDeadVoter
	}
}
