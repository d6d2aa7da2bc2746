package proc

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
)

// leavingPodman stands in for a podman whose start leaves a DNS server and another process behind.
const leavingPodman = `#!/bin/sh
[ "$2" = start ] || exit 0
for name in aardvark-dns other; do
  cp /bin/sleep "${0%/*}/$name"
  "${0%/*}/$name" 1000 >/dev/null 2>&1 &
  echo $! >"${0%/*}/$name.pid"
  until grep -q "^$name" /proc/$!/comm; do :; done
done
`

func fakePodman(t *testing.T, script string) (h *harness, req StartRequest, dir string) {
	t.Helper()
	h = newHarness(t, Options{HasInit: true})
	if err := h.canFenceContainers(); err != nil {
		t.Skipf("this host runs no containers: %v", err)
	}
	dir, req = t.TempDir(), inContainer("a", "true", nil)
	req.Argv = []string{filepath.Join(dir, Podman)}
	if err := os.WriteFile(req.Argv[0], []byte(script), 0o755); err != nil { //nolint:gosec // it is a program
		t.Fatal(err)
	}
	return h, req, dir
}

func TestASharedNetworkHelperOutlivesItsAttempt(t *testing.T) {
	h, req, dir := fakePodman(t, leavingPodman)
	r := h.run(req)
	helper, other := pidFrom(t, filepath.Join(dir, "aardvark-dns.pid")), pidFrom(t, filepath.Join(dir, "other.pid"))
	if r.Outcome != model.AttemptSucceeded || !isAlive(helper) || isAlive(other) {
		t.Fatalf("the helper lives: %t, the other process lives: %t: %+v: %s", isAlive(helper), isAlive(other), r.ExitResult, r.Tail)
	}
	_ = unix.Kill(helper, unix.SIGKILL)
}

func TestAFailedContainerNamesWhatItsUserLacks(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root starts programs as another user")
	}
	h, req, dir := fakePodman(t, "#!/bin/sh\necho 'Error: mkdir /.local: permission denied' >&2; exit 125\n")
	if err := os.Chmod(filepath.Dir(dir), 0o755); err != nil { //nolint:gosec // another user runs the program
		t.Fatal(err)
	}
	req.User = "54321:54321"
	r := h.run(req)
	if r.Outcome != model.AttemptStartFailed || !strings.Contains(r.Error, "user 54321 does not own its home directory /,") {
		t.Errorf("%s: %s", r.Outcome, r.Error)
	}
}

// pastaPodman stands in for podman 5, whose shared pasta runs in a PID namespace of its own. The command that is
// appended stands in for the container.
const pastaPodman = `#!/bin/sh
[ "$2" = start ] || exit 0
dir=${0%/*}
mkdir "$dir/rootless-netns"
cp /bin/sleep "$dir/rootless-netns/pasta"
helper=$(unshare --pid sh -c '"$0" 1000 >/dev/null 2>&1 & echo $!' "$dir/rootless-netns/pasta")
until grep -q ^pasta "/proc/$helper/comm"; do :; done
echo "$helper" >"$dir/pasta.pid"
`

func TestAKillSparesTheSharedPasta(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("needs root to create a PID namespace")
	}
	for name, container := range map[string]string{
		"a running container":   `exec unshare --pid --fork sleep 1000`,
		"before it has started": `exec sleep 1000`,
	} {
		t.Run(name, func(t *testing.T) {
			h, req, dir := fakePodman(t, pastaPodman+container)
			req.Grace = 50 * time.Millisecond
			h.start(req)
			helper := pidFrom(t, filepath.Join(dir, "pasta.pid"))
			if err := h.Kill(t.Context(), req.ID, "cancelled"); err != nil {
				t.Fatal(err)
			}
			if r := h.result(); !isAlive(helper) {
				t.Fatalf("pasta was killed: %+v: %s", r.ExitResult, r.Tail)
			}
			_ = unix.Kill(helper, unix.SIGKILL)
		})
	}
}
