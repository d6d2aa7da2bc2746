package chaos

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// scenario is one kind of damage.
type scenario struct {
	name string
	// selected: make test-long plays it too, because no other test there does as much.
	selected bool
	play     func(t *testing.T, r *rand.Rand)
}

func scenarios() []scenario {
	return []scenario{
		{"outage-short", true, shortOutage}, // first, because it takes the longest of the selected ones
		{"outages-1m", false, outages(time.Minute)},
		{"outages-5m", false, outages(5 * time.Minute)},
		{"kill-leader", true, killLeader},
		{"failover-silent", false, silentLeader},
		{"failover-killed", false, killedLeader},
		{"kill-follower", false, killFollower},
		{"kill-agents", false, killAgents},
		{"kill-all", false, killAll},
		{"freeze-agent", false, freezeAgent},
		{"freeze-tree", false, freezeTree},
		{"freeze-agent-long", false, freezeAgentLong},
		{"freeze-tree-long", false, freezeTreeLong},
		{"partition-minority", true, partitionMinority},
		{"partition-majority", false, partitionMajority},
		{"partition-standing", false, partitionStanding},
		{"partition-all", false, partitionAll},
		{"bridge", false, bridge},
		{"one-way", true, oneWay},
		{"slow-network", true, slowNetwork},
		{"region-a-lost", false, loseRegion("a", 10*time.Minute)},
		{"region-b-lost", false, loseRegion("b", 90*time.Second)},
		{"region-c-lost", false, loseRegion("c", 90*time.Second)},
		{"flapping", false, flapping},
		{"full-disk-leader", true, fullDiskLeader},
		{"full-disk-follower", false, fullDiskFollower},
		{"full-disk-majority", false, fullDiskMajority},
		{"full-disk-output", false, fullDiskOutput},
		{"hung-disk", true, hungDisk},
		{"wiped", false, wiped},
		{"new-addresses", false, newAddresses},
		{"damaged", true, damaged},
		{"damaged-archive", false, damagedArchive},
		{"garbage", true, garbage},
		{"idle-connections", false, idle},
		{"join-storm", false, joinStorm},
		{"upgrade", false, upgrade},
		{"upgrade-of-release", false, upgradeOfRelease},
		{"secure", true, secure},
		{"hung-stderr", false, hungStderr},
		{"closed-stderr", false, closedStderr},
		{"workers", false, workers},
	}
}

// TestChaos plays the scenarios that make test-long has time for. With CHAOS set, it plays all scenarios, in complete
// rounds until that time has passed. CHAOS_ONLY selects scenarios by name.
//
//rota:suite long
func TestChaos(t *testing.T) {
	if err := cluster.CheckNetworks(); err != nil && hurried() {
		t.Skip(err)
	} else if err != nil {
		t.Fatalf("CHAOS is set, but no scenario can run: %v", err)
	}
	seed, err := chaosSeed()
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("CHAOS_SEED=%d", seed)
	r := rand.New(rand.NewPCG(seed, seed))
	list, err := chosen()
	if err != nil {
		t.Fatal(err)
	}
	length := os.Getenv("CHAOS")
	if length == "" {
		playAll(t, r, list)
		return
	}
	d, err := time.ParseDuration(length)
	if err != nil {
		t.Fatalf("CHAOS: %v", err)
	}
	end := time.Now().Add(d)
	for round := 1; round == 1 || time.Now().Before(end); round++ {
		r.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
		playAll(t, r, list)
		t.Logf("end of round %d", round)
	}
}

// TestSample plays one scenario each with a fault of a machine, of the network and of a disk.
func TestSample(t *testing.T) {
	if err := cluster.CheckNetworks(); err != nil {
		t.Skip(err)
	}
	playAll(t, rand.New(rand.NewPCG(2, 2)), slices.DeleteFunc(scenarios(), func(s scenario) bool {
		return !slices.Contains([]string{"kill-leader", "partition-minority", "full-disk-leader"}, s.name)
	}))
}

func chaosSeed() (uint64, error) {
	text := os.Getenv("CHAOS_SEED")
	switch {
	case text == "" && os.Getenv("CHAOS") == "": // the suites play the same each time
		return 1, nil
	case text == "":
		return uint64(time.Now().UnixNano()), nil
	}
	seed, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		return 0, fmt.Errorf("CHAOS_SEED: %w", err)
	}
	return seed, nil
}

// chosen returns what is to be played; there is always something.
func chosen() ([]scenario, error) {
	only, err := regexp.Compile(os.Getenv("CHAOS_ONLY"))
	if err != nil {
		return nil, fmt.Errorf("CHAOS_ONLY: %w", err)
	}
	everything := os.Getenv("CHAOS") != "" || os.Getenv("CHAOS_ONLY") != ""
	list := slices.DeleteFunc(scenarios(), func(s scenario) bool {
		return !only.MatchString(s.name) || !everything && !s.selected
	})
	if len(list) == 0 {
		return nil, fmt.Errorf("CHAOS_ONLY: no scenario matches %q", only)
	}
	return list, nil
}

// playAll plays each scenario of the list once.
func playAll(t *testing.T, r *rand.Rand, list []scenario) {
	for _, s := range list {
		own := fork(r)
		t.Run(s.name, func(t *testing.T) {
			if hurried() { // a long run holds the cluster to its promised times, so it has the machine to itself
				t.Parallel()
			}
			s.play(t, own)
		})
	}
}

// fork gives a scenario a random source of its own: what it draws does not depend
// on which others are played.
func fork(r *rand.Rand) *rand.Rand { return rand.New(rand.NewPCG(r.Uint64(), r.Uint64())) }
