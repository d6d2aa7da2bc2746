package bench

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// TestCopyCosts compares the processor time of two clusters that run the same jobs at the same time, of which one opts
// out of copies.
func TestCopyCosts(t *testing.T) {
	skipIfShort(t)
	jobs, period := size(50, 5), time.Duration(size(40, 2))*time.Second
	// Small output is replicated with the result, so only the first script gets files on another server.
	for _, script := range []string{"head -c 8192 /dev/zero", "head -c 1024 /dev/zero", "head -c 0 /dev/zero"}[:size(3, 1)] {
		t.Run(script, func(t *testing.T) {
			var clusters [2]*cluster.Cluster
			for i := range clusters {
				clusters[i] = cluster.Start(t, cluster.Options{Nodes: size(3, 2), Args: []string{"--capacity", "10000"}})
			}
			for i, c := range clusters {
				task := model.Task{Name: "t", Driver: model.DriverShell, Command: script, NoOutputCopy: i == 1}
				put(t, c.Client(0), specs(jobs, "print", model.Schedule{Cron: "* * * * * *", Overlap: model.OverlapAllow}, task))
			}
			cluster.Until(t, time.Now().Add(period/4))
			before := [2]usage{used(t, clusters[0]), used(t, clusters[1])}
			cluster.Until(t, time.Now().Add(period))
			var each [2]time.Duration
			for i, c := range clusters {
				u := used(t, c).sub(before[i])
				each[i] = (u.agents() + u.supervisors()) / time.Duration(jobs*int(period.Seconds()))
			}
			current.record(t, fmt.Sprintf("a run of %q: processor time against no copies", script), each[0].Seconds()/each[1].Seconds(), factor)
		})
	}
}

// logLines returns about 10 MiB of lines like those of a service's log. A few of them are errors.
func logLines() []byte {
	random := rand.New(rand.NewPCG(1, 2))
	words := strings.Fields("request finished user order payment loaded cache miss query rows batch upload connection pool worker started retry table export")
	var text bytes.Buffer
	for i := 0; text.Len() < 10<<20-200; i++ {
		fmt.Fprintf(&text, "2026-03-01T%02d:%02d:%02d.%03dZ INFO ", i/3600%24, i/60%60, i%60, random.IntN(1000))
		for range 4 + random.IntN(6) {
			text.WriteString(words[random.IntN(len(words))] + " ")
		}
		if i%20_000 == 7 {
			text.WriteString("connection refused by 10.1.2.3, ERROR 1234567 ")
		}
		fmt.Fprintf(&text, "id=%d took=%dms\n", random.IntN(100_000), random.IntN(900))
	}
	return text.Bytes()
}

// TestSearchSpeed compares rota logs --grep with grep on the same files, which are in the page cache.
func TestSearchSpeed(t *testing.T) {
	skipIfShort(t)
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	node, sample, repeats := c.Nodes[0], filepath.Join(t.TempDir(), "sample"), size(102, 1)
	if err := os.WriteFile(sample, logLines(), 0o600); err != nil {
		t.Fatal(err)
	}
	put(t, c.Client(0), []model.JobSpec{{Namespace: model.DefaultNamespace, Name: "log", Tasks: []model.Task{
		{Name: "t", Command: "cat", Args: slices.Repeat([]string{sample}, repeats), OutputLimit: 1 << 30},
	}}})
	if r := c.CLI(node, "run", "--wait", "log"); r.Code != 0 {
		t.Fatalf("%+v", r)
	}
	files, _ := filepath.Glob(filepath.Join(node.Dir, "output", "*", "*.0.1.t", "stdout.*[0-9]"))
	for _, search := range [][]string{{"connection refused"}, {"ERROR"}, {"-i", "error"}, {"refused|timed out|panic"}, {`refused by [0-9.]+`}, {`[0-9]{7}`}} {
		flags, pattern := search[:len(search)-1], search[len(search)-1]
		var ours, theirs []time.Duration
		for range size(5, 1) {
			began := time.Now()
			got := c.CLI(node, slices.Concat([]string{"logs", "log", "--grep", pattern}, flags)...)
			ours, began = append(ours, time.Since(began)), time.Now()
			grep := exec.CommandContext(t.Context(), "grep", slices.Concat(flags, []string{"-hE", pattern}, files)...)
			grep.Env = []string{"LC_ALL=C"} // in which grep is fastest
			want, err := grep.Output()
			theirs = append(theirs, time.Since(began))
			// grep also sees the two halves of a line that spans two files.
			if lines := strings.Count(got.Stdout, "\n"); err != nil || got.Code != 0 || lines < bytes.Count(want, []byte("\n"))-len(files) || lines < 5*repeats {
				t.Fatalf("%q: %d lines, exit code %d: %s; grep: %v", search, lines, got.Code, got.Stderr, err)
			}
		}
		name := fmt.Sprintf("searching %d MiB for %q: time against grep", 10*repeats, search)
		current.record(t, name, median(ours).Seconds()/median(theirs).Seconds(), factor)
	}
}
