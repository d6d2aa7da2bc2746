package proc

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// An attempt of BenchmarkMasking prints 100 MB, in turns of 4 MB.
const turns, megabytesPerTurn = 25, 4

// BenchmarkMasking reports by how many percent three secrets raise the processor time that cat and the supervisor take
// for 100 MB of output. Run it with -benchtime=20x.
//
// The speed of a shared machine changes within a fraction of a second. Each iteration therefore starts one attempt for
// each case, and lets them print in short turns, in a random order. The result is the median over the iterations. The
// control is a second attempt without secrets, so its result shows the error of the measurement.
func BenchmarkMasking(b *testing.B) {
	random := rand.New(rand.NewPCG(1, 2))
	var text strings.Builder
	for i := 0; text.Len() < 1e6; i++ {
		fmt.Fprintf(&text, "2026-03-01T10:%02d:00Z INFO copied row %d of table orders to %s\n", i%60, i, randomText(random, 26))
	}
	file := filepath.Join(b.TempDir(), "text")
	if err := os.WriteFile(file, []byte(text.String()), 0o600); err != nil {
		b.Fatal(err)
	}
	h := newHarness(b, Options{})
	lengths := []int{0, 0, 4, 6, 8, 12, 20, 40, 2000} // the base and the control come first
	var base []float64
	added := make([][]float64, len(lengths))
	for b.Loop() {
		attempts := make([]*pacedAttempt, len(lengths))
		for i, n := range lengths {
			var secrets []string
			if n > 0 {
				secrets = []string{randomText(random, n), randomText(random, n), randomText(random, n)}
			}
			attempts[i] = startPaced(h, randomText(random, 16), file, secrets)
		}
		for range turns + 1 {
			for _, i := range random.Perm(len(attempts)) {
				attempts[i].takeTurn()
			}
		}
		base = append(base, 1000*attempts[0].used.Seconds())
		for i, a := range attempts {
			added[i] = append(added[i], 100*(a.used.Seconds()/attempts[0].used.Seconds()-1))
			if err := os.RemoveAll(a.dir); err != nil {
				b.Fatal(err)
			}
		}
	}
	b.ReportMetric(median(base), "base-cpu-ms")
	b.ReportMetric(median(added[1]), "control-%")
	for i := 2; i < len(lengths); i++ {
		b.ReportMetric(median(added[i]), fmt.Sprintf("len%04d-%%", lengths[i]))
	}
}

// pacedAttempt is a cat that waits at a named pipe between its turns, until the benchmark closes that pipe.
type pacedAttempt struct {
	h     *harness
	dir   string
	gates []string      // the named pipes that cat has not reached yet
	gate  *os.File      // the named pipe at which cat waits
	used  time.Duration // processor time
}

func startPaced(h *harness, id, file string, secrets []string) *pacedAttempt {
	a, argv := &pacedAttempt{h: h, dir: h.t.TempDir()}, []string{"cat"}
	for i := range turns + 1 {
		gate := filepath.Join(a.dir, strconv.Itoa(i))
		if err := unix.Mkfifo(gate, 0o600); err != nil {
			h.t.Fatal(err)
		}
		a.gates, argv = append(a.gates, gate), append(argv, gate)
		if i < turns {
			argv = append(argv, slices.Repeat([]string{file}, megabytesPerTurn)...)
		}
	}
	before := ownCPUTime()
	h.start(StartRequest{ID: id, Argv: argv, OutputDir: filepath.Join(a.dir, "output"), OutputLimit: 1 << 30, Secrets: secrets})
	a.waitAtGate()
	a.used = ownCPUTime() - before
	return a
}

// waitAtGate returns when cat has opened the next named pipe.
func (a *pacedAttempt) waitAtGate() {
	gate, err := os.OpenFile(a.gates[0], os.O_WRONLY, 0)
	if err != nil {
		a.h.t.Fatal(err)
	}
	a.gate, a.gates = gate, a.gates[1:]
}

// takeTurn lets cat run until it reaches the next named pipe or exits.
func (a *pacedAttempt) takeTurn() {
	before := ownCPUTime()
	a.gate.Close()
	if len(a.gates) > 0 {
		a.waitAtGate()
	} else {
		r := a.h.result()
		if r.OutputBytes < turns*megabytesPerTurn*1e6 || r.OutputError != "" {
			a.h.t.Fatalf("%d bytes of output: %s", r.OutputBytes, r.OutputError)
		}
		a.used += r.CPUTime
	}
	a.used += ownCPUTime() - before
}

func randomText(random *rand.Rand, length int) string {
	const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"
	text := make([]byte, length)
	for i := range text {
		text[i] = alphabet[random.IntN(len(alphabet))]
	}
	return string(text)
}

func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }

func ownCPUTime() time.Duration {
	var used unix.Rusage
	_ = unix.Getrusage(unix.RUSAGE_SELF, &used) // the arguments are valid
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}
