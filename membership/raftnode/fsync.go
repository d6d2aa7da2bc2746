package raftnode

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"syscall"
	"time"
)

const (
	fsyncSamples  = 20
	fsyncPageSize = 4096
)

// MeasureFsync writes and syncs a page of a scratch file the given number of times, and returns the 99th percentile of
// the durations. It stops early if ctx ends, but always measures once. Success also proves that dir is writable.
func MeasureFsync(ctx context.Context, dir string, times int) (time.Duration, error) {
	f, err := os.CreateTemp(dir, "fsync-*.probe")
	if err != nil {
		return 0, probeError(dir, err)
	}
	defer os.Remove(f.Name())
	defer f.Close()

	page := make([]byte, fsyncPageSize)
	samples := make([]time.Duration, 0, times)
	for i := range times {
		if i > 0 && ctx.Err() != nil {
			break
		}
		start := time.Now()
		if _, err := f.WriteAt(page, int64(i)*fsyncPageSize); err != nil {
			return 0, probeError(dir, err)
		}
		if err := f.Sync(); err != nil {
			return 0, probeError(dir, err)
		}
		samples = append(samples, time.Since(start))
	}
	slices.Sort(samples)
	return percentile(samples, 99), nil
}

func probeError(dir string, err error) error {
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return fmt.Errorf("%w: %s: %w: free some disk space, and the agent starts automatically", ErrNoSpace, dir, err)
	}
	return fmt.Errorf("raft data directory %s cannot be written: %w", dir, err)
}
