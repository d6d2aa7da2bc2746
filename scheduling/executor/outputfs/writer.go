package outputfs

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"
)

// syncAfter is the age from which a pack is assumed to have reached the disk. The files that replace such a pack are
// synced, so that a power loss cannot take output that was safe before.
const syncAfter = 5 * time.Second

// Writer appends to the pack of a running attempt. It creates the pack with the first record, and is not safe for
// concurrent use.
type Writer struct {
	// Dir is the output directory, and Masked the value of [Pack.Masked].
	Dir    string
	Masked bool

	file    *os.File
	created time.Time
	size    int64
	// last is the time of the last record, in Unix milliseconds.
	last int64
}

// Fits reports whether the pack has room for two more records with n bytes in total: one of output, and one of times.
func (w *Writer) Fits(n int) bool {
	return w.size+int64(len(packMagic)+1+2*maxRecordHeader+n) <= MaxPack
}

// Append adds all of data to a file of the pack, or nothing. data must fit, and must not be empty.
func (w *Writer) Append(s Segment, data []byte, now time.Time) error {
	if w.file == nil {
		if err := w.create(now); err != nil {
			return err
		}
	}
	var record []byte
	if w.size == 0 {
		record = appendHeader(record, w.Masked)
	}
	record = appendRecord(record, s, now.UnixMilli()-w.last, data)
	if _, err := w.file.WriteAt(record, w.size); err != nil {
		// Readers ignore the incomplete record, but a shorter one must not be followed by its remainder.
		if truncateErr := w.file.Truncate(w.size); truncateErr != nil {
			w.file.Close() // later appends fail
		}
		return err
	}
	w.size += int64(len(record))
	w.last = now.UnixMilli()
	return nil
}

func (w *Writer) create(now time.Time) (err error) {
	w.created = now
	w.file, err = createFile(w.Dir+PackSuffix, os.O_EXCL)
	return err
}

// createFile opens a file for reading and writing. It creates the parent directories only if they are missing.
func createFile(path string, flags int) (*os.File, error) {
	flags |= os.O_RDWR | os.O_CREATE
	file, err := os.OpenFile(path, flags, 0o640)
	if !errors.Is(err, fs.ErrNotExist) {
		return file, err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o750); err != nil {
		return nil, err
	}
	return os.OpenFile(path, flags, 0o640)
}

// Unpack replaces the pack with a directory, and closes the writer. If it fails, the pack and the writer remain usable.
func (w *Writer) Unpack() error {
	err := w.writeDir()
	if err == nil && w.file != nil {
		err = IgnoreMissing(os.Remove(w.file.Name()))
	}
	if err != nil {
		_ = removeDir(w.Dir) // what remains is hidden by the pack, and is removed with it
		return err
	}
	_ = w.Close() // the file is no longer needed
	return nil
}

func (w *Writer) writeDir() error {
	var pack *Pack
	if w.file != nil {
		// The open file still has the output if someone has deleted the pack, so the offsets of later output stay true.
		var err error
		pack, err = readPack(w.file)
		if err != nil {
			return err
		}
	}
	if err := os.MkdirAll(w.Dir, 0o750); err != nil {
		return err
	}
	if w.Masked {
		_ = os.WriteFile(filepath.Join(w.Dir, MaskedFile), nil, 0o640) // without it, readers mask the output again
	}
	if pack == nil {
		return nil
	}
	sync := time.Since(w.created) >= syncAfter
	for _, f := range pack.Files {
		if err := writeFile(filepath.Join(w.Dir, f.Name()), f.Data, f.Modified, sync); err != nil {
			return err
		}
	}
	return nil
}

// Close closes the pack.
func (w *Writer) Close() error {
	if w.file == nil {
		return nil
	}
	file := w.file
	w.file = nil
	return file.Close()
}

func writeFile(path string, data []byte, modified time.Time, sync bool) error {
	file, err := createFile(path, os.O_TRUNC)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	if err == nil && sync {
		err = file.Sync()
	}
	return errors.Join(err, file.Close(), os.Chtimes(path, time.Time{}, modified))
}

// IgnoreMissing returns err, unless it says that a file does not exist.
func IgnoreMissing(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}
