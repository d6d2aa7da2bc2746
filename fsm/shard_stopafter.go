package fsm

import "github.com/rota-scheduler/rota/fsm/model"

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
	if c.Spec(run).PinnedNode(task) != "" { // no other node could replace it
		s.Current.StopAfterLower = model.LongestDefaultStopAfter
	}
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
