package e2e

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestServiceStates: systemd is told when the service is ready, that it reloads, why a reload was
// refused, and that it stops. Jobs and the agent have nothing to do with that.
//
//rota:suite long
func TestServiceStates(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "notify")
	socket, err := net.ListenUnixgram("unixgram", &net.UnixAddr{Name: path, Net: "unixgram"})
	if err != nil {
		t.Fatal(err)
	}
	defer socket.Close()
	c := cluster.New(t, cluster.Options{Nodes: 1, Env: []string{"NOTIFY_SOCKET=" + path}})
	n := c.Nodes[0]
	n.Without("--bind")
	bind := fmt.Sprintf("bind = %q\n", n.IP)
	n.Set(bind)
	n.Start()

	next := func(want, detail string) {
		t.Helper()
		if err := socket.SetReadDeadline(time.Now().Add(settleWithin)); err != nil {
			t.Fatal(err)
		}
		b := make([]byte, 4096)
		size, err := socket.Read(b)
		if err != nil {
			t.Fatalf("waiting for %s: %v", want, err)
		}
		if said := string(b[:size]); !strings.HasPrefix(said, want) || !strings.Contains(said, "\nSTATUS=") || !strings.Contains(said, detail) {
			t.Fatalf("systemd was told %q, want %s and %q", said, want, detail)
		}
	}
	next("READY=1", "ready")
	n.Signal(syscall.SIGHUP)
	next("RELOADING=1\nMONOTONIC_USEC=", "")
	next("READY=1", "ready")
	// The agent would be gone before the next one finds out, and its jobs soon after.
	agent := n.AgentPID()
	for settings, why := range map[string]string{
		bind + "capacity = -1":      "capacity",
		`bind = "198.51.100.7"`:     "no interface of this machine has that address",
		bind + `key_file = "/none"`: "/none",
	} {
		n.Set(settings)
		n.Signal(syscall.SIGHUP)
		next("RELOADING=1", "")
		next("READY=1", why)
	}
	if now := n.AgentPID(); now != agent {
		t.Errorf("the agent was %d and is %d", agent, now)
	}
	environ, err := os.ReadFile("/proc/" + strconv.Itoa(n.AgentPID()) + "/environ")
	if err != nil || strings.Contains(string(environ), "NOTIFY_SOCKET") {
		t.Errorf("the agent has the socket of systemd: %v", err)
	}
	n.Signal(syscall.SIGTERM)
	next("STOPPING=1", "")
}
