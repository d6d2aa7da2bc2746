package decode

import (
	"net/url"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// SinceOf reads the parameter since, which is a time or a duration before now. It returns 0 if there is none.
func SinceOf(q url.Values, now model.Time) (model.Time, error) {
	text := q.Get("since")
	if text == "" {
		return 0, nil
	}
	if t, err := time.Parse(time.RFC3339Nano, text); err == nil {
		return model.At(t), nil
	}
	ago, err := input.Duration(text)
	if err != nil {
		return 0, respond.BadRequest("since: %s; or a time such as 2026-03-01T12:00:00Z", err)
	}
	return now.Add(-model.Duration(ago)), nil
}
