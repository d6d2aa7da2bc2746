package trigger

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// hangsAfter is how long a poll may take before its file system counts as hung.
	hangsAfter = 30 * time.Second
	// refusedAfter is how long reports must fail, while the node is in contact with a leader, to be a lasting error.
	refusedAfter = 15 * time.Second
)

var errHangs = fmt.Errorf("the file system has not responded for more than %s", hangsAfter)

// faults maintains the lasting error of one trigger.
type faults struct {
	*Watcher
	job     model.JobKey
	trigger model.Trigger
	// refusedSince is the time of the first of the consecutive failed reports, or zero.
	refusedSince time.Time
	// hadDirectory is true once the watched directory has been seen, and vanished while it is missing after that.
	// A poll that hangs may set them late.
	hadDirectory, vanished atomic.Bool
	// memory is the file that records hadDirectory, or "". remembered is the value that it has recorded.
	memory     string
	remembered bool
}

// set sets the trigger's error, or clears it if cause is nil.
func (f *faults) set(what string, cause error, fix string) {
	e := model.NodeError{Kind: model.NodeErrorBootTrigger, Namespace: f.job.Namespace, Job: f.job.Name, Text: what, Fix: fix}
	if f.trigger.Kind == model.TriggerPath {
		e.Kind, e.Subject = model.NodeErrorPathTrigger, f.trigger.Path
	}
	f.Errors.Update(e, cause)
}

func (f *faults) clear() { f.set("", nil, "") }

func (f *faults) cannotWatch(cause error, fix string) {
	f.set("the trigger cannot watch "+f.trigger.Path, cause, fix)
}

// look polls a source, and sets an error while that hangs.
func (f *faults) look(ctx context.Context, src source, logged string) (*sighting, bool, error) {
	reported := make(chan struct{})
	timer := time.AfterFunc(hangsAfter, func() {
		defer close(reported)
		f.cannotWatch(errHangs, "check the disk or the network mount")
	})
	s, done, err := src.look(ctx, logged)
	if !timer.Stop() {
		<-reported // otherwise it could be set after it was cleared
	}
	return s, done, err
}

// update takes the results of a poll and of its report.
func (f *faults) update(lookErr, reportErr error) {
	f.remember()
	if reportErr == nil || f.InContact == nil || !f.InContact() {
		f.refusedSince = time.Time{}
	} else if f.refusedSince.IsZero() {
		f.refusedSince = time.Now()
	}
	switch {
	case lookErr != nil && f.trigger.Kind != model.TriggerPath:
		f.set("the trigger cannot identify the boot of the machine", lookErr, "check that the agent can read /proc")
	case lookErr != nil:
		f.cannotWatch(lookErr, "make the path readable for the job's user, or exclude the node with a constraint")
	case !f.refusedSince.IsZero() && time.Since(f.refusedSince) >= refusedAfter:
		f.set("the trigger cannot submit its run", reportErr, "check the logs of the node and of the leader")
	case f.vanished.Load():
		f.cannotWatch(errors.New("its directory no longer exists"), "mount or create the directory again, or change the trigger")
	default:
		f.clear()
	}
}

// checkingDirectory returns an asOwner that also notes whether the watched directory has disappeared. A directory that
// was never seen is not an error, because it may be created later or exist only on other nodes.
func (f *faults) checkingDirectory(as asOwner) asOwner {
	dir, name := path.Split(f.trigger.Path)
	if !isPattern(name) {
		dir = f.trigger.Path
	}
	return func(list func()) error {
		return as(func() {
			list()
			info, err := os.Stat(dir)
			if err == nil {
				f.hadDirectory.Store(info.IsDir())
			}
			f.vanished.Store(f.hadDirectory.Load() && errors.Is(err, fs.ErrNotExist))
		})
	}
}

// memoryOf returns the file in MemoryDir for a trigger, or "".
func (w *Watcher) memoryOf(key watchKey) string {
	if w.MemoryDir == "" {
		return ""
	}
	return fmt.Sprintf("%s/%x", w.MemoryDir, sha256.Sum256(fmt.Appendf(nil, "%s %d %s", key.job, key.epoch, key.trigger)))
}

func (f *faults) recall() {
	_, err := os.Stat(f.memory)
	f.remembered = err == nil
	f.hadDirectory.Store(f.remembered)
}

// remember records a change of hadDirectory. If that fails, the next poll tries again.
func (f *faults) remember() {
	switch had := f.hadDirectory.Load(); {
	case f.memory == "" || had == f.remembered:
	case had:
		f.remembered = os.MkdirAll(f.MemoryDir, 0o700) == nil && os.WriteFile(f.memory, nil, 0o600) == nil
	default:
		f.remembered = os.Remove(f.memory) != nil
	}
}
