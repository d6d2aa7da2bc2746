package outputcopy

import (
	"archive/tar"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/oklog/ulid/v2"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/tick"
)

// An object is a tar archive with the files of one copy. A partial copy has a key of its own, so that it can never
// replace a complete one.
const (
	completeSuffix = ".tar"
	partialSuffix  = ".tar.partial"
	// lookupTimeout is how long a reader waits for the store to begin its response.
	lookupTimeout = 5 * time.Second
)

func objectKey(name Name, state State) string {
	if state == Partial {
		return name.String() + partialSuffix
	}
	return name.String() + completeSuffix
}

// parseObjectKey is the inverse of objectKey. Other objects in the bucket are never removed.
func parseObjectKey(key string) (Name, bool) {
	for _, suffix := range []string{completeSuffix, partialSuffix} {
		if text, ok := strings.CutSuffix(key, suffix); ok {
			name, ok := ParseName(text)
			return name, ok && len(name.RunID) == ulid.EncodedSize
		}
	}
	return Name{}, false
}

func header(f proc.OutputFile) *tar.Header {
	return &tar.Header{Name: f.Name, Size: f.Size, Mode: 0o640, ModTime: f.Modified, Format: tar.FormatPAX}
}

func writeArchive(w io.Writer, c *storedCopy) error {
	archive := tar.NewWriter(w)
	for _, name := range slices.Sorted(maps.Keys(c.files)) {
		if err := archive.WriteHeader(header(c.files[name])); err != nil {
			return err
		}
		if err := c.copyFile(archive, c.files[name]); err != nil {
			return err
		}
	}
	return archive.Close()
}

func (c *storedCopy) copyFile(w io.Writer, f proc.OutputFile) error {
	if f.Size <= smallCopy || c.packed { // a small file may have moved into a pack since it was listed
		content, err := c.read(f)
		if err == nil {
			_, err = w.Write(content)
		}
		return err
	}
	file, err := os.Open(filepath.Join(c.dir, f.Name))
	if err != nil {
		return err
	}
	_, err = io.CopyN(w, file, f.Size)
	return errors.Join(err, file.Close())
}

// snapshot lists a copy while no request is changing it.
func (h *Holder) snapshot(ctx context.Context, name Name) (*storedCopy, error) {
	if err := h.lock(ctx); err != nil {
		return nil, err
	}
	defer h.unlock()
	c, err := readCopy(h.dirOf(name))
	c.name = name
	return c, err
}

// removeUnchanged removes a copy that the store has, unless it has changed since the snapshot. A copy that is being
// read is marked as fetched instead, so that it is removed later.
func (h *Holder) removeUnchanged(ctx context.Context, snapshot *storedCopy) error {
	if err := h.lock(ctx); err != nil {
		return err
	}
	defer h.unlock()
	c, err := readCopy(snapshot.dir)
	if err != nil || c.state() != snapshot.state() || !maps.Equal(c.sizes(), snapshot.sizes()) {
		return err
	}
	c.name = snapshot.name
	if h.remove(c) {
		return nil
	}
	before := c.bytes
	err = c.mark(fetchedMarker, &c.fetchedAt)
	err = errors.Join(err, c.reload())
	h.account(c.name, c.bytes-before, c.modified())
	return err
}

