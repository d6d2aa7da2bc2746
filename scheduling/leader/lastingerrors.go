package leader

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

const fixSchedule = "install current time zone data on all servers, or correct the job and apply it again"

// reportSchedule reports that a schedule cannot be evaluated, until its cursor moves or the job changes.
func (l *Leader) reportSchedule(failed *model.Cursor, err error) {
	job, subject := failed.JobKey(), fmt.Sprintf("schedule %d", failed.Schedule+1)
	l.Errors.SetWhile(model.NodeError{
		Kind: model.NodeErrorSchedule, Namespace: job.Namespace, Job: job.Name, Subject: subject,
		Text: fmt.Sprintf("%s cannot be evaluated, so it does not fire: %v", subject, err), Fix: fixSchedule,
	}, func() bool {
		for cur := range l.Store.Read().Cursors(job) {
			if keyOf(cur) == keyOf(failed) {
				return cur.Next == failed.Next
			}
		}
		return false
	})
}

// reportAfterZone takes the result of loading the after_timezone of a job. An error lasts until the job changes or the
// zone has been loaded.
func (l *Leader) reportAfterZone(job *model.Job, err error) {
	e := model.NodeError{Kind: model.NodeErrorSchedule, Namespace: job.Namespace, Job: job.Name, Subject: "after_timezone", Fix: fixSchedule}
	if err == nil {
		l.Errors.Update(e, nil)
		return
	}
	e.Text = "the job does not follow its upstream jobs, because its after_timezone cannot be loaded: " + err.Error()
	l.Errors.SetWhile(e, func() bool {
		current := l.Store.Read().Job(job.Key())
		return current != nil && current.Version == job.Version
	})
}

// reportFence reports that a lost node cannot be fenced, for as long as its work waits for that.
func (l *Leader) reportFence(lost *model.Node, err error) {
	l.Errors.SetWhile(model.NodeError{
		Kind: model.NodeErrorFence, Subject: lost.Name,
		Text: fmt.Sprintf("the lost node %s cannot be fenced, so its work waits", lost.Name),
		Fix:  fmt.Sprintf(`fix the fence, or switch the machine off and run "rota node confirm-dead %s"`, lost.Name),
	}.WithCause(err), func() bool {
		v := l.Store.Read()
		n := v.Node(lost.ID)
		return n != nil && l.isSilent(n.ID) && mayStillRun(v, n)
	})
}
