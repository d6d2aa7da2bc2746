package outputcopy

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// storedCopy is one copy. It is a directory with the files of the attempt's own output and marker files, or a pack if
// it is small and complete. The holder's lock guards changes.
type storedCopy struct {
	name Name
	dir  string
	// hasDir and packed report whether the directory and the pack exist. If both exist, the pack takes precedence.
	hasDir, packed bool
	files          map[string]proc.OutputFile
	// bytes and inodes are the disk usage of the copy when it was read.
	bytes, inodes int64
	// partialAt and fetchedAt are the modification times of the markers, or zero.
	partialAt, fetchedAt time.Time
	// completeMarker is the name of the file that records the size, or empty.
	completeMarker string
}

// readCopy lists a copy, which need not exist.
func readCopy(dir string) (*storedCopy, error) {
	c := &storedCopy{dir: dir, files: map[string]proc.OutputFile{}}
	if err := outputfs.IgnoreMissing(c.readDir()); err != nil {
		return c, err
	}
	// The pack is read last, because it may replace the directory at any time.
	if info, err := os.Lstat(dir + outputfs.PackSuffix); err == nil {
		c.packed, c.partialAt, c.completeMarker = true, time.Time{}, ""
		c.count(info)
		files, _ := proc.OpenLogs(dir).Files() // an unreadable copy counts as missing
		clear(c.files)
		for _, f := range files {
			c.files[f.Name] = f
		}
	}
	return c, nil
}

func (c *storedCopy) readDir() error {
	info, err := os.Lstat(c.dir)
	if err != nil {
		return err
	}
	entries, err := os.ReadDir(c.dir)
	if err != nil {
		return err
	}
	c.hasDir = true
	c.count(info)
	for _, e := range entries {
		info, err := e.Info()
		if err != nil {
			continue // it has just been removed
		}
		c.count(info)
		f, isOutput := proc.ParseOutputFile(e.Name())
		switch {
		case isOutput:
			f.Size, f.Modified = info.Size(), info.ModTime()
			c.files[f.Name] = f
		case e.Name() == partialMarker:
			c.partialAt = info.ModTime()
		case e.Name() == fetchedMarker:
			c.fetchedAt = info.ModTime()
		case strings.HasPrefix(e.Name(), completePrefix):
			c.completeMarker = e.Name()
		}
	}
	return nil
}

func (c *storedCopy) count(info fs.FileInfo) {
	c.bytes += outputfs.Allocated(info)
	c.inodes++
}

// reload reads the copy again after a change.
func (c *storedCopy) reload() error {
	current, err := readCopy(c.dir)
	if err == nil {
		current.name = c.name
		*c = *current
	}
	return err
}

func (c *storedCopy) exists() bool { return c.hasDir || c.packed }

// size returns the total length of the files.
func (c *storedCopy) size() (bytes int64) {
	for _, f := range c.files {
		bytes += f.Size
	}
	return bytes
}

func (c *storedCopy) state() State {
	switch {
	case len(c.files) == 0:
		return Missing
	case !c.partialAt.IsZero(), c.completeMarker != c.markerOfSize():
		return Partial
	}
	return Complete
}

// markerOfSize returns the name of the marker that a complete copy with these files has, or "" if it has none.
func (c *storedCopy) markerOfSize() string {
	size := c.size()
	if size <= smallCopy {
		return ""
	}
	return completePrefix + strconv.FormatInt(size, 10)
}

// markComplete records that the copy has all the output.
func (c *storedCopy) markComplete() error {
	if want := c.markerOfSize(); want != c.completeMarker {
		if c.completeMarker != "" {
			if err := outputfs.IgnoreMissing(os.Remove(filepath.Join(c.dir, c.completeMarker))); err != nil {
				return err
			}
		}
		if c.completeMarker = want; want != "" {
			if err := os.WriteFile(filepath.Join(c.dir, want), nil, 0o640); err != nil {
				return err
			}
		}
	}
	return c.unmark(partialMarker, &c.partialAt)
}

// arriving reports whether a sender is still adding to the copy.
func (c *storedCopy) arriving(now time.Time) bool { return now.Sub(c.partialAt) < time.Minute }

