// Package warn reports the consequences of applying and deleting jobs. None of them is an error.
//
// Two mechanisms cover the effects of an edit: times.go compares each job's old and new timetables around the present,
// and links.go checks the references between jobs as they are afterwards. cluster.go reports what a job needs and the
// cluster lacks, and callnodes.go the steps of per_node calls that their nodes cannot run.
//
// Plan and apply both examine the state from before the change, so they report the same. The package keeps no state,
// and is safe for concurrent use. Its time and the number of its warnings are bounded, and it reports either limit.
package warn

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// MaxWarnings bounds the warnings about the cluster and those of package lint. maxConsequences bounds those of each other
	// check, which the next plan does not repeat. The rest are counted.
	MaxWarnings, maxConsequences = 20, 1000
	// maxCheckTime bounds each of the checks that evaluate schedules.
	maxCheckTime = 2 * time.Second
)

// Review returns the changes that an edit makes to the times of jobs, and the warnings about it.
func Review(before *fsm.View, edit *model.Edit) (times []model.TimeChange, found []string) {
	s := newState(before, edit)
	var deletions, periods, links, loads, calls, waiting warnings
	cluster, mistakes := warnings{limit: MaxWarnings}, warnings{limit: MaxWarnings}
	for _, key := range edit.Deleted {
		deletions.ofDeletion(s, key)
	}
	times = periods.ofTimes(s)
	links.ofActiveWaits(s)
	links.ofSharing(s)
	links.ofLinks(s)
	loads.ofIncrementalLoads(s)
	calls.ofCallNodes(s)
	waiting.ofWaitingRuns(s)
	cluster.ofCluster(s)
	mistakes.ofMistakes(s)
	return times, slices.Concat(deletions.list(), periods.list(), links.list(), loads.list(), calls.list(), waiting.list(), cluster.list(), mistakes.list())
}

// warnings collects the warnings of one check.
type warnings struct {
	found       []string
	limit, more int
	// began is the time of the first call of outOfTime, and incomplete is its latest result.
	began      time.Time
	incomplete bool
}

func (w *warnings) addf(format string, args ...any) {
	if len(w.found) == cmp.Or(w.limit, maxConsequences) {
		w.more++
		return
	}
	w.found = append(w.found, fmt.Sprintf(format, args...))
}

// outOfTime reports whether the check must stop.
func (w *warnings) outOfTime() bool {
	if w.began.IsZero() {
		w.began = time.Now()
	}
	w.incomplete = time.Since(w.began) > maxCheckTime
	return w.incomplete
}

func (w *warnings) list() []string {
	list := w.found
	if w.more > 0 {
		list = append(list, fmt.Sprintf("and %d more", w.more))
	}
	if w.incomplete {
		list = append(list, "the change is too large to check all of its consequences: plan fewer files at once to see the rest")
	}
	return list
}

// state looks up jobs as they are after an edit.
type state struct {
	*model.Edit
	before *fsm.View
	// specs has the jobs of the edit. The spec of a deleted job is nil.
	specs     map[model.JobKey]*model.JobSpec
	unchanged map[model.JobKey]bool
	shadow    map[model.JobKey]bool
	// inheriting has the jobs of the edit that inherit their time zone.
	inheriting map[model.JobKey]bool
}

func newState(before *fsm.View, edit *model.Edit) *state {
	s := &state{edit, before, map[model.JobKey]*model.JobSpec{}, map[model.JobKey]bool{}, map[model.JobKey]bool{}, map[model.JobKey]bool{}}
	for i := range edit.Jobs {
		s.specs[edit.Jobs[i].Spec.Key()] = &edit.Jobs[i].Spec
		s.inheriting[edit.Jobs[i].Spec.Key()] = edit.Jobs[i].InheritsZone
	}
	for _, result := range edit.Result.Jobs {
		s.unchanged[result.Job], s.shadow[result.Job] = !result.Changed, result.Shadow
	}
	for _, key := range edit.Deleted {
		s.specs[key], s.unchanged[key] = nil, false
	}
	return s
}

// spec returns nil if there is no such job.
func (s *state) spec(key model.JobKey) *model.JobSpec {
	if spec, edited := s.specs[key]; edited {
		return spec
	}
	if job := s.before.Job(key); job != nil && !job.Deleting {
		return s.before.Version(key, job.Version).Spec()
	}
	return nil
}

// changes reports whether the edit creates, updates or deletes a job.
func (s *state) changes(key model.JobKey) bool {
	_, edited := s.specs[key]
	return edited && !s.unchanged[key]
}

func (s *state) inheritsZone(key model.JobKey) bool {
	if _, edited := s.specs[key]; edited {
		return s.inheriting[key]
	}
	return s.before.LatestVersion(key).InheritsZone
}

func (s *state) inShadow(key model.JobKey) bool {
	job := s.before.Job(key)
	return s.shadow[key] || job != nil && job.Shadow
}
