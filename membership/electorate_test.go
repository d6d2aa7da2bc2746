package membership

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// Servers are written as a region and a state: L is the leader, V a healthy voter, s a voter that has just failed,
// d a dead voter, N a settled non-voter, y a non-voter that is stable but not settled, and n an unhealthy non-voter.
const rankLetters = "LVsNdn"

func parseElectorate(servers, leaderRegion string) electorate {
	e := electorate{maxVoters: 5, leaderRegion: leaderRegion}
	for i, word := range strings.Fields(servers) {
		e.servers = append(e.servers, candidate{
			id: raft.ServerID(fmt.Sprint(i)), region: word[:1],
			rank: strings.Index(rankLetters, strings.ReplaceAll(word[1:], "y", "N")), settled: strings.Contains("LVN", word[1:]),
		})
	}
	return e
}

func (e electorate) String() string {
	var words []string
	for _, c := range e.servers {
		letter := rankLetters[c.rank : c.rank+1]
		if c.rank == rankStandby && !c.settled {
			letter = "y"
		}
		words = append(words, c.region+letter)
	}
	return strings.Join(words, " ")
}

// converge applies changes until none is left. It fails if that takes too long, or if a step loses the quorum.
func converge(t *testing.T, e electorate) {
	t.Helper()
	start := e.String()
	for range 20 {
		changes := e.nextChanges()
		if len(changes.Promotions)+len(changes.Demotions) == 0 {
			return
		}
		for i := range e.servers {
			c := &e.servers[i]
			switch demoted := slices.Contains(changes.Demotions, c.id); {
			case slices.Contains(changes.Promotions, c.id):
				c.rank = rankHealthyVoter
			case demoted && c.rank == rankHealthyVoter:
				c.rank = rankStandby
			case demoted:
				c.rank = rankUnfit
			}
		}
		if !hasQuorum(e) {
			t.Fatalf("%s lost its quorum as %s", start, e)
		}
	}
	t.Fatalf("the votes of %s keep moving; now %s", start, e)
}

func hasQuorum(e electorate) bool {
	return 2*len(e.where(func(c candidate) bool { return c.rank <= rankHealthyVoter })) > len(e.where(candidate.votes))
}

func TestVotersAreSpreadOverRegions(t *testing.T) {
	for name, tc := range map[string]struct{ from, leaderRegion, want string }{
		"vacancies are spread":                 {from: "aL aN aN aN bN bN cN", want: "aL aV aN aN bV bV cV"},
		"an existing cluster is rebalanced":    {from: "aL aV aV aV aV bN bN cN", want: "aL aV aN aN aN bV bV cV"},
		"three vote if five cannot be spread":  {from: "aL aV aV bV cV", want: "aL aN aN bV cV"},
		"five vote again when they can":        {from: "aL aN aN bV cV cN", want: "aL aV aN bV cV cV"},
		"the third region gets a vote":         {from: "aL aV bV cN", want: "aL aN bV cV"},
		"a good arrangement stays":             {from: "aL aV bV bV cV dN eN"},
		"two regions gain nothing from moves":  {from: "aL aV aV aV aV bN bN"},
		"a newcomer must settle":               {from: "aL aV bV cy"},
		"five vote until the newcomer settles": {from: "aL aV aV aV bV cy"},
		"no rebalancing while a voter is down": {from: "aL aV aV bs cV cN bN"},
		"no shrinking while a region is down":  {from: "aL aV aV bV cd"},
		"no growth while a region is down":     {from: "aL aN aN aN bV cd", want: "aL aV aN aN bV cn"},
		"an outage gives no region a majority": {from: "aL aV aN bV bN bN cd cd cn", want: "aL aV aN bV bV bN cd cn cn"},
		"unless no other voter may fail":       {from: "aL aV aN bV cd cd bn", want: "aL aV aV bV cd cn bn"},
		"the preferred region gets a vote":     {from: "aL aV aV bN", leaderRegion: "b", want: "aL aV aN bV"},
		"and keeps it":                         {from: "aL bV cV dV", leaderRegion: "d", want: "aL bV cN dV"},
		"and the spread is kept":               {from: "aL aV bV bV cV dN", leaderRegion: "d", want: "aL aV bV bN cV dV"},
		"a preferred region without nodes":     {from: "aL aV aV bN", leaderRegion: "x"},
	} {
		t.Run(name, func(t *testing.T) {
			e := parseElectorate(tc.from, tc.leaderRegion)
			if tc.want == "" {
				tc.want = tc.from
			}
			if converge(t, e); e.String() != tc.want {
				t.Errorf("%s became %s, want %s", tc.from, e, tc.want)
			}
		})
	}
}

