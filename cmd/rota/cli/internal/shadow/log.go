package shadow

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
)

const (
	// maxLine is how many bytes of a line are read. cron's commands have at most a thousand.
	maxLine = 64 << 10
	// maxKept bounds the bytes that a Log holds: some 15 million starts.
	maxKept = 256 << 20
	// What a start, and a machine or command besides its text, count for that.
	startBytes, entryBytes = 16, 200
	// disorder is by how many seconds a line may be older than the one before it.
	disorder = 60
)

// Errors of Read.
var (
	ErrNoLog = errors.New("no line is in syslog format or in journalctl's short, short-iso or json format, and the file is not an export of xxl_job_log; " +
		"decompress files that use a compression other than gzip, and run journalctl with LC_ALL=C")
	ErrTooLarge = errors.New("the logs have too many starts: compare fewer machines or days at a time")
)

// Log holds the starts that logs report. Set its fields before the first Read.
type Log struct {
	// Now gives a year to times that have none, and Zone a zone.
	Now  time.Time
	Zone *time.Location
	// Since is the time before which starts are of no interest.
	Since time.Time
	// Nodes has the node of each host, in lower case, whose name is another.
	Nodes map[string]string

	machines   map[string]*machine
	kept       int
	unreadable int
	zoneless   bool
}

// machine is what the lines of one host name say.
type machine struct {
	name        string
	first, last int64
	lines       int
	// previous is the time of its latest line in the current file.
	previous int64
	starts   map[command]*[]start
}

type start struct {
	at      int64
	process uint32
}

// Read adds the lines of a log or the rows of xxl_job_log from a file, which may be compressed with gzip.
// Files may come in any order, and may overlap.
// Lines of an unknown form are counted; if there are no others, the error is ErrNoLog.
func (l *Log) Read(file io.Reader) error {
	r, err := unpacked(file)
	if err != nil {
		return err
	}
	if l.isTable(r) {
		return l.readTable(r)
	}
	for _, m := range l.machines {
		m.previous = 0
	}
	good, bad := 0, 0
	for err == nil {
		var text string
		text, err = readLine(r)
		if ln, ok := l.parse(text); ok {
			good++
			l.add(&ln)
		} else if text != "" && !strings.HasPrefix(text, "-- ") && text[0] != ' ' { // journalctl's remarks, continued messages
			bad++
		}
		if l.kept > maxKept {
			return ErrTooLarge
		}
	}
	if l.unreadable += bad; !errors.Is(err, io.EOF) {
		return err
	} else if good == 0 && bad > 0 {
		return ErrNoLog
	}
	return nil
}

// unpacked returns the text of a file that may be compressed with gzip.
func unpacked(file io.Reader) (*bufio.Reader, error) {
	buffered := bufio.NewReader(file)
	file = buffered
	if magic, _ := buffered.Peek(2); bytes.Equal(magic, []byte{0x1f, 0x8b}) { // an error comes again with the first line
		var err error
		if file, err = gzip.NewReader(file); err != nil {
			return nil, fmt.Errorf("reading it as gzip: %w", err)
		}
	}
	return bufio.NewReaderSize(input.NewReader(file), maxLine), nil
}

// readLine returns the beginning of the next line. A crash leaves NUL bytes before one.
func readLine(r *bufio.Reader) (string, error) {
	part, err := r.ReadSlice('\n')
	text := string(bytes.Trim(part, "\x00\r\n"))
	for errors.Is(err, bufio.ErrBufferFull) {
		_, err = r.ReadSlice('\n')
	}
	return text, err
}

func (l *Log) add(ln *line) {
	m := l.machine(ln.host)
	if ln.again != 0 && ln.at < m.previous-disorder {
		ln.at = ln.again
	}
	if c, pid, ok := ln.started(); ok && ln.at >= l.Since.Unix() {
		list, process := l.startsOf(m, c), crc32.ChecksumIEEE([]byte(pid))
		if n := len(*list); ln.again != 0 && n > 0 {
			// With no line between them, only the repetition shows that the clock went back.
			if last := (*list)[n-1]; last.process != process && last.at/60 == ln.at/60 {
				ln.at = ln.again
			}
		}
		*list = append(*list, start{ln.at, process})
		l.kept += startBytes
	}
	m.cover(ln.at)
}

// cover counts a line, and extends the period that the machine's log covers to its time.
func (m *machine) cover(at int64) {
	if m.lines++; m.lines == 1 {
		m.first = at
	}
	m.first, m.last, m.previous = min(m.first, at), max(m.last, at), at
}

func (l *Log) machine(host string) *machine {
	host = strings.ToLower(host)
	if node, ok := l.Nodes[host]; ok {
		host = node
	}
	return l.machineNamed(host)
}

func (l *Log) machineNamed(host string) *machine {
	m := l.machines[host]
	if m == nil {
		if l.machines == nil {
			l.machines = map[string]*machine{}
		}
		m = &machine{name: strings.Clone(host), starts: map[command]*[]start{}}
		l.machines[m.name] = m
		l.kept += entryBytes + len(host)
	}
	return m
}

func (l *Log) startsOf(m *machine, c command) *[]start {
	list := m.starts[c]
	if list == nil {
		list = new([]start)
		m.starts[command{c.kind, strings.Clone(c.user), strings.Clone(c.text), strings.Clone(c.unit)}] = list
		l.kept += entryBytes + len(c.user) + len(c.text) + len(c.unit)
	}
	return list
}

// sameHost reports whether two names are equal, or one is the short form of the other.
func sameHost(a, b string) bool {
	shortA, _, _ := strings.Cut(a, ".")
	shortB, _, _ := strings.Cut(b, ".")
	return a == b || a == shortB || b == shortA
}
