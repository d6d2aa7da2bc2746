package backup

import (
	"encoding/json"
	"io"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Writer writes a backup of ArchiveVersion. The caller must pass a whole backup of StateVersion to Write, then the chunks
// to Add, and then call Close.
type Writer struct {
	envelope *Encoder
}

// NewWriter writes the beginning of a backup. It sets the version of the header.
func NewWriter(w io.Writer, h model.BackupHeader, archive *Archive) (*Writer, error) {
	h.Version = ArchiveVersion
	description, err := json.Marshal(archive)
	if err != nil {
		return nil, err
	}
	envelope, err := NewEncoder(w, h)
	if err != nil {
		return nil, err
	}
	return &Writer{envelope}, writeFrame(envelope, archiveFrame, description)
}

// Write appends to the state.
func (w *Writer) Write(p []byte) (int, error) {
	if err := writeFrame(w.envelope, stateFrame, p); err != nil {
		return 0, err
	}
	return len(p), nil
}

// Add appends a chunk.
func (w *Writer) Add(c *Chunk) error { return WriteChunk(w.envelope, c) }

// Close writes the checksum. It does not close the underlying writer.
func (w *Writer) Close() error { return w.envelope.Close() }

// Join writes a scheduled backup together with its parts, as a backup that needs no other file.
func Join(w io.Writer, r *Reader) error {
	if r.Archive == nil {
		_, err := io.Copy(w, r)
		return err
	}
	archive := *r.Archive
	archive.Parts = nil
	joined, err := NewWriter(w, r.Header, &archive)
	if err != nil {
		return err
	}
	if _, err := io.Copy(joined, r); err != nil {
		return err
	}
	if err := r.EachChunk(joined.Add); err != nil {
		return err
	}
	return joined.Close()
}
