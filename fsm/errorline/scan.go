package errorline

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/model"
)

// rank says how well a line explains a failure.
type rank int

const (
	noRank    rank = iota
	weakRank       // a warning or an indented line
	plainRank      // any other line
	errorRank      // a line with the words of an error
	traceRank      // the exception of a stack trace
)

// These limits count only the lines of at least plainRank.
const (
	// maxMessageLines is the longest message of an exception. A trace that more lines follow was handled.
	maxMessageLines = 20
	// maxFarewellLines is how many lines a program may print after its fatal trace, unless they are routine log records.
	maxFarewellLines = 3
)

// maxMatched is how many bytes of a line are examined.
const maxMatched = 512

// A mark is a line, with the number of lines up to it.
type mark struct {
	text string
	at   int
}

// within returns the line if at most limit of all lines follow it, and otherwise "".
func (m mark) within(lines, limit int) string {
	if lines-m.at > limit {
		return ""
	}
	return m.text
}

// A stop is the message of a script that has failed.
type stop struct {
	text, line, detail string // the whole message, "line N", and the command or an explanation
	status             int
}

// A finding is the most likely cause of a failure in one stream.
type finding struct {
	line string
	rank rank
	stop *stop
	// lines counts the lines of at least plainRank. frame is the latest frame, and crash the latest message of a crash.
	lines        int
	frame, crash mark
	usage        bool // a usage message was printed
	// cut is true if the line that explains the failure may precede the text.
	cut bool
}

func (f finding) nearTrace() bool { return f.frame.within(f.lines, maxMessageLines) != "" }

// A scanner reads the lines of a text in order, in constant space.
type scanner struct {
	finding
	// head is the latest line that begins a trace if frames follow it.
	head mark
	// thrown is the exception of the latest trace, without its causes.
	thrown string
	// inPython is true within Python's frames, and inMessage after them, where a message may have further lines.
	inPython, inMessage bool
	// stopped is the finding at the first message of the latest group of stops. inStops is true within that group.
	stopped finding
	inStops bool
}

// scan examines the end of a stream. gap replaces the terminal sequences within a line.
func scan(text []byte, gap string, exitCode int) finding {
	var s scanner
	full := len(text) > model.MaxTail-utf8.UTFMax // the first line may then be incomplete
	for raw := range bytes.FieldsFuncSeq(text, func(r rune) bool { return r == '\n' || r == '\r' }) {
		line := string(raw)
		if strings.Contains(line, "\x1b") {
			line = strings.Join(slices.DeleteFunc(terminalSequence().Split(line, -1), func(part string) bool { return part == "" }), gap)
		}
		s.add(line)
	}
	f := s.finding
	// What follows a stop is from the script's EXIT trap, unless the script went on and failed in another way.
	if s.stopped.stop != nil && (s.stopped.stop.status == exitCode || f.lines == s.stopped.lines || f.rank < errorRank) {
		f = s.stopped
	}
	onlyFirstLine := f.lines <= 1
	f.cut = full && f.rank < traceRank && (onlyFirstLine || f.nearTrace())
	if f.cut && f.frame.text != "" && f.frame.at == f.lines && onlyFirstLine {
		f.line, f.rank = "a stack trace that ends with: "+strings.TrimSpace(f.frame.text), plainRank
	}
	return f
}

func (s *scanner) add(line string) {
	if strings.Contains(line, " of the script failed ") {
		if m := scriptStop().FindStringSubmatch(line); m != nil {
			s.add(line[:len(line)-len(m[0])]) // the command's last line may lack its newline
			if !s.inStops {
				status, _ := strconv.Atoi(m[3]) // a number out of range is no signal, and matches no exit code
				s.stopped, s.inStops = s.finding, true
				s.stopped.stop = &stop{text: m[1], line: m[2], detail: m[4], status: status}
			}
			return
		}
	}
	start := model.Clip(line, maxMatched)
	if !strings.ContainsFunc(line, unicode.IsLetter) || generic().MatchString(start) {
		return
	}
	s.inStops = false
	if !s.addTraceLine(line, start) {
		s.addMessage(line, start)
	}
}

// addTraceLine reports whether a line belongs to a stack trace. It chooses the last exception, which in Java is the root cause.
func (s *scanner) addTraceLine(line, start string) bool {
	switch cause, isCause := strings.CutPrefix(strings.TrimSpace(line), "[cause]: "); {
	case frame().MatchString(start):
		s.addFrame(start)
	case omittedFrames().MatchString(start):
		s.addFrame(cmp.Or(s.frame.text, start))
	case pythonFrame().MatchString(start):
		s.frame, s.inPython = mark{start, s.lines}, true
	case s.inPython && pythonException().MatchString(start):
		s.setException(strings.TrimPrefix(line, "  | "))
		s.inPython, s.inMessage = false, true
	case isCause && s.rank == traceRank:
		s.line = s.thrown + "; caused by " + strings.TrimSuffix(cause, " {")
	default:
		return (s.frame.text != "" || s.head.text != "") && traceFiller().MatchString(start)
	}
	return true
}

func (s *scanner) addFrame(text string) {
	if head := s.head.within(s.lines, maxMessageLines); head != "" {
		s.setException(exceptionPrefix().ReplaceAllString(head, ""))
	}
	s.frame, s.inMessage = mark{text, s.lines}, false
}

func (s *scanner) setException(line string) {
	s.line, s.thrown, s.rank, s.head = line, line, traceRank, mark{}
}

// addMessage adds a line that is not part of a stack trace.
func (s *scanner) addMessage(line, start string) {
	isCrash := crash().MatchString(start)
	if isCrash {
		s.crash = mark{strings.TrimSpace(line), s.lines}
	}
	if isCrash || exception().MatchString(start) {
		s.head = mark{line, s.lines}
	} else if s.head.at+1 >= s.lines {
		s.head.text = continued(s.head.text, line)
	}
	if s.inMessage && s.frame.at == s.lines {
		s.line = continued(s.line, line)
	}
	r := rankOf(start)
	if r == weakRank {
		if s.rank <= weakRank {
			s.line, s.rank = line, r
		}
		return
	}
	s.lines++
	s.usage = s.usage || strings.HasPrefix(line, "usage: ")
	s.inPython, s.inMessage = false, s.inMessage && !newMessage().MatchString(start)
	if s.rank < traceRank || s.showsTraceWasHandled(start, r) {
		s.line, s.rank, s.inMessage = line, r, false
	}
}

// continued appends a line to an exception whose message begins on the next line.
func continued(exception, line string) string {
	if name := strings.TrimSpace(exception); strings.HasSuffix(name, ":") && len(name) < maxMatched {
		return name + " " + strings.TrimSpace(line)
	}
	return exception
}

func rankOf(line string) rank {
	lower := strings.ToLower(line)
	has := func(word string) bool { return strings.Contains(lower, word) }
	switch {
	case secondary().MatchString(line) || warning().MatchString(lower):
		return weakRank
	case slices.ContainsFunc(errorWords, has) && !noErrors().MatchString(line) && !routine().MatchString(line):
		return errorRank
	}
	return plainRank
}

// showsTraceWasHandled reports whether a line after a trace explains the failure better than that trace.
func (s *scanner) showsTraceWasHandled(line string, r rank) bool {
	switch distance := s.lines - s.frame.at; {
	case distance > maxMessageLines:
		return true
	case distance > maxFarewellLines:
		return r == errorRank || !s.inMessage && !routine().MatchString(line)
	}
	return r == errorRank && !s.inMessage
}
