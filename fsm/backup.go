package fsm

import (
	"bufio"
	"compress/gzip"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A backup is a file that holds the state of one index:
//
//	backupMagic
//	blocks: a length of four bytes, big endian, and so many bytes
//	four zero bytes
//	the SHA-256 of everything before it
//
// The first block is the header as JSON; the others, put together, are a snapshot
// (store_snapshot.go) in the form of gzip. So a file that was cut short, a byte that was
// changed and a file of another kind are told from each other, also in a stream.
//
// The magic, the blocks, the JSON header and the checksum must never change, because older clients verify them when
// they save a backup.
const (
	backupMagic = "rota backup\n"
	// backupVersion is the version of the blocks' content. A change of the state needs no new one:
	// the log format says which programs know it.
	backupVersion = 1
	// backupBlock is how much one block holds.
	backupBlock    = 256 << 10
	maxBackupBlock = 1 << 20
)

// MaxBackupBytes bounds a backup that is to be restored: every node holds all of it in
// memory for a moment.
const MaxBackupBytes = 1 << 30

// WriteBackup writes the view as a backup. Of the header the caller sets CreatedAt, Node
// and RotaVersion. It runs beside Apply, and costs about as much as a snapshot.
func (v *View) WriteBackup(w io.Writer, h model.BackupHeader) error {
	h.Version, h.Index, h.Format = backupVersion, v.index, v.Settings().Format
	header, err := json.Marshal(h)
	if err != nil {
		return fmt.Errorf("writing a backup: %w", err)
	}
	blocks := &blockWriter{w: w, sum: sha256.New()}
	err = blocks.send([]byte(backupMagic))
	if err == nil {
		_, err = blocks.Write(header)
	}
	if err == nil {
		err = writePacked(blocks, v)
	}
	if err == nil {
		err = blocks.end()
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

// blockWriter writes each piece that it is given as a block, and sums up what it sends.
type blockWriter struct {
	w   io.Writer
	sum hash.Hash
}

func (b *blockWriter) send(p []byte) error {
	b.sum.Write(p)
	_, err := b.w.Write(p)
	return err
}

func (b *blockWriter) Write(p []byte) (int, error) {
	for rest := p; len(rest) > 0; {
		piece := rest[:min(len(rest), maxBackupBlock)]
		rest = rest[len(piece):]
		err := b.send(binary.BigEndian.AppendUint32(nil, uint32(len(piece)))) //nolint:gosec // bounded above
		if err == nil {
			err = b.send(piece)
		}
		if err != nil {
			return 0, err
		}
	}
	return len(p), nil
}

func (b *blockWriter) end() error {
	if err := b.send(make([]byte, 4)); err != nil {
		return err
	}
	_, err := b.w.Write(b.sum.Sum(nil))
	return err
}
