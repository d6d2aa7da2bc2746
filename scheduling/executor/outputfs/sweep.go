package outputfs

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"
)

const (
	// rescanEvery is how long the index is trusted. A scan corrects it for changes that others have made.
	rescanEvery = 24 * time.Hour
	// recheckBatch is the number of spared attempts whose exemption one sweep checks again.
	recheckBatch = 4096
	// maxErrors bounds the errors that a sweep returns.
	maxErrors = 32
)

// Limits determine which output is kept. Sizes are allocated space, including that of directories.
type Limits struct {
	// MaxAge and MaxBytes do not apply if they are 0.
	MaxAge   time.Duration
	MaxBytes int64
	// FreeBytes and FreeInodes must be freed regardless of the limits.
	FreeBytes, FreeInodes int64
	// Exempt, which may be nil, receives directories that are too old, and returns those to which MaxAge does not apply.
	// If ok is false, no more output is removed for its age in this sweep.
	Exempt func(dirs []string) (exempt []string, ok bool)
	// Live, which may be nil, is called before each removal, and prevents it by returning true.
	Live func(dir string) bool
	Now  time.Time
}

// SweepResult is the result of a sweep.
type SweepResult struct {
	// Removed is the number of attempts whose output was removed.
	Removed                 int
	RemovedBytes, KeptBytes int64
}

// pass is the state of one sweep.
type pass struct {
	*Sweeper
	Limits
	removed int
	freed   usage
	// unindexed is the result of unindexedBytes.
	unindexed int64
	scanned   bool
	// wasSpared has the names of the spared attempts during a scan.
	wasSpared map[string]bool
	errs      []error
}

// Sweep removes the output that is too old, and then the oldest output until the rest is within the limits. It continues
// after an error, and returns the errors joined. They include a [dirtree.MountError] for each mount point below the root.
func (s *Sweeper) Sweep(ctx context.Context, limits Limits) (SweepResult, error) {
	p := &pass{Sweeper: s, Limits: limits}
	urgent := p.FreeBytes > 0 || p.FreeInodes > 0
	if s.stale || s.untracked.Load() || !urgent && p.Now.Sub(s.scannedAt).Abs() >= rescanEvery {
		p.scan(ctx)
	} else {
		p.revisitMounts(ctx)
	}
	p.unindexed = s.unindexedBytes(p.MaxBytes)
	if p.MaxAge > 0 && p.recheckSpared(ctx) {
		p.removeExpired(ctx)
	}
	p.makeRoom(ctx)
	if len(s.spared) >= maxSpared {
		p.fail(fmt.Errorf("the output of %d old attempts is exempt or cannot be removed, so newer output may outlive its age limit", len(s.spared)))
	}
	report := SweepResult{Removed: p.removed, RemovedBytes: p.freed.bytes, KeptBytes: s.bytes + p.unindexed}
	return report, errors.Join(append(p.errs, ctx.Err())...)
}

func (p *pass) fail(err error) {
	if err != nil && len(p.errs) < maxErrors {
		p.errs = append(p.errs, err)
	}
}

func (p *pass) expired(e entry) bool { return e.modified <= p.Now.Add(-p.MaxAge).UnixNano() }

func (p *pass) needsRoom() bool {
	overLimit := p.MaxBytes > 0 && p.bytes+p.unindexed > p.MaxBytes
	return overLimit || p.freed.bytes < p.FreeBytes || p.freed.inodes < p.FreeInodes
}

// recheckSpared removes the next spared attempts that are no longer exempt. It returns false if that is unknown. If room is
// needed, it checks all of them, because makeRoom would otherwise remove output that is still exempt.
func (p *pass) recheckSpared(ctx context.Context) bool {
	batch := recheckBatch
	if p.needsRoom() {
		p.nextSpared, batch = 0, len(p.spared)
	}
	if p.nextSpared >= len(p.spared) {
		p.nextSpared = 0
	}
	from, to := p.nextSpared, min(p.nextSpared+batch, len(p.spared))
	staying, ok := p.removeUnlessExempt(ctx, p.spared[from:to])
	if ok {
		p.spared = slices.Replace(p.spared, from, to, staying...)
		p.nextSpared += len(staying)
	}
	return ok
}

func (p *pass) removeExpired(ctx context.Context) {
	for ctx.Err() == nil && len(p.spared) < maxSpared {
		if len(p.queue) == 0 && !p.complete() && p.expired(p.horizon) {
			p.scan(ctx)
		}
		p.sort()
		n := 0
		for n < min(len(p.queue), maxSpared-len(p.spared)) && p.expired(p.queue[n]) {
			n++
		}
		staying, ok := p.removeUnlessExempt(ctx, p.queue[:n])
		if n == 0 || !ok {
			return
		}
		p.spared = append(p.spared, staying...)
		for range n {
			p.pop()
		}
	}
}

// removeUnlessExempt removes the candidates that are too old and not exempt, and returns the others. It removes
// nothing if ok is false.
func (p *pass) removeUnlessExempt(ctx context.Context, candidates []entry) (staying []entry, ok bool) {
	var dirs []string
	for _, e := range candidates {
		if p.Exempt != nil && p.expired(e) {
			dirs = append(dirs, filepath.Join(p.root, e.name))
		}
	}
	exempt := map[string]bool{}
	if len(dirs) > 0 {
		dirs, ok = p.Exempt(dirs)
		if !ok {
			return nil, false
		}
		for _, dir := range dirs {
			exempt[dir] = true
		}
	}
	for _, e := range candidates {
		due := p.expired(e) && !exempt[filepath.Join(p.root, e.name)]
		if !due || ctx.Err() != nil || !p.remove(e) {
			staying = append(staying, e)
		}
	}
	return staying, true
}

// makeRoom removes the oldest output, exempt or not, until there is room.
func (p *pass) makeRoom(ctx context.Context) {
	// The first tried entries of spared could not be removed in this call.
	tried := 0
	for ctx.Err() == nil && p.needsRoom() && tried < maxSpared {
		p.sort()
		exhausted := tried >= len(p.spared) && len(p.queue) == 0
		switch {
		case p.stale && !p.scanned, exhausted && !p.complete():
			p.scan(ctx)
			tried = 0
		case exhausted:
			return
		case tried < len(p.spared):
			p.spared = slices.DeleteFunc(p.spared, func(e entry) bool {
				return ctx.Err() == nil && p.needsRoom() && (!p.stale || p.scanned) && p.remove(e)
			})
			tried = len(p.spared)
		default:
			e := p.pop()
			if !p.remove(e) {
				p.spared = append(p.spared, e)
				tried++
			}
		}
	}
}

// remove deletes the output of an attempt and the directories that this leaves empty. It reports whether it is gone.
func (p *pass) remove(e entry) bool {
	dir := filepath.Join(p.root, e.name)
	if p.isOpen(dir) || p.Live != nil && p.Live(dir) {
		return false
	}
	freed, err := remove(p.root, e.name, true)
	if err != nil {
		p.fail(err)
		return false
	}
	p.uncount(e)
	if freed.inodes == 0 { // someone else has removed it, and perhaps more
		p.stale = true
		return true
	}
	// A bucket stays, because an attempt may be about to create a file in it.
	var parents usage
	parent := filepath.Dir(e.name)
	for parent != "." && !isBucket(parent) && parents.removeEmptyDir(filepath.Join(p.root, parent)) {
		parent = filepath.Dir(parent)
	}
	p.bytes -= parents.bytes
	p.removed++
	p.freed.bytes += freed.bytes + parents.bytes
	p.freed.inodes += freed.inodes + parents.inodes
	return true
}
