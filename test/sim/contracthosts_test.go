package sim

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/cmd/rota/agent"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
)

// simulatedHost is a supervisorHost with the simulator's supervisor.
type simulatedHost struct{ *Node }

func newSimulatedHost(t *testing.T) simulatedHost {
	n := &Node{cluster: &Cluster{Record: &Recorder{}, Trace: newTrace(), start: time.Now()}}
	n.super = newSupervisor(n, proc.DefaultStopAfter, func(req proc.StartRequest) Outcome {
		if slices.Contains(req.Argv, "ignores-term") {
			return Outcome{After: never, Linger: never}
		}
		return Outcome{After: never}
	})
	t.Cleanup(n.super.Die)
	return simulatedHost{n}
}

func (h simulatedHost) connect(onEnd func(proc.Result)) agent.Processes { return h.super.Open(onEnd) }

func (h simulatedHost) disconnect()              { h.super.Hangup() }
func (h simulatedHost) restart()                 { h.super.Die() }
func (h simulatedHost) freeze()                  { h.super.Freeze() }
func (h simulatedHost) thaw()                    { h.super.Thaw() }
func (h simulatedHost) exit(id string, code int) { h.super.exit(id, resultOfExit(code)) }

func (simulatedHost) command(id string, ignoresTerm bool) []string {
	if ignoresTerm {
		return []string{id, "ignores-term"}
	}
	return []string{id}
}

func (h simulatedHost) records(id string) []Start {
	return slices.DeleteFunc(h.cluster.Record.Starts(), func(s Start) bool { return s.Argv[0] != id })
}

func (h simulatedHost) starts(id string) int { return len(h.records(id)) }

func (h simulatedHost) alive(id string) bool {
	return slices.ContainsFunc(h.records(id), func(s Start) bool { return s.End.IsZero() })
}

// hostVariable names the directory of a realHost in the environment of its supervisor and agents.
const hostVariable = "ROTA_CONTRACT_DIR"

// The descriptors that a realHost's supervisor and agent inherit.
const (
	// testSocketFD leads to the test. The supervisor passes it on as the agent's standard output.
	testSocketFD = 1
	// supervisorSocketFD leads from the agent to the supervisor.
	supervisorSocketFD = 3
)

