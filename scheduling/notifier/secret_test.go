package notifier

import (
	"net/http"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestAnAnswerThatBreaksOff: the status says that the event was taken.
func TestAnAnswerThatBreaksOff(t *testing.T) {
	bubble(t, func(r *rig) {
		w := r.receiver("host", func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Length", "100")
			w.WriteHeader(http.StatusOK)
			_ = http.NewResponseController(w).Flush()
			panic(http.ErrAbortHandler)
		})
		r.job("j", model.Notify{URL: "http://host/"})
		defer r.lead()()
		r.end("j")
		r.after(time.Minute)
		if stats := r.store.Read().NotifyStats(); len(w.requests()) != 1 || stats.Delivered != 1 || stats.Retried != 0 {
			t.Errorf("%d requests; %+v", len(w.requests()), stats)
		}
	})
}
