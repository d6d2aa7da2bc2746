package pipeline

import (
	"maps"
	"net/http"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// maxLoggedText bounds the path and the error in the log line of a refusal.
const maxLoggedText = 256

// refusals counts, by error code, the requests that were refused for authentication, authorization or a limit.
type refusals struct {
	mu     sync.Mutex
	counts map[string]uint64
	logged transport.Repeats
}

func newRefusals() *refusals {
	return &refusals{counts: map[string]uint64{
		api.CodeUnauthorized: 0, api.CodeForbidden: 0, api.CodeTLSRequired: 0, api.CodeRateLimited: 0, api.CodeQuota: 0, api.CodeBusy: 0,
	}}
}

// add counts a refused request under its error code. It returns false, and counts nothing, for other error codes.
func (f *refusals) add(code string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	_, counted := f.counts[code]
	if counted {
		f.counts[code]++
	}
	return counted
}

// NoteRefusal counts and logs a request that lacked a credential or a permission, or exceeded a limit. It ignores
// other errors. Repeated refusals of the same caller are logged once every ten seconds, with a count.
func (a *Pipeline) NoteRefusal(r *http.Request, err error) {
	_, body, _ := respond.AnswerOf(err)
	if !a.refusals.add(body.Code) {
		return
	}
	address, principal := a.Guard.AddressOf(r), auth.CallerOf(r).Name
	if repeated, fresh := a.refusals.logged.Pass(body.Code+" "+address+" "+principal, time.Now()); fresh {
		a.Logger.Warn("request refused", "reason", body.Code, "address", address, "principal", principal, "method", model.Clip(r.Method, maxLoggedText),
			"path", model.Clip(r.URL.Path, maxLoggedText), "error", model.ClipWhole(body.Message, maxLoggedText), "repeated", repeated)
	}
}

// Refusals returns the number of refused requests for each error code.
func (a *Pipeline) Refusals() map[string]uint64 {
	a.refusals.mu.Lock()
	defer a.refusals.mu.Unlock()
	return maps.Clone(a.refusals.counts)
}
