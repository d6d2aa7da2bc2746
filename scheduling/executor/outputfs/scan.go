package outputfs

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
)

const (
	// maxDepth bounds the directories that a scan keeps open.
	maxDepth = 32
	// maxMounts bounds the mount points that each sweep checks again.
	maxMounts = 1000
)

// scan rebuilds the index from the files on disk.
func (p *pass) scan(ctx context.Context) {
	p.wasSpared = make(map[string]bool, len(p.spared))
	for _, e := range p.spared {
		p.wasSpared[e.name] = true
	}
	p.index, p.mounts, p.stale = newIndex(p.minQueue), nil, false
	p.untracked.Store(false)
	p.walk(ctx, ".")
	slices.SortFunc(p.spared, compareAge)
	p.wasSpared, p.scanned, p.scannedAt = nil, true, p.Now
	p.stale = ctx.Err() != nil
}

// revisitMounts adds the output that was hidden by a mount point during the scan, and reports the remaining mount points.
func (p *pass) revisitMounts(ctx context.Context) {
	mounts := p.mounts
	p.mounts = nil
	for _, name := range mounts {
		p.enter(ctx, name)
	}
}

// enter walks a directory unless it is a mount point.
func (p *pass) enter(ctx context.Context, name string) (hasOutput bool) {
	err := dirtree.CheckNotMounted(filepath.Join(p.root, name))
	if err == nil {
		return strings.Count(name, "/") < maxDepth && p.walk(ctx, name)
	}
	if _, mounted := errors.AsType[*dirtree.MountError](err); mounted && len(p.mounts) < maxMounts {
		p.mounts = append(p.mounts, name)
	}
	p.fail(IgnoreMissing(err))
	return false
}

// walk adds the output in and below a directory to the index. name is relative to the root.
func (p *pass) walk(ctx context.Context, name string) (hasOutput bool) {
	dir := filepath.Join(p.root, name)
	var own usage
	empty := true
	for entry, err := range Entries(ctx, dir) {
		if err != nil {
			p.fail(IgnoreMissing(err))
			return hasOutput
		}
		empty = false
		packOf, isPack := strings.CutSuffix(entry.Name(), PackSuffix)
		switch {
		case entry.IsDir():
			hasOutput = p.enter(ctx, filepath.Join(name, entry.Name())) || hasOutput
		case !entry.Type().IsRegular():
		case isPack && strings.Trim(packOf, ".") != "":
			var pack usage
			pack.addEntry(entry)
			p.found(filepath.Join(name, packOf), pack)
			hasOutput = true
		case isOwnFile(entry.Name()):
			own.addEntry(entry)
		}
	}
	if name == "." || isBucket(name) {
		return hasOutput
	}
	isAttempt := own.inodes > 0
	if empty { // a crash or a full disk has left it
		_, isAttempt = ParseDir(p.root, dir)
	}
	info, err := os.Lstat(dir)
	switch {
	case err != nil:
	case isAttempt:
		own.add(info)
		p.found(name, own)
	case hasOutput:
		p.bytes += Allocated(info)
	}
	return hasOutput || isAttempt
}

func (u *usage) addEntry(entry fs.DirEntry) {
	if info, err := entry.Info(); err == nil { // otherwise it has just been removed
		u.add(info)
	}
}

// found adds an attempt to the index, unless Settle will do so later.
func (p *pass) found(name string, u usage) {
	switch e := newEntry(name, u); {
	case u.inodes == 0 || p.isOpen(filepath.Join(p.root, name)):
	case p.wasSpared[name]:
		p.count(e)
		p.spared = append(p.spared, e)
	default:
		p.add(e)
	}
}

func newEntry(name string, u usage) entry {
	e := entry{name: name, bytes: u.bytes}
	if !u.modified.IsZero() {
		e.modified = u.modified.UnixNano()
	}
	return e
}
