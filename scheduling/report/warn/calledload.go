package warn

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
)

// ofPassedSuccesses reports the calls that pass a last success to a job in which the load can be skipped, also through
// further calls. A call is reported only if the edit changes its job, that job, or a job between them.
func (w *warnings) ofPassedSuccesses(s *state) {
	for _, key := range s.changedAndCallers() {
		spec := s.spec(key)
		for i := 0; spec != nil && i < len(spec.Tasks); i++ {
			t := &spec.Tasks[i]
			if !t.CallsJob() {
				continue
			}
			search := loadSearch{w: w, s: s, seen: map[calledLoad]bool{}}
			if job, why := search.follow(spec.LinkOf(t), model.IsSuccessReference, s.changes(key)); why != "" {
				w.addf("job %s, task %q: the last success that it passes on advances even if job %s loads nothing because %s, "+
					"so the next run misses data: let that job fail or poll instead, or move the check to this job", key, t.Name, job, why)
			}
		}
	}
}

// loadSearch follows a last success through the params of calls.
type loadSearch struct {
	w    *warnings
	s    *state
	seen map[calledLoad]bool
}

// calledLoad is a job, the params in which it gets a last success, and whether the edit changes it or one of its callers.
type calledLoad struct {
	job, passed string
	changed     bool
}

// follow returns a job that gets a last success through a call and can skip its load, and the reason. isSuccess recognizes
// the references that have that value in the calling job.
func (l *loadSearch) follow(link model.Link, isSuccess func(reference string) bool, changed bool) (job, why string) {
	var passed, varying []string
	for name, text := range link.Task.Other.Params {
		if references := link.Task.ReferencesIn(text); slices.ContainsFunc(references, isSuccess) {
			passed = append(passed, name)
		} else if len(references) > 0 {
			varying = append(varying, name)
		}
	}
	if len(passed) == 0 || l.w.outOfTime() {
		return "", ""
	}
	slices.Sort(passed)
	spec, load := l.s.spec(link.To), calledLoad{link.To.Name, strings.Join(passed, " "), changed || l.s.changes(link.To)}
	if spec == nil || l.seen[load] {
		return "", ""
	}
	l.seen[load] = true
	why = lint.WhyLoadMayBeSkipped(spec, passed, varying)
	if why != "" && load.changed {
		return spec.Name, why
	}
	isPassed := func(reference string) bool {
		param, ok := model.ParamReference(reference)
		return ok && slices.Contains(passed, param)
	}
	for i := range spec.Tasks {
		if t := &spec.Tasks[i]; t.CallsJob() {
			if job, why = l.follow(spec.LinkOf(t), isPassed, load.changed); why != "" {
				return job, why
			}
		}
	}
	return "", ""
}
