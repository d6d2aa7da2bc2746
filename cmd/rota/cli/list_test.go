package cli

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func allCommands(cmd *cobra.Command) []*cobra.Command {
	all := []*cobra.Command{cmd}
	for _, sub := range cmd.Commands() {
		all = append(all, allCommands(sub)...)
	}
	return all
}

func argsOf(cmd *cobra.Command) []string { return strings.Fields(cmd.CommandPath())[1:] }

// serveInOps starts an agent whose every list has one item, in the namespace ops.
func serveInOps(t *testing.T) {
	key := map[string]any{"namespace": "ops", "name": "x"}
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/version": answer(http.StatusOK, api.Version{LogFormat: model.Format}),
		"GET /": func(w http.ResponseWriter, r *http.Request) {
			items := []any{}
			if r.URL.Query().Get("namespace") == api.AllNamespaces {
				items = append(items, map[string]any{"namespace": "ops", "spec": key})
			}
			answer(http.StatusOK, map[string]any{"items": items})(w, r)
		},
	})
}

func TestEmptyListNamesOtherNamespaces(t *testing.T) {
	serveInOps(t)
	for _, command := range []string{
		"jobs", "jobs --state failing", "runs --failed", "fires", "notifications", "receivers", "silence list", "secret list", "calendars",
		"executors", "executors apps", "account", "events --namespace default", "ready --namespace default",
	} {
		args := strings.Fields(command)
		got := execute(t.Context(), "", args...)
		if got.code != 0 || !strings.Contains(got.stderr, " in namespace default.") || !strings.Contains(got.stderr, "Other namespaces have matches: ops. Use -A") {
			t.Errorf("%s: %s", command, got)
		}
		if got := execute(t.Context(), "", append(args, "-o", "json")...); got.stderr != "" {
			t.Errorf("%s -o json: %s", command, got)
		}
	}
}

func TestAllNamespacesFlag(t *testing.T) {
	serveInOps(t)
	var have []string
	for _, cmd := range allCommands(newRoot()) {
		if cmd.Flags().ShorthandLookup("A") == nil {
			continue
		}
		args := argsOf(cmd)
		have = append(have, strings.Join(args, " "))
		got, want := execute(t.Context(), "", append(args, "-A")...), execute(t.Context(), "", append(args, "--namespace", "*")...)
		if got != want {
			t.Errorf("%s -A: got %s, want %s", args, got, want)
		}
		if got := execute(t.Context(), "", append(args, "-A", "--namespace", "ops")...); got.code != app.ExitUsage {
			t.Errorf("%s -A --namespace ops: %s", args, got)
		}
	}
	const readOnly = "account,calendars,events,executors,executors apps,fires,health,job list,jobs,next,notifications,ready,receivers,runs,secret list,silence list,top"
	if got := strings.Join(have, ","); got != readOnly {
		t.Errorf("the commands with -A are %s, want %s", got, readOnly)
	}
}

func TestLongNamesInAList(t *testing.T) {
	t.Setenv("NO_COLOR", "1")
	var runs []model.Run
	for i := range 8 {
		runs = append(runs, model.Run{
			ID: fmt.Sprintf("01KJM00000%d000000000000000", i), State: model.RunSucceeded, ScheduledAt: at(0), StartedBy: "ann", Nodes: []string{"n1", "n2"},
			Namespace: []string{"marketing-analytics", "marketing-automation"}[i%2],
			Job:       "reconcile-settlement-reports-from-" + []string{"acquirer", "issuer"}[i/2%2] + "-to-warehouse-" + []string{"eu-west", "us-east"}[i/4],
		})
	}
	serve(t, map[string]http.HandlerFunc{"GET /v1/runs": answer(http.StatusOK, api.List[model.Run]{Items: runs})})
	for _, width := range []uint16{80, 100} {
		got := shownWithNotes(t, width, "runs", "-A")
		lines := strings.Split(got, "\n")
		names := map[string]bool{}
		for i, line := range lines[1 : 1+len(runs)] {
			fields := strings.Fields(line)
			names[fields[1]] = true
			if !api.IsRunID(fields[0]) || !strings.HasPrefix(runs[i].ID, fields[0]) || render.Width(line) > int(width) {
				t.Errorf("at %d columns, the row is too wide or its ID is unusable: %s", width, line)
			}
		}
		if len(names) != len(runs) || !slices.Contains(lines, app.ShortenedNote) {
			t.Errorf("at %d columns, names look alike or the note is missing:\n%s", width, got)
		}
	}
	wide := shownWithNotes(t, 80, "runs", "-A", "-o", "wide")
	for _, want := range []string{runs[7].ID, runs[7].JobKey().String(), "2026-03-01T12:00:00Z", "ann", "n1,n2"} {
		if !strings.Contains(wide, want) || strings.Contains(wide, app.ShortenedNote) {
			t.Errorf("-o wide lacks %q, or is shortened:\n%s", want, wide)
		}
	}
}

func TestListSubcommands(t *testing.T) {
	handlers := cluster()
	handlers["GET /v1/jobs/list"] = refuse(http.StatusNotFound, api.CodeNotFound, "no such job")
	handlers["GET /v1/jobs/ls"] = answer(http.StatusOK, api.Job{Job: model.Job{Namespace: "default", Name: "ls"}, Spec: &model.JobSpec{}})
	serve(t, handlers)
	for command, same := range map[string]string{
		"job list": "jobs", "job ls -n 2": "jobs -n 2", "job ls": "job -- ls", "job ls --version 1": "job --version 1 -- ls", "node list": "nodes", "node ls": "nodes",
	} {
		got, want := execute(t.Context(), "", strings.Fields(command)...), execute(t.Context(), "", strings.Fields(same)...)
		if got != want || got.code != 0 {
			t.Errorf("%s: got %s, want %s", command, got, want)
		}
	}
}
