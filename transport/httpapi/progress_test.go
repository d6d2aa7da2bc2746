package httpapi

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
)

// fakeAttempts gives each attempt a progress message that names its run.
type fakeAttempts struct{ lookup.Attempts }

func (fakeAttempts) Progress(_ context.Context, attempts []model.AttemptRef) (found []*model.Progress) {
	for _, ref := range attempts {
		found = append(found, &model.Progress{Percent: 42, Message: "progress of " + ref.RunID})
	}
	return found
}

func TestProgressIsShownOnlyToItsNamespace(t *testing.T) {
	w := newTwoTeams(t)
	w.api.cfg.Attempts, w.api.cfg.Clock = fakeAttempts{}, func() model.Time { return start + 5e9 }
	w.api.rewire()
	for _, c := range []struct {
		token, path string
		own, other  bool
	}{
		{"admin", "/v1/top", true, true},
		{"reader", "/v1/top", true, false},
		{"reader", "/v1/runs/" + w.own, true, false},
		{"reader", "/v1/runs/" + w.other, false, false},
	} {
		body := w.as(c.token, http.MethodGet, c.path, nil).Body.String()
		if strings.Contains(body, "progress of "+w.own) != c.own || strings.Contains(body, "progress of "+w.other) != c.other {
			t.Errorf("%s as %s: %s", c.path, c.token, body)
		}
	}
}