// Fetch downloads an attempt's output into the holder, unless the holder already has as much or the store has nothing.
// The caller must have opened the copy, so that it is not removed before it is read.
func (a *Archiver) Fetch(ctx context.Context, name Name) error {
	for {
		a.mu.Lock()
		other := a.fetching[name]
		if other == nil {
			a.fetching[name] = make(chan struct{})
		}
		a.mu.Unlock()
		if other == nil {
			break
		}
		select {
		case <-other:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	defer func() {
		a.mu.Lock()
		defer a.mu.Unlock()
		close(a.fetching[name])
		delete(a.fetching, name)
	}()
	for state := Complete; state > a.cfg.Holder.State(name); state-- {
		if err := a.download(ctx, name, state); !errors.Is(err, fs.ErrNotExist) {
			if err != nil && ctx.Err() == nil {
				tick.Wake(a.suspect)
			}
			return err
		}
	}
	return nil
}

func (a *Archiver) download(ctx context.Context, name Name, state State) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	timer := time.AfterFunc(lookupTimeout, func() { cancel(errors.New("the output store does not respond")) })
	defer timer.Stop()
	key := objectKey(name, state)
	object, size, err := a.cfg.Store.Get(ctx, key)
	if err == nil {
		defer object.Close()
		timer.Reset(transferTimeout(size))
		err = a.cfg.Holder.unpack(ctx, name, state, io.LimitReader(object, size), size)
	}
	if err != nil && ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}

// unpack stores an archive as a fetched copy. It replaces the existing copy only when the whole archive has been read.
func (h *Holder) unpack(ctx context.Context, name Name, state State, archive io.Reader, size int64) error {
	if size > model.MaxOutputLimit+2*maxTimes {
		return fmt.Errorf("object %s has %d bytes, which is more than any task can keep", objectKey(name, state), size)
	}
	if err := h.checkDisk(size); err != nil {
		return err
	}
	c := &storedCopy{name: name, dir: filepath.Join(h.cfg.Dir, downloadDir, name.String()), files: map[string]proc.OutputFile{}}
	defer h.removeDir(c.dir) //nolint:errcheck // the next start removes it
	if err := c.mark(fetchedMarker, &c.fetchedAt); err != nil {
		return fmt.Errorf("storing a download: %s", err.Error()) // not wrapped: it must not look like a missing object
	}
	err := c.extract(tar.NewReader(archive))
	if err == nil && state == Partial {
		err = c.mark(partialMarker, &c.partialAt)
	} else if err == nil {
		err = c.markComplete()
	}
	if err == nil {
		err = c.reload()
	}
	if err == nil {
		err = h.replace(ctx, c)
	}
	if err != nil {
		return fmt.Errorf("reading object %s: %s", objectKey(name, state), err.Error())
	}
	return nil
}

// extract writes the files of an archive. It accepts only the names of output files.
func (c *storedCopy) extract(archive *tar.Reader) error {
	for {
		entry, err := archive.Next()
		if errors.Is(err, io.EOF) && len(c.files) > 0 {
			return nil
		}
		if err != nil {
			return err
		}
		f, ok := proc.ParseOutputFile(entry.Name)
		if !ok || entry.Typeflag != tar.TypeReg || len(c.files) > 2*maxFiles || c.size()+entry.Size > model.MaxOutputLimit+2*maxTimes {
			return fmt.Errorf("unexpected file %.64q", entry.Name)
		}
		path := filepath.Join(c.dir, f.Name)
		file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o640)
		if err != nil {
			return err
		}
		f.Size, err = io.CopyN(file, archive, entry.Size)
		if err := errors.Join(err, file.Close(), os.Chtimes(path, time.Time{}, entry.ModTime)); err != nil {
			return err
		}
		c.files[f.Name] = f
	}
}

// replace moves a download into the place of its copy, unless that copy has become as good in the meantime.
func (h *Holder) replace(ctx context.Context, download *storedCopy) error {
	if err := h.lock(ctx); err != nil {
		return err
	}
	defer h.unlock()
	old, err := readCopy(h.dirOf(download.name))
	if err != nil || old.state() >= download.state() {
		return err
	}
	if err := errors.Join(h.removeDir(old.dir), makeDir(filepath.Dir(old.dir))); err != nil {
		return err
	}
	if err := os.Rename(download.dir, old.dir); err != nil {
		return err
	}
	h.account(download.name, download.bytes-old.bytes, download.modified())
	if h.used > h.highWater() {
		tick.Wake(h.crowded)
	}
	return nil
}
