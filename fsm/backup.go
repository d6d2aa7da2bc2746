package fsm

import (
	"bufio"
	"compress/gzip"
	"errors"
	"fmt"
	"io"

	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/model"
)

// backupBlock is the size of the blocks in which the state is written.
const backupBlock = 256 << 10

// MaxStateBytes bounds the compressed state of a backup that is restored, because every server holds all of it in memory
// for a moment. MaxBackupBytes bounds the whole backup, whose archived records are streamed.
const (
	MaxStateBytes  = 1 << 30
	MaxBackupBytes = 1 << 40
)

// BackupHeader completes the header for a backup of the view. The caller sets CreatedAt, Node and RotaVersion.
func BackupHeader(v *View, h model.BackupHeader) model.BackupHeader {
	h.Version, h.Index, h.Format = backup.StateVersion, v.index, v.Settings().Format
	return h
}

// WriteBackup writes a backup of the view without the archive. The header is as for [BackupHeader]. It runs concurrently
// with Apply, and costs about as much as a snapshot.
func (v *View) WriteBackup(w io.Writer, h model.BackupHeader) error {
	envelope, err := backup.NewEncoder(w, BackupHeader(v, h))
	if err == nil {
		err = writePacked(envelope, v)
	}
	if err == nil {
		err = envelope.Close()
	}
	if err != nil {
		return fmt.Errorf("writing a backup: %w", err)
	}
	return nil
}

// writePacked writes a snapshot of the view into the blocks.
func writePacked(blocks io.Writer, v *View) error {
	buffer := bufio.NewWriterSize(blocks, backupBlock)
	packed, err := gzip.NewWriterLevel(buffer, gzip.BestSpeed)
	if err != nil {
		return err
	}
	rows := bufio.NewWriterSize(packed, 1<<16)
	if err := writeState(rows, v, snapshotHeader{Version: snapshotVersion, Index: v.index}); err != nil {
		return err
	}
	return errors.Join(rows.Flush(), packed.Close(), buffer.Flush())
}
