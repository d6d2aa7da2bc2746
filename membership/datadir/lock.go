package datadir

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/transport/tick"
)

// How long, and how often, a data dir in use is asked for.
const (
	lockTimeout = 3 * time.Second
	lockPause   = 10 * time.Millisecond
)

// LockName is the file in the data dir that an agent holds as long as it runs.
const LockName = "lock"

// ErrInUse means that another agent runs on the same data dir.
var ErrInUse = errors.New("data directory is in use by another agent")

// LockFile asks again for a while: an agent whose supervisor was killed is being
// killed by the kernel, and may take a moment to be gone.
func LockFile(ctx context.Context, f *os.File) bool {
	ctx, cancel := context.WithTimeout(ctx, lockTimeout)
	defer cancel()
	for unix.Flock(int(f.Fd()), unix.LOCK_EX|unix.LOCK_NB) != nil {
		if !tick.Sleep(ctx, lockPause) {
			return false
		}
	}
	return true
}

// InUse returns an error that wraps ErrInUse and explains how to fix it.
func InUse(dir string) error {
	return fmt.Errorf("%w: %s: stop that agent, or give this one another --data-dir", ErrInUse, dir)
}
