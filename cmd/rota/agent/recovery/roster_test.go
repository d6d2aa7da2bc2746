package recovery

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

const testCluster = "c1057e40-0000-4000-8000-000000000000"

func nodeUUID(n int) string { return fmt.Sprintf("0000000%d-0000-4000-8000-000000000000", n) }

func logOf(n int, term, index uint64) Survivor {
	return Survivor{Node: nodeUUID(n), Cluster: testCluster, Term: term, Index: index}
}

// fiveVoters is what n1 sees of a cluster of five voters and one without a vote, of which only it
// is there.
func fiveVoters() *roster {
	r := &roster{Cluster: testCluster, Self: logOf(1, 3, 100)}
	for n := 1; n <= 6; n++ {
		r.Servers = append(r.Servers, rosterEntry{ID: nodeUUID(n), Name: fmt.Sprint("n", n), Voter: n < 6, Here: hereSilent})
	}
	r.Servers[0].Here, r.Servers[0].Log = hereSelf, &r.Self
	return r
}

func (r *roster) answer(n int, s Survivor) { r.Servers[n-1].Here, r.Servers[n-1].Log = hereAnswers, &s }

func TestWhoMayRecover(t *testing.T) {
	led := logOf(2, 3, 100)
	led.Leader = nodeUUID(4)
	for name, test := range map[string]struct {
		change func(r *roster)
		force  bool
		want   string // part of the refusal; empty: none
	}{
		"all others are lost":                    {func(*roster) {}, false, ""},
		"there is a leader":                      {func(r *roster) { r.answer(2, led) }, true, "has a leader, n4, according to n2: start the agent"},
		"there is a majority":                    {func(r *roster) { r.answer(2, logOf(2, 3, 9)); r.answer(3, logOf(3, 3, 9)) }, true, "3 of 5 voters have survived (n1, n2, n3)"},
		"one is not accounted":                   {func(r *roster) { r.Servers[3].Here = hereSilent }, true, "whether n4 survived"},
		"one has more":                           {func(r *roster) { r.answer(2, logOf(2, 3, 101)) }, false, "the log of n2 is newer"},
		"one has a later term":                   {func(r *roster) { r.answer(2, logOf(2, 4, 9)) }, false, "the log of n2 is newer"},
		"one without a vote has more":            {func(r *roster) { r.answer(6, logOf(6, 3, 101)) }, false, "the log of n6 is newer"},
		"one has more, which is to be given up":  {func(r *roster) { r.answer(2, logOf(2, 3, 101)) }, true, ""},
		"one has as much":                        {func(r *roster) { r.answer(2, logOf(2, 3, 100)) }, false, ""},
		"one is in a new cluster":                {func(r *roster) { r.Servers[3].NewCluster = "new" }, false, "n4 is now a member of cluster new"},
		"the cluster has no name":                {func(r *roster) { r.Cluster = "" }, false, "no UUID yet"},
		"this node is no member of its own list": {func(r *roster) { r.Servers[0].Here = hereLost }, true, "was no longer a member"},
	} {
		t.Run(name, func(t *testing.T) {
			r := fiveVoters()
			for n := 2; n <= 5; n++ {
				if err := r.addLost(fmt.Sprint("n", n)); err != nil {
					t.Fatal(err)
				}
			}
			test.change(r)
			err := r.refusal(test.force)
			if (err == nil) != (test.want == "") || err != nil && (!errors.Is(err, ErrNotRecovered) || !strings.Contains(err.Error(), test.want)) {
				t.Errorf("%v, want %q", err, test.want)
			}
		})
	}
}

func TestSurvivorLines(t *testing.T) {
	line := logOf(2, 12, 48211).line()
	s, err := parseSurvivor(" " + strings.ToUpper(line) + "\n")
	if err != nil || s.Term != 12 || s.Index != 48211 {
		t.Fatalf("%s is read as %+v, %v", line, s, err)
	}
	r := fiveVoters()
	if err := r.addStopped(s); err != nil || r.Servers[1].Here != hereStopped || r.furthest().Index != 48211 {
		t.Errorf("%v, %+v", err, r.Servers[1])
	}
	if err := r.addLost("n2"); err == nil {
		t.Error("a node whose disk is there was taken for lost")
	}
	for _, bad := range []string{"", "n2", "a-b-c-d-e", strings.Replace(line, "48211", "48311", 1), line[:len(line)-1]} {
		if _, err := parseSurvivor(bad); !errors.Is(err, config.ErrBadConfig) {
			t.Errorf("%q: %v", bad, err)
		}
	}
	other := logOf(2, 1, 1)
	other.Cluster = nodeUUID(9)
	if r.addStopped(other) == nil || r.addStopped(Survivor{Node: "deadbeef", Cluster: ShortID(testCluster)}) == nil {
		t.Error("the line of a stranger was taken")
	}
}

