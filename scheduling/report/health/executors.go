package health

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxPendingSeen bounds the pending shards that are searched for calls without an executor.
const maxPendingSeen = 10_000

// checkExecutors finds the apps without a registered executor. That degrades the cluster only if a run waits for the app,
// because an app is usually declared before its executors are moved. It is a warning if an active job uses the app.
func (h *Health) checkExecutors() api.Finding {
	waiting := h.runsWithoutExecutor()
	var found []api.Problem
	apps, executors := 0, 0
	for app := range h.View.ExecutorApps() {
		if app.Namespace != cmp.Or(h.Jobs.Namespace, app.Namespace) {
			continue
		}
		n := h.View.CountExecutors(app.Key())
		if apps, executors = apps+1, executors+n; n > 0 {
			continue
		}
		problem := api.Problem{Namespace: app.Namespace, Subject: app.Name, Severity: model.SeverityInfo, Text: h.text("app %s has no registered executor", app.Key())}
		if h.View.Secret(app.Namespace, app.TokenSecret) == nil {
			problem.Text += h.text(", because the secret %s with its token does not exist", app.TokenSecret)
		}
		if s := waiting[app.Key()]; s != nil {
			problem.Job, problem.RunID, problem.Severity = s.Job, s.RunID, model.SeverityDegraded
			problem.Text += h.text("; job %s is waiting for one", s.JobKey())
		} else if jobs := h.affected(app.Namespace, h.survey().Apps[app.Key()]); jobs != nil {
			problem.Affected, problem.Severity = jobs, model.SeverityWarning
		}
		found = append(found, problem)
	}
	return wording{
		kind: model.ProblemNoExecutor, ok: h.text("every app has an executor (apps: %d, executors: %d)", apps, executors),
		many: h.format("%d apps have no executor; %s"), advice: h.text("see rota executors"),
	}.finding(found, len(found))
}

// runsWithoutExecutor returns a pending shard for each app that has one and lacks an executor.
func (h *Health) runsWithoutExecutor() map[model.JobKey]*model.Shard {
	waiting, chosen, seen := map[model.JobKey]*model.Shard{}, scan.JobChooser(h.View, h.Jobs), 0
	for s := range h.View.Pending() {
		if seen++; seen > maxPendingSeen {
			break
		}
		if app := (model.JobKey{Namespace: s.Namespace, Name: s.App}); waiting[app] == nil && h.View.LacksExecutor(s) && chosen(s.JobKey()) {
			waiting[app] = s
		}
	}
	return waiting
}
