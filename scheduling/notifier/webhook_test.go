package notifier

import (
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send"
)

// TestOneRequestForEachTry: net/http must not send a request again by itself when a reused
// connection breaks. A receiver would get one try twice.
func TestOneRequestForEachTry(t *testing.T) {
	bubble(t, func(r *rig) {
		var requests atomic.Int32
		w := r.receiver("host", func(http.ResponseWriter, *http.Request) {
			if requests.Add(1) == 2 {
				panic(http.ErrAbortHandler) // closes the connection
			}
		})
		r.job("j", model.Notify{URL: "http://host/"})
		defer r.lead()()
		for range 2 {
			r.end("j")
			r.after(10 * time.Second) // less than a connection may be idle
		}
		var tries []string
		for _, req := range w.requests() {
			tries = append(tries, req.header.Get(send.HeaderAttempt))
		}
		if diff := cmp.Diff([]string{"1", "1", "2"}, tries); diff != "" {
			t.Errorf("tries of two events (-want +got):\n%s", diff)
		}
	})
}
