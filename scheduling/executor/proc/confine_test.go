package proc

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
)

// asked is what a task may ask for that makes its process less than others.
func asked(req StartRequest, noNewPrivs, privateTmp bool) StartRequest {
	req.NoNewPrivs, req.PrivateTmp = noNewPrivs, privateTmp
	return req
}

// TestNoNewPrivs: who asks for it has it, with and without another user and a /tmp of its own,
// and who does not ask has it never, whatever was started before.
func TestNoNewPrivs(t *testing.T) {
	const script = `grep NoNewPrivs /proc/self/status; exec sh -c 'grep NoNewPrivs /proc/self/status'`
	bothWays(t, func(t *testing.T, h *harness) {
		for i := range 12 {
			on := i%3 != 2
			req := asked(shell(fmt.Sprint(i), script), on, on && i%2 == 0 && os.Geteuid() == 0)
			if os.Geteuid() == 0 && i > 3 {
				req.User = "nobody"
			}
			want := strings.Repeat(fmt.Sprintf("NoNewPrivs:\t%d\n", map[bool]int{true: 1}[on]), 2)
			if r := h.run(req); string(r.Tail) != want {
				t.Errorf("%+v\nprinted %q, want %q; %s", req, r.Tail, want, r.Error)
			}
		}
	})
}

// needsRoot skips what only root can ask for without isolation.
func needsRoot(t *testing.T, h *harness) {
	t.Helper()
	if os.Geteuid() != 0 && h.isolation == "" {
		t.Skip("needs root")
	}
}

// TestPrivateTmp: a job finds both folders empty and may write there as any user; nobody else
// sees it, not the next attempt either; and who does not ask has the host's.
func TestPrivateTmp(t *testing.T) {
	bothWays(t, func(t *testing.T, h *harness) {
		needsRoot(t, h)
		before := mountsOf(t)
		secret := filepath.Join(t.TempDir(), "of-the-host") // t.TempDir is in /tmp
		if err := os.WriteFile(secret, nil, 0o600); err != nil || !HiddenByPrivateTmp(secret) {
			t.Skipf("no file in the host's /tmp: %s, %v", secret, err)
		}
		script := fmt.Sprintf(`ls -A /tmp /var/tmp; stat -c %%a /tmp /var/tmp; echo x > /tmp/mine && echo y > /var/tmp/mine; cat /tmp/mine /var/tmp/mine; [ ! -e %s ]`, secret)
		for i := range 4 {
			req := asked(shell(fmt.Sprint(i), script), i%2 == 1, true)
			if os.Geteuid() == 0 && i > 1 {
				req.User = "nobody"
			}
			r := h.run(req)
			if want := "/tmp:\n\n/var/tmp:\n1777\n1777\nx\ny\n"; r.Outcome != model.AttemptSucceeded || string(r.Tail) != want {
				t.Errorf("%+v: printed %q, want %q; %s", req, r.Tail, want, r.Error)
			}
			plain := asked(shell(fmt.Sprint("plain", i), `[ -e `+secret+` ] && [ ! -e /tmp/mine ]`), i%2 == 1, false)
			if r := h.run(plain); r.Outcome != model.AttemptSucceeded {
				t.Errorf("the next job does not see the host's /tmp: %+v: %s", r, r.Tail)
			}
		}
		if after := mountsOf(t); after != before {
			t.Errorf("the host's mounts were\n%s\nand are\n%s", before, after)
		}
	})
}

// TestPrivateTmpOnSharedMounts: systemd shares the host's mounts, which would take a private /tmp
// back to the host.
func TestPrivateTmpOnSharedMounts(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("needs root")
	}
	cmd := exec.Command("/bin/sh", "-c", `mount --make-rshared / && exec "$0" -test.run '^TestPrivateTmp$'`, os.Args[0])
	cmd.SysProcAttr = &syscall.SysProcAttr{Unshareflags: unix.CLONE_NEWNS}
	if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), "PASS") {
		t.Errorf("%v\n%s", err, out)
	}
}

func mountsOf(t *testing.T) string {
	t.Helper()
	b, err := os.ReadFile("/proc/self/mounts")
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// TestPrivateTmpIsDropped: the thread that has forked keeps none of the attempt's mounts, nor a
// file open.
func TestPrivateTmpIsDropped(t *testing.T) {
	h := isolatedHarness(t, "")
	needsRoot(t, h)
	run := func(id string) { h.run(asked(shell(id, "true"), false, true)) }
	run("first") // opens what is kept for the next ones
	files := openFDs(t)
	for i := range 5 {
		run(fmt.Sprint(i))
	}
	if n := openFDs(t); n > files {
		t.Errorf("%d files are open, %d were", n, files)
	}
	own, err := os.Readlink("/proc/self/ns/mnt")
	if err != nil {
		t.Fatal(err)
	}
	threads, err := filepath.Glob("/proc/self/task/*/ns/mnt")
	if err != nil || len(threads) < 2 {
		t.Fatalf("threads %v, %v", threads, err)
	}
	for _, thread := range threads {
		if mounts, err := os.Readlink(thread); err == nil && mounts != own {
			t.Errorf("%s is in %s, the process in %s", thread, mounts, own)
		}
	}
}

// TestPrivateTmpHidesTheProgram: the error of a program in /tmp says why it is not found.
func TestPrivateTmpHidesTheProgram(t *testing.T) {
	bothWays(t, func(t *testing.T, h *harness) {
		needsRoot(t, h)
		program := filepath.Join(t.TempDir(), "program")
		if err := os.WriteFile(program, []byte("#!/bin/sh\n"), 0o700); err != nil || !HiddenByPrivateTmp(program) {
			t.Skipf("no program in the host's /tmp: %s, %v", program, err)
		}
		r := h.run(asked(StartRequest{ID: "a", Argv: []string{program}}, false, true))
		if r.Outcome != model.AttemptStartFailed || !strings.Contains(r.Error, "private_tmp hides") {
			t.Errorf("result %+v", r)
		}
	})
}

// TestNoPrivateTmp: where it is not to be had nothing is started, and the reason says what it
// would take.
func TestNoPrivateTmp(t *testing.T) {
	err := noPrivateTmp(unix.EPERM).Error()
	if os.Geteuid() != 0 {
		r := isolatedHarness(t, "").run(asked(shell("a", "true"), false, true))
		if err = r.Error; r.Outcome != model.AttemptStartFailed {
			t.Errorf("result %+v", r)
		}
	}
	if !strings.Contains(err, "an agent that runs as root") || !strings.Contains(err, `isolation = "pidns"`) {
		t.Error(err)
	}
}
