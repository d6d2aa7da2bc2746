// Package backupfile writes backup files and deletes the oldest files of a series. A file gets its final name only when
// it is complete. The functions may be called concurrently for different files.
package backupfile

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
)

// Write makes a file of what write puts out, and returns what is in it. The file, which only
// its owner may read, takes the place of one of the same name once it is on the disk, read
// back and found whole. Otherwise nothing is left of it.
func Write(path string, write func(io.Writer) error) (*fsm.BackupInfo, error) {
	if old, err := os.Stat(path); err == nil && !old.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is not a regular file, and was not changed: name a file, or - for standard output", path)
	}
	var info *fsm.BackupInfo
	err := atomicfile.WriteFunc(path, atomicfile.Options{Perm: 0o600}, func(f *os.File) (err error) {
		info, err = fill(f, write)
		return err
	})
	if err != nil && !errors.Is(err, atomicfile.ErrNotDurable) {
		return nil, fmt.Errorf("%s was not written: %w", path, err)
	}
	return info, err
}

// fill writes a backup to f, then reads it back and verifies it.
func fill(f *os.File, write func(io.Writer) error) (*fsm.BackupInfo, error) {
	if err := write(atomicfile.NewPacedWriter(f)); err != nil {
		return nil, err
	}
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return nil, err
	}
	info, err := fsm.VerifyBackup(f)
	if err != nil {
		return nil, fmt.Errorf("the received backup cannot be used: %w", err)
	}
	return info, nil
}
