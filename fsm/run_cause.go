package fsm

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Apply stores the sentences in this file, so changing one requires a feature. See storedText.

// maxOutages is how many are remembered.
const maxOutages = 32

// NoteOutage is the first command of a leader that finds that there was none for a while.
type NoteOutage struct {
	model.Outage
}

func applyNoteOutage(c *change, cmd *NoteOutage) (any, error) {
	s := *c.Settings()
	if cmd.From >= cmd.Until || slices.Contains(s.Outages, cmd.Outage) {
		return nil, nil
	}
	s.Outages = append(slices.Clone(s.Outages[max(len(s.Outages)+1-maxOutages, 0):]), cmd.Outage)
	c.putSettings(&s)
	notifyOutage(c, &cmd.Outage)
	return nil, nil
}

// NoteWaits keeps what runs wait for that are late and have not started. Only the leader knows it, and only now.
type NoteWaits struct {
	Waits []Wait `codec:"w"`
}

// Wait is what a run waits for.
type Wait struct {
	RunID string      `codec:"r"`
	Cause model.Cause `codec:"c"`
}

func applyNoteWaits(c *change, cmd *NoteWaits) (any, error) {
	for _, w := range cmd.Waits {
		noteWait(c, w.RunID, &w.Cause)
	}
	return nil, nil
}

// noteWait gives a run that has not started the cause of its delay, if one is known.
func noteWait(c *change, id string, cause *model.Cause) {
	if old := c.Run(id); cause != nil && old != nil && old.State == model.RunPending && !old.Held && !old.Cause.Is(model.CauseReplaced) && c.supports(model.FeatureCauses) {
		r := *old
		r.Cause = cause.Bounded()
		c.putRun(&r)
	}
}

// causeOfSkip returns why a fire is skipped at that time. run is the one that it had; nil if it had none.
func causeOfSkip(c *change, f *model.Fire, run *model.Run, at model.Time) *model.Cause {
	job := c.Job(f.JobKey())
	switch f.Reason {
	case model.ReasonPaused:
		cause := c.PauseCause(job)
		if run != nil && run.Cause != nil {
			cause.Text = c.text(textWaitedBeforePause, cause.Text, run.Cause.Text)
		}
		return cause.Bounded()
	case model.ReasonRestored:
		until := cmp.Or(job.RestoredAt, at)
		text := "the cluster was restored at " + until.Seconds() + " from a backup that does not have this time"
		if c.supports(model.FeatureRestoredMayHaveRun) {
			text += ", so it may have run before the restore"
		}
		return &model.Cause{Kind: model.CauseRestored, Until: until, Text: text}
	case model.ReasonOverlap:
		return causeOfOverlap(c, f, run)
	case model.ReasonShadow:
		return shadowCause
	case model.ReasonBlackout:
		return &model.Cause{Kind: model.CauseBlackout, Text: "the time lies in a blackout"}
	case model.ReasonCalendar:
		return &model.Cause{Kind: model.CauseCalendar, Text: "the schedule's only_on excludes the day"}
	case model.ReasonSuperseded:
		if f.Version != job.Version {
			who := c.Version(job.Key(), job.Version).By.String()
			return &model.Cause{Kind: model.CauseChanged, By: who, From: job.UpdatedAt,
				Text: c.text(textSuperseded, job.Version, model.By(who), job.UpdatedAt.Seconds())}
		}
		if c.cameBefore(job, f.ScheduledAt) {
			who := c.Settings().Clock.SetBy
			return &model.Cause{Kind: model.CauseRepeated, By: who, Text: c.text(textRepeatedTime, model.By(who))}
		}
	}
	if run == nil {
		return c.causeOfMisfire(f.ScheduledAt, at)
	}
	return cmp.Or(c.causeOfDelay(run, cmp.Or(run.StartDeadline, at)), c.causeOfSilence(run))
}

func causeOfOverlap(c *change, f *model.Fire, run *model.Run) *model.Cause {
	if run != nil && run.Cause.Is(model.CauseReplaced) {
		return run.Cause
	}
	if run == nil {
		if cause := c.causeOfWaitingQuota(f); cause != nil {
			return cause
		}
	}
	var blocker *model.Run
	if run != nil {
		blocker = c.activeAt(run.Condition, f.ScheduledAt)
	} else {
		blocker = blockerOf(c, f, nil)
	}
	if blocker == nil {
		unknown := &model.Cause{Kind: model.CauseOverlap, Text: c.text(textEndNotLearned)}
		return cmp.Or(c.outageIn(f.ScheduledAt, f.ScheduledAt), unknown)
	}
	cause := c.blockedBy(blocker, c.supports(model.FeaturePlainCauses))
	if run == nil {
		cause.Kind, cause.Text = model.CauseQueueFull, c.text(textQueueFull, MaxQueuedRuns, cause.Text)
	}
	return cause.Bounded()
}

// activeAt returns the first of some runs that had not ended at a time, or nil.
func (v *View) activeAt(ids []string, t model.Time) *model.Run {
	for _, id := range ids {
		if r := v.Run(id); r != nil && (!r.State.Ended() || r.EndedAt >= t) {
			return r
		}
	}
	return nil
}

