package apply

import (
	"errors"
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/scheduling/report/warn"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// maxPinAttempts bounds how often a request is prepared because its jobs changed or came due meanwhile.
	maxPinAttempts = 3
	// maxPinWarnings bounds the warnings about pinned times; the rest are counted.
	maxPinWarnings = 20
)

// prepared is the command for the jobs of a request, with the warnings that arose while it was computed.
type prepared struct {
	*model.PutJobs
	warnings []string
	// before is the state that the command was computed from. It is at least as new as the time of the command.
	before *fsm.View
	// deleted are the jobs that the caller is going to delete, and may read.
	deleted []model.JobKey
	// request is the request with stored secrets in place of masks. It must not be sent back to the caller.
	request api.PutJobs
	// readOnly is set if the caller may plan but not apply.
	readOnly bool
}

// pinMovedTimes adds the pins and the passed times to the jobs of a command, and returns by how many bytes that enlarges it at most.
func pinMovedTimes(command *prepared) (added int, err error) {
	const framing = 8 // of one more field in an entry
	for i := range command.Jobs {
		job := &command.Jobs[i]
		warnings, err := leader.PinMovedTimes(command.before, job, command.At)
		if err != nil {
			return 0, err
		}
		command.warnings = append(command.warnings, warnings...)
		job.Passed = warn.PassedTimes(command.before, &job.Spec, command.At)
		if job.Passed != nil {
			added += framing + len(model.Marshal(job.Passed))
		}
		if job.Local != nil {
			added += framing + len(model.Marshal(job.Local))
		}
		if job.Basis == nil {
			continue
		}
		added += framing + len(model.Marshal(job.Basis))
		for n := range job.Spec.Schedules {
			added += framing + len(model.Marshal(job.Spec.Schedules[n].Pins))
		}
	}
	if more := len(command.warnings) - maxPinWarnings; more > 0 {
		command.warnings = append(command.warnings[:maxPinWarnings], fmt.Sprintf("and %d more warnings about moved times", more))
	}
	return added, nil
}

// withFreshPins calls a function that prepares and commits jobs, and repeats it while their pins turn out to be stale.
func withFreshPins(apply func() error) error {
	err := apply()
	for n := 1; n < maxPinAttempts && errors.Is(err, model.ErrPinsStale); n++ {
		err = apply()
	}
	return err
}

// pinnedTimes returns the next times of the jobs that have pins or spent times. A client cannot compute them, because it
// receives neither.
func pinnedTimes(command *prepared) (all []api.JobTimes) {
	for i := range command.Jobs {
		spec, after := &command.Jobs[i].Spec, command.At
		if job := command.before.Job(spec.Key()); job != nil {
			after = command.before.SpentTimes(job, after).FirstFree(after+1) - 1
		}
		if !spec.HasPins() && after == command.At {
			continue
		}
		if next, err := jobspec.Upcoming(spec, after.Time(), api.PlanTimes); err == nil { // the job was compiled before
			all = append(all, api.JobTimes{Job: spec.Key(), Next: next})
		}
	}
	return all
}
