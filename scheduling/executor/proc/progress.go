package proc

import (
	"bytes"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/model"
)

// progressMarker begins a line of the standard error by which a task reports its progress. The standard output is not
// searched, because later tasks read it as data.
const progressMarker = "::progress "

// maxProgressLine is the maximum number of bytes that are read from a "::progress" line.
const maxProgressLine = 512

// splitProgress parses a line, without its newline, of the form "::progress 42.5% message" or "::progress 3/7 message".
// total is nil for a percentage. It does not allocate, because a task may print millions of such lines.
func splitProgress(line []byte) (done, total, message []byte, ok bool) {
	rest, marked := bytes.CutPrefix(line, []byte(progressMarker))
	if !marked {
		return nil, nil, nil, false
	}
	amount, message, _ := bytes.Cut(bytes.TrimSpace(rest), []byte(" "))
	done, total, isFraction := bytes.Cut(amount, []byte("/"))
	if !isFraction {
		done = bytes.TrimSuffix(done, []byte("%"))
	}
	return done, total, message, isDecimal(done) && (!isFraction || isDecimal(total) && bytes.ContainsAny(total, "123456789"))
}

// maxDecimal limits the length of a number in a progress report, so that parsing it cannot yield infinity.
const maxDecimal = 32

// isDecimal reports whether text consists of digits and at most one decimal point.
func isDecimal(text []byte) bool {
	points := 0
	for _, c := range text {
		if c == '.' {
			points++
		} else if c < '0' || c > '9' {
			return false
		}
	}
	return points <= 1 && len(text) > points && len(text) <= maxDecimal
}

// parseProgress returns the progress in a line, or nil. The message is returned as it was printed.
func parseProgress(line []byte) *model.Progress {
	done, total, message, ok := splitProgress(line)
	if !ok {
		return nil
	}
	percent, _ := strconv.ParseFloat(string(done), 64) // splitProgress has checked both numbers
	if total != nil {
		whole, _ := strconv.ParseFloat(string(total), 64)
		percent = 100 * percent / whole
	}
	return &model.Progress{Percent: min(percent, 100), Message: string(message)}
}

// progressScanner finds the latest progress report in a stream that arrives in pieces. The zero value is ready for use.
type progressScanner struct {
	// midLine is true if the stream so far ends inside a line.
	midLine bool
	// line holds the current line so far, if that line may be a progress report.
	line []byte
	// latest is the latest line that is a valid report.
	latest []byte
}

func isLineEnd(b byte) bool { return b == '\n' || b == '\r' }

func (s *progressScanner) scan(data []byte) {
	for len(data) > 0 {
		if len(s.line) == 0 {
			if data = s.skip(data); len(data) == 0 {
				return
			}
		}
		end := bytes.IndexAny(data, "\r\n")
		if end < 0 {
			s.collect(data)
			return
		}
		s.collect(data[:end])
		if _, _, _, ok := splitProgress(s.line); ok {
			s.line, s.latest = s.latest, s.line
		}
		s.line, s.midLine, data = s.line[:0], false, data[end+1:]
	}
}

// skip advances data to the next line that may be a progress report, judging by its first byte. It returns nil if none is.
func (s *progressScanner) skip(data []byte) []byte {
	for from := 0; ; {
		i := bytes.IndexByte(data[from:], progressMarker[0])
		if i < 0 {
			s.midLine = !isLineEnd(data[len(data)-1])
			return nil
		}
		if i += from; i == 0 && !s.midLine || i > 0 && isLineEnd(data[i-1]) {
			return data[i:]
		}
		from = i + 1
	}
}

func (s *progressScanner) collect(data []byte) {
	s.line = append(s.line, data[:min(len(data), maxProgressLine-len(s.line))]...)
}
