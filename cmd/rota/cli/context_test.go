package cli

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// atHome gives the test a user without settings, and returns where the contexts of that user are.
func atHome(t *testing.T) string {
	t.Helper()
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("XDG_CONFIG_HOME", filepath.Join(home, "config"))
	for _, name := range []string{app.AddrVariable, app.TokenVariable, app.ContextVariable} {
		t.Setenv(name, "")
	}
	t.Setenv(clusterkey.PathVariable, clusterkey.None)
	return filepath.Join(home, "config", "rota", "contexts.json")
}

// tokenOf is a whole token with a letter of its own.
func tokenOf(letter string) string {
	return model.TokenText{Pin: strings.Repeat(letter, 26), ID: strings.Repeat(letter, 16), Secret: strings.Repeat(letter, 52)}.String()
}

// must runs a command that has to succeed.
func must(t *testing.T, stdin string, args ...string) result {
	t.Helper()
	got := execute(t.Context(), stdin, args...)
	if got.code != 0 {
		t.Fatalf("rota %s: %v", strings.Join(args, " "), got)
	}
	return got
}

// named starts an agent whose only job is called after the namespace that was asked for, and name.
func named(t *testing.T, name string) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		answer(200, api.List[api.Job]{Items: []api.Job{{Job: model.Job{Namespace: "any", Name: r.FormValue("namespace") + "-" + name}}}})(w, r)
	}))
	t.Cleanup(server.Close)
	return server.URL
}

// TestContextOfACommand: which cluster a command asks, and in which namespace.
func TestContextOfACommand(t *testing.T) {
	atHome(t)
	third := named(t, "third")
	must(t, "", "context", "set", "one", "--addr", named(t, "first"), "--namespace", "web")
	must(t, "", "context", "set", "two", "--addr", named(t, "second"))
	for name, tc := range map[string]struct {
		env, args string
		want      string
	}{
		"current":                   {want: "web-first"},
		"namespace wins":            {args: "--namespace ops", want: "ops-first"},
		"default namespace too":     {args: "--namespace default", want: "default-first"},
		"flag":                      {args: "--context two", want: "default-second"},
		"variable":                  {env: "ROTA_CONTEXT=two", want: "default-second"},
		"flag before variable":      {env: "ROTA_CONTEXT=two", args: "--context one", want: "web-first"},
		"address":                   {args: "--addr " + third, want: "default-third"},
		"address in variable":       {env: "ROTA_ADDR=" + third, want: "default-third"},
		"flag before that":          {env: "ROTA_ADDR=" + third, args: "--context two", want: "default-second"},
		"address before a variable": {env: "ROTA_CONTEXT=two", args: "--addr " + third, want: "default-third"},
	} {
		t.Run(name, func(t *testing.T) {
			if variable, value, ok := strings.Cut(tc.env, "="); ok {
				t.Setenv(variable, value)
			}
			got := must(t, "", append([]string{"jobs"}, strings.Fields(tc.args)...)...)
			if !strings.Contains(got.stdout, tc.want) {
				t.Errorf("want %s: %v", tc.want, got)
			}
		})
	}
	for args, want := range map[string]string{
		"jobs --context two --addr " + third: "use only one of them",
		"jobs --context three":               "choose one of one, two",
		"context use three":                  "choose one of one, two",
		"context delete three":               "choose one of one, two",
	} {
		if got := execute(t.Context(), "", strings.Fields(args)...); got.code == 0 || !strings.Contains(got.stderr, want) {
			t.Errorf("rota %s: %v, want %q", args, got, want)
		}
	}
	must(t, "", "context", "rm", "one")
	if got := execute(t.Context(), "", "context"); strings.Contains(got.stdout, "*") || strings.Contains(got.stdout, "one") {
		t.Errorf("the current context was deleted: %v", got)
	}
}

