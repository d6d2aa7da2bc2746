package datadir

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
)

// WorkerFile holds the identity of a worker. A server's data directory does not have it.
const WorkerFile = "worker.json"

// RefusalFile holds the reason why the cluster last refused a worker. It is deleted when the worker opens a session.
const RefusalFile = "refusal.txt"

// ErrOtherRole means that a worker was started on a server's data directory, or a server on a worker's.
var ErrOtherRole = errors.New("the data directory belongs to a node with another role")

// CheckRole returns an error that wraps ErrOtherRole if the directory was used in the other role.
func CheckRole(dir string, worker bool) error {
	name, problem := WorkerFile, "%s belongs to a worker, because it contains %s: add --worker, or empty the directory to make this machine a server"
	if worker {
		name, problem = "raft", "%s belongs to a server, because it contains %s: remove that node from the cluster and empty the directory to make this machine a worker"
	}
	if _, err := os.Stat(filepath.Join(dir, name)); err == nil {
		return fmt.Errorf("%w: "+problem, ErrOtherRole, dir, name)
	}
	return nil
}

// LockID identifies the lock file of a data directory until the machine reboots. A copy of the directory has another ID.
func LockID(dir string) (string, error) {
	var lock syscall.Stat_t
	if err := syscall.Stat(filepath.Join(dir, LockName), &lock); err != nil {
		return "", fmt.Errorf("identifying the data directory: %w", err)
	}
	return fmt.Sprintf("%x:%x", lock.Dev, lock.Ino), nil
}
