package outputfs

import (
	"fmt"
	"strconv"
	"strings"
)

// The files of an output directory, apart from its segments.
const (
	// TimesSuffix follows the name of a segment in the name of the file with its times.
	TimesSuffix = ".times"
	// ExactFile holds the unmasked end of the standard output until the attempt has been reported.
	ExactFile = "exact.json"
	// MaskedFile is empty. It exists if the segments were masked as they were written.
	MaskedFile = "masked"
	// PositionFile records how much of a handler's log has been copied.
	PositionFile = "log-position"
	// pendingPack is a pack that is being written to replace the directory.
	pendingPack = "pack.pending"
)

// Segment identifies a file that holds a part of a stream, or the times of that part.
type Segment struct {
	// Stream is "stdout" or "stderr".
	Stream string
	// Start is the offset in the stream at which the part begins.
	Start int64
	Times bool
}

// Name returns the name of the file.
func (s Segment) Name() string {
	name := fmt.Sprintf("%s.%020d", s.Stream, s.Start)
	if s.Times {
		return name + TimesSuffix
	}
	return name
}

// ParseSegment is the inverse of [Segment.Name].
func ParseSegment(name string) (s Segment, ok bool) {
	base, times := strings.CutSuffix(name, TimesSuffix)
	stream, digits, _ := strings.Cut(base, ".")
	if stream != "stdout" && stream != "stderr" {
		return Segment{}, false
	}
	start, err := strconv.ParseInt(digits, 10, 64)
	s = Segment{Stream: stream, Start: start, Times: times}
	return s, err == nil && start >= 0 && s.Name() == name
}

// isOwnFile reports whether rota creates files with this name in an output directory.
func isOwnFile(name string) bool {
	switch name {
	case ExactFile, MaskedFile, PositionFile, pendingPack:
		return true
	}
	_, ok := ParseSegment(name)
	return ok
}
