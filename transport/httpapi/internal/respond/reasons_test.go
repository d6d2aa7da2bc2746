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
