package troubleshoot

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/transport/api"
)

func TestOnlyTheLogOfANamedNodeContinues(t *testing.T) {
	for node, want := range map[string]string{"": "line\n", "n2": "line\nline\n"} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			server := httptest.NewTestServer(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				_, _ = io.WriteString(w, "line\n")
				_ = http.NewResponseController(w).Flush()
				<-time.After(time.Until(began.Add(time.Minute))) // the second stream ends at once
			}))
			client, err := api.NewClientOver("http://127.0.0.1:80", server.Client().Transport.(*http.Transport).DialContext)
			if err != nil {
				t.Fatal(err)
			}
			defer client.Close()
			var out, notes strings.Builder
			cmd, query := new(cobra.Command), api.MonitorQuery{Node: node}
			cmd.SetContext(t.Context())
			cmd.SetOut(&out)
			cmd.SetErr(&notes)
			log, err := client.Monitor(t.Context(), query)
			if err == nil {
				err = followLog(cmd, client, query, log)
			}
			if !errors.Is(err, errLogEnded) || out.String() != want || strings.Contains(notes.String(), "Lines may be missing") != (node != "") {
				t.Errorf("node %q: printed %q and %q: %v", node, &out, &notes, err)
			}
		})
	}
}
