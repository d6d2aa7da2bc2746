package backup

import (
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/rota-scheduler/rota/fsm/model"
)

func (p *Part) unusable(cause string) error {
	return fmt.Errorf("%w: %s %s; put that file back relative to the backup, or use --partial to restore everything else", ErrPartUnusable, p.File, cause)
}

// CheckSize verifies that the part's file exists and is long enough. dir may be nil.
func (p *Part) CheckSize(dir fs.FS) error {
	if dir == nil {
		return fmt.Errorf("%w: a scheduled backup keeps its archived runs in other files, such as %s; "+
			`pass its path to "rota backup restore", or use --partial to restore everything else`, ErrPartUnusable, p.File)
	}
	info, err := fs.Stat(dir, p.File)
	switch {
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, fs.ErrInvalid):
		return p.unusable("does not exist")
	case err != nil:
		return err
	case !info.Mode().IsRegular():
		return p.unusable("is not a regular file")
	case info.Size() < p.Size:
		return p.unusable(fmt.Sprintf("has %d of %d bytes", info.Size(), p.Size))
	}
	return nil
}

// EachChunk calls use for each chunk of the part, whose file is in dir. The error wraps ErrPartUnusable if the file does not
// have exactly the part's range.
func (p *Part) EachChunk(dir fs.FS, use func(*Chunk) error) error {
	if err := p.CheckSize(dir); err != nil {
		return err
	}
	f, err := dir.Open(p.File)
	if err != nil {
		return err
	}
	defer f.Close()
	frames, last, partial := frameReader{r: io.LimitReader(f, p.Size)}, p.Range.After, false
	for {
		kind, data, err := frames.next()
		if errors.Is(err, io.EOF) && last == p.Range.Last && !partial {
			return nil
		}
		var c *Chunk
		if err == nil {
			c, err = decodeChunk(kind, data)
		}
		switch {
		case errors.Is(err, model.ErrInvalid):
			return p.unusable("is damaged")
		case err != nil && !errors.Is(err, io.EOF):
			return err
		case err != nil || c.Range.Cluster != p.Range.Cluster || c.Range.After != last || c.Continues != partial:
			return p.unusable("belongs to another backup")
		}
		if err := use(c); err != nil {
			return err
		}
		last, partial = c.Range.Last, c.Partial
	}
}
