package fsm

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// checkStarts refuses jobs that have just been put if a notify block or a task of theirs could never start its job, or if they close
// a circle of jobs that start each other.
func (v *View) checkStarts(jobs []model.PutJob) error {
	if !v.supports(model.FeatureCallbacks) {
		return nil
	}
	search := startSearch{view: v, seen: map[model.JobKey]bool{}, depths: map[model.JobKey]int{}}
	for i := range jobs {
		spec := &jobs[i].Spec
		links := spec.Links()
		if err := v.checkLinks(spec, links); err != nil {
			return fmt.Errorf("job %s: %w", spec.Key(), err)
		}
		calls := slices.ContainsFunc(links, func(l model.Link) bool { return l.Kind == model.LinkCall })
		if !slices.ContainsFunc(links, model.Link.Starts) && len(spec.After) == 0 {
			continue // it adds no way from one job to another
		}
		if circle := search.circleFrom(spec.Key()); circle != nil {
			names := make([]string, len(circle))
			for i, key := range circle {
				names[i] = key.NameIn(spec.Namespace)
			}
			path := "notify"
			if calls {
				path = "task"
			}
			return fmt.Errorf("job %s: %w", spec.Key(), &model.FieldError{Path: path, Message: "the jobs would start each other for ever: " + strings.Join(hideForeign(names), " -> ")})
		}
		if calls && search.callDepth(spec.Key()) > model.MaxCallDepth {
			return fmt.Errorf("job %s: %w", spec.Key(), &model.FieldError{Path: "task", Message: tooDeep})
		}
	}
	return nil
}

// checkLinks refuses a notify block or a task that could never start, or wait for, the job that it names.
func (v *View) checkLinks(spec *model.JobSpec, links []model.Link) error {
	for _, link := range links {
		path, reads := `notify "job"`, model.Reads{}
		if link.Kind == model.LinkAfter { // afterGraph has checked it
			continue
		}
		if link.Task != nil {
			path, reads = fmt.Sprintf("task %q job", link.Task.Name), v.LatestVersion(spec.Key()).Reads
		}
		target := v.currentSpec(link.To)
		if !target.Admits(spec.Namespace) {
			target = nil
		}
		if why := link.Obstacle(target, reads); why != "" {
			return &model.FieldError{Path: path, Message: why}
		}
	}
	return nil
}

// Users yields the jobs of a namespace that call, wait for or notify one of the named jobs, and are not being deleted.
func (v *View) Users(namespace string, names ...string) iter.Seq[model.JobKey] {
	const few = 8 // searching a spec for more names costs more than decoding it
	names = slices.Sorted(slices.Values(names))
	uses := func(link model.Link) bool {
		_, named := slices.BinarySearch(names, link.To.NameIn(namespace))
		return named && link.Kind != model.LinkAfter
	}
	return func(yield func(model.JobKey) bool) {
		for version := range scan[model.JobVersion](v, tableVersions, byUsesJobs, rowkey.Text(namespace)) {
			if len(names) <= few && !slices.ContainsFunc(names, version.Mentions) {
				continue
			}
			job := v.Job(version.JobKey())
			current := job != nil && !job.Deleting && job.Version == version.Version
			if current && slices.ContainsFunc(version.Spec().Links(), uses) && !yield(job.Key()) {
				return
			}
		}
	}
}

// startSearch walks from jobs to those that they start, by notify blocks, tasks and after lists. It looks at each job once.
type startSearch struct {
	view *View
	// seen is true for the jobs on the way, and false for those that lead into no circle.
	seen map[model.JobKey]bool
	way  []model.JobKey
	// depths caches the results of callDepth.
	depths map[model.JobKey]int
}

// circleFrom returns the jobs on a circle that can be reached from a job, or nil.
func (s *startSearch) circleFrom(key model.JobKey) []model.JobKey {
	if onWay, known := s.seen[key]; onWay {
		return append(s.way[slices.Index(s.way, key):], key)
	} else if known {
		return nil
	}
	s.seen[key], s.way = true, append(s.way, key)
	var next []model.JobKey
	for f := range s.view.Followers(key) {
		next = append(next, f.JobKey())
	}
	if spec := s.view.currentSpec(key); spec != nil {
		for _, link := range spec.Links() {
			if link.Starts() {
				next = append(next, link.To)
			}
		}
	}
	for _, started := range next {
		if circle := s.circleFrom(started); circle != nil {
			return circle
		}
	}
	s.seen[key], s.way = false, s.way[:len(s.way)-1]
	return nil
}

// callDepth returns how many levels of jobs a job calls. No circle may be reachable from the job.
func (s *startSearch) callDepth(key model.JobKey) int {
	depth, known := s.depths[key]
	if spec := s.view.currentSpec(key); !known && spec != nil {
		for _, link := range spec.Links() {
			if link.Kind == model.LinkCall {
				depth = max(depth, 1+s.callDepth(link.To))
			}
		}
		s.depths[key] = depth
	}
	return depth
}
