package fsm

import (
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// EraseHistory erases the past of a run, a job or a namespace. It removes the ended runs from memory, and records an
// erasure that the archive obeys. Its result is an [Erased].
type EraseHistory struct {
	At model.Time `codec:"at"`
	// Job and RunID are as in a model.Erasure.
	Job   model.JobKey `codec:"j"`
	RunID string       `codec:"r,omitempty"`
	// Continue is the Index of an earlier result that had More set. The command then records no new erasure.
	Continue uint64 `codec:"c,omitempty"`
}

// Erased is the result of an EraseHistory.
type Erased struct {
	// Index is that of the erasure.
	Index uint64
	// Kept counts the runs that stay in memory, because they or their callers are active.
	Kept int
	// More is true if the command must be continued.
	More bool
}

// An erasure must be remembered until every server has rewritten its files, including a server that is down.
const (
	maxErasures    = 1000
	keepErasureFor = 30 * model.Day
)

func applyEraseHistory(c *change, cmd *EraseHistory) (any, error) {
	erasure := model.Erasure{Job: cmd.Job, RunID: cmd.RunID, Index: cmd.Continue, At: cmd.At}
	if cmd.Continue == 0 {
		erasure.Index = c.index
		if err := recordErasure(c, erasure); err != nil {
			return nil, err
		}
	}
	result := Erased{Index: erasure.Index}
	for r := range c.runsOfErasure(&erasure) {
		switch {
		case !erasure.ErasesRun(r.ID, r.ModifyIndex) || c.Run(r.ID) == nil:
		case c.isInUse(r):
			result.Kept++
		case c.mustYield():
			return Erased{Index: erasure.Index, More: true}, nil
		default:
			stats := c.statsFor(r.JobKey())
			discardRun(c, stats, c.Run(r.ID))
			c.putStats(stats)
		}
	}
	return result, nil
}

func recordErasure(c *change, e model.Erasure) error {
	s := *c.Settings()
	if s.Archive == nil {
		return fmt.Errorf("%w: the cluster has no archive yet; try again in a few seconds", model.ErrConflict)
	}
	if e.Job.Namespace == "" || e.RunID != "" && e.Job.Name == "" {
		return fmt.Errorf("%w: an erasure needs a namespace, and the erasure of a run needs its job", model.ErrInvalid)
	}
	if r := c.Run(e.RunID); r != nil && c.isInUse(r) {
		return fmt.Errorf("%w: run %s, or the run that has called it, is still active: wait for its end, or cancel it", model.ErrConflict, r.ID)
	}
	next := *s.Archive
	next.Erasures = slices.DeleteFunc(slices.Clone(next.Erasures), func(old model.Erasure) bool {
		return e.RunID == "" && e.Includes(old.Job) && old.At <= e.At
	})
	if len(next.Erasures) >= maxErasures {
		if oldest := next.Erasures[0].At; oldest <= e.At && e.At < oldest.Add(keepErasureFor) {
			return fmt.Errorf("%w: at most %d erasures are allowed within 30 days: erase a whole job or namespace instead of its parts", model.ErrConflict, maxErasures)
		}
		next.Erasures = next.Erasures[1:]
	}
	next.Erasures = append(next.Erasures, e)
	s.Archive = &next
	c.putSettings(&s)
	return nil
}

// runsOfErasure yields the runs in memory of the jobs that an erasure includes.
func (v *View) runsOfErasure(e *model.Erasure) iter.Seq[*model.Run] {
	if e.Job.Name != "" {
		return v.Runs(e.Job)
	}
	return scan[model.Run](v, tableRuns, byJob, rowkey.Text(e.Job.Namespace))
}

// isInUse reports whether a run is active, or an active run may still need its result.
func (v *View) isInUse(r *model.Run) bool {
	return !r.State.Ended() || v.RunActive(r.UpstreamRunID) && v.neededByCaller(r)
}

func (cmd *EraseHistory) subject() string {
	switch {
	case cmd.Continue != 0:
		return "" // the first command stands for all
	case cmd.RunID != "":
		return "job " + cmd.Job.String() + ": run " + cmd.RunID
	case cmd.Job.Name != "":
		return "job " + cmd.Job.String()
	}
	return "namespace " + cmd.Job.Namespace
}
