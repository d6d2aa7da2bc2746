package fsm

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

const inbox = "path /in"

func labWithNodes(t *testing.T) *lab {
	l := newLab(t)
	l.node("n1", 1)
	l.node("n2", 1)
	return l
}

func watching(name, overlap string, tasks ...model.Task) model.JobSpec {
	s := spec(name, 0, tasks...)
	s.RunOverlap, s.Triggers = overlap, []model.Trigger{{Kind: model.TriggerBoot}, {Kind: model.TriggerPath, Path: "/in"}, {Kind: model.TriggerCall}}
	return s
}

// event is a node's report of something that has happened so long ago, a second from now.
func (l *lab) event(job, node, trigger string, age model.Time) model.NoteTrigger {
	l.now += second
	w := l.view().Watch(key(job))
	return model.NoteTrigger{
		At: l.now, Job: key(job), Epoch: w.Epoch, Node: node, Trigger: trigger,
		Was: w.Seen(node, trigger), Seen: fmt.Sprint("state ", l.index), Event: true, Age: model.Duration(age),
	}
}

func (l *lab) happens(job, node, trigger string) {
	l.t.Helper()
	l.must(model.OpNoteTrigger, l.event(job, node, trigger, 0))
}

// wantActive compares the active runs of a job, each as "trigger on node", and returns them.
func (l *lab) wantActive(job string, want ...string) []*model.Run {
	l.t.Helper()
	runs, got := slices.Collect(l.view().ActiveRuns(key(job))), []string(nil)
	for _, r := range runs {
		got = append(got, r.Trigger+" on "+r.Origin)
	}
	if !slices.Equal(got, want) {
		l.t.Fatalf("active runs of %s: %q, want %q", job, got, want)
	}
	return runs
}

func (l *lab) succeedAtOrigin(run *model.Run) {
	l.t.Helper()
	l.took(l.arm(l.gate(run), run.Origin))
	l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
}

func TestEventsFromBeforeTheJobStartNothing(t *testing.T) {
	l := labWithNodes(t)
	l.put(watching("j", ""))
	l.must(model.OpNoteTrigger, l.event("j", "n1", "boot", 3600*second))
	l.wantActive("j")
	l.must(model.OpNoteTrigger, l.event("j", "n2", "boot", second)) // it was down when the job was applied
	l.wantActive("j", "boot on n2")
	l.must(model.OpNoteTrigger, l.event("j", "n1", "boot", 3600*second)) // another boot, whatever the clocks say
	l.wantActive("j", "boot on n2", "boot on n1")
}

func TestAReportCountsOnce(t *testing.T) {
	l := labWithNodes(t)
	l.put(watching("j", ""))
	first := l.event("j", "n1", inbox, 0)
	l.must(model.OpNoteTrigger, first)
	l.succeedAtOrigin(l.wantActive("j", "path on n1")[0])
	if err := l.apply(model.OpNoteTrigger, first).Err; !errors.Is(err, model.ErrStale) {
		t.Errorf("a repeated report: %v", err)
	}
	l.wantActive("j")
}

func TestChangesDuringARunMakeOneMore(t *testing.T) {
	for _, overlap := range model.OverlapPolicies() {
		t.Run(overlap, func(t *testing.T) {
			l := labWithNodes(t)
			l.put(watching("j", overlap))
			for range 3 {
				l.happens("j", "n1", inbox)
			}
			l.succeedAtOrigin(l.wantActive("j", "path on n1")[0])
			l.succeedAtOrigin(l.wantActive("j", "path on n1")[0])
			l.wantActive("j")
		})
	}
}

func TestNodesThatSeeTheSameFilesTakeTurns(t *testing.T) {
	l, job := labWithNodes(t), spec("j", 0)
	job.Triggers = []model.Trigger{{Kind: model.TriggerPath, Path: "/in"}}
	if got := job.Explicit(false).WithDefaults().Overlap(); got != model.OverlapAllow {
		t.Errorf("a stored job that is written back has the policy %s", got)
	}
	l.put(*job.WithDefaults())
	l.happens("j", "n1", inbox)
	l.happens("j", "n2", inbox)
	runs := l.wantActive("j", "path on n1", "path on n2")
	if !runs[0].OverlapPolicy().Exclusive || runs[1].Opened {
		t.Fatalf("the second run does not wait: %+v", runs[1])
	}
	l.succeedAtOrigin(runs[0])
	l.succeedAtOrigin(l.wantActive("j", "path on n2")[0])
	l.wantActive("j")
}

func TestForbidHoldsBackTheEventOfAnotherNode(t *testing.T) {
	l := labWithNodes(t)
	l.put(watching("j", model.OverlapForbid))
	l.happens("j", "n1", "boot")
	l.happens("j", "n2", "boot")
	l.succeedAtOrigin(l.wantActive("j", "boot on n1")[0])
	l.wantActive("j", "boot on n2")
}

func TestAPauseKeepsRunsAndChangesAndDropsNewBoots(t *testing.T) {
	l := labWithNodes(t)
	l.put(watching("j", model.OverlapQueue))
	l.happens("j", "n1", inbox)
	l.happens("j", "n1", "boot")
	l.pause("j", true) // neither has started
	l.happens("j", "n2", inbox)
	l.happens("j", "n2", "boot")
	l.wantActive("j", "path on n1", "boot on n1")
	l.pause("j", false)
	l.wantActive("j", "path on n1", "boot on n1", "path on n2")
}

