package startcheck

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/transport/tick"
)

func newDataDir(t *testing.T) (string, *net.UnixAddr) {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, datadir.LockName), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	addr, err := address(dir)
	if err != nil {
		t.Fatal(err)
	}
	return dir, addr
}

// serve responds to every request with the same outcome until the test ends. It returns the first response.
func serve(t *testing.T, dir string, outcome error) Result {
	t.Helper()
	ended := make(chan error)
	go func() { ended <- Serve(t.Context(), dir, func(context.Context) error { return outcome }) }()
	t.Cleanup(func() {
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for {
		result, err := Ask(ctx, dir)
		if err == nil {
			return result
		}
		if !errors.Is(err, syscall.ECONNREFUSED) || !tick.Wait(ctx, time.Millisecond) {
			t.Fatal(err)
		}
	}
}

func TestEachAgentReportsItsOwnResult(t *testing.T) {
	for want, outcome := range map[string]error{"": nil, "no cgroup": errors.New("no cgroup")} {
		dir, _ := newDataDir(t)
		if got := serve(t, dir, outcome); got.Error != want {
			t.Errorf("got %q, want %q", got.Error, want)
		}
	}
}

func TestAskStopsWaitingForAHungAgent(t *testing.T) {
	dir, addr := newDataDir(t)
	listener, err := net.ListenUnix("unix", addr)
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	if _, err := Ask(ctx, dir); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got %v, want the deadline", err)
	}
}

// asNobody opens a socket on a thread that runs as another user.
func asNobody[T io.Closer](t *testing.T, open func() (T, error)) (socket T) {
	t.Helper()
	if os.Geteuid() != 0 {
		t.Skip("needs root")
	}
	const nobody = 65534
	done := make(chan error)
	go func() {
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		if _, _, errno := syscall.RawSyscall(syscall.SYS_SETRESUID, 0, nobody, 0); errno != 0 {
			done <- errno
			return
		}
		var err error
		socket, err = open()
		_, _, _ = syscall.RawSyscall(syscall.SYS_SETRESUID, 0, 0, 0) // the saved ID allows it
		done <- err
	}()
	if err := <-done; err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { socket.Close() })
	return socket
}

func TestAnotherUserGetsNoTrial(t *testing.T) {
	dir, addr := newDataDir(t)
	serve(t, dir, nil)
	conn := asNobody(t, func() (*net.UnixConn, error) { return net.DialUnix("unix", nil, addr) })
	if response, err := io.ReadAll(conn); err != nil || len(response) > 0 {
		t.Errorf("got %q, %v; want a closed connection", response, err)
	}
}

func TestAnotherUserCannotPoseAsTheAgent(t *testing.T) {
	dir, addr := newDataDir(t)
	asNobody(t, func() (*net.UnixListener, error) { return net.ListenUnix("unix", addr) })
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if _, err := Ask(ctx, dir); !errors.Is(err, os.ErrPermission) {
		t.Errorf("got %v, want a refusal", err)
	}
}
