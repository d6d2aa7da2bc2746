package proc

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
)

// shortKillTimeout suits tests with a process that remains however long the Manager waits.
const shortKillTimeout = 50 * time.Millisecond

// fakeUnkillable returns a directory that resembles a cgroup, with a process that remains after SIGKILL because its
// parent does not reap it. The process disappears after release.
func fakeUnkillable(t *testing.T) (group cgroup.Ref, name string, release func()) {
	t.Helper()
	dir := t.TempDir()
	file := filepath.Join(dir, "cgroup.procs")
	parent := exec.CommandContext(t.Context(), "sh", "-c", `setsid sleep 300 & echo $! >"$0"; exec sleep 300`, file)
	startHolding(t, parent)
	pid := pidFrom(t, file)
	eventually(t, "both processes sleep", func() bool { return commandOf(pid) == "sleep" && commandOf(parent.Process.Pid) == "sleep" })
	child, _ := readStat(pid)
	t.Cleanup(func() { signalProcess(child, unix.SIGKILL) })
	return cgroup.RefTo(dir), fmt.Sprintf("sleep (pid %d)", pid), func() {
		_ = parent.Process.Kill()
		_ = parent.Wait()
	}
}

func TestUnkillableSurvivorHoldsOnlyItsAttempt(t *testing.T) {
	group, name, release := fakeUnkillable(t)
	dir := t.TempDir()
	first := newHarness(t, Options{Dir: dir})
	err := first.journal.append(
		record{Op: opStart, ID: "stuck", Mark: first.mark("stuck"), Boot: first.boot, Mono: Mono(), Group: group},
		record{Op: opStart, ID: "gone", Mark: first.mark("gone"), Boot: first.boot, Mono: Mono(), Group: cgroup.Ref{Dir: group.Dir, Inode: group.Inode + 1}},
	)
	if err != nil {
		t.Fatal(err)
	}
	first.stop()
	newHarness(t, Options{Dir: dir, killTimeout: shortKillTimeout}).stop() // the hold outlasts another restart

	h := newHarness(t, Options{Dir: dir, killTimeout: shortKillTimeout})
	if list, _ := h.List(ctx); len(list) != 2 || list[0].State != Ended || list[1].State != Running {
		t.Fatalf("only stuck should be running: %+v", list)
	}
	if activity, err := h.Activity(ctx, "stuck"); activity.Unkillable != name {
		t.Errorf("activity %+v, %v; want %s", activity, err, name)
	}
	if r := h.run(shell("other", "exit 0")); r.Outcome != model.AttemptSucceeded {
		t.Errorf("result %+v", r)
	}
	release()
	if r := h.result(); r.ID != "stuck" || r.Reason != ReasonRestarted {
		t.Errorf("result %+v", r)
	}
}
