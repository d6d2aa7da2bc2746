package e2e

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

var runLine = regexp.MustCompile(`(?m)^\d\d:\d\d:\d\d\.\d{3}  tick +[0-9A-Z]{26} +succeeded +n[123] `)

// TestDev: a whole cluster by one command, in a pipe. It prints its runs, ends
// by itself, and leaves no process and no file behind.
func TestDev(t *testing.T) {
	t.Parallel()
	temp := t.TempDir()
	dev := cluster.StartProgram(t, []string{"TMPDIR=" + temp},
		"dev", "--nodes", "3", "--for", "10s", "../../docs/examples/hello.hcl")
	cluster.Eventually(t, settleWithin, "the agents of rota dev", func() error {
		if found := processesIn(temp, "cmdline"); len(found) < 3 {
			return errCount{len(found), 3}
		}
		return nil
	})
	r := dev.Wait()
	if r.Code != 0 {
		t.Errorf("exit code %d\n%s", r.Code, r.Stderr)
	}
	if n := len(runLine.FindAllString(r.Stdout, -1)); n < 5 {
		t.Errorf("%d runs of the job tick are shown as succeeded, want at least 5:\n%s\n%s", n, r.Stdout, r.Stderr)
	}
	for _, left := range append(processesIn(temp, "cmdline"), processesIn(temp, "environ")...) {
		t.Errorf("left behind: %s", left)
	}
	files, err := os.ReadDir(temp)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		t.Errorf("left behind: %s", f.Name())
	}
}

var servesLine = regexp.MustCompile(`serves (http://\S+)`)

// TestSecretsInDev stores a secret through each node without a credential, and runs a job with it.
//
//rota:suite long
func TestSecretsInDev(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	dev := cluster.StartProgram(t, []string{"TMPDIR=" + dir}, "dev", "--nodes", "2")
	defer dev.Wait()
	defer syscall.Kill(dev.PID(), syscall.SIGTERM) //nolint:errcheck // Wait fails if it keeps running
	cluster.Eventually(t, settleWithin, "the cluster of rota dev", func() error {
		if !strings.Contains(dev.Stdout(), "export ROTA_ADDR") {
			return fmt.Errorf("it has printed %q", dev.Stdout())
		}
		return nil
	})
	job := filepath.Join(t.TempDir(), "job.hcl")
	const text = "job \"uses\" {\n task \"t\" {\n driver = \"shell\"\n command = \"test $S = hunter2\"\n env = { S = secret(\"s\") }\n }\n}"
	if err := os.WriteFile(job, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	var addr string
	for _, node := range servesLine.FindAllStringSubmatch(dev.Stdout(), -1) {
		addr = node[1]
		client, err := api.NewClient(addr)
		if err != nil {
			t.Fatal(err)
		}
		defer client.Close()
		cluster.Eventually(t, settleWithin, "a secret in rota dev", func() error {
			_, err := client.PutSecret(t.Context(), "default", "s", "hunter2")
			return err
		})
	}
	for _, args := range [][]string{{"apply", job}, {"run", "--wait", "uses"}} {
		if r := cluster.StartProgram(t, []string{"ROTA_ADDR=" + addr}, args...).Wait(); r.Code != 0 {
			t.Errorf("%s: %+v", args[0], r)
		}
	}
}

// processesIn returns the processes whose command line (or environment) names
// the folder.
func processesIn(dir, file string) []string {
	all, _ := filepath.Glob("/proc/[0-9]*/" + file) // the pattern is right
	var found []string
	for _, path := range all {
		text, err := os.ReadFile(path)
		if err != nil || !bytes.Contains(text, []byte(dir)) {
			continue // ended meanwhile, or another's
		}
		found = append(found, fmt.Sprintf("%s: %s", path, strings.ReplaceAll(string(text), "\x00", " ")))
	}
	return found
}
