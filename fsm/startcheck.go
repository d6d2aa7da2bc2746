package fsm

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// checkStarts refuses jobs that have just been put if a notify block or a task of theirs could never start its job, or if they close
// a circle of jobs that start each other.
func (v *View) checkStarts(jobs []model.PutJob) error {
	if !v.supports(model.FeatureCallbacks) {
		return nil
	}
	search := startSearch{View: v, seen: map[model.JobKey]bool{}, depths: map[model.JobKey]int{}}
	for i := range jobs {
		spec := &jobs[i].Spec
		starts := false
		for j := range spec.Notify {
			n := &spec.Notify[j]
			if n.Kind != model.NotifyJob {
				continue
			}
			if why := v.whyNotStart(spec, n.Job, n.Params, n.ParamsFrom != ""); why != "" {
				return fmt.Errorf("job %s: %w", spec.Key(), &model.FieldError{Path: `notify "job"`, Message: why})
			}
			starts = true
		}
		calls, err := v.checkOtherJobs(spec)
		if err != nil {
			return err
		}
		if !starts && !calls && len(spec.After) == 0 {
			continue // it adds no way from one job to another
		}
		if circle := search.circleFrom(spec.Key()); circle != nil {
			path := "notify"
			if calls {
				path = "task"
			}
			return fmt.Errorf("job %s: %w", spec.Key(), &model.FieldError{Path: path, Message: "the jobs would start each other for ever: " + strings.Join(circle, " -> ")})
		}
		if calls && search.callDepth(spec.Key()) > model.MaxCallDepth {
			return fmt.Errorf("job %s: %w", spec.Key(), &model.FieldError{Path: "task", Message: tooDeep})
		}
	}
	return nil
}

// whyNotStart returns why a job cannot start another job with the given params; "" if nothing is known against it.
// more is set if further params are given at run time.
func (v *View) whyNotStart(spec *model.JobSpec, job string, params map[string]string, more bool) string {
	target := v.currentSpec(model.JobKey{Namespace: spec.Namespace, Name: job})
	if target == nil {
		return fmt.Sprintf("there is no job %q, neither in the cluster nor in this request", job)
	}
	for _, name := range slices.Sorted(maps.Keys(params)) {
		if target.Param(name) == nil {
			return fmt.Sprintf("job %s has no param %q", job, name)
		}
	}
	for i := range target.Params {
		p := &target.Params[i]
		if _, given := params[p.Name]; !given && p.Default == nil && !more {
			return fmt.Sprintf("param %q of job %s has no default: give it in params", p.Name, job)
		}
	}
	return ""
}

// checkOtherJobs refuses a job with a task that could never call, or wait for, the job that it names. calls reports
// whether the job has a task of the job driver.
func (v *View) checkOtherJobs(spec *model.JobSpec) (calls bool, err error) {
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		if t.Other == nil {
			continue
		}
		calls = calls || t.CallsJob()
		why := v.whyNotStart(spec, t.Other.Job, t.Other.Params, t.AwaitsRun())
		other := v.currentSpec(model.JobKey{Namespace: spec.Namespace, Name: t.Other.Job})
		switch _, read := slices.BinarySearch(v.LatestVersion(spec.Key()).Reads.Lines, t.Name); {
		case why != "":
		case t.Other.Task != "" && other.Task(t.Other.Task) == nil:
			why = fmt.Sprintf("job %s has no task %q", other.Name, t.Other.Task)
		case read && other.OutputFrom == "":
			why = fmt.Sprintf(`its output is read, but job %s has none: set output_from = "TASK" in that job`, other.Name)
		}
		if why != "" {
			return false, fmt.Errorf("job %s: %w", spec.Key(), &model.FieldError{Path: fmt.Sprintf("task %q job", t.Name), Message: why})
		}
	}
	return calls, nil
}

// startSearch walks from jobs to those that they start, by notify blocks, tasks and after lists. It looks at each job once.
type startSearch struct {
	*View
	// seen is true for the jobs on the way, and false for those that lead into no circle.
	seen map[model.JobKey]bool
	way  []string
	// depths caches the results of callDepth.
	depths map[model.JobKey]int
}

// circleFrom returns the names on a circle that can be reached from a job, or nil.
func (s *startSearch) circleFrom(key model.JobKey) []string {
	if onWay, known := s.seen[key]; onWay {
		return append(s.way[slices.Index(s.way, key.Name):], key.Name)
	} else if known {
		return nil
	}
	s.seen[key], s.way = true, append(s.way, key.Name)
	var next []string
	for f := range s.Followers(key) {
		next = append(next, f.Job)
	}
	if spec := s.currentSpec(key); spec != nil {
		for i := range spec.Notify {
			if spec.Notify[i].Kind == model.NotifyJob {
				next = append(next, spec.Notify[i].Job)
			}
		}
		next = append(next, calledBy(spec)...)
	}
	for _, name := range next {
		if circle := s.circleFrom(model.JobKey{Namespace: key.Namespace, Name: name}); circle != nil {
			return circle
		}
	}
	s.seen[key], s.way = false, s.way[:len(s.way)-1]
	return nil
}

// callDepth returns how many levels of jobs a job calls. No circle may be reachable from the job.
func (s *startSearch) callDepth(key model.JobKey) int {
	depth, known := s.depths[key]
	if spec := s.currentSpec(key); !known && spec != nil {
		for _, name := range calledBy(spec) {
			depth = max(depth, 1+s.callDepth(model.JobKey{Namespace: key.Namespace, Name: name}))
		}
		s.depths[key] = depth
	}
	return depth
}

// calledBy returns the names of the jobs that the tasks of a job call.
func calledBy(spec *model.JobSpec) (jobs []string) {
	for i := range spec.Tasks {
		if t := &spec.Tasks[i]; t.CallsJob() {
			jobs = append(jobs, t.Other.Job)
		}
	}
	return jobs
}
