package fsm

import (
	"errors"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// failedChildLab has a run "r" whose workspace is on n1, and whose call of the job "child" has failed. It returns the ID
// of the called run.
func failedChildLab(t *testing.T, childHasWorkspace bool) (*lab, string) {
	job, child := spec("j", 0, process("fetch"), calling("call", "child", "fetch")), spec("child", 0, process("main"))
	job.Workspace, child.Workspace = true, childHasWorkspace
	l := pipelineLab(t, job, child)
	l.exit("r", "fetch", "n1", 0)
	called := l.call()
	l.exit(called, "main", "n1", 1)
	l.took(l.decideWait("r", "call", WaitCollect))
	return l, called
}

func (l *lab) setStatus(node string, status model.NodeStatus) {
	l.t.Helper()
	l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: node, Status: status})
}

// wantSharingChild lets run "r" call its job again, and checks that the called run has the caller's workspace.
func (l *lab) wantSharingChild() {
	l.t.Helper()
	called := l.call()
	if got, want := l.view().Run(called).Workspace, l.view().Run("r").Workspace; got == nil || got.ID != want.ID {
		l.t.Errorf("the called run has the workspace %+v, and its caller %+v", got, want)
	}
}

func TestAChildThatGainsAWorkspaceSharesThatOfItsCaller(t *testing.T) {
	fixed := spec("child", 0, process("main"))
	fixed.Workspace = true
	t.Run("retry with an update", func(t *testing.T) {
		l, _ := failedChildLab(t, false)
		l.put(fixed)
		l.took(l.resumeWith("r", true))
		l.wantSharingChild()
	})
	t.Run("repeated by hand", func(t *testing.T) {
		l, called := failedChildLab(t, false)
		l.put(fixed)
		l.must(model.OpStartRun, StartRun{At: l.now, ID: "again", Job: key("child"), RetryOf: called})
		l.took(l.resumeWith("r", false))
		l.wantRefusal(errors.New(l.view().WaitCause(l.view().Shard("r", "call", 0)).Text), "run again of that job is active outside the workspace")
		l.exit("again", "main", "n2", 0)
		l.wantSharingChild()
	})
}

func TestASuccessOutsideTheSharedWorkspaceDoesNotCountForTheCaller(t *testing.T) {
	l, called := failedChildLab(t, true)
	l.setStatus("n1", model.NodeDraining)
	l.took(l.resumeWith(called, false, "main"))
	l.setStatus("n1", model.NodeReady)
	l.took(l.resumeWith("r", false))
	if l.decideWait("r", "call", WaitCall) == nil {
		t.Fatal("the call has not waited for the active run")
	}
	l.wantRefusal(errors.New(l.view().WaitCause(l.view().Shard("r", "call", 0)).Text), "is active outside the workspace")
	l.exit(called, "main", "n2", 0)
	l.wantSharingChild()
}

func TestAnUpdateKeepsAWorkspaceThatItDoesNotNeedYet(t *testing.T) {
	notify := process("notify", "fetch")
	notify.NoWorkspace = true
	job := spec("j", 0, process("fetch"), notify)
	job.Workspace = true
	l := pipelineLab(t, job)
	l.exit("r", "fetch", "n1", 0)
	l.exit("r", "notify", "n2", 1)
	before := l.view().Run("r").Workspace
	l.setStatus("n1", model.NodeDraining)
	job.Tasks[1].Timeout = model.Duration(minute)
	l.put(job)
	l.took(l.resumeWith("r", true))
	l.exit("r", "notify", "n2", 1)
	l.setStatus("n1", model.NodeReady)
	l.took(l.resumeWith("r", false, "fetch"))
	if got := l.view().Run("r").Workspace; !got.InUse() || got.ID != before.ID {
		t.Errorf("the workspace is %+v, and was %+v", got, before)
	}
}

