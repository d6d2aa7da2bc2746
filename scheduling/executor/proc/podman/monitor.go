package podman

import (
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/pidns"
)

// Command is the argument that makes this executable a monitor.
const Command = "monitor-container"

// Wanted reports whether this process was forked to be a monitor.
func Wanted(args []string) bool { return len(args) == 2 && args[1] == Command }

const (
	// cleanupTimeout bounds each call of podman after the container's end.
	cleanupTimeout = time.Minute
	// pollPause lies between two looks at what is about to end.
	pollPause = 10 * time.Millisecond
	// exitPodman is podman's exit code for a fault of its own, which a container may have as well.
	exitPodman = 125
)

// monitor sees one container through. All of it runs on one thread.
type monitor struct {
	Order
	name   string // of the container
	group  *cgroup.Group
	killer Killer

	children, term chan os.Signal
	orphaned       chan struct{} // closed once the parent is gone
	// stopped: the parent has asked for the end, or is gone.
	stopped bool
}

// Main is the monitor. It returns the status to exit with.
func Main() int {
	runtime.LockOSThread() // groups and the parent-death signal are a thread's
	m := &monitor{
		name:     "rota-" + strings.ToLower(rand.Text()),
		killer:   Killer{Monitor: os.Getpid()},
		children: make(chan os.Signal, 1), term: make(chan os.Signal, 1), orphaned: make(chan struct{}),
	}
	signal.Notify(m.children, unix.SIGCHLD)
	signal.Notify(m.term, unix.SIGTERM)
	first := m.begin()
	if pidns.Send(first); first.Kind != pidns.Started {
		return 1
	}
	go func() {
		pidns.AwaitParent()
		close(m.orphaned)
	}()
	pidns.Send(m.run())
	if err := m.remove(); err != nil {
		_, _ = unix.Write(2, fmt.Appendf(nil, "rota: the container %s is not removed: %v\n", m.name, err)) // the parent may be gone
	}
	return 0
}

// begin reads the order, and makes the last check of the start.
func (m *monitor) begin() pidns.Message {
	_ = os.WriteFile("/proc/self/comm", []byte("podman-monitor"), 0) // for people who look
	err := pidns.ReadOrder(&m.Order)
	if err == nil {
		m.group, err = m.Group.Hold()
	}
	if err == nil {
		err = unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
	}
	if err != nil {
		return pidns.Message{Kind: pidns.Failed, Text: err.Error()}
	}
	// No bus, so that no systemd of a user moves podman. Few threads, since they count as the attempt's.
	m.Env = append(m.Env, "DBUS_SESSION_BUS_ADDRESS=unix:path=/dev/null", "GOMAXPROCS=2")
	now := pidns.Now()
	if m.Expiry != 0 && now >= m.Expiry {
		return pidns.Message{Kind: pidns.Expired}
	}
	return pidns.Message{Kind: pidns.Started, At: now}
}

// run creates and starts the container, and returns how it ended once no process of it is left.
func (m *monitor) run() pidns.Message {
	note := ""
	if m.Container.Pull == PullNewer {
		note = m.refresh()
	}
	err := m.create()
	var status syscall.WaitStatus
	if err == nil && !m.stopped {
		status, err = m.start()
		m.releaseHelpers()
		m.settle()
	} else if m.stopped {
		status, err = syscall.WaitStatus(unix.SIGTERM), nil
	}
	if err == nil && !m.stopped && status.ExitStatus() >= exitPodman && m.neverRan() {
		err = errors.New("podman could not start the container")
	}
	if err != nil {
		return pidns.Message{Kind: pidns.Failed, Text: err.Error()}
	}
	return pidns.Message{Kind: pidns.Ended, Status: status, Text: note}
}

// create pulls the image if need be, and makes the container.
func (m *monitor) create() error {
	vars, err := splitVariables(m.Container.Env, slices.Concat(m.Env, m.Container.PullEnv))
	if err != nil {
		return err
	}
	host := ThisHost(m.variable("PATH"))
	if err := m.checkDNS(host); err != nil {
		return err
	}
	create := func(cgroups ...string) error {
		_, err := m.call(call{args: m.createArgs(m.name, os.Getpid(), cgroups, vars.names), env: slices.Concat(vars.own, m.Container.PullEnv), input: vars.file, stoppable: true})
		return err
	}
	err = create("--cgroups=disabled")
	if err != nil && !m.stopped && strings.Contains(err.Error(), "NoCgroups") {
		if m.Group.V2 != "" {
			return fmt.Errorf("podman's runtime would move the container out of the attempt's cgroup: install crun, and make it podman's runtime (%w)", err)
		}
		nested := []string{"--runtime=runc", "--cgroups=no-conmon"}
		if os.Geteuid() == 0 && (m.User == nil || m.User.Uid == 0) { // others make no groups
			// To runc, and to no other, a path that is not absolute is one below its own groups.
			nested = append(nested, "--cgroup-parent=.", "--pids-limit=-1")
		}
		err = create(nested...)
	}
	if err == nil {
		return nil
	}
	if cause := host.Explain(m.account(), err.Error()); cause != "" { // first, because podman's error may be long
		err = fmt.Errorf("%s; podman reports: %w", cause, err)
	}
	return fmt.Errorf("podman could not create a container from %.100s: %w", m.Container.Image, err)
}

