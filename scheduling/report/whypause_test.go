package report

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// by applies a command of a person, and advances the time by an hour.
func (w *world) by(name string, op model.Opcode, command any) {
	w.DoBy(name, op, command)
	w.now += hour
}

func (w *world) pauseMany(name string, scope model.PauseScope, paused, binding bool) {
	w.by(name, model.OpPauseMany, fsm.PauseMany{At: w.now, Scope: scope, Paused: paused, Binding: binding})
}

func TestWhyNamesThePauseThatStillApplies(t *testing.T) {
	all, namespace := model.PauseScope{}, model.PauseScope{Namespace: model.DefaultNamespace}
	w := newWorld(t, hourly("a"))
	w.pauseMany("ann", namespace, true, false)
	w.pauseMany("bob", all, true, true)
	w.pauseMany("ann", namespace, false, false)
	w.why("a", "", "paused by bob at "+(midnight+hour).Seconds()+", with --all")

	named := w.now
	w.by("eve", model.OpSetPaused, fsm.SetPaused{At: named, Job: fsmtest.Key("a"), Paused: true})
	w.pauseMany("bob", all, false, true)
	w.why("a", "", "paused by eve at "+named.Seconds()+`\.`)
	same(t, "the start of the skipped times", w.state().Job(fsmtest.Key("a")).PausedAt, midnight)

	w.by("eve", model.OpSetPaused, fsm.SetPaused{At: w.now, Job: fsmtest.Key("a")})
	w.by("ann", model.OpSetPaused, fsm.SetPaused{At: w.now, Job: fsmtest.Key("a"), Paused: true})
	w.why("a", "", "paused by ann at "+(w.now-hour).Seconds())
}

func TestWhyNamesEveryStepThatEndsABindingPause(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.pauseMany("bob", model.PauseScope{}, true, true)
	w.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: w.now, Trigger: model.TriggerBackfill,
		Jobs: []fsm.BackfillJob{{Job: fsmtest.Key("a"), Times: []fsm.BackfillTime{{Time: midnight - hour}}}}})
	w.why("a", "", `after an admin runs "rota resume --all"\..*An admin can end the pause: rota resume --all\.?$`)

	w.pauseMany("bob", model.PauseScope{Namespace: model.DefaultNamespace}, true, true)
	w.by("eve", model.OpSetPaused, fsm.SetPaused{At: w.now, Job: fsmtest.Key("a"), Paused: true})
	w.why("a", "", "A binding pause was also set by bob.*rota resume --all && rota resume --namespace default. The job then stays paused.*rota resume a")
	if why := w.state().BackfillsBlocked(fsmtest.Key("a")); !strings.Contains(why, "then resumed by name") {
		t.Errorf("the queue is blocked because %s", why)
	}
}
