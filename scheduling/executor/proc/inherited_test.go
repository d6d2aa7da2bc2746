package proc

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
)

// inheritVariable makes the test binary run one attempt in a folder, as a process that has
// inherited what its parent had.
const inheritVariable = "PROC_TEST_INHERITS"

// playInheriting prints what an attempt of nobody finds.
func playInheriting(dir string) error {
	ended := make(chan Result, 1)
	isolation := os.Getenv("PROC_TEST_ISOLATION")
	m, err := New(context.Background(), Options{Dir: dir, HasInit: isolation != "", OnEnd: func(r Result) { ended <- r }})
	if err != nil {
		return err
	}
	req := shell("job", `{ cat <&3; } 2>/dev/null; ulimit -Sn; exec grep -E '^Sig(Ign|Blk)' /proc/self/status`)
	req.Isolation = isolation
	if os.Geteuid() == 0 {
		req.User = "nobody"
	}
	if err := m.Start(context.Background(), req); err != nil {
		return err
	}
	fmt.Printf("%s", (<-ended).Tail)
	return m.Close(context.Background())
}

// TestInherited: what the agent's parent had open, ignored or blocked is not the job's. A
// file that only root may read is the worst of it.
func TestInherited(t *testing.T) {
	bothWays(t, func(t *testing.T, h *harness) { testInherited(t, h.isolation) })
}

func testInherited(t *testing.T, isolation string) {
	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte("hunter2\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := os.Open(secret)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	ignored := []os.Signal{unix.SIGTSTP, unix.SIGTTIN, unix.SIGTTOU, unix.SIGHUP, unix.SIGINT, unix.SIGUSR1, unix.SIGPIPE}
	signal.Ignore(ignored...)
	defer signal.Reset(ignored...)
	cmd := exec.Command("/bin/sh", "-c", `ulimit -Sn 1000; exec "$0"`, os.Args[0])
	cmd.Env = append(os.Environ(), inheritVariable+"="+t.TempDir(), "PROC_TEST_ISOLATION="+isolation)
	cmd.ExtraFiles = []*os.File{f}
	out, err := startBlocked(cmd, unix.SIGTERM, unix.SIGUSR2)
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if strings.Contains(out, "hunter2") {
		t.Errorf("a job of nobody has read a file of root:\n%s", out)
	}
	// The limit is passed on, though Go raises its own: select(2) fails above 1,023.
	want := "1000\nSigBlk:\t0000000000000000\nSigIgn:\t0000000000000000\n"
	out = cLibrarySignals.ReplaceAllString(strings.TrimPrefix(out, "hunter2\n"), "SigIgn:\t000000000")
	if diff := cmp.Diff(want, out); diff != "" {
		t.Errorf("limit of open files and signals of a job (-want +got):\n%s", diff)
	}
}

// cLibrarySignals are 32 and 33, which posix_spawn(3) leaves ignored.
var cLibrarySignals = regexp.MustCompile(`SigIgn:\t0000000[01][08]`)

// startBlocked runs a process that inherits blocked signals.
func startBlocked(cmd *exec.Cmd, blocked ...syscall.Signal) (string, error) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	var set, old unix.Sigset_t
	for _, s := range blocked {
		set.Val[0] |= 1 << (s - 1)
	}
	if err := unix.PthreadSigmask(unix.SIG_BLOCK, &set, &old); err != nil {
		return "", err
	}
	out, err := cmd.CombinedOutput()
	if back := unix.PthreadSigmask(unix.SIG_SETMASK, &old, nil); err == nil {
		err = back
	}
	return string(out), err
}

// TestMarkFiles is about kernels without close_range(2).
func TestMarkFiles(t *testing.T) {
	var fds [2]int
	if err := unix.Pipe2(fds[:], 0); err != nil {
		t.Fatal(err)
	}
	defer unix.Close(fds[0])
	defer unix.Close(fds[1])
	if err := markFiles(); err != nil {
		t.Fatal(err)
	}
	for _, fd := range fds {
		if flags, err := unix.FcntlInt(uintptr(fd), unix.F_GETFD, 0); err != nil || flags&unix.FD_CLOEXEC == 0 {
			t.Errorf("file %d would be inherited: flags %#x, %v", fd, flags, err)
		}
	}
}

// TestResetOOMScore: a service that the kernel spares when memory runs out has jobs like any
// other. To be spared takes more rights than a test may have, so it is worse off here.
func TestResetOOMScore(t *testing.T) {
	bothWays(t, func(t *testing.T, h *harness) {
		spareNobody(t)
		h.oomProtected = true
		req := shell("job", awaitScore)
		req.Timeout = 5 * time.Second
		if r := h.run(req); r.Outcome != model.AttemptSucceeded {
			t.Errorf("result %+v", r)
		}
	})
}

// TestResetOOMScoreOfChildren: where the machine is busy, a job has forked before its score is
// reset.
func TestResetOOMScoreOfChildren(t *testing.T) {
	bothWays(t, func(t *testing.T, h *harness) {
		spareNobody(t)
		forked := filepath.Join(t.TempDir(), "forked")
		req := shell("job", fmt.Sprintf(`(echo $$ > %s; %s) & wait $!`, forked, awaitScore))
		req.Timeout = 5 * time.Second
		h.start(req)
		pidFrom(t, forked)
		h.oomProtected = true
		h.resetOOMScore(h.pid("job"))
		if r := h.result(); r.Outcome != model.AttemptSucceeded {
			t.Errorf("result %+v", r)
		}
	})
}

// awaitScore ends once its shell is a process like others.
const awaitScore = `until read score < /proc/self/oom_score_adj && [ "$score" = 0 ]; do :; done`

// spareNobody makes this process, and with it what it forks, the first to be killed when
// memory runs out.
func spareNobody(t *testing.T) {
	t.Helper()
	const file = "/proc/self/" + oomScore
	before, err := os.ReadFile(file)
	if err == nil {
		err = os.WriteFile(file, []byte("300"), 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := os.WriteFile(file, before, 0); err != nil {
			t.Error(err)
		}
	})
}