// account returns the user who runs podman.
func (m *monitor) account() Account {
	a := Account{Name: m.variable("USER"), Home: m.variable("HOME"), UID: uint32(os.Geteuid())} //nolint:gosec // a uid has 32 bits
	if m.User != nil {
		a.UID = m.User.Uid
	}
	return a
}

// variable returns a variable of podman's environment, or "".
func (m *monitor) variable(name string) string {
	for _, kv := range m.Env {
		if value, ok := strings.CutPrefix(kv, name+"="); ok {
			return value
		}
	}
	return ""
}

// start runs the container in the attempt's group, with the attempt's output, until podman ends.
func (m *monitor) start() (syscall.WaitStatus, error) {
	attr := m.attr(nil, 0, 1, 2)
	group, err := m.Group.Open()
	if err != nil {
		return 0, err
	}
	pid := 0
	if err = group.Enter(attr.Sys); err == nil {
		pid, err = m.fork(attr, "start", "--attach", "--sig-proxy=false", m.name)
	}
	if left := group.Leave(); err != nil {
		return 0, errors.Join(err, left)
	} else if left != nil { // no failed start: the container may run
		_, _ = unix.Write(2, fmt.Appendf(nil, "rota: after the start of the container: %v\n", left))
	}
	heard, asked := false, false
	return m.wait(pid, cleanupTimeout, func() bool {
		switch {
		case m.isOrphaned():
			m.killer.Kill(m.group)
		case m.stopped && !asked: // not the init, which would send a second one
			heard, asked = m.killer.signalInside(m.group, false, unix.SIGTERM, unix.SIGCONT), true
		case m.stopped && !heard: // the program was yet to start
			m.killer.killInside(m.group)
		}
		return false
	}), nil
}

// settle empties the group. After a podman that died the container may still run, and is not waited for.
func (m *monitor) settle() {
	for began := time.Now(); len(m.group.Members()) > 0 && time.Since(began) < 2*settleTimeout; <-time.After(pollPause) {
		m.reap(0)
		m.killer.killInside(m.group)
		if time.Since(began) > settleTimeout {
			m.group.Kill()
		}
	}
	m.reap(0)
}

func (m *monitor) isOrphaned() bool {
	select {
	case <-m.orphaned:
		return true
	default:
		return false
	}
}

// neverRan distinguishes an exit code of podman from the same one of the container. Podman records a start only after
// it, which may fail. The pid of the first process it records before.
func (m *monitor) neverRan() bool {
	out, err := m.call(call{args: []string{"container", "inspect", "--format={{.State.Pid}} {{.State.StartedAt.IsZero}}", m.name}})
	return err == nil && strings.TrimSpace(out) == "0 true"
}

// remove removes the container with its mounts and its volumes without a name, and those whose monitor is gone.
func (m *monitor) remove() error {
	out, err := m.call(call{args: []string{"ps", "--all", "--filter=label=" + monitorLabel, `--format={{.Names}} {{index .Labels "` + monitorLabel + `"}}`}})
	var names []string
	for line := range strings.Lines(out) {
		if name, pid, _ := strings.Cut(strings.TrimSpace(line), " "); name != m.name && isGone(pid) {
			names = append(names, name)
		}
	}
	remove := []string{"rm", "--force", "--ignore", "--volumes", "--time=0", "--"}
	if err != nil || strings.Contains(out, m.name) {
		_, err = m.call(call{args: append(remove, m.name)})
	}
	if len(names) > 0 {
		_, _ = m.call(call{args: append(remove, names...)}) // another monitor may be at it; else the next one tries
	}
	return err
}

// isGone reports whether no monitor has that pid.
func isGone(pid string) bool {
	n, err := strconv.Atoi(pid)
	if err != nil || n <= 0 {
		return false
	}
	line, err := os.ReadFile("/proc/" + pid + "/cmdline")
	if err != nil {
		return unix.Kill(n, 0) == unix.ESRCH
	}
	return !strings.HasSuffix(string(line), "\x00"+Command+"\x00")
}
