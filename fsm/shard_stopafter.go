package fsm

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// These limit the lower bound that a job's usual duration gives to the default stop_after. Apply reads them, so changing
// them requires a new log format.
const (
	minUsualStopAfter = model.Duration(30 * time.Second)
	maxUsualStopAfter = model.Duration(2 * time.Minute)
)

// setStopAfter stores in a newly armed attempt how long it may continue without contact (rule 27). The bounds must not
// be derived later, because an update of the run can change the constraints on which they depend.
func setStopAfter(c *change, run *model.Run, s *model.Shard, node *model.Node) {
	if !node.StopAfterGrows || s.Opener {
		return
	}
	task := c.taskOf(run, s.Task)
	if !task.HasDefaultStopAfter() {
		return
	}
	s.Current.StopAfterUpper = model.LongestDefaultStopAfter
	switch {
	case c.Spec(run).PinnedNode(task) != "": // no other node could replace it
		s.Current.StopAfterLower = model.LongestDefaultStopAfter
	case c.supports(model.FeatureUsualStopAfter):
		s.Current.StopAfterLower = c.usualStopAfter(run)
	}
}

// usualStopAfter returns the lower bound that protects a young attempt of a job that usually takes long. It returns 0,
// which stands for the cluster's default, if the job is too short to need more.
func (v *View) usualStopAfter(run *model.Run) model.Duration {
	usual := v.Stats(run.JobKey()).UsualDuration(v.Spec(run).ExpectedDuration)
	if bound := min(usual+usual/2, maxUsualStopAfter); bound > minUsualStopAfter {
		return bound
	}
	return 0
}

// NoteClockRestart records that the leader is about to take cluster time from wall clocks, because no server has kept
// it. Cluster time may go back, so the age of the attempts that were armed earlier is unknown from then on (rule 19).
// Repeating the command can only make the leader wait longer.
type NoteClockRestart struct{}

func applyNoteClockRestart(c *change, _ *NoteClockRestart) (any, error) {
	settings := *c.Settings()
	settings.ClockRestarts++
	c.putSettings(&settings)
	return nil, nil
}
