package outputfs

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"
	"syscall"
	"time"
)

// A pack begins with packMagic and a byte of flags. Each record after that appends bytes to one file:
//
//	kind    1 byte   kindBase, plus kindStderr and kindTimes where they apply
//	start   uvarint  Segment.Start
//	time    varint   milliseconds since the previous record, or since 1970 for the first
//	length  uvarint
//	data    length bytes
const (
	packMagic  = "rota\x01"
	flagMasked = 1

	kindBase   = 0x10 // not zero, which a power loss may leave at the end of a file
	kindStderr = 1
	kindTimes  = 2

	maxRecordHeader = 1 + 3*binary.MaxVarintLen64
)

const (
	// PackSuffix follows the path of an output directory in the path of its pack. No task name contains an '@'.
	PackSuffix = "@rota.pack"
	// MaxPack is the largest size of a pack in bytes. Each read decodes the whole pack.
	MaxPack = 32 << 10
	// maxPackedFiles and maxStart are more than any attempt needs. They limit the values accepted from a damaged pack.
	maxPackedFiles = 64
	maxStart       = 1 << 62
)

// File is a file in a pack.
type File struct {
	Segment
	Data     []byte
	Modified time.Time
}

// Pack is the content of a pack.
type Pack struct {
	// Masked corresponds to MaskedFile in a directory.
	Masked bool
	// Files are in the order of their creation.
	Files []File
}

// File returns the file of a segment, or nil.
func (p *Pack) File(s Segment) *File {
	i := slices.IndexFunc(p.Files, func(f File) bool { return f.Segment == s })
	if i < 0 {
		return nil
	}
	return &p.Files[i]
}

// ReadPack reads the pack of an output directory. It returns nil if there is none, or if it has no valid record.
func ReadPack(dir string) (*Pack, error) {
	file, err := os.Open(dir + PackSuffix)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENAMETOOLONG) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return readPack(file)
}

func readPack(file *os.File) (*Pack, error) {
	info, err := file.Stat()
	if err != nil {
		return nil, err
	}
	encoded := make([]byte, min(info.Size(), MaxPack))
	n, err := file.ReadAt(encoded, 0)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	return decodePack(encoded[:n]), nil
}

// decodePack stops at the first record that is invalid or incomplete. The last one may still be being written.
func decodePack(encoded []byte) *Pack {
	rest, ok := bytes.CutPrefix(encoded, []byte(packMagic))
	if !ok || len(rest) == 0 {
		return nil
	}
	p := &Pack{Masked: rest[0]&flagMasked != 0}
	r := bytes.NewBuffer(rest[1:])
	var milli int64
	for {
		segment, delay, data := decodeRecord(r)
		file := p.File(segment)
		if len(data) == 0 || file == nil && len(p.Files) == maxPackedFiles {
			break
		}
		if file == nil {
			p.Files = append(p.Files, File{Segment: segment})
			file = &p.Files[len(p.Files)-1]
		}
		milli += delay
		file.Data, file.Modified = append(file.Data, data...), time.UnixMilli(milli)
	}
	if len(p.Files) == 0 {
		return nil
	}
	return p
}

// decodeRecord returns no data unless r begins with a valid record.
func decodeRecord(r *bytes.Buffer) (s Segment, delay int64, data []byte) {
	kind, kindErr := r.ReadByte()
	start, startErr := binary.ReadUvarint(r)
	delay, delayErr := binary.ReadVarint(r)
	length, lengthErr := binary.ReadUvarint(r)
	if errors.Join(kindErr, startErr, delayErr, lengthErr) != nil || kind&^(kindStderr|kindTimes) != kindBase {
		return Segment{}, 0, nil
	}
	if start > maxStart || length > MaxPack || int(length) > r.Len() {
		return Segment{}, 0, nil
	}
	s = Segment{Stream: "stdout", Start: int64(start), Times: kind&kindTimes != 0}
	if kind&kindStderr != 0 {
		s.Stream = "stderr"
	}
	return s, delay, r.Next(int(length))
}

func appendHeader(encoded []byte, masked bool) []byte {
	var flags byte
	if masked {
		flags = flagMasked
	}
	return append(append(encoded, packMagic...), flags)
}

// appendRecord encodes a record. data must not be empty.
func appendRecord(encoded []byte, s Segment, delay int64, data []byte) []byte {
	kind := byte(kindBase)
	if s.Stream == "stderr" {
		kind |= kindStderr
	}
	if s.Times {
		kind |= kindTimes
	}
	encoded = binary.AppendUvarint(append(encoded, kind), uint64(s.Start)) //nolint:gosec // an offset is not negative
	encoded = binary.AppendVarint(encoded, delay)
	encoded = binary.AppendUvarint(encoded, uint64(len(data)))
	return append(encoded, data...)
}

// encode omits empty files, which readers ignore.
func (p *Pack) encode() []byte {
	encoded := appendHeader(nil, p.Masked)
	var last int64
	for _, f := range p.Files {
		if len(f.Data) > 0 {
			encoded = appendRecord(encoded, f.Segment, f.Modified.UnixMilli()-last, f.Data)
			last = f.Modified.UnixMilli()
		}
	}
	return encoded
}
