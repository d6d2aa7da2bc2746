package leader

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestTimedPausesEndUnderAnyLeader(t *testing.T) {
	bubble(t, func(w *world) {
		w.put(specOf("a"), specOf("b"), specOf("c"))
		in := func(d time.Duration) model.Time { return w.now().Add(model.Duration(d)) }
		wantAfter := func(d time.Duration, want string) {
			t.Helper()
			w.after(d)
			got := ""
			for job := range w.store.Read().Jobs(model.JobKey{}) {
				if job.Paused {
					got += job.Name
				}
			}
			if got != want {
				t.Errorf("the paused jobs are %q, want %q", got, want)
			}
		}
		stop := w.lead(w.leader().endPauses)
		w.apply(model.OpSetPaused, fsm.SetPaused{At: w.now(), Job: key("c"), Paused: true})
		wantAfter(time.Hour, "c")
		w.apply(model.OpSetPaused, fsm.SetPaused{At: w.now(), Job: key("a"), Paused: true, Until: in(time.Hour)})
		wantAfter(time.Hour-time.Second, "ac")
		wantAfter(2*time.Second, "c")
		w.apply(model.OpPauseMany, fsm.PauseMany{At: w.now(), Paused: true, Binding: true, Until: in(time.Hour)})
		stop()
		wantAfter(2*time.Hour, "abc")
		defer w.lead(w.leader().endPauses)()
		wantAfter(time.Second, "c")
		wantAfter(24*time.Hour, "c")
		if n := w.proposed(model.OpSetPaused) + w.proposed(model.OpPauseMany); n != 2 {
			t.Errorf("the leaders proposed %d resumes, want 2", n)
		}
	})
}
