package app

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/contexts"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// atHome gives the test a user without settings, and returns where the contexts of that user are.
func atHome(t *testing.T) string {
	t.Helper()
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("XDG_CONFIG_HOME", filepath.Join(home, "config"))
	for _, name := range []string{AddrVariable, TokenVariable, ContextVariable} {
		t.Setenv(name, "")
	}
	t.Setenv(clusterkey.PathVariable, clusterkey.None)
	return filepath.Join(home, "config", "rota", "contexts.json")
}

// tokenOf is a whole token with a letter of its own.
func tokenOf(letter string) string {
	return model.TokenText{Pin: strings.Repeat(letter, 26), ID: strings.Repeat(letter, 16), Secret: strings.Repeat(letter, 52)}.String()
}

// TestContextCredential: whose token is shown. One that goes with an address goes to no other.
func TestContextCredential(t *testing.T) {
	path := atHome(t)
	key := filepath.Join(t.TempDir(), "cluster.key")
	if err := clusterkey.Create(key); err != nil {
		t.Fatal(err)
	}
	err := contexts.Change(t.Context(), path, func(file *contexts.File) error {
		file.Current = "token"
		file.Contexts = map[string]contexts.Context{"token": {Addr: "192.0.2.1", Token: tokenOf("a")}, "key": {Addr: "192.0.2.1", KeyFile: key}}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		a       App
		env     string
		token   string
		hasKeys bool
	}{
		"of the context":         {token: tokenOf("a")},
		"of the environment":     {env: tokenOf("b"), token: tokenOf("b")},
		"of no context":          {a: App{Addr: "192.0.2.2"}},
		"key file":               {a: App{ContextName: "key"}, hasKeys: true},
		"token before a key":     {a: App{ContextName: "key"}, env: tokenOf("b"), token: tokenOf("b")},
		"explicitly none":        {a: App{ContextName: "none"}},
		"an address and a token": {a: App{Addr: "192.0.2.2"}, env: tokenOf("b"), token: tokenOf("b")},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv(TokenVariable, tc.env)
			if err := tc.a.UseContext(new(cobra.Command)); err != nil {
				t.Fatal(err)
			}
			got, err := tc.a.credential()
			if err != nil || got.Token != tc.token || (got.Keys != nil) != tc.hasKeys {
				t.Errorf("token %q, keys %v, error %v", got.Token, got.Keys != nil, err)
			}
		})
	}
}
