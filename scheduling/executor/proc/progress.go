package proc

import (
	"bytes"
	"regexp"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// progressMarker begins a line of the standard error by which a task reports its progress. The standard output is not
// searched, because later tasks read it as data.
const progressMarker = "::progress "

// maxProgressLine is how many bytes of such a line are read.
const maxProgressLine = 512

// progressAmount matches "42", "42.5%" and "3/7".
var progressAmount = regexp.MustCompile(`^(\d{1,18}(?:\.\d*)?|\.\d+)(?:%|/(\d{1,18}))?$`)

// parseProgress parses a line without its end. The message is returned as it was printed.
func parseProgress(line []byte) (p model.Progress, ok bool) {
	rest, marked := bytes.CutPrefix(line, []byte(progressMarker))
	if !marked {
		return p, false
	}
	amount, message, _ := strings.Cut(strings.TrimSpace(string(rest)), " ")
	parts := progressAmount.FindStringSubmatch(amount)
	if parts == nil {
		return p, false
	}
	percent, _ := strconv.ParseFloat(parts[1], 64) // the pattern matches only numbers
	if parts[2] != "" {
		total, _ := strconv.ParseFloat(parts[2], 64)
		if total == 0 {
			return p, false
		}
		percent = 100 * percent / total
	}
	return model.Progress{Percent: min(percent, 100), Message: message}, true
}

// progressScanner finds the latest progress report in a stream that arrives in pieces. The zero value is ready for use.
type progressScanner struct {
	// midLine is true if the stream so far ends inside a line.
	midLine bool
	// line is the beginning of the current line, if that line may be a report.
	line []byte
	// latest is nil until the first report. Its target is never changed.
	latest *model.Progress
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
		if p, ok := parseProgress(s.line); ok {
			s.latest = &p
		}
		s.line, s.midLine, data = s.line[:0], false, data[end+1:]
	}
}

// skip returns data from the next line that begins with the first character of the marker.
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
