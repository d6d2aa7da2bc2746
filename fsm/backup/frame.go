package backup

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Kinds of frames.
const (
	archiveFrame = 'A'
	stateFrame   = 'S'
	chunkFrame   = 'C'
)

const (
	frameHeadBytes = 5
	// maxFrameBytes allows for a chunk with the largest run.
	maxFrameBytes = 1 << 30
)

func checksum(p []byte) uint32 { return crc32.Checksum(p, crc32.MakeTable(crc32.Castagnoli)) }

func writeFrame(w io.Writer, kind byte, data []byte) error {
	if len(data) > maxFrameBytes {
		return fmt.Errorf("%w: a record of %d bytes does not fit into a backup", model.ErrTooLarge, len(data))
	}
	frame := slices.Grow([]byte{kind}, frameHeadBytes+len(data)+crc32.Size)
	frame = append(binary.BigEndian.AppendUint32(frame, uint32(len(data))), data...) //nolint:gosec // bounded above
	_, err := w.Write(binary.BigEndian.AppendUint32(frame, checksum(frame)))
	return err
}

// WriteChunk appends a chunk to the file of a part.
func WriteChunk(w io.Writer, c *Chunk) error { return writeFrame(w, chunkFrame, model.Marshal(c)) }

// frameReader reads frames. The memory that it takes depends on the bytes that arrive, and not on the lengths that they claim.
type frameReader struct {
	r      io.Reader
	buffer bytes.Buffer
}

// next returns the next frame, whose data is valid until the following call. It returns io.EOF after the last frame.
func (f *frameReader) next() (kind byte, data []byte, err error) {
	f.buffer.Reset()
	read, err := io.CopyN(&f.buffer, f.r, frameHeadBytes)
	if read == 0 && err != nil {
		return 0, nil, err
	}
	if err == nil {
		length := int64(binary.BigEndian.Uint32(f.buffer.Bytes()[1:]))
		_, err = io.CopyN(&f.buffer, f.r, min(length, maxFrameBytes)+crc32.Size)
	}
	if errors.Is(err, io.EOF) {
		return 0, nil, fmt.Errorf("%w: it ends within a frame", ErrDamaged)
	}
	if err != nil {
		return 0, nil, err
	}
	frame := f.buffer.Bytes()
	end := len(frame) - crc32.Size
	if binary.BigEndian.Uint32(frame[end:]) != checksum(frame[:end]) {
		return 0, nil, fmt.Errorf("%w: the checksum of a frame is wrong", ErrDamaged)
	}
	return frame[0], frame[frameHeadBytes:end], nil
}

// decodeChunk decodes a frame that must be a chunk.
func decodeChunk(kind byte, data []byte) (*Chunk, error) {
	var c Chunk
	if kind != chunkFrame || model.Unmarshal(data, &c) != nil {
		return nil, fmt.Errorf("%w: a frame with archived records cannot be decoded", ErrDamaged)
	}
	return &c, nil
}
