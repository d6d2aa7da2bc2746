package query

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// NoExecutorCause explains why an app cannot be called. It returns nil if the app has an executor.
func NoExecutorCause(v *fsm.View, app model.JobKey) *model.Cause {
	cause := &model.Cause{Kind: model.CauseNoExecutor, App: app.Name}
	switch {
	case v.ExecutorApp(app) == nil:
		cause.Kind, cause.Text = model.CauseNoApp, fmt.Sprintf("executor app %s is not declared: an admin must apply an executor_app block for it", app)
	case v.CountExecutors(app) == 0:
		cause.Text = fmt.Sprintf(`no executor of app %s is registered: check that the application is running, and that its admin address is a server's xxl_job_listen`, app)
	default:
		return nil
	}
	return cause
}

// RunningCalls counts the attempts that each executor of an app is running.
func RunningCalls(v *fsm.View, app model.JobKey) map[string]int {
	running := map[string]int{}
	for s := range v.Calls(app) {
		if address := s.Current.Call.Executor; address != "" {
			running[address]++
		}
	}
	return running
}
