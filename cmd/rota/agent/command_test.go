package agent

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestZerosAreRefused: zero is no way to write the default.
func TestZerosAreRefused(t *testing.T) {
	for _, args := range [][]string{{"--output-max-age", "0s"}, {"--output-max-size", "0B"}} {
		cmd := Command(api.Version{Version: "test"})
		cmd.SetArgs(append(args, "--data-dir", t.TempDir(), "--bind", "nowhere")) // never to start
		cmd.SilenceErrors, cmd.SilenceUsage = true, true
		if err := cmd.ExecuteContext(t.Context()); !errors.Is(err, config.ErrBadConfig) || !strings.Contains(err.Error(), args[0]) {
			t.Errorf("%v: %v", args, err)
		}
	}
}

// The command refuses what it cannot use before it touches anything.
func TestCommandRefusesABadConfiguration(t *testing.T) {
	dir := t.TempDir()
	for _, args := range [][]string{
		{},
		{"--data-dir", dir, "--bind", "nowhere"},
		{"--data-dir", dir, "--log-level", "loud"},
		{"--data-dir", dir, "--config", filepath.Join(dir, "none")},
	} {
		cmd := Command(api.Version{Version: "test"})
		cmd.SetArgs(args)
		cmd.SetOut(&bytes.Buffer{})
		cmd.SetErr(&bytes.Buffer{})
		if err := cmd.ExecuteContext(context.Background()); !errors.Is(err, config.ErrBadConfig) {
			t.Errorf("%v: error %v", args, err)
		}
	}
	if left, _ := os.ReadDir(dir); len(left) != 0 {
		t.Errorf("it left %v", left)
	}
}
