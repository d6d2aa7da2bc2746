package dirtree

import (
	"errors"
	"log/slog"
	"sync"
	"time"
)

const (
	// remindEvery is how long a Reporter remembers the mount points that it has logged.
	remindEvery = 24 * time.Hour
	// maxReported bounds the mount points that a Reporter logs in that time.
	maxReported = 10 * maxMounts
)

// Reporter logs each mount point once a day, for a caller that repeats its removals until they succeed. The zero value
// is ready for use, and concurrent use is safe.
type Reporter struct {
	mu       sync.Mutex
	since    time.Time
	reported map[string]bool
}

// Report logs the mount points in an error of this package, which may be joined with other errors but not wrapped.
// It returns the other errors, or nil if there are none.
func (r *Reporter) Report(logger *slog.Logger, err error) error {
	switch err := err.(type) { //nolint:errorlint // errors.As would find only the first mount point
	case interface{ Unwrap() []error }:
		var others []error
		for _, part := range err.Unwrap() {
			others = append(others, r.Report(logger, part))
		}
		return errors.Join(others...)
	case *MountError:
		if r.remember(err.Path) {
			logger.Warn("an old directory cannot be removed because it has a mount point: unmount the path, and rota will remove the directory", "path", err.Path)
		}
		return nil
	}
	return err
}

// remember records a mount point, and reports whether it should be logged.
func (r *Reporter) remember(path string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if time.Since(r.since) >= remindEvery {
		r.since, r.reported = time.Now(), map[string]bool{}
	}
	if r.reported[path] || len(r.reported) == maxReported {
		return false
	}
	r.reported[path] = true
	return true
}