// InTheWay returns the cause for a run that waits or is skipped because of r, another run of its job. It always uses
// the current wording, so Apply must not call it.
func (v *View) InTheWay(r *model.Run) *model.Cause { return v.blockedBy(r, true) }

func (v *View) blockedBy(r *model.Run, currentWording bool) *model.Cause {
	cause := blockedBy(r, currentWording)
	if n := v.nodeThatMayHaveStarted(r); n != nil && v.supports(model.FeatureClaims) {
		cause.Text = fmt.Sprintf("blocked by run %s, which may have started on node %s; that node is unreachable", r.ID, n.Name)
	}
	return cause
}

// nodeThatMayHaveStarted returns the unreachable node that may have started a run without reporting that, or nil.
func (v *View) nodeThatMayHaveStarted(r *model.Run) *model.Node {
	gate := v.Shard(r.ID, r.Gate, 0)
	if r.StartedAt != 0 || gate == nil || !gate.State.Held() || gate.Current.Unclaimed || gate.Opener {
		return nil
	}
	if n := v.Node(gate.Current.Node); n != nil && n.Revoked != nil {
		return n
	}
	return nil
}

func blockedBy(r *model.Run, currentWording bool) *model.Cause {
	cause := &model.Cause{Kind: model.CauseOverlap, Runs: []string{r.ID}, From: cmp.Or(r.StartedAt, r.DueAt())}
	switch {
	case r.StartedAt != 0:
		cause.Text = textBlockedByRunning.format(currentWording, r.ID, cause.From.Seconds())
	case r.Cause != nil && !r.Cause.Is(model.CauseOverlap):
		cause.Text = textBlockedByBlocked.format(currentWording, r.ID, r.Cause)
	default:
		cause.Text = textBlockedByWaiting.format(currentWording, r.ID, cause.From.Seconds())
	}
	return cause
}

// causeOfMisfire returns why a fire time was decided only at a later time.
func (v *View) causeOfMisfire(t, at model.Time) *model.Cause {
	if cause := cmp.Or(v.passedOver(t), v.outageIn(t, at)); cause != nil {
		return cause
	}
	return &model.Cause{Kind: model.CauseBehind, Until: at, Text: v.text(textDecidedLate, at.Sub(t).Round(time.Second))}
}

// passedOver returns the last change of cluster time if that has passed over t.
func (v *View) passedOver(t model.Time) *model.Cause {
	clock := v.Settings().Clock
	if clock == nil || t <= clock.From || t > clock.To {
		return nil
	}
	return &model.Cause{Kind: model.CauseClockSet, By: clock.SetBy, From: clock.From, Until: clock.To,
		Text: fmt.Sprintf("cluster time was set from %s to %s%s", clock.From.Seconds(), clock.To.Seconds(), model.By(clock.SetBy))}
}

// outageIn returns the first outage that takes half of [from, until] or has its beginning, or nil.
func (v *View) outageIn(from, until model.Time) *model.Cause {
	for _, o := range v.Settings().Outages {
		if shared := min(o.Until, until) - max(o.From, from); shared >= 0 && (o.From <= from || 2*shared >= until-from) {
			return o.Cause()
		}
	}
	return nil
}

// causeOfDelay returns what kept a run from starting until a time; nil if nothing is known to have. Of an
// outage and what it waited for after that, the longer counts.
func (v *View) causeOfDelay(run *model.Run, until model.Time) *model.Cause {
	due := run.DueAt()
	stop := cmp.Or(v.passedOver(run.ScheduledAt), v.outageIn(due, until))
	if stop != nil && (run.Cause == nil || stop.Until-due >= until-stop.Until) {
		return stop
	}
	if blocker := v.activeAt(run.Condition, until.Add(-model.LateAfter)); blocker != nil {
		return v.blockedBy(blocker, v.supports(model.FeaturePlainCauses))
	}
	return run.Cause
}

// causeOfSilence is the cause of a missed deadline for which no other is known.
func (v *View) causeOfSilence(run *model.Run) *model.Cause {
	if gate := v.Shard(run.ID, run.Gate, 0); gate != nil && gate.State.Held() && gate.Current.ArmedAt <= run.DueAt() {
		node := v.NodeName(gate.Current.Node)
		return &model.Cause{Kind: model.CauseNodeLate, Node: node, Text: v.text(textNodeLate, node)}
	}
	return &model.Cause{Kind: model.CauseBehind, Text: v.text(textAssignedLate)}
}

// explainFailure records in an ended run why it did not succeed.
func explainFailure(c *change, r *model.Run) {
	r.ClearFailure()
	r.Failure = causeOfFailure(c, r)
	if r.State != model.RunFailed || r.Failure == nil {
		return
	}
	if s := c.Culprit(r); s != nil && s.Task == r.Failure.Task {
		r.ErrorLine = s.LastAttempt().ErrorLine
	}
	if c.supports(model.FeatureOtherFailures) {
		explainOtherFailures(c, r)
	}
}

