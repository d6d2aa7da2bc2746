package datadir

import (
	"os"
	"path/filepath"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
)

// runningFile exists from the successful start of an agent until its orderly stop begins.
const runningFile = "agent.running"

// Crashed reports whether the last agent of a data directory ended without an orderly stop. The caller must hold the
// directory's lock.
func Crashed(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, runningFile))
	return err == nil
}

// MarkRunning makes Crashed true, also after a power cut, until MarkStopped is called.
func MarkRunning(dir string) error {
	return atomicfile.Write(filepath.Join(dir, runningFile), nil, atomicfile.Options{Perm: 0o600, SingleWriter: true})
}

// MarkStopped records that the agent stops on request.
func MarkStopped(dir string) error { return os.Remove(filepath.Join(dir, runningFile)) }
