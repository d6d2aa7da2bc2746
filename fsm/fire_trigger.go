package fsm

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxSeen bounds what a node reports of a trigger, in bytes.
const maxSeen = 128

// putWatch brings the row of a job in line with its rules; nil means that it has none.
func putWatch(c *change, job model.JobKey, rules *model.WatchRules, at model.Time) {
	old := c.watchRow(job)
	switch {
	case rules == nil && old != nil:
		c.remove(tableWatches, old)
		resetMarkRows(c, job, nil)
	case rules == nil, old != nil && sameEncoding(&old.Rules, rules):
	default:
		w := &model.Watch{Namespace: job.Namespace, Job: job.Name, Rules: *rules, Epoch: c.index, Since: at}
		if old != nil {
			w.Marks = marksFor(rules, old.Marks)
			resetMarkRows(c, job, rules)
		}
		c.put(tableWatches, w)
	}
}

// marksFor returns the marks of the triggers that stay, with nothing but their last run. What they have seen is
// forgotten: their node may not watch in the new epoch, and when it does again, all that has happened meanwhile would
// look like an event.
func marksFor(rules *model.WatchRules, old []model.Mark) (marks []model.Mark) {
	for _, m := range old {
		if rules != nil && hasTrigger(rules, m.Trigger) && m.RunID != "" {
			marks = append(marks, model.Mark{Node: m.Node, Trigger: m.Trigger, RunID: m.RunID})
		}
	}
	return marks
}

func hasTrigger(rules *model.WatchRules, name string) bool {
	return slices.ContainsFunc(rules.Triggers, func(t model.Trigger) bool { return t.String() == name })
}

// checkWatches refuses a command that has brought too many jobs with boot or path triggers.
func checkWatches(c *change, jobs []model.PutJob) error {
	if slices.ContainsFunc(jobs, func(p model.PutJob) bool { return len(p.Spec.Triggers) > 0 }) && count(c.WatchedJobs()) > model.MaxWatchedJobs {
		return fmt.Errorf("%w: at most %d jobs of a cluster may have a boot or path trigger", model.ErrInvalid, model.MaxWatchedJobs)
	}
	return nil
}

func applyNoteTrigger(c *change, cmd *model.NoteTrigger) (any, error) {
	old := c.WatchOn(cmd.Job, cmd.Node)
	if old == nil || old.Epoch != cmd.Epoch || old.Seen(cmd.Node, cmd.Trigger) != cmd.Was || c.Node(cmd.Node) == nil {
		return nil, model.ErrStale
	}
	if cmd.Seen == "" || cmd.Seen == cmd.Was || len(cmd.Seen) > maxSeen || !hasTrigger(&old.Rules, cmd.Trigger) {
		return nil, fmt.Errorf("%w: report on a trigger of job %s", model.ErrInvalid, cmd.Job)
	}
	m, job := model.Mark{Node: cmd.Node, Trigger: cmd.Trigger}, c.Job(cmd.Job)
	if !c.MayRun(c.Node(cmd.Node), cmd.Job, job.Version) {
		return nil, fmt.Errorf("%w: the node may not run job %s", model.ErrStale, cmd.Job)
	}
	if i := old.Find(cmd.Node, cmd.Trigger); i >= 0 {
		m = old.Marks[i]
	}
	m.Seen = cmd.Seen
	happened := cmd.Event && (cmd.Was != "" || old.Since.Add(cmd.Age) < cmd.At)
	at := max(cmd.At.Add(-cmd.Age), 1)
	unwanted := job.Shadow || m.Kind() == model.TriggerBoot && (job.SkippedByPause(at) || job.SkippedByShadow(at))
	m.Due = m.Due || happened && !unwanted
	putReportedMark(c, cmd.Job, m)
	startTriggered(c, job, cmd.At)
	if happened && !unwanted && c.hasActiveRuns(cmd.Job) {
		countDueEvent(c, cmd.Job, cmd.At)
	}
	return nil, nil
}

// startTriggered starts a run for each mark that is due, unless its last one is active or its node is not ready.
// What cannot start now stays due: this is called again when the job is resumed, at the end of each of its runs, and
// when a node becomes ready.
func startTriggered(c *change, job *model.Job, at model.Time) {
	w := c.watchRow(job.Key())
	if w == nil || job.Deleting || job.Paused {
		return
	}
	spec := c.Version(job.Key(), job.Version).Spec()
	for m := range c.dueMarks(w) {
		if c.RunActive(m.RunID) || !c.isReady(m.Node) || !c.MayRun(c.Node(m.Node), job.Key(), job.Version) {
			continue
		}
		if c.yieldJob(backlogStart, job.Key()) {
			return
		}
		id := followRunID(job.Key(), c.index, m.Node+" "+m.Trigger+" "+m.RunID, at)
		run := c.newRun(job, spec, model.Origin{Trigger: m.Kind(), Node: m.Node}, id, at)
		c.setStarter(run, "node "+c.NodeName(m.Node))
		if admitEventRun(c, run) != nil {
			return
		}
		m.Due, m.RunID = false, run.ID
		putMark(c, job.Key(), m)
		createRun(c, run, spec, model.AttemptRef{})
	}
}

func (v *View) isReady(node string) bool {
	n := v.Node(node)
	return n != nil && n.Status == model.NodeReady
}

// startTriggeredOn starts what has waited for a node to be ready.
func startTriggeredOn(c *change, node string, at model.Time) {
	for _, job := range c.jobsDueOn(node) {
		if c.yieldID(backlogNode, node) {
			return
		}
		startTriggered(c, c.Job(job), at)
	}
}

// triggerAgain makes the mark of a run due again that could not start after all.
func triggerAgain(c *change, run *model.Run, reason string) {
	w := c.WatchOn(run.JobKey(), run.Origin)
	if w == nil || run.Retries > 0 || reason == model.ReasonPaused && run.Trigger == model.TriggerBoot {
		return
	}
	for _, m := range w.Marks {
		if m.RunID == run.ID && m.Seen != "" { // else the rules have changed since
			m.Due = true
			putMark(c, run.JobKey(), m)
		}
	}
}

// checkNotIdle refuses the start of a job that only a person may start now.
func checkNotIdle(job *model.Job) error {
	switch {
	case job.Shadow:
		return inShadow(job.Key())
	case job.Paused:
		return fmt.Errorf("%w: job %s is paused", model.ErrConflict, job.Key())
	}
	return nil
}
