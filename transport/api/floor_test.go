package api_test

import (
	"encoding/json"
	"errors"
	"net/http"
	"path"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestTheAgentsVersionIsCheckedOnce(t *testing.T) {
	read := func(c *api.Client) error {
		_, err := c.Settings(t.Context(), api.Read{})
		return err
	}
	write := func(c *api.Client) error { return c.EndSessions(t.Context(), api.EndSessions{All: true}) }
	for name, tt := range map[string]struct {
		format  int
		call    func(*api.Client) error
		refused bool
		// requests are those of two calls.
		requests string
	}{
		"a read of an old agent":     {model.MinFormat - 1, read, true, "settings version settings version"},
		"a read without the header":  {model.BaseFormat, read, true, "settings version settings version"},
		"a write to an old agent":    {model.MinFormat - 1, write, true, "healthz version healthz version"},
		"a write at the floor":       {model.MinFormat, write, false, "healthz end end"},
		"a read of a current agent":  {model.Format, read, false, "settings settings"},
		"a write to a current agent": {model.Format, write, false, "healthz end end"},
	} {
		var requests []string
		c := newPipeClient(t, func(w http.ResponseWriter, r *http.Request) {
			requests = append(requests, path.Base(r.URL.Path))
			w.Header().Set("X-Rota-Node", "n1")
			if tt.format > model.BaseFormat {
				w.Header().Set(api.HeaderAgentFormat, strconv.Itoa(tt.format))
			}
			json.NewEncoder(w).Encode(api.Version{Version: "v0.4.0", LogFormat: tt.format})
		})
		for range 2 {
			err := tt.call(c)
			if tt.refused != errors.Is(err, api.ErrOldAgent) || tt.refused && !strings.Contains(err.Error(), "v0.4.0") || !tt.refused && err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
		if diff := cmp.Diff(tt.requests, strings.Join(requests, " ")); diff != "" {
			t.Errorf("%s: requests (-want +got):\n%s", name, diff)
		}
	}
}