// TestRecoveryWaitsForTheFence: what a node that is cut off may run has ended before a new
// cluster begins, unless a person knows that nothing runs.
func TestRecoveryWaitsForTheFence(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := &stoppedNode{store: fsm.NewStore(func(err error) { t.Error(err) })}
		wait := func(ctx context.Context, r *recovery) (time.Duration, error) {
			r.progress = io.Discard
			began := time.Now()
			err := r.awaitFence(ctx, n, began)
			return time.Since(began), err
		}
		if took, err := wait(t.Context(), &recovery{}); took != 10*time.Minute+12210*time.Millisecond || err != nil {
			t.Errorf("waited %s, %v", took, err)
		}
		n.store.Apply(&raft.Log{Index: 1, Type: raft.LogCommand, Data: fsm.Encode(model.OpPutJobs, model.PutJobs{At: model.At(time.Now()), Jobs: []model.PutJob{{Spec: model.JobSpec{
			Namespace: model.DefaultNamespace, Name: "long", Tasks: []model.Task{{Name: "t", Driver: model.DriverExec, Command: "x", StopAfter: model.Duration(time.Hour)}},
		}}}})})
		if took, err := wait(t.Context(), &recovery{}); took != time.Hour+21210*time.Millisecond || err != nil {
			t.Errorf("with a job that may go on for an hour: waited %s, %v", took, err)
		}
		if took, err := wait(t.Context(), &recovery{othersOff: true}); took != 0 || err != nil {
			t.Errorf("with the others off: waited %s, %v", took, err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if took, err := wait(ctx, &recovery{}); took != time.Second || !errors.Is(err, ErrNotRecovered) {
			t.Errorf("interrupted: %s, %v", took, err)
		}
		n.store.Apply(&raft.Log{Index: 2, Type: raft.LogCommand, Data: fsm.Encode(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})})
		n.store.Apply(&raft.Log{Index: 3, Type: raft.LogCommand, Data: fsm.Encode(model.OpPutJobs, model.PutJobs{At: model.At(time.Now()), Jobs: []model.PutJob{{Spec: model.JobSpec{
			Namespace: model.DefaultNamespace, Name: "unfenced", Tasks: []model.Task{{Name: "t", Driver: model.DriverExec, Command: "x", OnNodeLoss: model.OnLossWait}},
		}}}})})
		if took, err := wait(t.Context(), &recovery{}); took != 0 || !errors.Is(err, ErrNotRecovered) {
			t.Errorf("with a job that lost contact never kills: waited %s, %v", took, err)
		}
		if _, err := wait(t.Context(), &recovery{othersOff: true}); err != nil {
			t.Errorf("with that job and the others off: %v", err)
		}
	})
}

// TestOldDisksStartOver: once a new cluster was made of a member, no advice has the old one go on.
func TestOldDisksStartOver(t *testing.T) {
	led := logOf(3, 3, 100)
	led.Leader = nodeUUID(3)
	joined := Survivor{Node: nodeUUID(9), Cluster: nodeUUID(8), RecoveredFrom: testCluster}
	for name, test := range map[string]struct {
		at2   Survivor // what answers at the address of n2
		n3    Survivor
		force bool
	}{
		"recovered, and a majority is there":     {Survivor{Node: nodeUUID(2), Cluster: nodeUUID(8)}, logOf(3, 3, 9), false},
		"recovered, and force":                   {Survivor{Node: nodeUUID(2), Cluster: nodeUUID(8)}, logOf(3, 3, 9), true},
		"recovered, and the old cluster runs":    {Survivor{Node: nodeUUID(2), Cluster: nodeUUID(8)}, led, false},
		"a new node of the new cluster is there": {joined, logOf(3, 3, 9), true},
		"a cluster of unknown origin":            {Survivor{Node: nodeUUID(9), Cluster: nodeUUID(8)}, logOf(3, 3, 9), false},
	} {
		t.Run(name, func(t *testing.T) {
			r := fiveVoters()
			r.Servers = r.Servers[:3]
			r.Servers[1].answered(test.at2, testCluster)
			r.answer(3, test.n3)
			err := r.refusal(test.force)
			if err == nil || !strings.Contains(err.Error(), "--start-over") || strings.Contains(err.Error(), "start their agents") || strings.Contains(err.Error(), "start the agent") {
				t.Errorf("%v", err)
			}
		})
	}
	r := fiveVoters()
	r.answer(2, logOf(2, 3, 9))
	r.answer(3, logOf(3, 3, 9))
	if err := r.refusal(false); !strings.Contains(err.Error(), "if a new cluster was recovered from another member (n4, n5, n6)") {
		t.Errorf("a member that does not answer may have been recovered: %v", err)
	}
	if err := r.addStopped(Survivor{Node: ShortID(nodeUUID(4)), Cluster: "deadbeef"}); err == nil || !strings.Contains(err.Error(), "--start-over") {
		t.Errorf("the line of a node that was recovered: %v", err)
	}
}
