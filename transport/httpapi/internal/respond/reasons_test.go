package respond

import (
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestReasonsForTranslations(t *testing.T) {
	exists := model.Reason("exists").Errorf("%w: token %s has %d uses", model.ErrConflict, "ci", 2)
	for _, c := range []struct {
		err  error
		want string
	}{
		{fmt.Errorf("outer: %w", exists), "409 exists [ci 2] outer: conflict: token ci has 2 uses"},
		{model.Reason("partly").Errorf("%d done, then: %w", 7, exists), "409 partly [7] 7 done, then: conflict"},
		{model.Reason("denied").Wrap(Forbidden("no"), "ann"), "403 denied [ann] no"},
		{WithReasonOf(exists, Forbidden("no")), "403 exists [ci 2] no"},
		{model.Reason("hidden").Errorf("%w: at %s", transport.ErrNoLeader, "10.0.0.1"), "503  [] the cluster has no leader"},
		{model.Reason("hidden").Errorf("reading %s", "/etc/key"), "500  [] something went wrong"},
	} {
		status, body, _ := AnswerOf(c.err)
		if got := fmt.Sprintf("%d %s %v %s", status, body.Reason, body.Values, body.Message); !strings.HasPrefix(got, c.want) {
			t.Errorf("the response is %q, want %q", got, c.want)
		}
	}
}

func TestReasons(t *testing.T) {
	missing := fmt.Errorf("%w: %w", model.ErrInvalid, &model.MissingParamError{Job: model.JobKey{Namespace: "a", Name: "b"}, Param: "day"})
	for _, c := range []struct {
		err                      error
		reason, subject, message string
	}{
		{BadBody(input.JSON([]byte(`{"expect": 1}`), &struct{}{})), api.ReasonUnknownField, "expect", `unknown field "expect"`},
		{NoSuchPath(nil, httptest.NewRequestWithContext(t.Context(), "GET", "/v1/x", nil)), api.ReasonUnknownRoute, "", "there is no path /v1/x"},
		{NoSuchPath(nil, httptest.NewRequestWithContext(t.Context(), "GET", "/x", nil)), "", "", "there is no path /x"},
		{missing, api.ReasonMissingParam, "day", `param "day" of job a/b has no default and must be given`},
		{transport.ErrPlain, api.ReasonSecured, "", "this cluster is secured"},
	} {
		_, body, _ := AnswerOf(c.err)
		if body.Reason != c.reason || body.Subject != c.subject || !strings.Contains(body.Message, c.message) {
			t.Errorf("%s: the response is %+v", c.message, body)
		}
	}
}