// TestTokenStaysHidden: no output has a token, whatever is wrong.
func TestTokenStaysHidden(t *testing.T) {
	path := atHome(t)
	secret := tokenOf("a")
	file := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(file, []byte(secret), 0o600); err != nil {
		t.Fatal(err)
	}
	check := func(code int, want, stdin string, args ...string) {
		t.Helper()
		got := execute(t.Context(), stdin, args...)
		if got.code != code || !strings.Contains(got.String(), want) || strings.Contains(got.String(), strings.Repeat("a", 10)) {
			t.Errorf("rota %s: %v, want %d and %q", args[:2], got, code, want)
		}
	}
	check(0, "Set context prod: 127.0.0.1:1.", "", "context", "set", "prod", "--addr", "127.0.0.1:1", "--token-file", file)
	check(0, "token", "", "context", "set", "prod", "-o", "json", "--namespace", "web")
	check(0, "context prod: 127.0.0.1:1", "", "context", "use", "prod")
	check(0, "*        prod     127.0.0.1:1  web        token", "", "context")
	check(0, `"credential": "token"`, "", "context", "-o", "json")
	check(2, "was given the token itself", "", "context", "set", "prod", "--token-file", secret)
	check(2, "is incomplete", secret[:60], "context", "set", "prod", "--token-file", "-")
	check(1, "context prod: no rota agent is responding", "", "jobs")
	if text := contentOf(t, path); !strings.Contains(text, secret) {
		t.Errorf("the token was lost: %s", text)
	}
	check(0, "Set context", "", "context", "set", "prod", "--key-file", "none")
	if text := contentOf(t, path); strings.Contains(text, secret) {
		t.Error("a context without a credential has a token")
	}
	check(0, "Commands now use no context.", "", "context", "use", "")
}

// TestBrokenContexts: only what needs to know the cluster fails.
func TestBrokenContexts(t *testing.T) {
	path := atHome(t)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	dir := folder(t, map[string]string{"tidy.hcl": tidy})
	must(t, "", "validate", dir)
	must(t, "", "version", "--help")
	must(t, "", "jobs", "--addr", named(t, "first"))
	must(t, "", "jobs", "--context", "none", "--help")
	if got := execute(t.Context(), "", "agent"); !strings.Contains(got.stderr, "no data dir") {
		t.Errorf("agent: %v", got)
	}
	if got := execute(t.Context(), "", "jobs"); got.code != 1 || !strings.Contains(got.stderr, path) {
		t.Errorf("jobs: %v", got)
	}
}

func TestContextUsage(t *testing.T) {
	path := atHome(t)
	for args, want := range map[string]string{
		"context set new":                                      "requires --addr",
		"context set new --addr ftp://a":                       "neither http nor https",
		"context set none --addr a":                            "another name",
		"context set a/b --addr a":                             "letters and digits",
		"context set new --addr a --namespace *":               "a single namespace",
		"context set new --addr a --context b":                 "remove the flag",
		"context set new --addr a --key-file /nowhere":         "/nowhere",
		"context set new --addr a --key-file a --token-file b": "use only one of",
		"context new":                                          "unknown command",
	} {
		if got := execute(t.Context(), "", strings.Fields(args)...); got.code != 2 || !strings.Contains(got.stderr, want) {
			t.Errorf("rota %s: %v, want %q", args, got, want)
		}
	}
	if _, err := os.Stat(path); err == nil {
		t.Error("bad usage has left contexts")
	}
	if got := must(t, "", "context"); !strings.Contains(got.stderr, "There are no contexts") {
		t.Errorf("got %v", got)
	}
	must(t, "", "context", "set", "prod", "--addr", "a")
	for _, args := range []string{"context use", "jobs --context"} {
		got := must(t, "", append(append([]string{"__complete"}, strings.Fields(args)...), "")...)
		if !strings.HasPrefix(got.stdout, "prod\n") {
			t.Errorf("completion of %s: %v", args, got)
		}
	}
}