func TestAChildWithItsOwnWorkspaceIsResumedUnlessItLacksFiles(t *testing.T) {
	for _, c := range []struct {
		name, failing string
		// changed names the job that is updated before a retry with an update.
		changed string
		resumed bool
	}{
		{"no remaining task needs the files", "notify", "", true},
		{"a remaining task needs the files", "load", "", false},
		{"only the caller is updated", "notify", "j", true},
		{"the called job is updated", "notify", "child", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			call, notify := calling("call", "child", "first"), process("notify", "load")
			call.NoWorkspace, notify.NoWorkspace = true, true
			job, child := spec("j", 0, process("first"), call), spec("child", 0, process("fetch"), process("load", "fetch"), notify)
			job.Workspace, child.Workspace = true, true
			l := pipelineLab(t, job, child)
			l.exit("r", "first", "n1", 0)
			called := l.call()
			l.exit(called, "fetch", "n2", 0)
			if c.failing != "load" {
				l.exit(called, "load", "n2", 0)
			}
			l.exit(called, c.failing, "n2", 1)
			l.took(l.decideWait("r", "call", WaitCollect))
			l.setStatus("n2", model.NodeDraining)
			for _, s := range []model.JobSpec{job, child} {
				if s.Name == c.changed {
					s.Tasks[0].Timeout = model.Duration(minute)
					l.put(s)
				}
			}
			l.took(l.resumeWith("r", c.changed != ""))
			if got := l.call() == called; got != c.resumed {
				t.Errorf("the called run is resumed: %t, want %t", got, c.resumed)
			}
		})
	}
}

func TestAChildIsResumedWithoutItsFilesIfTheTaskThatNeedsThemIsSkipped(t *testing.T) {
	call, notify := calling("call", "child", "first"), process("notify", "fetch")
	call.NoWorkspace, notify.NoWorkspace = true, true
	job := spec("j", 0, process("first"), call)
	child := spec("child", 0, process("fetch"), notify, withWhen(task("optional", "fetch")), process("load", "notify", "optional"))
	job.Workspace, child.Workspace = true, true
	l := pipelineLab(t, job, child)
	l.exit("r", "first", "n1", 0)
	called := l.call()
	l.exit(called, "fetch", "n2", 0)
	l.exit(called, "notify", "n2", 1)
	l.took(l.decideWait(called, "optional", WaitSkip))
	l.took(l.decideWait("r", "call", WaitCollect))
	l.setStatus("n2", model.NodeDraining)
	if l.took(l.resumeWith("r", false)); l.call() != called {
		t.Error("the call has started a new run")
	}
}

func TestADryRunPredictsWhetherACallResumesItsChild(t *testing.T) {
	for _, c := range []struct {
		name string
		// before and after say whether the caller and the called job have a workspace.
		before, after [2]bool
		resumed       bool
	}{
		{"both keep it", [2]bool{true, true}, [2]bool{true, true}, true},
		{"neither has one", [2]bool{}, [2]bool{}, true},
		{"the called job gains one", [2]bool{true, false}, [2]bool{true, true}, false},
		{"the called job loses it", [2]bool{true, true}, [2]bool{true, false}, false},
		{"the caller gains one", [2]bool{false, true}, [2]bool{true, true}, false},
		{"the caller loses it", [2]bool{true, true}, [2]bool{false, true}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			jobs := func(workspaces [2]bool) (job, child model.JobSpec) {
				job, child = spec("j", 0, process("fetch"), calling("call", "child", "fetch")), spec("child", 0, process("main"))
				job.Workspace, child.Workspace = workspaces[0], workspaces[1]
				return job, child
			}
			job, child := jobs(c.before)
			l := pipelineLab(t, job, child)
			l.exit("r", "fetch", "n1", 0)
			called := l.call()
			l.exit(called, "main", "n1", 1)
			l.took(l.decideWait("r", "call", WaitCollect))
			job, child = jobs(c.after)
			l.put(child)
			cmd := RetryRunWithOptions{RetryRun: RetryRun{At: l.now, ID: "r", Number: 1}, Version: l.put(job).Version}
			plan, err := l.view().PlanRetry(&cmd)
			l.took(err)
			l.must(model.OpRetryRunWithOptions, cmd)
			gained := c.after[0] && !c.before[0]
			if l.view().Shard("r", "call", 0).Opener {
				l.exit("r", "call", "n1", 0)
			}
			want := map[bool]string{true: "run " + called + " resumes with version 1 of job child", false: "a new run of job child"}[c.resumed]
			if resumed := l.call() == called; resumed != c.resumed || !strings.Contains(plan.Tasks[1].Reason, want) || (plan.NewWorkspace != "") != gained {
				t.Errorf("the called run is resumed: %t; the plan was %+v", resumed, plan)
			}
		})
	}
}

