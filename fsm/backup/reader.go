package backup

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Parts tells a [Reader] where the parts of a scheduled backup are.
type Parts struct {
	// Dir is the directory of the backup, or nil if that is not available.
	Dir fs.FS
	// Optional makes the reader skip what is missing or damaged, instead of failing.
	Optional bool
}

// Reader reads a backup of any version. Read returns its state as a backup of StateVersion, and EachChunk then returns its
// archived records. Nothing that they return is verified until EachChunk has succeeded.
//
// If the backup is of StateVersion, or of a newer version of rota, Read returns all of it, and its caller must verify it.
type Reader struct {
	Header model.BackupHeader
	// Archive is nil unless the backup is of ArchiveVersion.
	Archive *Archive

	parts    Parts
	envelope *Decoder
	// whole is set if Archive is nil.
	whole  io.Reader
	frames frameReader
	// kind, data and err are the unread rest of the latest frame.
	kind    byte
	data    []byte
	err     error
	summary Summary
}

// NewReader reads the beginning of a backup. It fails if a part is missing that is not optional.
func NewReader(r io.Reader, parts Parts) (*Reader, error) {
	var beginning bytes.Buffer
	envelope, err := NewDecoder(io.TeeReader(r, &beginning))
	if err != nil {
		return nil, err
	}
	b := &Reader{Header: envelope.Header, parts: parts}
	if b.Header.Version != ArchiveVersion || b.Header.Format > model.Format {
		b.whole = io.MultiReader(&beginning, r)
		return b, nil
	}
	envelope.r, b.envelope, b.frames.r = r, envelope, envelope
	kind, data, err := b.frames.next()
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	b.Archive = &Archive{}
	if kind != archiveFrame || json.Unmarshal(data, b.Archive) != nil {
		return nil, fmt.Errorf("%w: the description of its archive cannot be read", ErrDamaged)
	}
	b.kind, b.summary = stateFrame, Summary{ExpiredUntil: b.Archive.ExpiredUntil, GapUntil: b.Archive.GapUntil}
	for _, p := range b.Archive.Parts {
		b.summary.Files = append(b.summary.Files, p.File)
		b.summary.FileBytes += p.Size
		if err := p.CheckSize(parts.Dir); err != nil && !parts.Optional {
			return nil, err
		}
	}
	return b, nil
}

// Read reads from the state.
func (r *Reader) Read(p []byte) (int, error) {
	if r.whole != nil {
		return r.whole.Read(p)
	}
	for r.err == nil && r.kind == stateFrame && len(r.data) == 0 {
		r.kind, r.data, r.err = r.frames.next()
	}
	if r.err != nil {
		return 0, r.err
	}
	if r.kind != stateFrame {
		return 0, io.EOF
	}
	n := copy(p, r.data)
	r.data = r.data[n:]
	return n, nil
}

// EachChunk skips the rest of the state, and calls use for each chunk of the backup and of its parts. It stops at the first
// error.
func (r *Reader) EachChunk(use func(*Chunk) error) error {
	if _, err := io.Copy(io.Discard, r); err != nil || r.Archive == nil {
		return err
	}
	var failure error
	counted := func(c *Chunk) error {
		r.summary.Add(c.Counts)
		failure = use(c)
		return failure
	}
	for ; r.err == nil; r.kind, r.data, r.err = r.frames.next() {
		c, err := decodeChunk(r.kind, r.data)
		if err == nil {
			err = counted(c)
		}
		if err != nil {
			return err
		}
	}
	if !errors.Is(r.err, io.EOF) {
		return r.err
	}
	for _, p := range r.Archive.Parts {
		err := p.EachChunk(r.parts.Dir, counted)
		if err != nil && (failure != nil || !r.parts.Optional) {
			return err
		}
		if err != nil {
			r.summary.Unread = append(r.summary.Unread, p.File)
		}
	}
	return nil
}

// Summary describes the archived records after EachChunk has succeeded. It returns nil if Archive is nil.
func (r *Reader) Summary() *Summary {
	if r.Archive == nil {
		return nil
	}
	return &r.summary
}

// Envelope returns the outermost envelope, for its size and checksum. It returns nil if Archive is nil.
func (r *Reader) Envelope() *Decoder { return r.envelope }
