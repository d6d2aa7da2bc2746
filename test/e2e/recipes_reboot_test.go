package e2e

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// fakeSystemctl records its node, and leaves the PID of the calling step in the file PROGRAM.NODE.
const fakeSystemctl = `#!/bin/sh
echo "$ROTA_NODE" >> "$0.calls"
echo $PPID > "$0.new" && mv "$0.new" "$0.$ROTA_NODE"
`

// rebootBench has workers whose reboot is a restart of the agent with a new boot ID.
type rebootBench struct {
	recipeBench
	hosts    map[string]*cluster.Node
	newBoots map[string]func()
}

// newRebootBench starts the workers, and applies the recipe with the given timeout for each host.
func newRebootBench(t *testing.T, timeout string, names ...string) *rebootBench {
	t.Helper()
	c, _ := startServersOnly(t, 1)
	b := &rebootBench{recipeBench{pipelineBench: pipelineBench{t: t, c: c, dir: t.TempDir()}}, map[string]*cluster.Node{}, map[string]func(){}}
	b.write(b.path("fake-reboot"), fakeSystemctl)
	b.write(b.path("fake-check"), recipeProgram)
	token := c.JoinToken("web", "--namespace", "default", "--label", "role=web")
	for _, name := range names {
		b.hosts[name] = c.NewWorker(name, token)
		b.newBoots[name] = fakeBoots(t, b.hosts[name])
		b.hosts[name].Start()
	}
	c.WaitWorkers(c.Workers...)
	recipe := b.block(`job "reboot-web"`)
	for old, replacement := range map[string]string{
		"systemctl reboot": b.path("fake-reboot"), // not by PATH, so that a mistake cannot reboot this machine
		`"curl"`:           strconv.Quote(b.path("fake-check")),
		`"30m"`:            strconv.Quote(timeout),
		"kill_grace":       "stop_after = \"5s\"\nkill_grace", // this shortens the leader's wait for a silent host
	} {
		if strings.Count(recipe, old) != 1 {
			t.Fatalf("the recipe does not contain %s exactly once", old)
		}
		recipe = strings.Replace(recipe, old, replacement, 1)
	}
	apply(t, c, recipe)
	return b
}

// awaitRequest waits until a host has asked for its reboot, and returns the PID of the step.
func (b *rebootBench) awaitRequest(host string) (pid int) {
	b.t.Helper()
	cluster.Eventually(b.t, settleWithin, "the reboot of "+host, func() error {
		text, err := os.ReadFile(b.path("fake-reboot." + host))
		if err == nil {
			pid, err = strconv.Atoi(strings.TrimSpace(string(text)))
		}
		return err
	})
	return pid
}

func (b *rebootBench) boot(host string) {
	b.t.Helper()
	b.newBoots[host]()
	b.hosts[host].Start()
}

// awaitLoss waits until the leader has given up the attempt that is rebooting a host.
func (b *rebootBench) awaitLoss() {
	b.t.Helper()
	cluster.Eventually(b.t, settleWithin, "the loss of the attempt", func() error {
		for _, run := range b.runs("reboot-host") {
			if !run.State.Ended() && strings.Contains(b.rota("status", run.ID), " "+model.AttemptLost+" ") {
				return nil
			}
		}
		return fmt.Errorf("no active run has an attempt that is %s", model.AttemptLost)
	})
}

//rota:suite long
func TestTheRebootRecipeRebootsEachHostOnce(t *testing.T) {
	t.Parallel()
	b := newRebootBench(t, "30m", "w1", "w2", "w3")
	b.write(b.path("fake-check.broken"), "w2")
	id := b.start("reboot-web")

	// The shutdown of w1 signals the step before it stops the agent.
	if err := syscall.Kill(b.awaitRequest("w1"), syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	b.hosts["w1"].Stop()
	b.boot("w1")

	// w2 reports nothing, is back at once, and fails its check.
	b.awaitRequest("w2")
	b.hosts["w2"].Kill()
	b.boot("w2")
	b.wantFailure(id)
	b.wantNodes(b.calls("fake-reboot"), "w1", "w2")
	b.write(b.path("fake-check.broken"), "")
	b.rota("retry", id)

	// w3 reports nothing, and is back only after the leader's wait.
	b.awaitRequest("w3")
	b.hosts["w3"].Kill()
	b.awaitLoss()
	b.boot("w3")
	awaitSuccess(t, b.c, id)
	b.wantNodes(b.calls("fake-reboot"), "w1", "w2", "w3")
	b.wantNodes(b.calls("fake-check"), "w1", "w2", "w2", "w3")
}

//rota:suite long
func TestTheRebootRecipeStopsAtAHostThatStaysDown(t *testing.T) {
	t.Parallel()
	b := newRebootBench(t, "10s", "w1", "w2")
	id := b.start("reboot-web")
	b.awaitRequest("w1")
	b.hosts["w1"].Kill()
	b.wantFailure(id)
	b.wantNodes(b.calls("fake-reboot"), "w1")

	b.boot("w1")
	b.c.WaitWorkers(b.hosts["w1"])
	b.rota("retry", id)
	b.awaitRequest("w2")
	b.wantNodes(b.calls("fake-reboot"), "w1", "w2")
	b.wantNodes(b.calls("fake-check"), "w1")
}