func (c *storedCopy) sizes() map[string]int64 {
	sizes := make(map[string]int64, len(c.files))
	for name, f := range c.files {
		sizes[name] = f.Size
	}
	return sizes
}

// modified returns when the attempt last printed, or when the copy was fetched.
func (c *storedCopy) modified() time.Time {
	last := c.fetchedAt
	for _, f := range c.files {
		if f.Modified.After(last) {
			last = f.Modified
		}
	}
	return last
}

// update applies an offer. A small copy that arrives whole gets neither a marker nor a directory.
func (c *storedCopy) update(o *Offer) error {
	if packed, err := c.pack(o); packed {
		return err
	}
	if err := errors.Join(c.discardPack(), c.ensureDir()); err != nil {
		return err
	}
	if !o.Complete || o.missing(c.sizes()) > c.fitting(o) {
		if err := c.mark(partialMarker, &c.partialAt); err != nil {
			return err
		}
	}
	if err := errors.Join(c.unmark(fetchedMarker, &c.fetchedAt), c.dropRotated(o)); err != nil {
		return err
	}
	for i := range o.Files {
		if err := c.extend(&o.Files[i]); err != nil {
			return errors.Join(err, c.mark(partialMarker, &c.partialAt))
		}
	}
	if o.Complete && o.missing(c.sizes()) == 0 {
		return c.markComplete()
	}
	return nil
}

func (c *storedCopy) ensureDir() error {
	if c.hasDir {
		return nil
	}
	err := makeDir(c.dir)
	c.hasDir = err == nil
	return err
}

// fitting returns how many bytes of an offer continue the files of the copy.
func (c *storedCopy) fitting(o *Offer) (bytes int64) {
	for _, f := range o.Files {
		if f.Offset == c.files[f.Name].Size {
			bytes += int64(len(f.Data))
		}
	}
	return bytes
}

// dropRotated removes the segments that the node has dropped because of the task's output limit.
func (c *storedCopy) dropRotated(o *Offer) error {
	first := map[proc.Stream]int64{}
	for _, offered := range o.Files {
		f, _ := proc.ParseOutputFile(offered.Name)
		if start, seen := first[f.Stream]; !seen || f.Start < start {
			first[f.Stream] = f.Start
		}
	}
	for name, f := range c.files {
		if f.Start < first[f.Stream] {
			if err := outputfs.IgnoreMissing(os.Remove(filepath.Join(c.dir, name))); err != nil {
				return err
			}
			delete(c.files, name)
		}
	}
	return nil
}

// extend appends the data of an offered file if it continues the stored file.
func (c *storedCopy) extend(offered *File) error {
	if len(offered.Data) == 0 || offered.Offset != c.files[offered.Name].Size {
		return nil
	}
	path := filepath.Join(c.dir, offered.Name)
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o640)
	if err != nil {
		return err
	}
	n, err := file.Write(offered.Data)
	f := offered.stored(offered.Offset + int64(n))
	c.files[f.Name] = f
	return errors.Join(err, file.Close(), os.Chtimes(path, time.Time{}, f.Modified))
}

// stored describes the holder's file once it has so many bytes of the offered one.
func (f *File) stored(size int64) proc.OutputFile {
	file, _ := proc.ParseOutputFile(f.Name)
	// Retention goes by this time, so it must not lie in the future.
	file.Size, file.Modified = size, time.UnixMilli(min(max(f.Modified, 1), time.Now().UnixMilli()))
	return file
}

// mark creates a marker, or renews its modification time.
func (c *storedCopy) mark(marker string, at *time.Time) error {
	if err := c.ensureDir(); err != nil {
		return err
	}
	*at = time.Now()
	return os.WriteFile(filepath.Join(c.dir, marker), nil, 0o640)
}

func (c *storedCopy) unmark(marker string, at *time.Time) error {
	if at.IsZero() {
		return nil
	}
	*at = time.Time{}
	return outputfs.IgnoreMissing(os.Remove(filepath.Join(c.dir, marker)))
}
