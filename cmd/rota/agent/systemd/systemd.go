package systemd

import (
	"fmt"
	"log/slog"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/coreos/go-systemd/v22/daemon"
	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
)

// notifyVariable names the socket of systemd, which is for the supervisor alone.
const notifyVariable = "NOTIFY_SOCKET"

// maxStates is more than a supervisor has to say while systemd is slow to read it.
const maxStates = 16

// readyWithin is how long systemd, and what it starts after this service, waits for an agent.
const readyWithin = time.Minute

// Notifier notifies systemd, if it has started this process, of the state of the service. It never
// holds the supervisor up.
type Notifier struct {
	states chan string
	notify func(state string) error
	logger *slog.Logger
	quit   chan struct{}
	done   chan struct{}
}

// NewNotifier starts a Notifier. The caller must call Close.
func NewNotifier(logger *slog.Logger) *Notifier { return newNotifier(notifySystemd, logger) }

func newNotifier(notify func(state string) error, logger *slog.Logger) *Notifier {
	m := &Notifier{make(chan string, maxStates), notify, logger, make(chan struct{}), make(chan struct{})}
	go m.run()
	return m
}

func (m *Notifier) run() {
	defer close(m.done)
	late := time.NewTimer(readyWithin)
	defer late.Stop()
	for {
		select {
		case state := <-m.states:
			m.send(state)
			if strings.HasPrefix(state, daemon.SdNotifyReloading) {
				late.Reset(readyWithin)
			} else {
				late.Stop()
			}
		case <-late.C:
			m.send(notification(supervisor.Ready) + "\nSTATUS=the agent is not ready yet; its log says what it waits for")
		case <-m.quit:
			for len(m.states) > 0 {
				m.send(<-m.states)
			}
			return
		}
	}
}

func (m *Notifier) send(state string) {
	if err := m.notify(state); err != nil {
		m.logger.Warn(`cannot notify systemd of the state of this service; "systemctl status" may be out of date`, "error", err)
	}
}

// notifySystemd does nothing where another program has started this one.
func notifySystemd(state string) error {
	_, err := daemon.SdNotify(false, state)
	return err
}

// Report passes a state on. Where there is no room, an older one is left out.
func (m *Notifier) Report(now supervisor.State, detail string) {
	state := notification(now) + "\nSTATUS=" + strings.ReplaceAll(detail, "\n", " ") // a line is a message of its own
	for {
		select {
		case m.states <- state:
			return
		default:
		}
		select {
		case <-m.states:
		default:
		}
	}
}

// notification is a state in the words of sd_notify(3).
func notification(now supervisor.State) string {
	switch now {
	case supervisor.Reloading:
		var t unix.Timespec
		_ = unix.ClockGettime(unix.CLOCK_MONOTONIC, &t) // it cannot fail for this clock
		return fmt.Sprintf("%s\nMONOTONIC_USEC=%d", daemon.SdNotifyReloading, t.Nano()/1000)
	case supervisor.Stopping:
		return daemon.SdNotifyStopping
	default:
		return daemon.SdNotifyReady
	}
}

// Close passes on what is left, if systemd takes it in time.
func (m *Notifier) Close() {
	close(m.quit)
	select {
	case <-m.done:
	case <-time.After(time.Second):
	}
}

// AgentEnviron is the environment of the agent, which does not speak for the service.
func AgentEnviron() []string {
	return slices.DeleteFunc(os.Environ(), func(variable string) bool { return strings.HasPrefix(variable, notifyVariable+"=") })
}
