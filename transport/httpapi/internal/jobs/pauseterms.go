package jobs

import (
	"cmp"
	"net/http"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// pauseTermsOf returns the end and the reason that a request gives to a pause. Both are optional.
func (a *API) pauseTermsOf(r *http.Request) (until model.Time, reason string, err error) {
	q := r.URL.Query()
	if q.Has("for") {
		length, err := input.Duration(q.Get("for"))
		if err != nil {
			return 0, "", respond.BadRequest("for: %s", err)
		}
		if length < time.Second || model.Duration(length) > model.MaxDuration {
			return 0, "", model.Reason("pause_duration").Wrap(
				respond.BadRequest("for: use a duration from 1s to %dd, or omit it for a pause without a time limit", model.MaxDuration/model.Day), int64(model.MaxDuration/model.Day))
		}
		until = a.Clock().Add(model.Duration(length))
	}
	reason = strings.TrimSpace(strings.ToValidUTF8(q.Get("pause_reason"), "\uFFFD"))
	return until, reason, cmp.Or(decode.CheckOneLine(reason), a.Store.Read().CheckPauseTerms(until, reason))
}
