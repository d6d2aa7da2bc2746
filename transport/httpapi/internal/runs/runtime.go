package runs

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// setTimes gives a checked command the run.time and the start that the request asks for. A repeated request needs
// neither, so it returns its run even if the requested start has passed since.
func (req *runRequest) setTimes(v *fsm.View, cmd *fsm.StartRun) (err error) {
	if req.runTime == "" && req.startAt == "" || cmd.Version == uncheckedVersion {
		return nil
	}
	version := v.Version(cmd.Job, cmd.Version)
	spec := new(*version.Spec())
	spec.Timezone = v.ZoneOfJob(version)
	if cmd.Time, err = expr.TimeInJob(spec, req.runTime, cmd.At, input.Past); err != nil {
		return model.Reason("invalid_time").Wrap(respond.BadRequest("time: %s", err))
	}
	cmd.Time = cmd.Time.WholeSeconds()
	req.dayEnd = expr.DayEndInJob(spec, req.runTime)
	if cmd.NotBefore, err = expr.TimeInJob(spec, req.startAt, cmd.At, input.Future); err != nil {
		return respond.BadRequest("at: %s", err)
	}
	if cmd.NotBefore != 0 && cmd.NotBefore <= cmd.At {
		return model.Reason("start_in_past").Wrap(respond.BadRequest(`at: %s is not in the future; cluster time is %s. To run the job now for a past time, use "rota run --time"`,
			cmd.NotBefore.Seconds(), cmd.At.Seconds()))
	}
	return nil
}

// hasTimesOf reports whether the request would have given a run its start and its run.time, if it had been made when that run
// was created.
func (req *runRequest) hasTimesOf(v *fsm.View, run *model.Run) bool {
	then, cmd := runRequest{runTime: req.runTime, startAt: req.startAt}, fsm.StartRun{At: run.CreatedAt, Job: run.JobKey(), Version: run.Version}
	switch {
	case then.setTimes(v, &cmd) != nil || cmd.NotBefore != run.NotBefore:
		return false
	case cmd.Time == 0:
		return run.RunTime() == cmp.Or(cmd.NotBefore, cmd.At).WholeSeconds()
	}
	return cmd.Time == run.RunTime() || cmd.Time == run.FireTime() || cmd.Time < run.RunTime() && run.RunTime() < then.dayEnd
}
