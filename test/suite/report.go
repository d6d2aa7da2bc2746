package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

// event is one line of the output of "go test -json". See "go doc test2json".
type event struct {
	Action  string
	Package string
	Test    string
	Output  string
	Elapsed float64
}

// result describes a test that has ended.
type result struct {
	stage   string
	pkg     string // relative to the module
	test    string
	elapsed time.Duration
	reason  string // why the test was skipped
	// messages holds the beginning of the last messages of a failed test, one on each line.
	messages string
}

// A report prints the progress of stages as "go test" would, and collects their results.
// Several stages may write to it concurrently.
type report struct {
	out     io.Writer
	verbose bool // also print the output of tests that do not fail

	mu                      sync.Mutex
	passed, failed, skipped []result
}

// printf prints one message without interleaving it with the messages of other stages.
func (r *report) printf(format string, args ...any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	fmt.Fprintf(r.out, format, args...)
}

// read consumes the output of one "go test -json" command until it ends.
func (r *report) read(stage string, input io.Reader) error {
	s := stream{report: r, stage: stage, pending: map[string]map[string][]string{}}
	defer s.flush()
	lines := bufio.NewReader(input)
	for {
		line, err := lines.ReadBytes('\n')
		var e event
		if json.Unmarshal(line, &e) == nil && e.Action != "" {
			s.handle(e)
		} else {
			r.printf("%s", line) // a message of the go command itself
		}
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("reading the output of go test: %w", err)
		}
	}
}

// A stream holds the state of one "go test -json" command.
type stream struct {
	*report
	stage string
	// pending holds the output of unfinished tests, by package and test name. The output of a
	// package itself has the empty name.
	pending map[string]map[string][]string
}

func (s *stream) handle(e event) {
	switch e.Action {
	case "build-output":
		s.printf("%s", e.Output)
	case "output":
		if s.pending[e.Package] == nil {
			s.pending[e.Package] = map[string][]string{}
		}
		if !progressLine.MatchString(e.Output) {
			s.pending[e.Package][e.Test] = append(s.pending[e.Package][e.Test], e.Output)
		}
	case "pass", "fail", "skip":
		if e.Test == "" {
			s.endPackage(e)
		} else {
			s.endTest(e)
		}
	}
}

func (s *stream) endTest(e event) {
	output := s.pending[e.Package][e.Test]
	delete(s.pending[e.Package], e.Test)
	if e.Action == "fail" || s.verbose {
		s.printf("%s", strings.Join(output, ""))
	}
	res := result{
		stage: s.stage, pkg: strings.TrimPrefix(e.Package, module+"/"), test: e.Test,
		elapsed: time.Duration(e.Elapsed * float64(time.Second)),
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch e.Action {
	case "pass":
		s.passed = append(s.passed, res)
	case "fail":
		res.messages = lastMessages(output)
		s.failed = append(s.failed, res)
	case "skip":
		res.reason = skipReason(output)
		s.skipped = append(s.skipped, res)
	}
}

func (s *stream) endPackage(e event) {
	own := s.pending[e.Package][""]
	switch {
	case e.Action == "fail" || s.verbose:
		s.printPending(e.Package)
	case e.Action == "pass" && len(own) > 0:
		s.printf("%s", own[len(own)-1]) // "ok", with the package and its duration
	}
	delete(s.pending, e.Package)
}

// printPending prints the output of a package's unfinished tests, then the package's own output.
// Tests stay unfinished when their process panics, times out or is killed.
func (s *stream) printPending(pkg string) {
	var text []string
	for _, test := range slices.Sorted(maps.Keys(s.pending[pkg])) {
		if test != "" {
			text = append(text, fmt.Sprintf("--- UNFINISHED: %s\n", test))
			text = append(text, s.pending[pkg][test]...)
		}
	}
	s.printf("%s", strings.Join(append(text, s.pending[pkg][""]...), ""))
}

// flush prints the output of the packages that were still running when the command ended.
func (s *stream) flush() {
	for _, pkg := range slices.Sorted(maps.Keys(s.pending)) {
		s.printPending(pkg)
	}
}

var (
	progressLine = regexp.MustCompile(`^=== (RUN|PAUSE|CONT|NAME) `)
	// logPrefix begins each message that a test logs, including the message of t.Skip.
	logPrefix = regexp.MustCompile(`(?m)^ {4}[\w.-]+\.go:\d+: ?`)
)

// skipReason returns the last message in the output of a skipped test, on one line.
func skipReason(output []string) string {
	text := strings.Join(output, "")
	text, _, _ = strings.CutLast(text, "--- SKIP: ")
	messages := logPrefix.Split(text, -1)
	reason := strings.Join(strings.Fields(messages[len(messages)-1]), " ")
	if reason == "" {
		return "no reason given"
	}
	return reason
}

// Limits of the messages that the summary repeats for each failed test.
const (
	messagesShown = 4
	messageLength = 400
)

// lastMessages returns the beginning of the last messages in the output of a test, each on one line. It omits the
// agents' logs, which follow the messages and may push them out of the end of the output that a CI service shows.
func lastMessages(output []string) string {
	text, _, _ := strings.Cut(strings.Join(output, ""), "--- FAIL: ")
	var messages []string
	for _, message := range logPrefix.Split(text, -1)[1:] {
		if !strings.HasPrefix(message, "the end of the log of ") {
			messages = append(messages, fmt.Sprintf("%.*s\n", messageLength, strings.Join(strings.Fields(message), " ")))
		}
	}
	return strings.Join(messages[max(len(messages)-messagesShown, 0):], "")
}
