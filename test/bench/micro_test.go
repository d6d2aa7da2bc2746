package bench

import (
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"
)

// microbenchmarks are the Go benchmarks that are compared with the previous release.
var microbenchmarks = []struct{ pkg, pattern string }{
	{"fsm", "^BenchmarkLife$"},
	{"scheduling/timetable/cron", "^BenchmarkNext$"},
	{"scheduling/timetable/cronspec", "^BenchmarkNextWithCalendar$"},
	{"scheduling/importer", "^BenchmarkTenThousandLines$"},
	{"scheduling/leader/placement", "^BenchmarkPlace$"},
	{"scheduling/executor/trigger", "^BenchmarkLook$"},
	{"cmd/rota/agent/metrics", "^BenchmarkScrape$"},
}

// benchmarkLine matches a result of go test -bench, and captures its name and its nanoseconds for one operation.
var benchmarkLine = regexp.MustCompile(`(?m)^Benchmark(\S+?)(?:-\d+)?\s+\d+\s+([\d.]+) ns/op`)

// TestMicrobenchmarks runs the Go benchmarks of both source trees.
func TestMicrobenchmarks(t *testing.T) {
	onlyAtFullSize(t)
	for _, m := range microbenchmarks {
		t.Run(path.Base(m.pkg), func(t *testing.T) {
			var binaries, dirs [2]string
			for _, b := range []build{current, previous} {
				binaries[b], dirs[b] = filepath.Join(t.TempDir(), "test"), filepath.Join(b.sources(t), m.pkg)
				output(t, dirs[b], "go", "test", "-c", "-o", binaries[b])
			}
			inTurns(t, 9, func(t *testing.T, b build) {
				out := output(t, dirs[b], binaries[b], "-test.run=^$", "-test.bench="+m.pattern, "-test.benchtime=100ms")
				lines := benchmarkLine.FindAllStringSubmatch(out, -1)
				if len(lines) == 0 {
					t.Fatalf("no benchmark matches %s:\n%s", m.pattern, out)
				}
				for _, line := range lines {
					nanoseconds, err := strconv.ParseFloat(line[2], 64)
					if err != nil {
						t.Fatal(err)
					}
					b.record(t, path.Base(m.pkg)+": "+line[1], nanoseconds/1000, microseconds)
				}
			})
		})
	}
}

// output runs a command in a directory, and returns its output.
func output(t *testing.T, dir, program string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
	return string(out)
}
