package notifier

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestHeartbeatStopsWhenTimesAreNotAccountedFor(t *testing.T) {
	bubble(t, func(r *rig) {
		beat := r.heartbeat()
		want := func(after time.Duration, pings int, withheld string) {
			r.t.Helper()
			before := len(beat.Messages())
			r.after(after)
			if got, why := len(beat.Messages())-before, r.status(beat).Withheld; got != pings || !strings.Contains(why, withheld) || (why == "") != (withheld == "") {
				r.t.Fatalf("%d pings in %s, withheld %q; want %d, %q", got, after, why, pings, withheld)
			}
		}
		stop := r.lead()
		want(150*time.Second, 2, "")
		stop()
		defer r.lead()()
		want(29*time.Second, 0, "") // a new leader keeps the period
		key, due := model.JobKey{Namespace: model.DefaultNamespace, Name: "a"}, r.now().Add(model.Duration(2*time.Second))
		r.apply(model.OpPutJobs, model.PutJobs{At: r.now(), Jobs: []model.PutJob{{Next: []model.Time{due}, Spec: model.JobSpec{
			Namespace: key.Namespace, Name: key.Name, Tasks: []model.Task{{Name: "t", Driver: model.DriverNoop}},
			Schedules: []model.Schedule{{Every: model.Day, StartDeadline: model.Duration(20 * time.Minute)}},
		}}}})
		want(5*time.Minute, 1, "not decided")
		r.apply(model.OpDecideFires, fsm.DecideFires{At: due, Decisions: []fsm.FireDecision{{Job: key, Version: 1, Instant: due, Next: due.Add(model.Day)}}})
		want(5*time.Minute, 0, "no known reason")
		run := r.store.Read().Fire(key, due).RunID
		r.apply(model.OpNoteWaits, fsm.NoteWaits{Waits: []fsm.Wait{{RunID: run, Cause: model.Cause{Kind: model.CauseBehind, Text: "no room"}}}})
		want(10*time.Minute, 10, "")
		want(5*time.Minute, 1, "after its start deadline")
		r.apply(model.OpCancelRun, fsm.CancelRun{At: r.now(), ID: run})
		want(time.Minute, 1, "")
	})
}
