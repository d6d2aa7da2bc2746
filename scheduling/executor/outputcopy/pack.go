package outputcopy

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// pack stores a small copy as a single file, if an offer completes it. Otherwise it changes nothing and returns false.
func (c *storedCopy) pack(o *Offer) (packed bool, err error) {
	if !o.Complete || o.size() > smallCopy {
		return false, nil
	}
	if c.packed && o.missing(c.sizes()) == 0 {
		return true, c.removeMarkers()
	}
	files, data := map[string]proc.OutputFile{}, map[string][]byte{}
	var list []proc.OutputFile
	for i := range o.Files {
		f, content, ok := c.completed(&o.Files[i])
		if _, repeated := files[f.Name]; repeated || !ok {
			return false, nil
		}
		files[f.Name], data[f.Name], list = f, content, append(list, f)
	}
	for name := range c.files {
		if _, offered := files[name]; !offered {
			return false, nil // the node has lost a file, for example in a power cut, so this copy of it must stay
		}
	}
	if err := proc.WritePack(c.dir, list, data); err != nil {
		return true, err
	}
	c.files, c.packed = files, true
	return true, c.removeMarkers()
}

// completed returns a small stored file with the offered data appended. ok is false unless that is the whole file.
func (c *storedCopy) completed(offered *File) (f proc.OutputFile, content []byte, ok bool) {
	f, stored := c.files[offered.Name]
	if f.Size > offered.Size {
		return f, nil, false
	}
	if stored {
		var err error
		content, err = c.read(f)
		if err != nil {
			return f, nil, false
		}
	}
	if offered.Offset == f.Size && (!stored || len(offered.Data) > 0) {
		content = slices.Concat(content, offered.Data)
		f = offered.stored(int64(len(content)))
	}
	return f, content, f.Name != "" && f.Size == offered.Size
}

// read returns the content of a small file.
func (c *storedCopy) read(f proc.OutputFile) ([]byte, error) {
	content := make([]byte, f.Size)
	n, err := proc.OpenLogs(c.dir).ReadFile(f, 0, content)
	if err == nil && n < len(content) {
		err = io.ErrUnexpectedEOF
	}
	return content, err
}

// removeMarkers removes the directory of a packed copy, which holds nothing but markers.
func (c *storedCopy) removeMarkers() error {
	if !c.hasDir {
		return nil
	}
	err := errors.Join(c.unmark(partialMarker, &c.partialAt), c.unmark(fetchedMarker, &c.fetchedAt))
	if c.completeMarker != "" {
		err = errors.Join(err, os.Remove(filepath.Join(c.dir, c.completeMarker)))
		c.completeMarker = ""
	}
	c.hasDir = syscall.Rmdir(c.dir) != nil // any other file stays until the copy is removed
	return err
}

// discardPack removes a pack that a power loss has shortened, so that the copy can arrive again.
func (c *storedCopy) discardPack() error {
	if !c.packed {
		return nil
	}
	if err := outputfs.IgnoreMissing(os.Remove(c.dir + outputfs.PackSuffix)); err != nil {
		return err
	}
	return c.reload()
}
