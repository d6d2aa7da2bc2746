package logs

import (
	"bytes"
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Bounds of a part of each stream: in bytes, and in lines.
const (
	defaultLogLimit = 64 << 10
	maxLogLimit     = 1 << 20
	// MaxLogLines is the largest number of lines in one response.
	MaxLogLines = 10_000
)

// LogPart is some bytes of a stream. Next is not set.
type LogPart struct {
	api.LogRange
	Data []byte
	// TimeOf returns by when the byte at an offset had been printed.
	TimeOf func(offset int64) model.Time
}

// readParts reads up to limit bytes of each stream that is wanted.
func (s sender) readParts(ref model.AttemptRef, l *logQuery, limit int64) (parts []LogPart, err error) {
	for _, start := range l.starts() {
		part, err := s.source.Part(ref, start, limit)
		if err != nil {
			return nil, err
		}
		parts = append(parts, part)
	}
	return parts, nil
}

// servePart answers with a part of a log of this node.
func (s sender) servePart(w http.ResponseWriter, r *http.Request, ref model.AttemptRef, l *logQuery) error {
	parts, err := s.readParts(ref, l, l.limit+utf8.UTFMax) // lines end with a whole character
	if err != nil {
		return err
	}
	resume := limits.Pause(r.Context()) // this may wait for the supervisor
	setMissing(w, s.missing(r, ref, false))
	resume()
	return sendParts(w, l, s.label(), parts...)
}

func setLogSize(w http.ResponseWriter, parts ...LogPart) {
	var size int64
	for i := range parts {
		size += parts[i].Size
	}
	w.Header().Set(api.HeaderLogSize, strconv.FormatInt(size, 10))
}

// sendParts answers with the first l.limit bytes of each part.
func sendParts(w http.ResponseWriter, l *logQuery, source string, parts ...LogPart) error {
	setLogSize(w, parts...)
	if l.lines {
		answer := api.LogLines{Lines: []api.LogLine{}}
		for i := range parts {
			parts[i].addLines(&answer, int(l.limit))
		}
		slices.SortStableFunc(answer.Lines, func(a, b api.LogLine) int { return cmp.Compare(a.Time, b.Time) })
		w.Header().Set(LogSourceHeader, source)
		return respond.JSON(w, http.StatusOK, answer)
	}
	if len(parts) == 1 {
		w.Header().Set(api.HeaderLogOffset, strconv.FormatInt(parts[0].Offset, 10))
	}
	startLog(w, "text/plain; charset=utf-8", source)
	for _, p := range parts {
		_, _ = w.Write(p.Data[:min(len(p.Data), int(l.limit))]) // the client is gone if this fails
	}
	return nil
}

// addLines adds the characters that begin within limit bytes, so that parts which adjoin have each once.
func (p *LogPart) addLines(to *api.LogLines, limit int) {
	from, r := nextRune(p.Data, 0), p.LogRange
	r.Offset += int64(from)
	r.Next = r.Offset
	var at model.Time
	full := len(to.Lines) + MaxLogLines
	for line := range bytes.Lines(p.Data[from:nextRune(p.Data, limit)]) {
		if len(to.Lines) == full {
			break
		}
		at = max(at, p.TimeOf(r.Next)) // a clock that is set back reorders nothing
		to.Lines = append(to.Lines, api.LogLine{Stream: r.Stream, Offset: r.Next, Time: at, Text: string(line)})
		r.Next += int64(len(line))
	}
	to.Streams = append(to.Streams, r)
}

// nextRune returns the first place from i on that is not within a character.
func nextRune(text []byte, i int) int {
	end := min(i+utf8.UTFMax-1, len(text))
	for i < end && !utf8.RuneStart(text[i]) {
		i++
	}
	return min(i, end)
}
