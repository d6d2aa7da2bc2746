package report

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func (w *world) whySays(job string, want ...string) {
	w.t.Helper()
	s := w.state()
	text := strings.Join(s.WhyJob(s.Catalog().Job(fsmtest.Key(job)), time.UTC).Lines, "\n")
	for _, part := range want {
		if !strings.Contains(text, part) {
			w.t.Errorf("no %q in:\n%s", part, text)
		}
	}
}

func TestWhyOfATrigger(t *testing.T) {
	spec := fsmtest.Spec("j")
	spec.Triggers = []model.Trigger{{Kind: model.TriggerPath, Path: "/in"}}
	w := newWorld(t, spec)
	w.whySays("j", "no trigger (path /in) has started it", "No node has reported on trigger path /in")
	for _, step := range [][2]string{{"", "a"}, {"a", model.SeenNothing}} {
		w.Do(model.OpNoteTrigger, model.NoteTrigger{
			At: w.now + 1, Job: spec.Key(), Epoch: w.Store.Read().Watch(spec.Key()).Epoch, Node: "n1", Trigger: "path /in", Was: step[0], Seen: step[1], Event: true,
		})
	}
	w.whySays("j", "for the path trigger on n1", "is watched on n1 (no matching file)", "An event of this trigger on n1 is waiting")
	w.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now, ID: "n1", Status: model.NodeDown})
	w.whySays("j", "cannot start runs from unreachable nodes: n1")
}

// TestNextIsOnAnAllowedDay: the world begins on Friday, 2024-10-04.
func TestNextIsOnAnAllowedDay(t *testing.T) {
	calendar := &model.WorkCalendar{Namespace: model.DefaultNamespace, Name: "cn", Holidays: []model.DaySpan{{From: "2024-10-01", To: "2024-10-07"}}}
	w := newWorld(t, fsmtest.Spec("j", model.Schedule{Every: model.Duration(hour), OnlyOn: "cn.workdays", Calendar: calendar}))
	w.whySays("j", "Next due at 2024-10-08T00:00:00Z")
	s := w.state()
	if why, err := s.WhyAt(s.Catalog().Job(fsmtest.Key("j")), "2024-10-07T09:00:00Z", time.UTC); err != nil || !why.Cause.Is(model.CauseCalendar) {
		t.Errorf("a holiday to come: %+v, %v", why, err)
	}
}
