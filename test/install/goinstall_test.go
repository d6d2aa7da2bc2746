package install

import (
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

const (
	module = "github.com/rota-scheduler/rota"
	tag    = "v0.99.0"
)

const helloJob = `
job "hello" {
  task "main" {
    driver  = "shell"
    command = "echo 6 times 7 is $((6 * 7))"
  }
}
`

// client is a program of somebody else, which asks an agent for its version.
const client = `package main

import (
	"context"
	"fmt"
	"os"

	"github.com/rota-scheduler/rota/transport/api"
)

func main() {
	c, err := api.NewClient(os.Args[1])
	if err == nil {
		var v api.Version
		if v, err = c.Version(context.Background()); err == nil {
			fmt.Print(v.Version)
			return
		}
	}
	fmt.Fprintln(os.Stderr, err)
	os.Exit(1)
}
`

// TestGoInstall: "go install" of a version, from a git address, gives a program that knows its version
// and runs a job and serves the page; and the client works in a module of its own. Of this tree it sees what is
// committed.
//
//rota:suite long
func TestGoInstall(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	// The go command compiles a module again for each version. Without optimizations, that takes a third of the time.
	env := append(cluster.GoEnv("-modcacherw", "'-gcflags="+module+"/...=-dwarf=false -N -l'"), fromRepository(t, dir)...)
	goes := func(in string, args ...string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
		cmd.Dir, cmd.Env = in, env
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", strings.Join(args, " "), err, out)
		}
		return string(out)
	}

	goes(dir, "go", "install", module+"/cmd/rota@"+tag)
	program := filepath.Join(dir, "bin", "rota")
	if out := goes(dir, program, "version"); !strings.HasPrefix(out, "rota "+tag+" ") {
		t.Errorf("it says %s", out)
	}
	c := cluster.Start(t, cluster.Options{Nodes: 1, Program: program})
	resp, err := http.Get(c.Nodes[0].Addr(c))
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if page, err := io.ReadAll(resp.Body); err != nil || !strings.Contains(string(page), "<title>") {
		t.Errorf("the page: %s, %v", resp.Status, err)
	}

	job := filepath.Join(dir, "hello.hcl")
	if err := os.WriteFile(job, []byte(helloJob), 0o600); err != nil {
		t.Fatal(err)
	}
	goes(dir, program, "--addr", c.Nodes[0].Addr(c), "apply", job)
	if out := goes(dir, program, "--addr", c.Nodes[0].Addr(c), "run", "--follow", "hello"); !strings.Contains(out, "6 times 7 is 42") {
		t.Errorf("the job printed %s", out)
	}

	other := filepath.Join(dir, "other")
	if err := os.Mkdir(other, 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(other, "main.go"), []byte(client), 0o600); err != nil {
		t.Fatal(err)
	}
	goes(other, "go", "mod", "init", "example.com/other")
	goes(other, "go", "get", module+"/transport/api@"+tag)
	goes(other, "go", "build", "-o", "client", ".")
	if out := goes(other, "./client", c.Nodes[0].Addr(c)); out != tag {
		t.Errorf("the client says %s", out)
	}
}

// fromRepository returns the environment in which the go command takes the module from a copy of this
// repository that has a tag, and installs into the folder bin of dir.
func fromRepository(t *testing.T, dir string) []string {
	t.Helper()
	repository := filepath.Join(dir, "rota.git")
	for _, args := range [][]string{
		{"clone", "--quiet", "--bare", "../..", repository},
		{"-C", repository, "tag", tag},
	} {
		if out, err := exec.CommandContext(t.Context(), "git", args...).CombinedOutput(); err != nil {
			t.Fatalf("git %s: %v\n%s", args[0], err, out)
		}
	}
	modules, err := exec.CommandContext(t.Context(), "go", "env", "GOMODCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
	return []string{
		"GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=url.file://" + repository + ".insteadOf", "GIT_CONFIG_VALUE_0=https://" + module,
		"GOPRIVATE=" + module,
		// A cache of its own, since the tag is another commit next time; what it holds besides is here already.
		"GOMODCACHE=" + filepath.Join(dir, "modules"), "GOPROXY=file://" + strings.TrimSpace(string(modules)) + "/cache/download",
		"GOBIN=" + filepath.Join(dir, "bin"), "GOSUMDB=off",
	}
}
