package health

import (
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// checkTime reports wrong clocks, or else spent times. Times must not be released while cluster time is wrong.
func (h *Health) checkTime() api.Finding {
	clocks := h.checkClocks()
	spent := h.atMostEvery(time.Minute, model.ProblemSpentTimes, h.checkSpentTimes)
	switch {
	case h.forAlerts: // a wrong clock must not end the alert about spent times
		clocks.Problems = append(clocks.Problems, spent.Problems...)
	case clocks.Count == 0 && spent.Count > 0:
		return spent
	}
	return clocks
}

// checkSpentTimes visits every job.
func (h *Health) checkSpentTimes() api.Finding {
	var found []api.Problem
	count, spent := 0, h.View.SpentTimesAt(h.Now)
	for j := range h.View.Catalog().Jobs(h.Jobs, model.JobKey{}) {
		if j.Row == nil || j.Row.Paused {
			continue
		}
		until := h.blockedUntil(j.Row, spent(j))
		if until == 0 {
			continue
		}
		count++
		if len(found) < h.limit() {
			text := h.text("job %s will not run before %s, because its times were spent while cluster time was ahead", j.Key, until.Seconds())
			found = append(found, api.Problem{Namespace: j.Key.Namespace, Job: j.Key.Name, Text: text})
		}
	}
	return wording{
		kind: model.ProblemSpentTimes, many: h.format("%d jobs have spent times; %s"),
		advice: h.text("if rota clock shows the correct time, use rota clock release to let these times run"),
	}.ofFirst(found, count)
}

// blockedUntil returns the end of the spent period that one of a job's cursors is in, or 0 if there is none.
func (h *Health) blockedUntil(job *model.Job, spent fsm.SpentTimes) model.Time {
	for _, period := range spent {
		for cursor := range h.View.Cursors(job.Key()) {
			if period.Has(cursor.Next) || period.Has(cursor.Decided) {
				return period.To
			}
		}
	}
	return 0
}
