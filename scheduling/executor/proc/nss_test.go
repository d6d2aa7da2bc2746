package proc

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// directoryService puts scripts in the place of getent and id, which know who is not in
// /etc/passwd.
func directoryService(t *testing.T, getent, id string) (asked func() int) {
	t.Helper()
	dir := t.TempDir()
	count := filepath.Join(dir, "count")
	for name, script := range map[string]string{"getent": "echo >> " + count + "\n" + getent, "id": id} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+script), 0o755); err != nil { //nolint:gosec // it is a program
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	return func() int {
		b, err := os.ReadFile(count)
		if err != nil {
			t.Fatal(err)
		}
		return len(b)
	}
}

// TestUserOfADirectory: this program is static and reads /etc/passwd alone, so users of LDAP
// or SSSD are asked of the host.
func TestUserOfADirectory(t *testing.T) {
	needRoot(t)
	asked := directoryService(t,
		`[ "$1 $2" = "passwd ada@corp" ] || exit 2; echo 'ada@corp:*:70001:70002:Ada, L.:/home/ada:/bin/bash'`,
		`[ "$1 $2 $3" = "-G -- ada@corp" ] && echo 70002 70003 70004`)
	h := newHarness(t, Options{})
	for range 2 {
		req := shell("ada", `/usr/bin/id -u; /usr/bin/id -G; echo $HOME $USER $SHELL`)
		req.User = "ada@corp"
		r := h.run(req)
		if diff := cmp.Diff("70001\n70002 70003 70004\n/home/ada ada@corp /bin/bash\n", string(r.Tail)); diff != "" || r.Outcome != model.AttemptSucceeded {
			t.Errorf("result %+v (-want +got):\n%s", r, diff)
		}
		if err := h.Forget(t.Context(), "ada"); err != nil {
			t.Fatal(err)
		}
	}
	if n := asked(); n != 1 {
		t.Errorf("asked %d times for two starts at once", n)
	}
}

// TestDirectoryHangs: starts of other users go on, and no more wait than the bound says.
func TestDirectoryHangs(t *testing.T) {
	needRoot(t)
	gate := filepath.Join(t.TempDir(), "gate")
	directoryService(t, "until test -e "+gate+"; do sleep 0.01; done; exit 2", "")
	h := newHarness(t, Options{})
	h.nss.timeout = time.Minute
	ada := shell("ada", "exit 0")
	ada.User = "ada"
	answered := make(chan error, 1)
	h.Launch(t.Context(), ada, func(err error) { answered <- err })
	waiting := func(n int) {
		eventually(t, "the directory is asked", func() bool {
			h.nss.mu.Lock()
			defer h.nss.mu.Unlock()
			return h.nss.waiting == n
		})
	}
	waiting(1)
	if r := h.run(shell("other", "exit 0")); r.ID != "other" || r.Outcome != model.AttemptSucceeded {
		t.Errorf("a start of somebody else: %+v", r)
	}
	for range maxNSSWaiting - 1 {
		go h.nss.user("ada") //nolint:errcheck // it only waits
	}
	waiting(maxNSSWaiting)
	late := ada
	late.ID = "one too many"
	if err := h.Start(t.Context(), late); !errors.Is(err, ErrExhausted) {
		t.Errorf("beyond the bound: %v, want ErrExhausted", err)
	}
	if err := os.WriteFile(gate, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if r := h.result(); r.ID != "ada" || r.Outcome != model.AttemptStartFailed || !strings.Contains(r.Error, "does not exist") {
		t.Errorf("result %+v", r)
	}
	if err := <-answered; err != nil {
		t.Error(err)
	}
	waiting(0)
}

// TestAnswersOfADirectory: what cannot be believed is an error, and not a user.
func TestAnswersOfADirectory(t *testing.T) {
	for name, c := range map[string]struct{ getent, id, want string }{
		"unknown":        {"exit 2", "", "<nil>"},
		"broken":         {"exit 1", "", "getent: exit status 1"},
		"nothing":        {"exit 0", "", "is not a valid passwd entry"},
		"no uid":         {"echo ada:x::7::/:/bin/sh", "", "invalid syntax"},
		"minus one":      {"echo ada:x:4294967295:7::/:/bin/sh", "", "out of range"},
		"hangs":          {"exec sleep 300", "", "getent did not respond in time"},
		"endless":        {"exec yes", "", "longer than 1048576 bytes"},
		"no groups":      {"echo ada:x:7:7::/:/bin/sh", "exit 1", "look up the groups"},
		"groups by name": {"echo ada:x:7:7::/:/bin/sh", "echo staff", "id -G"},
	} {
		t.Run(name, func(t *testing.T) {
			directoryService(t, c.getent, c.id)
			n := newNSS()
			if name == "hangs" {
				n.timeout = 50 * time.Millisecond
			}
			id, err := n.user("ada")
			got := "<nil>"
			if err != nil {
				got = err.Error()
			}
			if id != nil || !strings.Contains(got, c.want) {
				t.Errorf("%+v, %s; want an error with %q", id, got, c.want)
			}
		})
	}
}

// TestNoDirectoryTool: a host without getent has no users but those in its files.
func TestNoDirectoryTool(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	for who, want := range map[string]string{"no-such-user": "does not exist on this node", "54321": `give it as "54321:GID"`} {
		if id, err := findUser(who, newNSS().user); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %+v, %v; want an error with %q", who, id, err, want)
		}
	}
}
