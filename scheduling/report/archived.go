package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
)

// archived returns the reader of the archive, or nil if the state has none.
func (s *State) archived() *archive.Reader {
	if s.reader == nil {
		s.reader = s.Archive.Read(s.View, s.Now)
	}
	return s.reader
}

// inMemory returns the state without its archive.
func (s *State) inMemory() *State {
	memory := *s
	memory.Archive, memory.reader = nil, nil
	return &memory
}

// withRecords returns a state in which some archived records are in memory.
func (s *State) withRecords(records []fsm.Record) *State {
	if len(records) == 0 {
		return s
	}
	return s.withView(fsm.WithRecords(s.View, records))
}

// withView returns a state with a view that has archived records.
func (s *State) withView(v *fsm.View) *State {
	s.archived() // the reader must compare the archive with the original view
	extended := *s
	extended.View, extended.withoutRecords = v, cmp.Or(s.withoutRecords, s)
	return &extended
}

// archivedJobs returns the selected jobs that may have archived records since a time. leftUntil returns the latest time of
// a job's records that have left memory, or 0. Most jobs have none in a recent period, so their indexes are not searched.
func (s *State) archivedJobs(jobs model.Selector, since model.Time, leftUntil func(*catalog.Job) model.Time) (keys []model.JobKey) {
	if s.archived() == nil {
		return nil
	}
	if jobs.Namespace != "" && jobs.Name != "" && jobs.Text == "" && len(jobs.Labels) == 0 {
		return []model.JobKey{{Namespace: jobs.Namespace, Name: jobs.Name}}
	}
	// A restore discards what the jobs have recorded, and so does the end of a deleted job's history.
	unrecorded := max(s.losses().RestoredAt, s.losses().Forgotten)
	if unrecorded != 0 && unrecorded >= since {
		selected := map[model.JobKey]bool{}
		for j := range s.Catalog().Jobs(jobs, model.JobKey{}) {
			selected[j.Key] = true
		}
		return slices.DeleteFunc(s.archived().Jobs(), func(key model.JobKey) bool {
			return !selected[key] && (s.Catalog().Job(key) != nil || !catalog.Selects(jobs, key))
		})
	}
	for j := range s.Catalog().Jobs(jobs, model.JobKey{}) {
		if until := leftUntil(j); until != 0 && until >= since {
			keys = append(keys, j.Key)
		}
	}
	return keys
}

// runsLeftUntil and firesLeftUntil are for archivedJobs.
func runsLeftUntil(j *catalog.Job) (until model.Time) {
	for _, removed := range cmp.Or(j.Stats, &model.JobStats{}).Removed {
		until = max(until, removed.Until)
	}
	return until
}

func firesLeftUntil(j *catalog.Job) model.Time { return cmp.Or(j.Sums(), &model.Sums{}).Until }

// CheckHistory returns an error that wraps model.ErrNotFound unless the state or the archive knows a job. A restore can
// remove a job whose runs are still archived.
func (s *State) CheckHistory(key model.JobKey) error {
	_, err := s.Known(key)
	if err != nil && s.archived() != nil && slices.Contains(s.archived().Jobs(), key) {
		return nil
	}
	return err
}

// ArchivedRuns returns at most two archived runs whose IDs begin with a prefix, without their tasks.
func (s *State) ArchivedRuns(prefix string) (runs []*model.Run) {
	if s.archived() == nil {
		return nil
	}
	for _, record := range s.archived().Load(s.archived().Find(prefix), false) {
		if record.Run != nil {
			runs = append(runs, record.Run)
		}
	}
	return runs
}

// ArchiveGapUntil returns the time up to which this server lacks archived records that it should have, or 0.
func (s *State) ArchiveGapUntil() model.Time {
	if s.archived() == nil {
		return 0
	}
	return s.archived().Loss().Gap
}

// WithRun returns a state that has the run with the given ID, if memory or the archive has it. Otherwise it returns s.
func (s *State) WithRun(id string) *State {
	if id == "" || s.Run(id) != nil || s.archived() == nil {
		return s
	}
	found := slices.DeleteFunc(s.archived().Find(id), func(e archive.Entry) bool { return e.RunID != id })
	return s.withRecords(s.archived().Load(found, true))
}

// RepeatCommand returns the command that runs the job's current version with the time and the parameters of an archived
// run. A parameter that contained a secret has a placeholder, which a shell refuses. For a failed time, it returns a
// heal.
func (s *State) RepeatCommand(r *model.Run) string {
	current := cmp.Or(s.Catalog().Job(r.JobKey()), &catalog.Job{}).Version
	var params string
	for _, name := range slices.Sorted(maps.Keys(r.Params)) {
		switch {
		case current != nil && !slices.ContainsFunc(current.Spec().Params, func(p model.Param) bool { return p.Name == name }):
		case r.Masked != nil && r.Masked.Shown[name] != "":
			params += " --param " + input.ShellWords(name) + "=<secret value>"
		default:
			params += " --param " + input.ShellWords(name+"="+r.Params[name])
		}
	}
	if r.Selection != nil {
		params += " " + input.ShellWords(selectionFlags(r.Selection.Chosen())...)
	}
	if r.Part != nil && r.Side {
		flag := map[bool]string{false: " --from-task ", true: " --task "}[r.Part.Only]
		params += flag + strings.Join(r.Part.Tasks, flag)
	}
	job, at := translation.ArgumentOf(r.JobKey()), r.FireTime()
	if at != 0 && r.State.Ended() && r.State != model.RunSucceeded && !r.Side && !r.ParamsGiven { // the time may be done by now
		return healCommand(job, at)
	}
	if at != 0 && current != nil && timetable(current).At(at).Time == at {
		return fmt.Sprintf("rota backfill %s --again --from %s --to %s", job, at.Seconds(), at.Add(model.Duration(time.Second)).Seconds()) + params
	}
	return fmt.Sprintf("rota run %s --time %s", job, r.RunTime().Seconds()) + params
}

// ErasableRuns counts the ended runs of some jobs, in memory and in the archive.
func (s *State) ErasableRuns(jobs model.Selector) int {
	n := s.CountRuns(jobs, model.RunSucceeded, model.RunFailed, model.RunCancelled)
	if keys := s.archivedJobs(jobs, 0, runsLeftUntil); len(keys) > 0 {
		s.archived().ScanRuns(keys, model.Range{}, model.Range{}, nil, func(*archive.Entry) bool {
			n++
			return true
		})
	}
	return n
}

// selectionFlags returns the flags of "rota run" that select some nodes.
func selectionFlags(s *model.NodeSelection) (flags []string) {
	for _, name := range s.Names {
		flags = append(flags, "--node", name)
	}
	for _, pair := range s.LabelPairs() {
		flags = append(flags, "--node-label", pair)
	}
	return flags
}
