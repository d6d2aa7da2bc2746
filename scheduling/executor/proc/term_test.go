package proc

import (
	"strings"
	"testing"
	"time"
)

// cleansUp is a script whose TERM handler runs a command and prints its status. The daemons get their signals one by
// one, which gives the handler time to start that command before the last signal is sent.
const cleansUp = `(for i in $(seq 100); do setsid sh -c 'echo; exec sleep 300' & done) | head -n 100 >/dev/null
sleep 300 &
trap 'sleep 0.3; echo "cleanup $?"; exit 1' TERM
echo up; wait`

func TestTermSparesTheCommandsOfItsHandler(t *testing.T) {
	ids := []string{"a", "b", "c"}
	if testing.Short() {
		ids = ids[:1]
	}
	bothWays(t, func(t *testing.T, h *harness) {
		for _, id := range ids {
			checkCleanup(t, h, shell(id, cleansUp))
		}
	})
}

//rota:suite system
func TestContainerTermSparesTheCommandsOfItsHandler(t *testing.T) {
	c := newContainers(t, 0)
	checkCleanup(t, c.harness, c.request("a", cleansUp))
}

func checkCleanup(t *testing.T, h *harness, req StartRequest) {
	t.Helper()
	req.Grace = time.Hour
	h.start(req)
	eventually(t, "the handler is installed", func() bool { return tailOf(h, req.ID) == "up\n" })
	if err := h.Kill(ctx, req.ID, ReasonCancelled); err != nil {
		t.Fatal(err)
	}
	if r := h.result(); !strings.HasSuffix(string(r.Tail), "cleanup 0\n") {
		t.Errorf("the cleanup did not finish: %q", r.Tail)
	}
}

func TestTermReachesADaemonThatOnlyTheCgroupKnows(t *testing.T) {
	h := newHarness(t, Options{})
	if caps := h.Capabilities(); caps.Tracking == "none" {
		t.Skipf("this host has no cgroups: %s", caps.Reason)
	}
	req := shell("a", `(env -i setsid sleep 300 & until grep -q sleep /proc/$!/comm; do :; done); echo up; exec sleep 300`)
	req.Grace = time.Hour
	h.start(req)
	eventually(t, "the daemon has lost its parent", func() bool { return tailOf(h, "a") == "up\n" })
	if err := h.Kill(ctx, "a", ReasonCancelled); err != nil {
		t.Fatal(err)
	}
	h.result()
}