func TestWhichTasksStayAtTheOrigin(t *testing.T) {
	l := labWithNodes(t)
	elsewhere := []model.Constraint{{Attribute: "name", Value: "n2"}}
	s := watching("j", "", task("gate"), task("plain"), task("own"), task("cut"))
	s.Tasks[0].Constraints, s.Tasks[2].Constraints, s.Tasks[3].Shards = []model.Constraint{{Attribute: "name", Value: "n1"}}, elsewhere, &model.Shards{Count: 2}
	l.put(s)
	l.happens("j", "n1", inbox)
	run := l.wantActive("j", "path on n1")[0]
	for name, want := range map[string]string{"gate": "n1", "plain": "n1", "own": "", "cut": ""} {
		if got := l.view().Shard(run.ID, name, 0).NodeID; got != want {
			t.Errorf("task %s is bound to %q, want %q", name, got, want)
		}
	}
}

func TestARunOfABootIsNotRestarted(t *testing.T) {
	l := labWithNodes(t)
	l.put(watching("j", ""))
	l.happens("j", "n1", "boot")
	run := l.wantActive("j", "boot on n1")[0]
	l.took(l.arm(l.gate(run), "n1"))
	l.took(l.report(l.gate(run), ReportStarted, ""))
	l.happens("j", "n1", "boot")
	l.took(l.displace(l.gate(run), DisplaceLose))
	if next := l.wantActive("j", "boot on n1")[0]; next.ID == run.ID || l.view().Run(run.ID).State != model.RunFailed {
		t.Errorf("the run of the first boot is %s", l.view().Run(run.ID).State)
	}
}

func TestARunThatItsOriginCannotTakeFails(t *testing.T) {
	l := labWithNodes(t)
	l.put(watching("j", model.OverlapForbid, task("a"), task("b")))
	l.happens("j", "n1", inbox)
	run := l.wantActive("j", "path on n1")[0]
	l.took(l.displace(l.gate(run), DisplaceStrand))
	if state := l.view().Run(run.ID).State; state != model.RunFailed {
		t.Errorf("it is %s", state)
	}
	l.wantActive("j") // the node is ready, and another run would fail in the same way
}

// TestAnEventWaitsForItsNode: a machine that comes back reports its boot before the cluster counts it as ready.
func TestAnEventWaitsForItsNode(t *testing.T) {
	for _, status := range []model.NodeStatus{model.NodeDown, model.NodeDraining} {
		l := labWithNodes(t)
		l.put(watching("j", model.OverlapForbid))
		l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n1", Status: status})
		l.happens("j", "n1", "boot")
		l.happens("j", "n2", "boot")
		l.succeedAtOrigin(l.wantActive("j", "boot on n2")[0])
		if l.node("n1", 2); status == model.NodeDraining {
			l.wantActive("j")
			l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n1", Status: model.NodeReady})
		}
		run := l.wantActive("j", "boot on n1")[0]

		l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n1", Status: model.NodeDown}) // before it has started
		l.took(l.displace(l.gate(run), DisplaceStrand))
		l.wantActive("j")
		l.node("n1", 3)
		l.wantActive("j", "boot on n1")
	}
}

func TestABootDuringAPauseThatIsReportedAfterIt(t *testing.T) {
	l := labWithNodes(t)
	l.put(watching("j", ""))
	l.pause("j", true)
	l.now += 60 * second
	l.pause("j", false)
	l.must(model.OpNoteTrigger, l.event("j", "n1", "boot", 30*second))
	l.wantActive("j")
}

// TestNewRulesBeginAnew: a node that the job has left and come back to must not take an old boot for a new one.
func TestNewRulesBeginAnew(t *testing.T) {
	l := labWithNodes(t)
	s := watching("j", "")
	l.put(s)
	l.must(model.OpNoteTrigger, l.event("j", "n1", "boot", 3600*second))
	late := l.event("j", "n1", "boot", 0)
	s.Description = "that is no rule"
	if l.put(s); l.view().Watch(key("j")).Seen("n1", "boot") == "" {
		t.Error("the mark is forgotten")
	}
	l.pause("j", true)
	l.happens("j", "n1", inbox)
	s.Region = "east"
	l.put(s)
	l.pause("j", false)
	if err := l.apply(model.OpNoteTrigger, late).Err; !errors.Is(err, model.ErrStale) {
		t.Errorf("a report under the old rules: %v", err)
	}
	l.must(model.OpNoteTrigger, l.event("j", "n1", "boot", 60*second))
	l.wantActive("j")
}

func TestCalls(t *testing.T) {
	l := labWithNodes(t)
	call := func(job string) error {
		return l.apply(model.OpStartRun, StartRun{At: l.now, ID: fmt.Sprint("c", l.index), Job: key(job), Call: true}).Err
	}
	l.put(spec("plain", 0))
	l.put(watching("paused", ""))
	l.pause("paused", true)
	l.putShadow(watching("tried", ""))
	for _, job := range []string{"plain", "paused", "tried"} {
		if err := call(job); !errors.Is(err, model.ErrConflict) {
			t.Errorf("a call of %s: %v", job, err)
		}
	}
	l.put(watching("j", ""))
	for range MaxQueuedRuns + 1 {
		l.took(call("j"))
	}
	if err := call("j"); !errors.Is(err, model.ErrOverlap) {
		t.Errorf("a call too many: %v", err)
	}
}
