package bench

import (
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/cluster/record"
)

// program is what jobs run that do nothing, and what the floor beside them is
// taken with.
type program struct{ name, path string }

// staticSource ends at once. It has no library to load or to set up: what is left
// is the kernel's work of starting a program.
const staticSource = `
#if defined(__x86_64__)
__asm__(".globl _start\n_start: mov $60, %eax\n xor %edi, %edi\n syscall\n");
#elif defined(__aarch64__)
__asm__(".globl _start\n_start: mov x8, #93\n mov x0, #0\n svc #0\n");
#else
#error "no program for this processor"
#endif
`

// programs are a trivial static program, built here, and /bin/true, which most
// systems link dynamically; the small form has the first alone.
func programs(t *testing.T) []program {
	t.Helper()
	path := filepath.Join(t.TempDir(), "trivial")
	cc := exec.Command("gcc", "-static", "-nostdlib", "-x", "c", "-o", path, "-")
	cc.Stdin = strings.NewReader(staticSource)
	if out, err := cc.CombinedOutput(); err != nil {
		t.Fatalf("building a static program with gcc: %v\n%s", err, out)
	}
	list := []program{{"static program", path}, {"/bin/true", "/bin/true"}}
	return list[:size(2, 1)]
}

// floorOf returns how many times a second this process can start a program and wait for it.
func floorOf(t *testing.T, p program) float64 {
	t.Helper()
	n, start := size(1000, 100), time.Now()
	inParallel(t, n, func() error { return exec.Command(p.path).Run() })
	return float64(n) / time.Since(start).Seconds()
}

// startedAtOnce returns how late so many recorders start when this program starts them all at one time, in several
// rounds. It waits for none of them before the last has started.
func startedAtOnce(t *testing.T, n int) []time.Duration {
	t.Helper()
	records := cluster.NewRecords(t)
	argv := records.Command(0, 0)
	for range size(10, 1) {
		at := time.Now().Add(200 * time.Millisecond)
		attr := &os.ProcAttr{Files: []*os.File{os.Stdin, os.Stdout, os.Stderr}, Env: []string{
			record.UnsyncedVariable + "=1", "ROTA_SHARD_INDEX=0", "ROTA_ATTEMPT=1", "ROTA_FENCE=1", "ROTA_SCHEDULED_AT=" + at.Format(time.RFC3339Nano),
		}}
		cluster.Until(t, at)
		started := make(chan *os.Process, n)
		inParallel(t, n, func() error {
			p, err := os.StartProcess(argv[0], argv, attr)
			if err == nil {
				started <- p
			}
			return err
		})
		close(started)
		for p := range started {
			if state, err := p.Wait(); err != nil || !state.Success() {
				t.Fatal(state, err)
			}
		}
	}
	return lateBy(records)
}

// inParallel calls do n times, from as many goroutines as helps to start programs.
func inParallel(t *testing.T, n int, do func() error) {
	t.Helper()
	var calls atomic.Int64
	var wg sync.WaitGroup
	for range 2 * runtime.NumCPU() {
		wg.Go(func() {
			for calls.Add(1) <= int64(n) {
				if err := do(); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	wg.Wait()
}

// withChildren is the processor time of this process and of those that it has
// waited for.
func withChildren(t *testing.T) (total time.Duration) {
	t.Helper()
	for _, who := range []int{unix.RUSAGE_SELF, unix.RUSAGE_CHILDREN} {
		var r unix.Rusage
		if err := unix.Getrusage(who, &r); err != nil {
			t.Fatal(err)
		}
		total += time.Duration(r.Utime.Nano() + r.Stime.Nano())
	}
	return total
}

// syncRate is how many times a second a page at the end of a file can be written
// and synced, one after the other.
func syncRate(t *testing.T) float64 {
	t.Helper()
	f, err := os.Create(filepath.Join(t.TempDir(), "synced"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	n, page := size(500, 20), make([]byte, 4096)
	start := time.Now()
	for range n {
		if _, err := f.Write(page); err != nil {
			t.Fatal(err)
		}
		if err := unix.Fdatasync(int(f.Fd())); err != nil {
			t.Fatal(err)
		}
	}
	return float64(n) / time.Since(start).Seconds()
}

// roundTrip is how long a few bytes take over TCP on loopback, there and back.
func roundTrip(t *testing.T) time.Duration {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	var echo sync.WaitGroup
	defer echo.Wait()
	echo.Go(func() {
		conn, err := listener.Accept()
		if err != nil {
			t.Error(err)
			return
		}
		defer conn.Close()
		if _, err := io.Copy(conn, conn); err != nil {
			t.Error(err)
		}
	})
	conn, err := net.Dial("tcp", listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	n, message := size(5000, 100), make([]byte, 64)
	start := time.Now()
	for range n {
		if _, err := conn.Write(message); err != nil {
			t.Fatal(err)
		}
		if _, err := io.ReadFull(conn, message); err != nil {
			t.Fatal(err)
		}
	}
	return time.Since(start) / time.Duration(n)
}

// TestMachine says what this machine is, and what it can do at all. Tests that
// start programs measure that anew, since it varies from minute to minute.
func TestMachine(t *testing.T) {
	skipIfShort(t)
	t.Log(describe(t))
	for _, p := range programs(t) {
		current.record(t, fmt.Sprintf("floor: starts (%s)", p.name), floorOf(t, p), eachSecond)
	}
	current.record(t, "floor: synced writes of 4 KiB", syncRate(t), eachSecond)
	current.record(t, "floor: round trip on loopback", 1e6*roundTrip(t).Seconds(), microseconds)
}

// describe names the machine.
func describe(t *testing.T) string {
	t.Helper()
	var name unix.Utsname
	var memory unix.Sysinfo_t
	var fs unix.Statfs_t
	if err := unix.Uname(&name); err != nil {
		t.Fatal(err)
	}
	if err := unix.Sysinfo(&memory); err != nil {
		t.Fatal(err)
	}
	if err := unix.Statfs(t.TempDir(), &fs); err != nil {
		t.Fatal(err)
	}
	load, err := os.ReadFile("/proc/loadavg")
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("%d processors (%s), %.0f GiB, Linux %s, data on file system %#x, %s; load at the beginning %s",
		runtime.NumCPU(), processor(t), float64(memory.Totalram)*float64(memory.Unit)/(1<<30), unix.ByteSliceToString(name.Release[:]),
		fs.Type, runtime.Version(), strings.TrimSpace(string(load)))
}

// processor names the processor.
func processor(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile("/proc/cpuinfo")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if name, value, ok := strings.Cut(line, ":"); ok && strings.TrimSpace(name) == "model name" {
			return strings.TrimSpace(value)
		}
	}
	return "an unnamed processor"
}
