package report

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestWhyExplainsARetryThatWouldBeRefused(t *testing.T) {
	job := func(value, pattern string) model.JobSpec {
		spec := hourly("a")
		spec.Tasks[0].Driver, spec.Tasks[0].Command = model.DriverShell, "true"
		spec.Workspace, spec.Params = true, []model.Param{{Name: "p", Default: &value, Pattern: pattern}}
		spec.Schedules[0].Overlap = model.OverlapForbid
		return spec
	}
	for _, c := range []struct {
		name   string
		change func(w *world)
		want   string
	}{
		{"no obstacle", func(*world) {}, "To retry it: rota retry RUN"},
		{"a pause", func(w *world) {
			w.Do(model.OpPauseMany, fsm.PauseMany{At: w.now, Paused: true})
		}, "To retry it: rota retry RUN"},
		{"a binding pause", func(w *world) {
			w.Do(model.OpPauseMany, fsm.PauseMany{At: w.now, Paused: true, Binding: true})
		}, `"rota retry RUN" would be refused now: job a is under a binding pause`},
		{"a drained workspace", func(w *world) {
			w.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now, ID: "n1", Status: model.NodeDraining})
		}, `"rota retry RUN" would be refused now: run RUN cannot continue with its files.*"rota node ready \S+" first.*retry with --from-task`},
		{"a new version", func(w *world) { w.Put(w.now, job("y", "")) }, `old default of param "p".*rota retry RUN --update --keep.*rota retry RUN --latest`},
		{"a new pattern", func(w *world) { w.Put(w.now, job("y", "y")) }, `version 1: rota retry RUN\. .* --update" would be refused now: param "p".*start a new run`},
		{"another active run", func(w *world) {
			w.Do(model.OpStartRun, fsm.StartRun{At: w.now, ID: "other", Job: fsmtest.Key("a")})
		}, "would be refused now: job a, run other: another run of this job is active.*or cancel it"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorld(t, job("x", ""))
			w.run("a", model.AttemptFailed, 1)
			failed := fsm.First(w.Store.Read().RunsBack(fsmtest.Key("a")))
			c.change(w)
			for _, scope := range []model.Scope{nil, {model.DefaultNamespace}} {
				state := w.state()
				state.View = state.Within(scope)
				lines := state.WhyRun(failed, time.UTC).Lines
				if got := strings.ReplaceAll(strings.Join(lines, " "), failed.ID, "RUN"); !regexp.MustCompile(c.want).MatchString(got) {
					t.Errorf("with the scope %v, the explanation is %q, want %q", scope, got, c.want)
				}
			}
		})
	}
}

func TestWhyExplainsARetriedRunThatARestoreCancelled(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.run("a", model.AttemptFailed, 1)
	id := fsm.First(w.Store.Read().RunsBack(fsmtest.Key("a"))).ID
	w.Do(model.OpRetryRun, fsm.RetryRun{At: w.now + hour/2, ID: id, Number: 1})
	w.Do(model.OpCancelRun, fsm.CancelRun{At: w.now + hour/2, ID: id})
	run := *w.Store.Read().Run(id)
	run.Failure = &model.Cause{Kind: model.CauseRestored, Text: "restored"}
	got := strings.Join(w.state().WhyRun(&run, time.UTC).Lines, " ")
	for _, want := range []string{"after 1s", "excludes the time before each retry", "would repeat that work", "To retry it: rota retry " + id} {
		if !strings.Contains(got, want) {
			t.Errorf("the explanation lacks %q: %s", want, got)
		}
	}
}

func TestARunThatARestoreCancelledIsNotSlow(t *testing.T) {
	s := newWorld(t, hourly("a")).state()
	e := s.explanationOf(s.Catalog().Job(fsmtest.Key("a")), time.UTC)
	for kind, want := range map[string]bool{model.CauseCancelled: true, model.CauseRestored: false} {
		run := &model.Run{StartedAt: midnight, SlowAt: midnight + 1, EndedAt: midnight + hour, Failure: &model.Cause{Kind: kind}}
		same(t, "slow after "+kind, e.slow(run) != nil, want)
	}
}
