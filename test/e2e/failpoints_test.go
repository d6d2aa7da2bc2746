package e2e

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/failpoint"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/cluster/record"
)

const (
	// trialsVariable is how many kills there are, of one node and of three
	// together.
	trialsVariable = "ROTA_FAILPOINT_TRIALS"
	defaultTrials  = 100
	// hitWithin is how long a point may take to be passed.
	hitWithin = 60 * time.Second
	// shortJobs run beside each other; longJobs take longer than the second between their fires,
	// so that their node skips every other one.
	shortJobs, longJobs = 6, 2
)

func trials(t *testing.T) int {
	t.Helper()
	if text := os.Getenv(trialsVariable); text != "" {
		n, err := strconv.Atoi(text)
		if err != nil {
			t.Fatalf("%s=%s: %v", trialsVariable, text, err)
		}
		return n
	}
	if testing.Short() {
		return 2 * len(failpoint.All())
	}
	return defaultTrials
}

// TestKillAtEachPoint kills agents at each place between the decision to start an attempt
// and the moment in which every node knows how it ended: no attempt starts twice, and no
// fire is without its outcome.
//
//rota:suite long
func TestKillAtEachPoint(t *testing.T) {
	t.Parallel()
	program := cluster.FailpointBinary(t)
	for name, nodes := range map[string]int{"one node": 1, "three nodes": 3} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			killAtEachPoint(t, program, nodes, trials(t)/2)
		})
	}
}

func killAtEachPoint(t *testing.T, program string, nodes, trials int) {
	file := filepath.Join(t.TempDir(), "point")
	c := cluster.Start(t, cluster.Options{Nodes: nodes, Program: program, Env: []string{"ROTA_FAILPOINT=" + file}})
	made := 0
	l := startLoadWith(t, c, shortJobs+longJobs, everySecond, func(s *model.JobSpec, records *cluster.Records) {
		if made++; made > shortJobs {
			s.Schedules[0].Overlap = model.OverlapForbid
			s.Tasks = []model.Task{records.Task("main", 1300*time.Millisecond, 0)}
		}
	})
	l.records.StandApart(c)
	points := failpoint.All()
	for i := range trials {
		point := points[i%len(points)]
		arm(t, file, point)
		cluster.Eventually(t, hitWithin, "a kill at "+point, func() error {
			if _, err := os.Stat(file); !errors.Is(err, fs.ErrNotExist) {
				return fmt.Errorf("no agent has passed it: %w", err)
			}
			return nil
		})
		for _, n := range c.Nodes {
			// A supervisor that waits before the next start of its agent need not; the
			// others change their agents once more.
			if nodes == 1 || i%10 == 9 {
				n.Signal(syscall.SIGHUP)
			}
		}
	}
	l.judgeKills()
}

// arm names the point to die at, in one step.
func arm(t *testing.T, file, point string) {
	t.Helper()
	if err := os.WriteFile(file+".new", []byte(point), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(file+".new", file); err != nil {
		t.Fatal(err)
	}
}

// judgeKills is verify for agents that were killed: an attempt may be repeated if it had
// started after its lease.
func (l *load) judgeKills() {
	l.t.Helper()
	evidence, unsettled := l.evidence()
	if unsettled != nil {
		l.t.Error(unsettled)
	}
	verdict := cluster.Check(evidence)
	l.t.Log(verdict)
	l.checkAttempts(evidence.Records)
	l.allowExpired(verdict, evidence.Records)
	for _, v := range verdict.Violations {
		l.t.Errorf("%s", v)
	}
	if verdict.Skipped[model.ReasonOverlap] == 0 || verdict.Ran == 0 {
		l.t.Errorf("the load does not test what it should: %s", verdict)
	}
}

// checkAttempts fails if any one attempt has begun twice.
func (l *load) checkAttempts(records []record.Record) {
	l.t.Helper()
	begun := map[string]int{}
	for _, r := range records {
		if r.Event == record.Begin {
			begun[fmt.Sprintf("%s/%s/%d attempt %d", r.Run, r.Task, r.Shard, r.Attempt)]++
		}
	}
	for attempt, n := range begun {
		if n > 1 {
			l.t.Errorf("%s began %d times", attempt, n)
		}
	}
	l.t.Logf("%d attempts began", len(begun))
}
