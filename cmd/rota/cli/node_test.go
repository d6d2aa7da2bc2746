package cli

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/transport/api"
)

// TestDrainOutlastsAReload: the agent that is asked whether a node is empty may be
// replaced meanwhile.
func TestDrainOutlastsAReload(t *testing.T) {
	busy, empty := someNodes()[1], someNodes()[1]
	empty.Running, empty.Armed = 0, 0
	list := func(n api.Node) http.HandlerFunc { return answer(200, api.List[api.Node]{Items: []api.Node{n}}) }
	var reads atomic.Int64
	serve(t, map[string]http.HandlerFunc{
		"PUT /v1/nodes/n2/status": answer(200, busy),
		"GET /v1/nodes": func(w http.ResponseWriter, r *http.Request) {
			switch reads.Add(1) {
			case 1:
				list(busy)(w, r)
			case 2:
				conn, _, _ := http.NewResponseController(w).Hijack()
				conn.Close()
			case 3:
				refuse(503, api.CodeNoLeader, "no leader")(w, r)
			default:
				list(empty)(w, r)
			}
		},
	})
	got := execute(t.Context(), "", "node", "drain", "n2", "--wait")
	if got.code != 0 || !strings.Contains(got.stdout, "Node n2 is draining. It is empty.") {
		t.Errorf("after %d reads: %v", reads.Load(), got)
	}
}

// TestNodeRemove: the answer says what is still to come.
func TestNodeRemove(t *testing.T) {
	gone := someNodes()[1]
	gone.Voter, gone.Running, gone.Armed = false, 0, 0
	holding, voting := gone, gone
	holding.Running, voting.Voter = 2, true
	for want, node := range map[string]api.Node{
		"Node n2 is removed.\n": gone,
		"Node n2 is removed; its 2 attempts restart elsewhere once they are certain to have stopped. " +
			"Attempts with on_node_loss = \"wait\" keep waiting. " +
			"If the machine is off, restart them immediately with: rota node confirm-dead n2\n": holding,
		"Node n2 is marked as left. It still counts as a v": voting,
	} {
		serve(t, map[string]http.HandlerFunc{"POST /v1/nodes/n2/remove": answer(200, node)})
		if got := execute(t.Context(), "", "node", "remove", "n2"); got.code != 0 || !strings.HasPrefix(got.stdout, want) {
			t.Errorf("want %q: %v", want, got)
		}
	}
}

// TestNoLeaderNamesTheWayOut: what is read without a leader comes with what to do if none returns.
func TestNoLeaderNamesTheWayOut(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{"GET /v1/nodes": func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set(api.HeaderNoLeader, at(-time.Hour).String())
		answer(200, api.List[api.Node]{Items: someNodes()})(w, r)
	}})
	if got := execute(t.Context(), "", "nodes"); got.code != 0 || !strings.Contains(got.stderr, "rota recover") {
		t.Error(got)
	}
}

func TestCommandsFindANodeOnALaterPage(t *testing.T) {
	busy, empty := someNodes()[1], someNodes()[1]
	empty.Running, empty.Armed = 0, 0
	serve(t, map[string]http.HandlerFunc{
		"PUT /v1/nodes/n2/status": answer(200, busy),
		"GET /v1/settings":        answer(200, map[string]int{"format": 1}),
		"GET /v1/nodes": func(w http.ResponseWriter, r *http.Request) {
			list := api.List[api.Node]{Items: someNodes()[:1], NextPageToken: "second"}
			if r.FormValue("page_token") == "second" {
				list = api.List[api.Node]{Items: []api.Node{empty}}
			}
			answer(200, list)(w, r)
		},
	})
	for want, args := range map[string][]string{"It is empty.": {"node", "drain", "n2", "--wait"}, "n2": {"upgrade"}} {
		if got := execute(t.Context(), "", args...); got.code != 0 || !strings.Contains(got.stdout, want) {
			t.Errorf("%q: %v", args, got)
		}
	}
}

func TestDrainWaitsForWorkspaces(t *testing.T) {
	node := someNodes()[1]
	node.Running, node.Armed, node.WorkspaceRuns = 0, 0, 2
	var reads atomic.Int64
	serve(t, map[string]http.HandlerFunc{
		"PUT /v1/nodes/n2/status": answer(200, node),
		"GET /v1/nodes": func(w http.ResponseWriter, r *http.Request) {
			later := node
			later.WorkspaceRuns -= int(reads.Add(1)) // one run ends before each read
			answer(200, api.List[api.Node]{Items: []api.Node{later}})(w, r)
		},
	})
	if got := execute(t.Context(), "", "node", "drain", "n2"); got.code != 0 || !strings.Contains(got.stdout, "still need their workspace there: 2.") {
		t.Errorf("without --wait: %v", got)
	}
	if got := execute(t.Context(), "", "node", "drain", "n2", "--wait"); got.code != 0 || !strings.Contains(got.stdout, "It is empty.") || reads.Load() != 2 {
		t.Errorf("with --wait, after %d reads: %v", reads.Load(), got)
	}
}
