package fsm

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// backupLab has the jobs a, b and c, and returns a backup of them. prepare runs before the backup.
func backupLab(t *testing.T, prepare func(*lab)) (*lab, []byte) {
	l := labWithNodes(t)
	for _, name := range []string{"a", "b", "c"} {
		l.put(spec(name, 1))
	}
	prepare(l)
	data := l.backedUp()
	l.now += minute
	return l, data
}

func (l *lab) wantPaused(want ...string) {
	l.t.Helper()
	var got []string
	for job := range l.view().Jobs(model.JobKey{}) {
		if job.Paused {
			got = append(got, job.Name)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		l.t.Errorf("paused jobs (-want +got):\n%s", diff)
	}
}

func TestARestoreKeepsBulkPauses(t *testing.T) {
	other := model.PauseScope{Namespace: "other"}
	for name, scope := range map[string]model.PauseScope{"another scope": other, "the same scope": {}} {
		t.Run("the backup has a pause with "+name, func(t *testing.T) {
			l, data := backupLab(t, func(l *lab) { l.must(model.OpPauseMany, PauseMany{At: l.now, Scope: scope, Paused: true}) })
			l.must(model.OpPauseMany, PauseMany{At: l.now, Scope: scope})
			l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("c")})
			l.pause("b", true)
			l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true, Binding: true})

			r := l.mustRestore(data, model.RestoreOptions{Force: true})
			if len(r.KeptPauses) != 1 || r.ResumedNames(10) != "c" {
				t.Errorf("the result is %+v", r)
			}
			l.wantPaused("a", "b", "c")
			l.wantRefusal(l.start("c", "r"), "binding pause")
			l.must(model.OpPauseMany, PauseMany{At: l.now, Binding: true})
			l.wantPaused("b")
		})
	}
}

func TestARestoreDoesNotWeakenAPauseOfTheBackup(t *testing.T) {
	_, data := backupLab(t, func(l *lab) {
		l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true, Binding: true, Reason: "migration"})
	})
	l := labWithNodes(t)
	l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true, Until: l.now + minute})
	l.mustRestore(data, model.RestoreOptions{})
	if p := l.view().Settings().Pauses; len(p) != 1 || !p[0].Binding || p[0].Until != 0 || p[0].Reason != "migration" {
		t.Errorf("the pauses are %+v", p)
	}
}

func TestARestoreGivesAnIndefinitePauseNoEnd(t *testing.T) {
	l, data := backupLab(t, func(l *lab) { l.pause("b", true) })
	l.must(model.OpSetPaused, SetPaused{At: l.now, Job: key("b"), Paused: true, Until: l.now + minute})
	l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true})
	l.mustRestore(data, model.RestoreOptions{Force: true})
	if job := l.view().Job(key("b")); !job.Paused || job.PausedUntil != 0 {
		t.Errorf("paused: %t, until %s", job.Paused, job.PausedUntil)
	}
}

func TestARestoreNamesTheJobsThatItResumes(t *testing.T) {
	l, data := backupLab(t, func(*lab) {})
	l.pause("b", true)
	l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("c")})
	_, err := l.restore(data, model.RestoreOptions{})
	l.wantRefusal(err, "paused, deleted or in shadow mode now, and would run again: b, c")
	l.wantPaused("b")

	r := l.mustRestore(data, model.RestoreOptions{Force: true})
	if diff := cmp.Diff([]model.JobKey{key("b"), key("c")}, r.Resumed); diff != "" || r.ResumedTotal != 2 {
		t.Errorf("%d resumed jobs (-want +got):\n%s", r.ResumedTotal, diff)
	}
}
