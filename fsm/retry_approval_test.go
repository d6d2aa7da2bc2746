package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func guardedJob() model.JobSpec {
	return spec("j", 0, approval("ask"), process("migrate", "ask"), process("deploy", "migrate"), process("other"))
}

// approvedLab has a run in which only the task "deploy" is left.
func approvedLab(t *testing.T) *lab {
	l := pipelineLab(t, guardedJob())
	l.open("r")
	l.took(l.answer("r", "ask", true))
	l.exit("r", "migrate", "n1", 0)
	l.exit("r", "other", "n1", 0)
	return l
}

func (l *lab) putEdited(edit func(*model.JobSpec)) uint64 {
	job := guardedJob()
	edit(&job)
	return l.put(job).Version
}

func changeDeploy(s *model.JobSpec) { s.Task("deploy").Args = []string{"production"} }

const (
	askedAgain    = "running: ask=running deploy=waiting migrate=succeeded other=succeeded"
	stillApproved = "running: ask=succeeded deploy=pending migrate=succeeded other=succeeded"
)

func TestAnApprovalCoversItsQuestionAndItsDescendants(t *testing.T) {
	for name, c := range map[string]struct {
		edit func(*model.JobSpec)
		want string
	}{
		"question":        {func(s *model.JobSpec) { s.Task("ask").Message = "Production?" }, askedAgain},
		"guarded task":    {changeDeploy, askedAgain},
		"succeeded task":  {func(s *model.JobSpec) { s.Task("migrate").Dir = "/srv" }, askedAgain},
		"file of the job": {func(s *model.JobSpec) { s.Files = []model.File{{Name: "deploy.sh", Content: "x"}} }, askedAgain},
		"region":          {func(s *model.JobSpec) { s.Region = "production" }, askedAgain},
		"new param":       {func(s *model.JobSpec) { s.Params = []model.Param{{Name: "p", Default: new("x")}} }, askedAgain},
		"unguarded task":  {func(s *model.JobSpec) { s.Task("other").Dir = "/srv" }, stillApproved},
		"its own timeout": {func(s *model.JobSpec) { s.Task("ask").Timeout *= 2 }, stillApproved},
	} {
		for _, command := range []string{"update", "retry"} {
			t.Run(name+"/"+command, func(t *testing.T) {
				l := approvedLab(t)
				if version := l.putEdited(c.edit); command == "update" {
					l.must(model.OpUpdateRun, UpdateRun{l.now, "r", version})
				} else {
					l.exit("r", "deploy", "n1", 1)
					l.took(l.resumeWith("r", true))
				}
				l.wantStates("r", c.want)
				l.took(l.answer("r", "ask", true))
				l.finishBacklog()
				l.wantStates("r", stillApproved)
			})
		}
	}
}

func TestARenewedApprovalThatIsNotGivenRepeatsNothing(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(*lab)
		want string
	}{
		"rejected":  {func(l *lab) { l.took(l.answer("r", "ask", false)) }, "failed: ask=failed deploy=upstream_failed"},
		"timed out": {func(l *lab) { l.expire("r", "ask") }, "failed: ask=failed deploy=upstream_failed"},
		"cancelled": {func(l *lab) { l.must(model.OpCancelRun, CancelRun{l.now, "r"}) }, "cancelled: ask=cancelled deploy=cancelled"},
		"restored":  {func(l *lab) { l.mustRestore(l.backedUp(), model.RestoreOptions{Force: true}) }, "cancelled: ask=cancelled deploy=cancelled"},
	} {
		t.Run(name, func(t *testing.T) {
			l := approvedLab(t)
			l.must(model.OpUpdateRun, UpdateRun{l.now, "r", l.putEdited(changeDeploy)})
			c.end(l)
			l.finishBacklog()
			l.wantStates("r", c.want+" migrate=succeeded other=succeeded")
			l.took(l.resumeWith("r", false))
			l.wantStates("r", askedAgain)
		})
	}
}

func TestAnUpdateCannotChangeAGuardedTaskBetweenItsAttempts(t *testing.T) {
	l := approvedLab(t)
	l.took(l.displace(l.armed("r", "deploy", "n1"), DisplaceLose))
	l.wantRefusal(l.apply(model.OpUpdateRun, UpdateRun{l.now, "r", l.putEdited(changeDeploy)}).Err, "the approval ask does not cover its changes")
}

func TestRetryingOnlyARenewedApprovalIsRefused(t *testing.T) {
	l := approvedLab(t)
	l.must(model.OpUpdateRun, UpdateRun{l.now, "r", l.putEdited(changeDeploy)})
	l.took(l.answer("r", "ask", false))
	l.finishBacklog()
	l.wantRefusal(l.apply(model.OpRetryShards, RetryShards{At: l.now, ID: "r", Task: "ask", Seen: l.index}).Err, "without --task")
}

func TestRetriedShardsWaitForARenewedApproval(t *testing.T) {
	l := pipelineLab(t, guardedJob())
	l.open("r")
	l.took(l.answer("r", "ask", true))
	l.exit("r", "migrate", "n1", 0)
	l.exit("r", "deploy", "n1", 1)
	l.must(model.OpUpdateRun, UpdateRun{l.now, "r", l.putEdited(changeDeploy)})
	for range 2 {
		l.must(model.OpRetryShards, RetryShards{At: l.now, ID: "r", Task: "deploy", Seen: l.index})
	}
	if l.arm(l.view().Shard("r", "deploy", 0), "n1") == nil {
		t.Fatal("the changed task can start without approval")
	}
	l.took(l.answer("r", "ask", true))
	l.finishBacklog()
	work(l, "r", nil)
	l.wantStates("r", "succeeded: ask=succeeded deploy=succeeded migrate=succeeded other=succeeded")
}
