package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestApplyAsksNoLibrary: two programs whose libraries read a URL in different ways come
// to the same state. GODEBUG makes one program out of the other here.
func TestApplyAsksNoLibrary(t *testing.T) {
	states := map[string]bool{}
	for _, strict := range []string{"urlstrictcolons=0", "urlstrictcolons=1"} {
		t.Setenv("GODEBUG", strict)
		l := newLab(t)
		l.node("n1", 1)
		s := spec("j", 1)
		s.Tasks[0] = model.Task{Name: "t", Driver: model.DriverHTTP, HTTP: &model.HTTPCall{URL: "http://localhost:80:80/"}}
		s.Notify = hooks(model.Notify{URL: "http://u:p@localhost:80:80/secret"})
		if r := l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: s, Next: []model.Time{l.now + second}}}}); r.Err != nil {
			t.Errorf("%s: %v", strict, r.Err)
			continue
		}
		l.took(l.report(l.gate(l.fired("j", on("n1"))), ReportEnded, model.AttemptFailed))
		if told := l.told(); len(told) != 1 || told[0].To != "http://localhost:80:80" {
			t.Errorf("%s: told %+v", strict, told)
		}
		states[l.hash()] = true
	}
	if len(states) != 1 {
		t.Errorf("%d states", len(states))
	}
}
