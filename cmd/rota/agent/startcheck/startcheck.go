// Package startcheck lets rota doctor ask the agent on its machine to start a trial process. Only a start by the running
// supervisor shows what the service's cgroup, user and sandbox allow.
//
// The agent listens on an abstract Unix socket that is named after its data directory. That also works on a worker,
// without a leader, and with a full disk. A connection is the request, and the response is one JSON value. Such a socket
// has no permissions, so each side requires the other to be root or the owner of the data directory's lock file.
package startcheck

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// maxResponse is far above the size of a response, and below that of a socket's buffer.
	maxResponse = 64 << 10
	acceptPause = time.Second
)

// Result is the result of a trial start.
type Result struct {
	// Error is the reason why the trial failed. It is empty if the trial succeeded.
	Error string `json:"error,omitempty"`
}

// Serve calls try for one request at a time, until ctx ends. The caller must hold the lock of the data directory.
func Serve(ctx context.Context, dataDir string, try func(context.Context) error) error {
	addr, err := address(dataDir)
	if err != nil {
		return err
	}
	listener, err := net.ListenUnix("unix", addr)
	if err != nil {
		return err
	}
	defer listener.Close()
	defer context.AfterFunc(ctx, func() { listener.Close() })()
	for ctx.Err() == nil {
		conn, err := listener.AcceptUnix()
		if err != nil {
			tick.Wait(ctx, acceptPause) // the process may be out of file descriptors
			continue
		}
		if checkPeer(conn, dataDir) == nil {
			respond(ctx, conn, try(ctx))
		}
		conn.Close()
	}
	return nil
}

// respond sends the outcome of a trial, unless the end of ctx may have caused it.
func respond(ctx context.Context, conn net.Conn, outcome error) {
	if ctx.Err() != nil {
		return
	}
	var result Result
	if outcome != nil {
		result.Error = outcome.Error()
	}
	_ = json.NewEncoder(conn).Encode(result) // the client may have stopped waiting
}

// Ask requests a trial start from the agent of a data directory. An error means that the result is unknown.
func Ask(ctx context.Context, dataDir string) (result Result, err error) {
	addr, err := address(dataDir)
	if err != nil {
		return result, err
	}
	if err := checkUser(os.Geteuid(), dataDir); err != nil {
		return result, err
	}
	conn, err := net.DialUnix("unix", nil, addr)
	if err != nil {
		return result, err
	}
	defer conn.Close()
	if err := checkPeer(conn, dataDir); err != nil {
		return result, fmt.Errorf("another program listens on %s: %w", addr, err)
	}
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	err = json.NewDecoder(io.LimitReader(conn, maxResponse)).Decode(&result)
	if err != nil && ctx.Err() != nil {
		return result, ctx.Err()
	}
	return result, err
}

func address(dataDir string) (*net.UnixAddr, error) {
	id, err := datadir.LockID(dataDir)
	return &net.UnixAddr{Net: "unix", Name: "@rota-start-check-" + id}, err
}

// checkPeer applies checkUser to the process at the other end of a connection.
func checkPeer(conn *net.UnixConn, dataDir string) error {
	raw, err := conn.SyscallConn()
	if err != nil {
		return err
	}
	var peer *unix.Ucred
	controlErr := raw.Control(func(fd uintptr) { peer, err = unix.GetsockoptUcred(int(fd), unix.SOL_SOCKET, unix.SO_PEERCRED) })
	if err := errors.Join(controlErr, err); err != nil {
		return err
	}
	return checkUser(int(peer.Uid), dataDir)
}

// checkUser returns an error unless a user is root or owns the lock file of the data directory.
func checkUser(uid int, dataDir string) error {
	var lock syscall.Stat_t
	if err := syscall.Stat(filepath.Join(dataDir, datadir.LockName), &lock); err != nil {
		return err
	}
	if uid != 0 && uid != int(lock.Uid) {
		return fmt.Errorf("user %d does not own %s: %w", uid, dataDir, os.ErrPermission)
	}
	return nil
}