func TestOneOfTwoServersRetires(t *testing.T) {
	for from, want := range map[string]string{
		"aL aV": "aL aN", "aL aN": "aL aN", "aN aL": "aV aL", "aL aV aV": "aL aV aV",
	} {
		e := parseElectorate(from, "")
		e.retiring = "1"
		if converge(t, e); e.String() != want {
			t.Errorf("%s became %s, want %s", from, e, want)
		}
	}
}

// Autopilot would apply the demotion first, and leave two voters.
func TestOneOfThreeVotersIsDemotedOnlyAfterThePromotion(t *testing.T) {
	changes := parseElectorate("aL aV ad aN", "").nextChanges()
	if len(changes.Promotions) != 1 || len(changes.Demotions) != 0 {
		t.Errorf("the changes are %+v", changes)
	}
	if changes = parseElectorate("aL aV ad aV", "").nextChanges(); !slices.Equal(changes.Demotions, []raft.ServerID{"2"}) {
		t.Errorf("after the promotion the changes are %+v", changes)
	}
}

// TestEveryArrangementConverges checks random clusters. Once all servers are healthy, the quorum must survive the loss
// of any region if there are three regions, and the preferred region must have a voter if it has a server.
func TestEveryArrangementConverges(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		words := []string{"aL"}
		for range 2 + rng.IntN(8) {
			words = append(words, string("aabbcd"[rng.IntN(6)])+string("VVVNNNsdny"[rng.IntN(10)]))
		}
		e := parseElectorate(strings.Join(words, " "), []string{"", "b", "d"}[rng.IntN(3)])
		if !hasQuorum(e) {
			continue
		}
		converge(t, e)
		e = parseElectorate(strings.NewReplacer("s", "V", "dd", "dV", "ad", "aV", "bd", "bV", "cd", "cV", "n", "N", "y", "N").Replace(e.String()), e.leaderRegion)
		converge(t, e)
		voters, servers := e.where(candidate.votes), countByRegion(e.servers)
		votes := countByRegion(voters)
		for _, count := range votes {
			if len(servers) >= 3 && count > minority(len(voters)) {
				t.Fatalf("%s became %s, which depends on one region", words, e)
			}
		}
		if len(voters)%2 == 0 || servers[e.leaderRegion] > 0 && votes[e.leaderRegion] == 0 {
			t.Fatalf("%s with the preferred region %q became %s", words, e.leaderRegion, e)
		}
	}
}

func TestReconcilerRebalancesAfterARegionReturns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		defer l.close()
		in := func(n int, region string) Member {
			m := member(n, StatusAlive, 0)
			m.Region = region
			return m
		}
		leader, stop := l.found(in(1, "a"))
		defer stop()
		expect := func(want string) {
			t.Helper()
			time.Sleep(2 * time.Minute) // virtual
			if got := layout(t, leader); got != want {
				t.Fatalf("configuration = %s, want %s", got, want)
			}
		}
		l.add(in(2, "a"))
		l.add(in(3, "b"))
		expect("1 2 3")
		l.add(in(4, "c"))
		expect("1 +2 3 4")
		l.kill(in(4, "c"), StatusFailed)
		expect("1 2 3 +4")
		l.add(in(4, "c"))
		expect("1 +2 3 4")
	})
}
