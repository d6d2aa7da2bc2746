package proc

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
)

// fakeLogind keeps directories that resemble the cgroups of login sessions.
type fakeLogind struct {
	t   *testing.T
	dir string
}

// set creates a session, or replaces its process.
func (l fakeLogind) set(session string, pid int) {
	l.t.Helper()
	const script = `cd "$0" && mkdir -p $1.scope && echo $2 >new && mv new $1.scope/cgroup.procs && touch new && mv new $1`
	if out, err := exec.CommandContext(l.t.Context(), "sh", "-c", script, l.dir, session, strconv.Itoa(pid)).CombinedOutput(); err != nil {
		l.t.Fatalf("%v: %s", err, out)
	}
}

// startWithLogin starts the attempt "a", which opens a login session. The session then holds a process that nothing
// else connects with the attempt. The function also returns the journal at that time.
func startWithLogin(t *testing.T, process cgroup.Ref) (h *harness, journal []byte) {
	t.Helper()
	logind := fakeLogind{t, t.TempDir()}
	h = newHarness(t, Options{killTimeout: shortKillTimeout, logins: &loginPaths{state: logind.dir, groups: []string{logind.dir + "/*.scope"}}})
	req := shell("a", "exec sleep 300")
	req.Grace = time.Millisecond
	h.start(req)
	logind.set("another", process.Members()[0])
	logind.set("own", h.all()[0].status().PID)
	eventually(t, "the session is recorded", func() bool {
		journal, _ = os.ReadFile(h.journal.path)
		return strings.Contains(string(journal), "own.scope")
	})
	if strings.Contains(string(journal), "another.scope") {
		t.Errorf("another session was assigned to the attempt:\n%s", journal)
	}
	logind.set("own", process.Members()[0])
	return h, journal
}

func TestLoginSessionEndsWithItsAttempt(t *testing.T) {
	process, name, release := fakeUnkillable(t)
	defer release()
	h, _ := startWithLogin(t, process)
	if err := h.Kill(ctx, "a", ReasonCancelled); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the session's process is killed", func() bool { return !isAlive(process.Members()[0]) })
	eventually(t, "the attempt waits for the process, and names it", func() bool {
		activity, _ := h.Activity(ctx, "a")
		return activity.Unkillable == name
	})
	limit, cancel := context.WithTimeout(ctx, waitTimeout)
	defer cancel()
	if err := h.End(limit); err == nil || limit.Err() != nil {
		t.Errorf("End should give up before its deadline: %v, %v", err, limit.Err())
	}
	release()
	h.result()
}

func TestLoginSessionIsKilledAfterACrash(t *testing.T) {
	process, _, release := fakeUnkillable(t)
	defer release()
	h, journal := startWithLogin(t, process)
	// A crash leaves the session running, and the journal without an end.
	a := h.all()[0]
	a.mu.Lock()
	a.logins = nil
	a.mu.Unlock()
	h.stop()
	if err := os.WriteFile(h.journal.path, journal, 0o600); err != nil {
		t.Fatal(err)
	}
	next := newHarness(t, Options{Dir: filepath.Dir(h.journal.path)})
	if isAlive(process.Members()[0]) {
		t.Error("the session's process has survived")
	}
	release()
	next.result()
}
