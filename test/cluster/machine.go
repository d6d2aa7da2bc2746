package cluster

import (
	"fmt"
	"math/rand/v2"
	"net"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// Machine is a node that has only a configuration file, and that is controlled as the packaged systemd unit controls it.
// It uses the default ports.
type Machine struct {
	*Node
	// Settings and KeyFile are the paths of its configuration file and its key file. The test creates both.
	Settings, KeyFile string
	// notify receives what the supervisor reports to systemd.
	notify *net.UnixConn
}

// ClaimSubnet returns the first three bytes of a loopback network that no other test uses, such as "127.77.3".
func ClaimSubnet(t testing.TB) string {
	t.Helper()
	for range portTries {
		subnet := fmt.Sprintf("127.%d.%d", 64+rand.IntN(64), rand.IntN(256))
		if claim, err := net.Listen("tcp", subnet+".254:7700"); err == nil {
			t.Cleanup(func() { claim.Close() })
			return subnet
		}
	}
	t.Fatalf("port 7700 is taken in %d loopback networks; stop the program that listens on it", portTries)
	return ""
}

// NewMachine returns a machine whose agent is down. name is the name that the test gives its node.
func NewMachine(t testing.TB, name, ip string) *Machine {
	t.Helper()
	etc, socket := t.TempDir(), "@rota-test-notify-"+ip
	m := &Machine{Settings: filepath.Join(etc, "agent.hcl"), KeyFile: filepath.Join(etc, "cluster.key")}
	m.Node = &Node{
		Name: name, IP: ip, Dir: t.TempDir(), t: t, spawner: newSpawner(t), settings: m.Settings,
		command: []string{Binary(t), "agent", "--config", m.Settings}, env: []string{"NOTIFY_SOCKET=" + socket},
	}
	var err error
	if m.notify, err = net.ListenUnixgram("unixgram", &net.UnixAddr{Net: "unixgram", Name: socket}); err != nil {
		t.Fatal(err)
	}
	if m.log, err = createLog(filepath.Join(t.ArtifactDir(), name+"-"+ip+".log")); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		m.end()
		m.notify.Close()
		if t.Failed() {
			t.Logf("the end of the log of %s (%s):\n%s", name, ip, m.log.tail(tailLines))
		}
		if err := m.log.close(); err != nil {
			t.Error(err)
		}
	})
	return m
}

// Run runs "rota ARGS" as the machine's root user would, with the given standard input.
func (m *Machine) Run(stdin string, args ...string) Result {
	m.t.Helper()
	return startCommand(m.t, m.spawner, Binary(m.t), stdin, []string{"ROTA_ADDR=" + m.IP, "ROTA_KEY_FILE=" + m.KeyFile}, args...).Wait()
}

// StartService is like "systemctl start": it returns when the agent listens, which may be before there is a leader.
func (m *Machine) StartService() error {
	m.t.Helper()
	return m.control(m.Start)
}

// ReloadService is like "systemctl reload". The error has the reason of a refusal.
func (m *Machine) ReloadService() error {
	m.t.Helper()
	return m.control(func() { m.Signal(syscall.SIGHUP) })
}

// control performs an action, and waits for the supervisor to report its result.
func (m *Machine) control(action func()) error {
	m.t.Helper()
	for {
		if _, err := m.nextNotification(time.Millisecond); err != nil {
			break // the earlier notifications are discarded
		}
	}
	action()
	for {
		text, err := m.nextNotification(settleWithin)
		if err != nil {
			return fmt.Errorf("%s has reported no result: %w", m.Name, err)
		}
		_, status, _ := strings.Cut(text, "STATUS=")
		switch {
		case !strings.HasPrefix(text, "READY=1"):
		case status == "the agent is ready":
			return nil
		default:
			return fmt.Errorf("%s: %s", m.Name, status)
		}
	}
}

func (m *Machine) nextNotification(within time.Duration) (string, error) {
	if err := m.notify.SetReadDeadline(time.Now().Add(within)); err != nil {
		return "", err
	}
	buffer := make([]byte, 4<<10)
	n, err := m.notify.Read(buffer)
	return string(buffer[:n]), err
}
