package sim

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/test/check"
)

// number reads a number from the environment.
func number(t *testing.T, name string, otherwise int) int {
	text := os.Getenv(name)
	if text == "" {
		return otherwise
	}
	n, err := strconv.Atoi(text)
	if err != nil {
		t.Fatalf("%s=%s: %v", name, text, err)
	}
	return n
}

// TestRandomSchedules: every promise holds under random schedules of faults and
// of people who change things. ROTA_SIM_SEEDS says how many, ROTA_SIM_FIRST which
// comes first, ROTA_SIM_SEED names one to run alone.
//
//rota:race
func TestRandomSchedules(t *testing.T) { playSeeds(t, Generate, 1) }

// TestRandomSchedulesWithWorkers plays a fifth as many schedules in which the jobs run on workers.
//
//rota:race
func TestRandomSchedulesWithWorkers(t *testing.T) { playSeeds(t, GenerateWithWorkers, 5) }

func playSeeds(t *testing.T, generate func(seed uint64) Schedule, fewer int) {
	var mu sync.Mutex
	played, schedules := 0, map[Effect]int{}
	t.Cleanup(func() {
		t.Logf("of %d schedules, these numbers had each effect: %v", played, schedules)
		for effect, within := range effectWithin {
			if played >= within && schedules[effect] == 0 {
				t.Errorf("none of %d schedules had the effect %q", played, effect)
			}
		}
	})
	forEachSeed(t, fewer, func(t *testing.T, seed uint64) {
		effects := playAndJudge(t, generate(seed))
		mu.Lock()
		defer mu.Unlock()
		played++
		for effect := range effects {
			schedules[effect]++
		}
	})
}

// effectWithin has, for each effect, a number of consecutive seeds among which it is practically certain to occur.
var effectWithin = map[Effect]int{
	SnapshotTaken: 2, SnapshotInstalled: 10, SnapshotLoaded: 10, FormatRaised: 10, Healed: 30, Backfilled: 30, Restored: 30,
}

// forEachSeed runs a parallel subtest for each seed that the environment selects. fewer divides their number.
func forEachSeed(t *testing.T, fewer int, test func(t *testing.T, seed uint64)) {
	runSeeds(t, max(number(t, "ROTA_SIM_SEEDS", sized(2, 10))/fewer, 1), test)
}

// runSeeds runs a parallel subtest for each of count seeds, unless the environment names a single one.
func runSeeds(t *testing.T, count int, test func(t *testing.T, seed uint64)) {
	first := number(t, "ROTA_SIM_FIRST", 1)
	if one := number(t, "ROTA_SIM_SEED", 0); one != 0 {
		first, count = one, 1
	}
	for i := range count {
		seed := first + i
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			test(t, uint64(seed))
		})
	}
}

// TestKeptSchedules: the schedules that have once failed, by their steps.
// With -short, it plays only the first. ROTA_SIM_FILE names another one to run instead.
func TestKeptSchedules(t *testing.T) {
	files, err := filepath.Glob("testdata/schedules/*.txt")
	if err != nil {
		t.Fatal(err)
	}
	files = sized(files[:1], files)
	if one := os.Getenv("ROTA_SIM_FILE"); one != "" {
		files = []string{one}
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			s, err := Parse(file, string(text))
			if err != nil {
				t.Fatal(err)
			}
			playAndJudge(t, s)
		})
	}
}

// shrinks bounds how many failing schedules of a test run are made smaller.
var shrinks atomic.Int32

// playAndJudge plays a schedule and, should it break a promise, prints it, and the
// few of its steps that it takes. It returns the effects of the schedule.
func playAndJudge(t *testing.T, s Schedule) map[Effect]int {
	result := playIn(t, s)
	if result == nil {
		return nil
	}
	if len(result.Violations) > 0 {
		reportFailure(t, s, &result.Verdict)
	}
	return result.Effects
}

func reportFailure(t *testing.T, s Schedule, verdict *check.Verdict) {
	verdict.Judge(t)
	t.Logf("the schedule of %s; ROTA_SIM_FILE=FILE runs such a text again:\n%s", s.Name, s)
	if shrinks.Add(1) > 3 || os.Getenv("ROTA_SIM_SHRINK") == "0" {
		return
	}
	kind := verdict.Violations[0].Kind
	small := Shrink(s, func(s Schedule) bool {
		again := false
		t.Run("smaller", func(t *testing.T) {
			v := playIn(t, s)
			again = v != nil && slices.ContainsFunc(v.Violations, func(x check.Violation) bool { return x.Kind == kind })
		})
		return again
	})
	if len(small.Steps) < len(s.Steps) {
		t.Logf("%q also comes of:\n%s", kind, small)
	}
}

// hangAfter is the real time after which a schedule counts as hung. A schedule normally takes a few seconds.
const hangAfter = 20 * time.Minute

// playIn plays a schedule in a bubble of its own.
func playIn(t *testing.T, s Schedule) (verdict *Result) {
	if os.Getenv("ROTA_SIM") == "long" { // the test suites run at idle priority, where real time says nothing
		watchdog := time.AfterFunc(hangAfter, func() {
			debug.SetTraceback("all")
			panic(fmt.Sprintf("%s has not ended after %s; its schedule is:\n%s", t.Name(), hangAfter, s))
		})
		defer watchdog.Stop()
	}
	var bubble string
	defer func() {
		if problem := recover(); problem != nil && (verdict == nil || !leftByRaft(bubble)) {
			panic(problem)
		}
	}()
	synctest.Test(t, func(t *testing.T) {
		bubble = bubbleOf()
		verdict = Play(t, s)
	})
	return verdict
}

var bubblePattern = regexp.MustCompile(`synctest bubble \d+`)

// bubbleOf names the bubble of the calling goroutine.
func bubbleOf() string {
	stack := make([]byte, 1<<10)
	return bubblePattern.FindString(string(stack[:runtime.Stack(stack, false)]))
}

// leftByRaft reports whether every goroutine that is left in a bubble waits for an
// answer of raft. It forgets to answer what it is asked in the instant in which it
// is shut down; the process of an agent ends then anyway.
func leftByRaft(bubble string) bool {
	stacks := make([]byte, 64<<20)
	for g := range strings.SplitSeq(string(stacks[:runtime.Stack(stacks, true)]), "\n\n") {
		if strings.Contains(g, bubble+"]") && !strings.Contains(g, "raft.(*deferError).Error") {
			return false
		}
	}
	return bubble != ""
}
