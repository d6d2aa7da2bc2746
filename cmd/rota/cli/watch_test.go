package cli

import (
	"context"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// servePools answers the requests for pools with the handlers in turn. The request after the last one ends the returned
// context, as Ctrl-C would.
func servePools(t *testing.T, handlers ...http.HandlerFunc) context.Context {
	ctx, interrupt := context.WithCancel(t.Context())
	t.Cleanup(interrupt)
	var requests atomic.Int64
	serve(t, map[string]http.HandlerFunc{"GET /v1/pools": func(w http.ResponseWriter, r *http.Request) {
		if i := int(requests.Add(1)) - 1; i < len(handlers) {
			handlers[i](w, r)
			return
		}
		interrupt()
		<-r.Context().Done()
	}})
	return ctx
}

func poolList(index uint64, names ...string) http.HandlerFunc {
	list := api.List[model.Pool]{Index: index}
	for _, name := range names {
		list.Items = append(list.Items, model.Pool{Name: name})
	}
	return answer(http.StatusOK, list)
}

func TestWatchInAPipe(t *testing.T) {
	broken := refuse(http.StatusInternalServerError, "internal", "broken")
	for _, output := range []string{"table", "json"} {
		ctx := servePools(t, poolList(1, "first"), poolList(2, "first"), broken, broken, poolList(3, "second"))
		got := execute(ctx, "", "pools", "--watch", "-o", output)
		if got.code != app.ExitDone || strings.Count(got.stdout, "first") != 1 || strings.Count(got.stdout, "second") != 1 {
			t.Errorf("-o %s does not print each change once: %s", output, got)
		}
		if want := "warning: Out of date: broken\nThe list is up to date again.\n"; got.stderr != want {
			t.Errorf("-o %s: %s", output, got)
		}
	}
}

func TestWatchEndsWhenRefused(t *testing.T) {
	ctx := servePools(t, poolList(1, "first"), refuse(http.StatusUnauthorized, api.CodeUnauthorized, "revoked"))
	if got := execute(ctx, "", "pools", "-w"); got.code != app.ExitFailed || !strings.Contains(got.stderr, "revoked") {
		t.Error(got)
	}
}

func TestWatchOnATerminal(t *testing.T) {
	many := strings.Fields(strings.Repeat("second ", 100))
	ctx := servePools(t, poolList(1, "first"), refuse(http.StatusInternalServerError, "internal", "broken"), poolList(2, many...))
	got := onTerminal(t, 80, func(terminal io.Writer) {
		if code := Main(ctx, newRoot(), []string{"pools", "--watch"}, strings.NewReader(""), terminal, terminal); code != app.ExitDone {
			t.Errorf("exit code %d", code)
		}
	})
	rest := got
	for _, want := range []string{"\x1b[?1049h", "first", "Out of date: broken", "second", "and 79 more lines", "\x1b[?1049l"} {
		var found bool
		_, rest, found = strings.Cut(rest, want)
		if !found {
			t.Fatalf("%q is missing or out of order in %q", want, got)
		}
	}
}

func TestWatchRefusesChanges(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{"POST /": func(_ http.ResponseWriter, r *http.Request) { t.Errorf("sent %s", r.URL) }})
	for _, command := range []string{"backfill x -w --failed", "backfill x -w --cancel", "runs -w --csv"} {
		if got := execute(t.Context(), "", strings.Fields(command)...); got.code != app.ExitUsage {
			t.Errorf("%s: %s", command, got)
		}
	}
}
