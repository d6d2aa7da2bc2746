package e2e

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// Neovim, with the settings of the manual, shows an error, completes the name of a task, explains and formats.
//
//rota:suite long
func TestNeovim(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("nvim"); err != nil {
		t.Skip("nvim is not installed; run make deps as root")
	}
	page, err := os.ReadFile("../../docs/jobs/editors.md")
	script, pathErr := filepath.Abs("testdata/neovim.lua")
	_, settings, _ := strings.Cut(string(page), "```lua\n")
	settings, _, _ = strings.Cut(settings, "```")
	home := t.TempDir()
	plugins, file := filepath.Join(home, ".config/nvim/ftplugin"), filepath.Join(home, "job.hcl")
	const job = "job \"j\" {\n  task \"日志\" { command = \"true\" }\n  task \"b\" {\n    command = \"true\"\n    needs = [\"日志\"]\n  }\n}\n"
	if err := errors.Join(err, pathErr, os.MkdirAll(plugins, 0o700), os.WriteFile(filepath.Join(plugins, "hcl.lua"), []byte(settings), 0o600),
		os.WriteFile(file, []byte(job), 0o600), os.Symlink(cluster.Binary(t), filepath.Join(home, "rota"))); err != nil {
		t.Fatal(err)
	}

	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	nvim := exec.CommandContext(ctx, "nvim", "--headless", "-n", "-c", "luafile "+script, file)
	nvim.Dir, nvim.Env = home, []string{"HOME=" + home, "PATH=" + home + ":" + os.Getenv("PATH"), "LANG=C.UTF-8"}
	output, err := nvim.CombinedOutput()
	if err != nil || !strings.Contains(string(output), "diagnostic 4:4 Unsupported argument") || !strings.Contains(string(output), "hover `job.task.depends_on`") {
		t.Fatalf("%v:\n%s", err, output)
	}
	edited, _ := os.ReadFile(file)
	if want := strings.NewReplacer("needs", "depends_on", "    command", "    command   ").Replace(job); string(edited) != want {
		t.Errorf("the file is\n%s\nwant\n%s", edited, want)
	}
}