// explainOtherFailures records the failed tasks that the run's failure does not name.
func explainOtherFailures(c *change, r *model.Run) {
	for t := range c.Tasks(r.ID) {
		if t.State != model.TaskFailed || t.Name == r.Failure.Task {
			continue
		}
		if len(r.OtherFailures) == model.MaxOtherFailures {
			r.OmittedFailures++
			continue
		}
		other := model.TaskFailure{Failure: causeOfTask(t)}
		if s := c.firstShard(t, model.ShardFailed); s != nil {
			other = model.TaskFailure{Failure: c.causeOfShard(s).Bounded(), ErrorLine: s.LastAttempt().ErrorLine}
		}
		r.OtherFailures = append(r.OtherFailures, other)
	}
}

// causeOfTask returns why a task has ended without a failed shard.
func causeOfTask(t *model.RunTask) *model.Cause {
	return (&model.Cause{Kind: model.CauseStartFailed, Task: t.Name, Text: "task " + t.Name + ": " + cmp.Or(t.Reason, string(t.State))}).Bounded()
}

// causeOfFailure returns why a run that has ended did not succeed; nil if it did.
func causeOfFailure(c *change, r *model.Run) *model.Cause {
	switch {
	case r.State == model.RunSucceeded:
		return nil
	case r.Cleanup == model.CleanupFailed && r.TimedOut:
		return &model.Cause{Kind: model.CauseTimeout, Until: r.Deadline, Text: r.Reason}
	case r.Cleanup == model.CleanupFailed:
		return &model.Cause{Kind: model.CauseCancelled, By: r.CancelledBy, Text: r.Reason}
	case r.TimedOut:
		return &model.Cause{Kind: model.CauseTimeout, Until: r.Deadline, Text: "the run reached the job's timeout of " + c.Spec(r).Timeout.String()}
	case r.State == model.RunCancelled:
		onRequest := r.Reason == reasonCancelled && c.supports(model.FeatureTextFreeDecisions)
		return &model.Cause{Kind: model.CauseCancelled, By: r.CancelledBy, Text: r.Reason + model.By(r.CancelledBy), OnRequest: onRequest}
	}
	if s := c.Culprit(r); s != nil {
		cause := c.causeOfShard(s)
		if version := c.Version(r.JobKey(), r.Version); version != nil {
			cause.Text += noteOnHalt(version.Task(s.Task), c.Task(r.ID, s.Task))
		}
		return cause.Bounded()
	}
	if r.LateResult != nil && r.Reason != "" { // it was not resumed
		return (&model.Cause{Kind: model.CauseNodeLost, Text: r.Reason}).Bounded()
	}
	for t := range c.Tasks(r.ID) {
		if t.State == model.TaskFailed || t.State == model.TaskCancelled {
			return causeOfTask(t)
		}
	}
	if tasks := c.SkippedOwed(r); tasks != nil {
		return &model.Cause{Kind: model.CauseSkipped, Task: tasks[0], Text: "task " + tasks[0] + " had failed, and was now skipped"}
	}
	return nil
}

// causeOfShard returns why a shard has failed.
func (v *View) causeOfShard(s *model.Shard) *model.Cause {
	a := s.LastAttempt()
	if a.WasMade() && a.Node == "" {
		return v.causeOfFailedWait(s)
	}
	cause := &model.Cause{Kind: model.CauseNodeLost, Task: s.Task, Node: v.NodeName(a.Node), Text: s.Name()}
	if a.Call.WasSent() {
		cause.App, cause.Text = a.Call.App, cause.Text+" on executor "+a.Call.Executor
	} else if cause.Node != "" {
		cause.Text += " on " + cause.Node
	}
	cause.Text += ": " + s.Reason
	switch {
	case s.PollHasExpired() && v.supports(model.FeaturePollDeadlines):
		cause.Kind = model.CausePoll
	case a.OOM:
		cause.Kind = model.CauseMemory
	case a.Outcome == model.AttemptTimeout && a.IdleTimeout > 0:
		cause.Kind = model.CauseTimeout
	case a.Outcome == model.AttemptTimeout:
		cause.Kind = model.CauseTimeout
		cause.Text += " after " + a.EndedAt.Sub(a.StartedAt).Round(time.Second).String()
	case a.Outcome == model.AttemptStartFailed:
		cause.Kind = model.CauseStartFailed
	case a.Outcome == model.AttemptNotYet && s.Current.WasMade():
		cause.Kind = model.CausePoll
	case s.InWorkspace && !s.Current.WasMade(): // the node of its workspace was lost before the next attempt
	case a.Outcome == model.AttemptFailed:
		cause.Kind, cause.ExitCode = model.CauseExit, a.ExitCode
	case a.Error != "":
		if s.Reason == model.ReasonResultLost {
			cause.Kind = model.CauseResultLost
		}
		cause.Text += " (" + a.Error + ")"
	}
	if s.Tries > 0 {
		cause.Text += fmt.Sprintf(", after %d tries", s.Tries+1)
	}
	return cause
}
