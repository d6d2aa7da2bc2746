package e2e

import (
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// keyLines returns the line of a key file, and a new one.
func keyLines(t *testing.T, file string) (old, next string) {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(data), clusterkey.NewLine()
}

// giveKeys makes a node read a key file with the given lines, and returns that file.
func giveKeys(t *testing.T, n *cluster.Node, lines string) string {
	t.Helper()
	file := cluster.NewKeyFile(t)
	if err := os.WriteFile(file, []byte(lines), 0o600); err != nil {
		t.Fatal(err)
	}
	n.SetKeyFile(file)
	return file
}

//rota:suite long
func TestReloadIsRefusedIfAServerHasMissedAStep(t *testing.T) {
	t.Parallel()
	file := cluster.NewKeyFile(t)
	old, next := keyLines(t, file)
	c := cluster.Start(t, cluster.Options{Nodes: 2, KeyFile: file})
	first, second := c.Nodes[0], c.Nodes[1]
	reload := func(n *cluster.Node, lines string) {
		c.UseKeyFile(giveKeys(t, n, old+next))
		giveKeys(t, n, lines)
		newAgent(t, n, func() { n.Signal(syscall.SIGHUP) })
		c.WaitReady()
	}
	refused := func(lines, reason string) {
		giveKeys(t, first, lines)
		first.Signal(syscall.SIGHUP)
		logged(t, first, reason)
	}
	reload(first, old+next)
	refused(next+old, "does not accept key "+keyID(t, next)+" yet")
	if r := c.CLI(first, "key", "status"); r.Code != 1 || !strings.Contains(r.Stdout, "Finish the current step") {
		t.Errorf("rota key status: %+v", r)
	}
	reload(second, old+next)
	reload(first, next+old)
	refused(next, "still uses key "+keyID(t, old))
}

//rota:suite long
func TestRestartsDuringARotationLoseNothing(t *testing.T) {
	t.Parallel()
	file := cluster.NewKeyFile(t)
	old, next := keyLines(t, file)
	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: file})
	n := c.Nodes[0]
	putSecret(t, c, n, "db", theSecret)
	n.Stop()

	giveKeys(t, n, next)
	n.Start()
	if err := n.Wait(settleWithin); err != nil || n.ExitCode() != exitRefused || !strings.Contains(n.Log(), "put the line of key "+keyID(t, old)+" back") {
		t.Fatalf("a start with only a new key: %v, exit code %d", err, n.ExitCode())
	}

	giveKeys(t, n, old+next)
	n.Start()
	c.WaitReady()
	n.Stop()
	c.UseKeyFile(giveKeys(t, n, next)) // without the second step, the data is certainly sealed with the old key
	n.Start()
	c.WaitReady()
	ask(t, c, n, "key", "status", "--wait")
	sealedWith(t, c, next)
}
