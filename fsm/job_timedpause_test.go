package fsm

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestTimedPauses(t *testing.T) {
	const early, late = start + 60*second, start + 120*second
	a := key("a")
	own := func(until model.Time, reason string) any {
		return SetPaused{At: start, Job: a, Paused: true, Until: until, Reason: reason}
	}
	bulk := func(until model.Time, reason string) any {
		return PauseMany{At: start, Paused: true, Until: until, Reason: reason}
	}
	binding := func(until model.Time) any { return PauseMany{At: start, Paused: true, Binding: true, Until: until} }
	ownEnds, bulkEnds := SetPaused{At: early, Job: a, Until: early}, PauseMany{At: early, Binding: true, Until: early}
	inNamespace := model.PauseScope{Namespace: a.Namespace}
	declared := spec("a", 0)
	declared.Paused = true
	forward := func(l *lab) { l.setClock(model.Duration(late-early), false) }
	remove := func(l *lab) { l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: a}) }
	rollBack := func(l *lab) {
		l.must(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: spec("a", 0), KeepPause: true}}})
	}
	restore := func(l *lab) { l.moveToNewCluster(model.RestoreOptions{}) }
	for name, c := range map[string]pauseCase{
		"ends":                     {steps: []any{own(early, "x"), ownEnds, ownEnds}},
		"extended":                 {[]any{own(early, "x"), own(late, ""), ownEnds}, true, late, "x"},
		"limit removed":            {[]any{own(early, "x"), own(0, ""), ownEnds}, true, 0, "x"},
		"resumed and paused again": {[]any{own(early, "x"), SetPaused{At: start, Job: a}, own(0, ""), ownEnds}, true, 0, ""},
		"bulk ends":                {steps: []any{bulk(early, "x"), bulkEnds, bulkEnds}},
		"bulk extended":            {[]any{bulk(early, "x"), bulk(late, "y"), bulkEnds}, true, late, "y"},
		"bulk limit removed":       {[]any{bulk(early, "x"), bulk(0, ""), bulkEnds}, true, 0, "x"},
		"own outlasts bulk":        {[]any{bulk(early, "x"), own(late, "y"), bulkEnds}, true, late, "y"},
		"bulk will outlast own":    {[]any{own(early, "x"), bulk(late, "y")}, true, late, "x"},
		"bulk outlasts own":        {[]any{own(early, "x"), bulk(late, "y"), ownEnds}, true, late, "y"},
		"both end":                 {steps: []any{own(early, "x"), bulk(early, "y"), ownEnds, bulkEnds}},
		"binding ends":             {steps: []any{binding(early), bulkEnds}},
		"binding outlasts own":     {[]any{binding(0), own(early, "x"), ownEnds}, true, 0, ""},
		"binding outlasts bulk":    {[]any{PauseMany{Scope: inNamespace, Paused: true, Until: early}, binding(0), PauseMany{Scope: inNamespace, Until: early}}, true, 0, ""},
		"binding replaces a limit": {[]any{bulk(early, ""), binding(0), bulkEnds}, true, 0, ""},
		"binding keeps its limit":  {[]any{binding(early), bulk(0, "")}, true, early, ""},
		"updated":                  {[]any{own(early, "x"), spec("a", 1)}, true, early, "x"},
		"declared in the file":     {[]any{own(early, "x"), declared, ownEnds}, true, 0, "x"},
		"deleted and applied":      {steps: []any{own(early, "x"), remove, spec("a", 0)}},
		"deleted and rolled back":  {[]any{own(early, "x"), remove, forward, rollBack}, true, late, "x"},
		"restored":                 {[]any{own(early, "x"), bulk(late, ""), restore}, true, late, "x"},
		"clock set":                {[]any{own(early, ""), forward, ownEnds}, true, late, ""},
		"clock set in bulk":        {[]any{bulk(early, ""), forward, bulkEnds}, true, late, ""},
	} {
		t.Run(name, c.run)
	}
}

// pauseCase has commands, specs and functions, and the state in which they leave job "a".
type pauseCase struct {
	steps   []any
	paused  bool
	resumes model.Time
	reason  string
}

func (c pauseCase) run(t *testing.T) {
	l := newLab(t)
	l.put(spec("a", 0))
	for _, step := range c.steps {
		switch step := step.(type) {
		case SetPaused:
			l.must(model.OpSetPaused, step)
		case PauseMany:
			l.must(model.OpPauseMany, step)
		case model.JobSpec:
			l.put(step)
		case func(*lab):
			step(l)
		}
	}
	v := l.view()
	job := v.Job(key("a"))
	if job.Paused != c.paused || ResumesAtQuery(v, job) != c.resumes || v.CurrentPause(job).Reason != c.reason {
		t.Errorf("paused %v until %s for %q, want %v until %s for %q", job.Paused, ResumesAtQuery(v, job), v.CurrentPause(job).Reason, c.paused, c.resumes, c.reason)
	}
	if listed := First(v.TimedPauses()) != nil; listed != (job.PausedUntil != 0) {
		t.Errorf("listed as a timed pause: %v, but the job is %+v", listed, job)
	}
}

func TestPauseTermsAreCheckedAndAudited(t *testing.T) {
	l := emptyLab(t)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: 8})
	cmd := PauseMany{At: l.now, Paused: true, Binding: true, Until: l.now + second, Reason: "freeze"}
	l.wantRefused("an old format", l.apply(model.OpPauseMany, cmd).Err, model.ErrFormat, "format")
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.Format})
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "ann"}
	l.must(model.OpPauseMany, cmd)
	if got, want := First(l.view().Audit()).Subject, "jobs --all: binding pause until "+cmd.Until.Seconds()+", reason: freeze"; got != want {
		t.Errorf("the audit log has %q, want %q", got, want)
	}
	cmd.Binding, cmd.Until = false, l.now
	l.wantRefused("an operator's limit", l.apply(model.OpPauseMany, cmd).Err, model.ErrConflict, "only an admin")
	cmd.Reason = strings.Repeat("x", model.MaxPauseReason+1)
	l.wantRefused("a long reason", l.apply(model.OpPauseMany, cmd).Err, model.ErrInvalid, "at most 256")
}
