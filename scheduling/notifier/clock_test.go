package notifier

import (
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// TestClockIsSetMeanwhile by ten years, during a try and then right before that is recorded: the
// next tries come as soon as they would have, and nothing is given up.
func TestClockIsSetMeanwhile(t *testing.T) {
	const tenYears = model.Duration(87_660 * time.Hour)
	for _, by := range []model.Duration{tenYears, -tenYears} {
		bubble(t, func(r *rig) {
			r.after(time.Second)
			setClock := func() {
				was := r.store.Clock().Correction
				r.apply(model.OpSetClock, fsm.SetClock{At: r.now(), Was: was, Correction: was + by})
				by = -by
			}
			calls := 0
			w := r.receiver("host", func(w http.ResponseWriter, _ *http.Request) {
				if calls++; calls == 2 {
					setClock()
				}
				if calls < 4 {
					w.Header().Set("Retry-After", "5")
					w.WriteHeader(http.StatusServiceUnavailable)
				}
			})
			var once sync.Once
			r.before = func(fsm.RecordDeliveries) {
				if calls == 3 {
					once.Do(setClock)
				}
			}
			r.job("j", model.Notify{URL: "http://host/"})
			defer r.lead()()
			r.end("j")
			r.after(time.Minute)
			if s := r.stats(); s.Delivered != 1 || len(w.requests()) != 4 {
				t.Errorf("%d requests, counts %+v", len(w.requests()), s)
			}
		})
	}
}