// TestMain lets the test program act as the supervisor and the agent of a realHost.
func TestMain(m *testing.M) {
	dir := os.Getenv(hostVariable)
	if dir == "" {
		os.Exit(m.Run())
	}
	run := runSupervisor
	if supervisor.Supervised() {
		run = runAgent
	}
	if err := run(dir); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func runSupervisor(dir string) error {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	return supervisor.Run(ctx, supervisor.Config{
		DataDir: filepath.Join(dir, "data"), Env: os.Environ(), Stdout: os.Stdout, Stderr: os.Stderr, Logger: slog.New(slog.NewTextHandler(os.Stderr, nil)),
	})
}

// runAgent hands the supervisor's socket to the test, which then acts as the agent. It also sends one end of a pipe,
// and returns when the test closes that.
func runAgent(string) error {
	r, w, err := os.Pipe()
	if err != nil {
		return err
	}
	if err := unix.Sendmsg(testSocketFD, []byte{0}, unix.UnixRights(supervisorSocketFD, int(w.Fd())), nil, 0); err != nil {
		return err
	}
	if err := errors.Join(w.Close(), unix.Close(supervisorSocketFD)); err != nil {
		return err
	}
	_, err = io.Copy(io.Discard, r)
	return err
}

// realHost is a supervisorHost with the real supervisor in a process of its own.
type realHost struct {
	t   *testing.T
	dir string
	cmd *exec.Cmd
	// agents receives the descriptors of each agent that the supervisor starts.
	agents *net.UnixConn
	client *supervisor.Client
	// life keeps the agent's process alive while it is open.
	life *os.File
}

func newRealHost(t *testing.T) *realHost {
	h := &realHost{t: t, dir: t.TempDir()}
	h.start()
	t.Cleanup(func() {
		h.signal(syscall.SIGCONT)
		h.signal(syscall.SIGTERM)
		h.disconnect()
		h.wait()
		if t.Failed() {
			log, _ := os.ReadFile(filepath.Join(h.dir, "log"))
			t.Logf("the supervisor's log:\n%s", log)
		}
	})
	return h
}

func (h *realHost) must(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
}

func (h *realHost) start() {
	fds, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	h.must(err)
	theirs := os.NewFile(uintptr(fds[1]), "test")
	defer theirs.Close()
	h.agents = h.connOf(fds[0]).(*net.UnixConn)
	log, err := os.OpenFile(filepath.Join(h.dir, "log"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	h.must(err)
	defer log.Close()
	program, err := os.Executable()
	h.must(err)
	h.cmd = exec.Command(program)
	h.cmd.Env, h.cmd.Stdout, h.cmd.Stderr = append(os.Environ(), hostVariable+"="+h.dir), theirs, log
	h.must(h.cmd.Start())
}

// connOf takes over the descriptor of a socket.
func (h *realHost) connOf(fd int) net.Conn {
	f := os.NewFile(uintptr(fd), "socket")
	defer f.Close()
	conn, err := net.FileConn(f)
	h.must(err)
	return conn
}

func (h *realHost) signal(sig os.Signal) { _ = h.cmd.Process.Signal(sig) } // it fails only if the process has ended

// wait waits for the end of the supervisor. Closing the socket also ends an agent that the test has not connected to.
func (h *realHost) wait() {
	h.agents.Close()
	hung := time.AfterFunc(hangLimit, func() { h.signal(syscall.SIGKILL) })
	_ = h.cmd.Wait() // its status is not part of the contract
	if !hung.Stop() {
		h.t.Error("the supervisor does not end")
	}
}

func (h *realHost) connect(onEnd func(proc.Result)) agent.Processes {
	control := make([]byte, unix.CmsgSpace(8))
	h.must(h.agents.SetReadDeadline(time.Now().Add(hangLimit)))
	_, n, _, _, err := h.agents.ReadMsgUnix(make([]byte, 1), control)
	h.must(err)
	messages, err := unix.ParseSocketControlMessage(control[:n])
	h.must(err)
	fds, err := unix.ParseUnixRights(&messages[0])
	h.must(err)
	h.life = os.NewFile(uintptr(fds[1]), "life")
	h.client, err = supervisor.NewClient(h.t.Context(), h.connOf(fds[0]), supervisor.Options{OnLost: func(error) {}, Logger: slog.New(slog.DiscardHandler)})
	h.must(err)
	h.client.Deliver(onEnd)
	h.must(h.client.Ready(h.t.Context()))
	return h.client
}

func (h *realHost) disconnect() {
	if h.client != nil {
		h.client.Disconnect()
	}
	h.life.Close()
}

func (h *realHost) restart() {
	h.signal(syscall.SIGKILL)
	h.disconnect()
	h.wait()
	h.start()
}

func (h *realHost) freeze() {
	h.signal(syscall.SIGSTOP)
	awaitTrue(h.t, "the supervisor stops", func() bool {
		var info unix.Siginfo
		return unix.Waitid(unix.P_PID, h.cmd.Process.Pid, &info, unix.WSTOPPED|unix.WNOHANG, nil) == nil && info.Signo != 0
	})
}

func (h *realHost) thaw()       { h.signal(syscall.SIGCONT) }
func (h *realHost) mono() int64 { return proc.Mono() }

// command returns a script that records its PID, and reads its exit code from a named pipe. It opens the pipe for writing
// too, so that the open does not block and the read sees no end.
func (h *realHost) command(id string, ignoresTerm bool) []string {
	path := filepath.Join(h.dir, id)
	if err := unix.Mkfifo(path+".code", 0o600); err != nil && !errors.Is(err, os.ErrExist) {
		h.t.Error(err)
	}
	script := `exec 3<>"$0.code"; echo $$ >>"$0.pids"; read code <&3; exit $code`
	if ignoresTerm {
		script = `trap "" TERM; ` + script
	}
	return []string{"/bin/sh", "-c", script, path}
}

func (h *realHost) exit(id string, code int) {
	pipe, err := os.OpenFile(filepath.Join(h.dir, id+".code"), os.O_WRONLY|syscall.O_NONBLOCK, 0)
	h.must(err)
	defer pipe.Close()
	_, err = fmt.Fprintln(pipe, code)
	h.must(err)
}

func (h *realHost) pids(id string) []string {
	text, _ := os.ReadFile(filepath.Join(h.dir, id+".pids")) // it does not exist before the first start
	return strings.Fields(string(text))
}

func (h *realHost) starts(id string) int { return len(h.pids(id)) }

func (h *realHost) alive(id string) bool {
	return slices.ContainsFunc(h.pids(id), func(pid string) bool {
		stat, err := os.ReadFile("/proc/" + pid + "/stat")
		return err == nil && strings.Contains(string(stat), " (sh) ") && !strings.Contains(string(stat), ") Z ")
	})
}
