package outputfs

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// Write stores finished output as a pack, and removes the directory that the pack replaces, if there is one. The
// directory remains if it has files of others. The pack is synced only if it replaces a directory.
func (p *Pack) Write(dir string) error {
	var modified time.Time
	for _, f := range p.Files {
		modified = later(modified, f.Modified)
	}
	return p.write(dir, modified)
}

func (p *Pack) write(dir string, modified time.Time) error {
	encoded := p.encode()
	if len(encoded) > MaxPack || len(p.Files) > maxPackedFiles {
		return fmt.Errorf("the output of %s is too large for a pack: %d bytes in %d files", dir, len(encoded), len(p.Files))
	}
	if _, err := os.Lstat(dir); err != nil { // there is nothing that an incomplete pack could hide
		return writeFile(dir+PackSuffix, encoded, modified, false)
	}
	pending := filepath.Join(dir, pendingPack)
	err := writeFile(pending, encoded, modified, true)
	if err == nil {
		err = os.Rename(pending, dir+PackSuffix)
	}
	if err != nil {
		return errors.Join(err, IgnoreMissing(os.Remove(pending)))
	}
	return removeDir(dir)
}

// repack replaces the directory of a finished attempt with a pack, if the output is short. Such a directory was written
// for a handler, whose position needs a file.
func repack(dir string) error {
	existing, err := ReadPack(dir)
	if err != nil {
		return err
	}
	if existing != nil {
		return removeDir(dir) // a crash has interrupted a change of form
	}
	info, err := os.Lstat(dir)
	if err != nil {
		return err
	}
	files, err := ownFiles(dir)
	if err != nil {
		return err
	}
	var size int64
	for _, f := range files {
		size += f.Size() + maxRecordHeader
	}
	if size > MaxPack {
		return nil
	}
	// The time of the directory is preserved, because it shows which output may not have been copied yet.
	pack, modified := new(Pack), info.ModTime()
	for _, f := range files {
		pack.Masked = pack.Masked || f.Name() == MaskedFile
		segment, ok := ParseSegment(f.Name())
		if !ok {
			continue
		}
		data, err := os.ReadFile(filepath.Join(dir, f.Name()))
		if err != nil {
			return err
		}
		pack.Files = append(pack.Files, File{Segment: segment, Data: data, Modified: f.ModTime()})
		modified = later(modified, f.ModTime())
	}
	return pack.write(dir, modified)
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
