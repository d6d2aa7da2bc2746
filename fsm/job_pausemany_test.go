package fsm

import (
	"errors"
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func (l *lab) pauseMany(paused bool, labels ...string) (changed, commands int) {
	l.t.Helper()
	cmd := PauseMany{At: l.now, Scope: model.PauseScope{Namespace: model.DefaultNamespace, Labels: labels}, Paused: paused}
	for ; commands == 0 || cmd.After != (model.JobKey{}) && commands < 10; commands++ {
		progress := l.must(model.OpPauseMany, cmd).(PauseProgress)
		changed, cmd.After = changed+progress.Changed, progress.Next
	}
	return changed, commands
}

func TestResumeRestoresWhatWasPaused(t *testing.T) {
	l := newLab(t)
	put := func(name, team string) {
		s := spec(name, 1)
		s.Labels = map[string]string{"team": team}
		l.put(s)
	}
	want := func(names string) {
		t.Helper()
		got := ""
		for j := range l.view().Jobs(model.JobKey{}) {
			if j.Paused {
				got += j.Name
			}
		}
		if got != names {
			t.Errorf("paused are %q, want %q", got, names)
		}
	}
	for _, name := range []string{"a", "b", "c", "d"} {
		put(name, name)
	}
	l.put(model.JobSpec{Namespace: "other", Name: "x", Tasks: []model.Task{task("main")}})
	l.pause("a", true) // before
	l.pauseMany(true)
	l.pause("b", true) // by its name since
	l.pauseMany(true, "team=c")
	put("e", "e")
	l.pause("d", false) // an exception, which a change does not end
	put("d", "changed")
	want("abce")
	l.pauseMany(false)
	want("abc")
	put("c", "left")
	l.pauseMany(false, "team=c")
	want("ab")
	if err := l.apply(model.OpPauseMany, PauseMany{At: l.now}).Err; !errors.Is(err, model.ErrConflict) {
		t.Errorf("to resume what is not paused: %v", err)
	}
}

func TestPauseOfMoreThanABatch(t *testing.T) {
	l := newLab(t)
	put := model.PutJobs{At: l.now}
	for i := range pauseBatch + 1 {
		put.Jobs = append(put.Jobs, model.PutJob{Spec: spec(fmt.Sprint("j", i), 0)})
	}
	l.must(model.OpPutJobs, put)
	for _, paused := range []bool{true, false} {
		if changed, commands := l.pauseMany(paused); changed != pauseBatch+1 || commands != 2 {
			t.Errorf("paused %v: %d jobs by %d commands", paused, changed, commands)
		}
	}
}

func TestScopeIsQuoted(t *testing.T) {
	if got := (model.PauseScope{Labels: []string{"a=b", "c=it's $HOME"}}).String(); got != `--all --label a=b --label 'c=it'\''s $HOME'` {
		t.Error(got)
	}
}
