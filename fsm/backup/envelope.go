package backup

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Versions of the body. A change of the state needs no new version, because the header also has the log format.
const (
	StateVersion   = 1
	ArchiveVersion = 2
)

// Magic is the beginning of every backup.
const Magic = "rota backup\n"

const maxBlockBytes = 1 << 20

// Encoder writes an envelope. Each call of Write produces at least one block, so the caller should buffer its writes.
type Encoder struct {
	w   io.Writer
	sum hash.Hash
}

// NewEncoder writes the beginning of an envelope. The caller must write the body, and then call Close.
func NewEncoder(w io.Writer, h model.BackupHeader) (*Encoder, error) {
	header, err := json.Marshal(h)
	if err != nil {
		return nil, err
	}
	e := &Encoder{w: w, sum: sha256.New()}
	if err := e.send([]byte(Magic)); err != nil {
		return nil, err
	}
	_, err = e.Write(header)
	return e, err
}

func (e *Encoder) send(p []byte) error {
	e.sum.Write(p)
	_, err := e.w.Write(p)
	return err
}

// Write appends to the body.
func (e *Encoder) Write(p []byte) (int, error) {
	for rest := p; len(rest) > 0; {
		piece := rest[:min(len(rest), maxBlockBytes)]
		rest = rest[len(piece):]
		err := e.send(binary.BigEndian.AppendUint32(nil, uint32(len(piece)))) //nolint:gosec // bounded above
		if err == nil {
			err = e.send(piece)
		}
		if err != nil {
			return 0, err
		}
	}
	return len(p), nil
}

// Close writes the checksum. It does not close the underlying writer.
func (e *Encoder) Close() error {
	if err := e.send(make([]byte, 4)); err != nil {
		return err
	}
	_, err := e.w.Write(e.sum.Sum(nil))
	return err
}

// Decoder reads an envelope. Its errors wrap model.ErrInvalid if they are caused by the content.
type Decoder struct {
	Header model.BackupHeader

	r    io.Reader
	sum  hash.Hash
	size int64
	// rest is the unread part of block.
	block bytes.Buffer
	rest  []byte
	err   error
}

// NewDecoder reads the beginning of an envelope, and nothing after the header.
func NewDecoder(r io.Reader) (*Decoder, error) {
	d := &Decoder{r: r, sum: sha256.New()}
	magic := make([]byte, len(Magic))
	n, err := io.ReadFull(r, magic)
	switch {
	case !bytes.HasPrefix([]byte(Magic), magic[:n]) || n == 0 && errors.Is(err, io.EOF):
		return nil, ErrNotBackup
	case err != nil:
		return nil, d.readError(int64(n), err)
	}
	d.count(magic)
	if err := d.readBlock(); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if err := json.Unmarshal(d.rest, &d.Header); err != nil {
		return nil, fmt.Errorf("%w: its header cannot be read", ErrDamaged)
	}
	d.rest = nil
	return d, nil
}

// Read reads from the body. It returns io.EOF only if the checksum is correct and nothing follows it.
func (d *Decoder) Read(p []byte) (int, error) {
	for len(d.rest) == 0 {
		if d.err == nil {
			d.err = d.readBlock()
		}
		if d.err != nil {
			return 0, d.err
		}
	}
	n := copy(p, d.rest)
	d.rest = d.rest[n:]
	return n, nil
}

// Size returns the number of bytes that have been read from the underlying reader.
func (d *Decoder) Size() int64 { return d.size }

// Checksum returns the checksum in hexadecimal. It is valid after Read has returned io.EOF.
func (d *Decoder) Checksum() string { return hex.EncodeToString(d.sum.Sum(nil)) }

func (d *Decoder) count(p []byte) {
	d.sum.Write(p)
	d.size += int64(len(p))
}

func (d *Decoder) readBlock() error {
	var length [4]byte
	if read, err := io.ReadFull(d.r, length[:]); err != nil {
		return d.readError(int64(read), err)
	}
	d.count(length[:])
	n := binary.BigEndian.Uint32(length[:])
	if n == 0 {
		return d.finish()
	}
	if n > maxBlockBytes {
		return fmt.Errorf("%w at byte %d", ErrDamaged, d.size-4)
	}
	d.block.Reset()
	if read, err := io.CopyN(&d.block, d.r, int64(n)); err != nil {
		return d.readError(read, err)
	}
	d.rest = d.block.Bytes()
	d.count(d.rest)
	return nil
}

// finish compares the checksum, and returns io.EOF if the envelope is intact.
func (d *Decoder) finish() error {
	want := make([]byte, sha256.Size)
	if read, err := io.ReadFull(d.r, want); err != nil {
		return d.readError(int64(read), err)
	}
	if !bytes.Equal(want, d.sum.Sum(nil)) {
		return fmt.Errorf("%w: its checksum is wrong", ErrDamaged)
	}
	d.size += int64(len(want))
	switch n, err := io.ReadFull(d.r, want[:1]); {
	case n > 0:
		return fmt.Errorf("%w: unexpected data follows its end at byte %d", ErrDamaged, d.size)
	case !errors.Is(err, io.EOF):
		return d.readError(0, err)
	}
	return io.EOF
}

// readError explains an error of the underlying reader, which has occurred read bytes after those that were counted.
func (d *Decoder) readError(read int64, err error) error {
	switch {
	case errors.Is(err, model.ErrInvalid): // it comes from an enclosing envelope
		return err
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return fmt.Errorf("%w: it has %d bytes, and more should follow; copy it again, or take another one", ErrTruncated, d.size+read)
	}
	return fmt.Errorf("reading the backup: %w", err)
}
