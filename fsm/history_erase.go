package fsm

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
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
	// Related holds, by the name of their job, the IDs of the runs that have received parameters from the erased ones. They are
	// erased too. Only the proposer can find them, because they may be in the archive. It requires FeatureRelatedErasures.
	Related map[string][]string `codec:"rl,omitempty"`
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
	index := cmp.Or(cmd.Continue, c.index)
	erasures := cmd.erasures(index)
	if cmd.Continue == 0 {
		if err := recordErasures(c, erasures); err != nil {
			return nil, err
		}
	}
	result := Erased{Index: index}
	for i := range erasures {
		erasure := &erasures[i]
		for r := range c.runsOfErasure(erasure) {
			switch {
			case !erasure.ErasesRun(r.ID, r.ModifyIndex) || c.Run(r.ID) == nil:
			case c.IsInUse(r):
				result.Kept++
			case c.mustYield():
				return Erased{Index: index, More: true}, nil
			default:
				discardErasedRun(c, c.Run(r.ID))
			}
		}
	}
	return result, nil
}

// erasures returns the erasure that the command asks for, followed by one for each job with related runs.
func (cmd *EraseHistory) erasures(index uint64) []model.Erasure {
	erasures := []model.Erasure{{Job: cmd.Job, RunID: cmd.RunID, Index: index, At: cmd.At}}
	for _, job := range slices.Sorted(maps.Keys(cmd.Related)) {
		ids := slices.DeleteFunc(slices.Sorted(slices.Values(cmd.Related[job])), func(id string) bool { return id == "" })
		if job != "" && len(ids) > 0 { // an erasure without a job or an ID would apply to all
			key := model.JobKey{Namespace: cmd.Job.Namespace, Name: job}
			erasures = append(erasures, model.Erasure{Job: key, RunID: ids[0], MoreRunIDs: ids[1:], Index: index, At: cmd.At})
		}
	}
	return erasures
}

// recordErasures records the result of [EraseHistory.erasures].
func recordErasures(c *change, added []model.Erasure) error {
	s, e := *c.Settings(), &added[0]
	if s.Archive == nil {
		return fmt.Errorf("%w: the cluster has no archive yet; try again in a few seconds", model.ErrConflict)
	}
	if e.Job.Namespace == "" || e.RunID != "" && e.Job.Name == "" {
		return fmt.Errorf("%w: an erasure needs a namespace, and the erasure of a run needs its job", model.ErrInvalid)
	}
	if r := c.Run(e.RunID); r != nil && c.IsInUse(r) {
		return fmt.Errorf("%w: run %s, or the run that has called it, is still active: wait for its end, or cancel it", model.ErrConflict, r.ID)
	}
	if err := c.checkRelatedRuns(added); err != nil {
		return err
	}
	next := *s.Archive
	next.Erasures = slices.DeleteFunc(slices.Clone(next.Erasures), func(old model.Erasure) bool {
		return e.RunID == "" && e.Includes(old.Job) && old.At <= e.At
	})
	next.Erasures = append(next.Erasures, added...)
	related := 0
	for i := range next.Erasures {
		related += len(next.Erasures[i].MoreRunIDs)
	}
	for len(next.Erasures) > maxErasures || related > model.MaxRelatedRuns {
		oldest := &next.Erasures[0]
		switch recent := oldest.At <= e.At && e.At < oldest.At.Add(keepErasureFor); {
		case recent && related > model.MaxRelatedRuns:
			return fmt.Errorf("%w: at most %d related runs can be erased within 30 days: first erase their whole jobs, or erase the namespace", model.ErrConflict, model.MaxRelatedRuns)
		case recent:
			return fmt.Errorf("%w: at most %d erasures are allowed within 30 days: erase a whole job or namespace instead of its parts", model.ErrConflict, maxErasures)
		}
		related, next.Erasures = related-len(oldest.MoreRunIDs), next.Erasures[1:]
	}
	s.Archive = &next
	c.putSettings(&s)
	return nil
}

// checkRelatedRuns refuses erasures while an active run has, or will get, parameters from the erased runs. That run could not
// be found later, once the run that leads to it is gone.
func (v *View) checkRelatedRuns(erasures []model.Erasure) error {
	if !v.supports(model.FeatureRelatedErasures) {
		if len(erasures) > 1 {
			return v.Settings().CheckFeature(model.FeatureRelatedErasures)
		}
		return nil
	}
	for i := range erasures {
		e := &erasures[i]
		for n := range v.notificationsOf(e.Job) { // it yields none for a namespace, which can simply be erased again
			if n.Start.PassesValues() && n.RunID != "" && !v.RunActive(n.RunID) && e.ErasesRun(n.RunID, 0) {
				return fmt.Errorf(`%w: run %s is about to pass values to job %s: wait until "rota notifications" no longer lists that`, model.ErrConflict, n.RunID, n.Target.Job)
			}
		}
	}
	for _, related := range erasures[1:] {
		for r := range v.Runs(related.Job) {
			if related.ErasesRun(r.ID, r.ModifyIndex) && v.IsInUse(r) {
				return fmt.Errorf("%w: run %s of job %s must be erased too, but it or its caller is still active: wait for its end, or cancel it", model.ErrConflict, r.ID, r.Job)
			}
		}
	}
	return nil
}

// withoutRepeats removes repeated erasures from a list, and keeps its order.
func withoutRepeats(erasures []model.Erasure) []model.Erasure {
	type key struct {
		job   model.JobKey
		run   string
		index uint64
	}
	seen := map[key]bool{}
	return slices.DeleteFunc(erasures, func(e model.Erasure) bool {
		k := key{e.Job, e.RunID, e.Index}
		repeated := seen[k]
		seen[k] = true
		return repeated
	})
}

// runsOfErasure yields the runs in memory of the jobs that an erasure includes.
func (v *View) runsOfErasure(e *model.Erasure) iter.Seq[*model.Run] {
	if e.Job.Name != "" {
		return v.Runs(e.Job)
	}
	return scan[model.Run](v, tableRuns, byJob, rowkey.Text(e.Job.Namespace))
}

// IsInUse reports whether a run is active, or an active run may still need its result.
func (v *View) IsInUse(r *model.Run) bool {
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

// erasedRuns returns the IDs of the backup's runs that this cluster has erased since. It must be called before the restore
// changes any run. The indexes of an unrelated cluster cannot be compared with those of the erasures.
func (s *restoration) erasedRuns() (ids []string) {
	own := s.own.Settings()
	if own.Archive == nil || s.settings == nil || !s.own.supports(model.FeatureRestoreKeepsErasures) {
		return nil
	}
	isAncestor := slices.ContainsFunc(own.Archive.Ancestors, func(a model.LogRange) bool { return a.Cluster == s.settings.Cluster })
	if !isAncestor && own.Cluster != s.settings.Cluster {
		return nil
	}
	for i := range own.Archive.Erasures {
		erasure := &own.Archive.Erasures[i]
		for r := range s.change.runsOfErasure(erasure) {
			if erasure.ErasesRun(r.ID, r.ModifyIndex) {
				ids = append(ids, r.ID)
			}
		}
	}
	return ids
}

// discardRuns removes those of some runs that have ended.
func (s *restoration) discardRuns(ids []string) {
	for _, id := range ids {
		if r := s.change.Run(id); r != nil && r.State.Ended() {
			discardErasedRun(s.change, r)
		}
	}
}

func discardErasedRun(c *change, r *model.Run) {
	stats := c.statsFor(r.JobKey())
	discardRun(c, stats, r)
	c.putStats(stats)
}
