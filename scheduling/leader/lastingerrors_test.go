package leader

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
)

func TestBrokenScheduleIsALastingError(t *testing.T) {
	bubble(t, func(w *world) {
		w.put(specOf("j", model.Schedule{At: []model.Time{w.now().Add(1e9)}}))
		w.store.Read().Version(key("j"), 1).Spec().Schedules[0].Timezone = "Nowhere/Unknown" // as if the zone had been removed
		l := w.leader()
		l.Errors = nodeerrors.NewBoard(w.now)
		defer w.lead(l.commitFires)()
		w.after(3 * time.Minute)
		if got := l.Errors.Current(0); len(got) != 1 || !strings.Contains(got[0].Text, "Nowhere/Unknown") {
			t.Errorf("errors: %+v", got)
		}
		w.put(specOf("j", model.Schedule{At: []model.Time{w.now().Add(60e9)}}))
		if got := l.Errors.Current(0); got != nil {
			t.Errorf("errors after the job was corrected: %+v", got)
		}
	})
}