// The wait cause must describe the run that the call will use. A new run of a paused job is created at once.
func TestACallOfAPausedJobWaitsOnlyToResumeARun(t *testing.T) {
	for _, gainsWorkspace := range []bool{false, true} {
		l, _ := failedChildLab(t, false)
		fixed := spec("child", 0, process("main"), process("more"))
		fixed.Workspace = gainsWorkspace
		l.put(fixed)
		l.must(model.OpSetPaused, SetPaused{At: l.now, Job: key("child"), Paused: true})
		l.took(l.resumeWith("r", true))
		text := l.view().WaitCause(l.view().Shard("r", "call", 0)).Text
		waits := l.decideWait("r", "call", WaitCall) != nil
		if waits == gainsWorkspace || strings.Contains(text, "that job is paused") != waits {
			t.Errorf("the job gains a workspace: %t; the call waits: %t; the cause is %q", gainsWorkspace, waits, text)
		}
	}
}

func TestARunDoesNotContinueWithoutItsFilesAfterARestore(t *testing.T) {
	l, called := failedChildLab(t, true)
	l.moveToNewCluster(model.RestoreOptions{})
	l.wantRefusal(l.resumeWith("r", false), "its workspace is from before the cluster was restored")
	l.took(l.resumeWith("r", false, "fetch"))
	l.exit("r", "fetch", "n1", 0)
	if l.wantSharingChild(); l.view().Task("r", "call").Child == called {
		t.Error("the call has resumed the run from before the restore")
	}
}

// A restore forgets the nodes of workspaces. A placement that was planned before a late result must not replace one.
func TestNoNodeFitsAUsedWorkspaceFromBeforeARestore(t *testing.T) {
	l := pipelineLab(t, spec("j", 0, process("a")))
	for _, used := range []bool{false, true} {
		run := &model.Run{ID: "r", Workspace: &model.Workspace{ID: "r.1", Used: used}}
		if v := l.view(); v.fitsWorkspace(run, v.Node("n1"), l.now) == used {
			t.Errorf("with used = %t, the node fits: %[1]t", used)
		}
	}
}

func TestNamingTheDefaultUserChangesNothingForARetry(t *testing.T) {
	for user, same := range map[string]bool{"rota": true, "other": false} {
		job := spec("j", 0, process("fetch"), process("load", "fetch"))
		job.Workspace = true
		l := pipelineLab(t, job)
		l.must(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: "n1", Name: "n1", Incarnation: 1, Capacity: 100, JobUser: "rota"}})
		l.exit("r", "fetch", "n1", 0)
		l.exit("r", "load", "n1", 1)
		job.Tasks[0].User, job.Tasks[1].User = user, user
		version := l.put(job).Version
		plan, err := l.view().PlanRetry(&RetryRunWithOptions{RetryRun: RetryRun{At: l.now, ID: "r", Number: 1}, Version: version})
		if (err == nil) != same || same && plan.Tasks[0].Changed {
			t.Errorf("user %s: the plan is %+v, %v", user, plan, err)
		}
	}
}
