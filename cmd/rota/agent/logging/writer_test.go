package logging

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// readLines returns what comes out of a pipe, line by line.
func readLines(t *testing.T, r *os.File) func() string {
	t.Helper()
	lines := bufio.NewScanner(r)
	return func() string {
		t.Helper()
		if err := r.SetReadDeadline(time.Now().Add(10 * time.Second)); err != nil {
			t.Fatal(err)
		}
		if !lines.Scan() {
			t.Fatalf("no line: %v", lines.Err())
		}
		return lines.Text()
	}
}

// TestLogIsOutBeforeACrash: what was logged can be read once the call returns, so that
// a panic right behind it loses nothing.
func TestLogIsOutBeforeACrash(t *testing.T) {
	r, out, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	defer out.Close()
	fd := int(r.Fd())
	if err := unix.SetNonblock(fd, true); err != nil { // a read must not wait for the line
		t.Fatal(err)
	}
	w := &Writer{out: out, limit: logBuffer}
	got := make([]byte, 100)
	for i := range 20 {
		want := fmt.Sprintln("the reason", i)
		fmt.Fprint(w, want)
		n, err := unix.Read(fd, got)
		if err != nil || string(got[:n]) != want {
			t.Fatalf("line %d: %q, %v", i, got[:max(n, 0)], err)
		}
	}
}

// TestLogOutlivesAHungReader: a pipe that nobody reads blocks no write, and shows
// later, in its place, how many lines are missing.
func TestLogOutlivesAHungReader(t *testing.T) {
	r, out, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	defer out.Close()
	w := &Writer{out: out, limit: 64 << 10}
	const lines = 10_000 // of 100 bytes: more than pipe, batch and queue hold
	for i := range lines {
		fmt.Fprintf(w, "%-99d\n", i)
	}
	next := readLines(t, r)
	missing := 0
	for i := 0; i < lines; {
		line := strings.TrimSpace(next())
		if _, count, ok := strings.Cut(line, "level=WARN msg=\"lines of the log are missing here: they were dropped, because standard error was blocked or could not be written\" lines="); ok {
			n, err := strconv.Atoi(count)
			if err != nil {
				t.Fatal(err)
			}
			i, missing = i+n, missing+n
			continue
		}
		if line != fmt.Sprint(i) {
			t.Fatalf("line %d is %q", i, line)
		}
		i++
	}
	if missing == 0 || missing > lines-1000 {
		t.Errorf("%d of %d lines are missing", missing, lines)
	}
	fmt.Fprintln(w, "later")
	if line := next(); line != "later" {
		t.Errorf("then %q", line)
	}
	w.End()
}

// TestLogOutlivesItsReader: without a reader writes succeed; the next reader learns
// first what is missing.
func TestLogOutlivesItsReader(t *testing.T) {
	path := filepath.Join(t.TempDir(), "log")
	if err := unix.Mkfifo(path, 0o600); err != nil {
		t.Fatal(err)
	}
	openReader := func() *os.File {
		r, err := os.OpenFile(path, os.O_RDONLY|unix.O_NONBLOCK, 0)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	first := openReader()
	out, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer out.Close()
	w := &Writer{out: out, limit: logBuffer}
	first.Close()
	for i := range 3 {
		fmt.Fprintln(w, "lost", i)
		w.flush(logFlush)
	}
	second := openReader()
	defer second.Close()
	fmt.Fprintln(w, "heard")
	next := readLines(t, second)
	if line := next(); !strings.HasSuffix(line, "lines=3") {
		t.Errorf("first %q, want a count of 3", line)
	}
	if line := next(); line != "heard" {
		t.Errorf("then %q", line)
	}
}

// TestLogEndIsBounded: a process that ends waits for its last lines, not for a
// reader that hangs.
func TestLogEndIsBounded(t *testing.T) {
	r, out, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	w := &Writer{out: out, limit: 1 << 20}
	fmt.Fprint(w, strings.Repeat("x", 256<<10)+"\n")
	began := time.Now()
	w.End()
	if took := time.Since(began); took < logFlush || took > 10*logFlush && !testing.Short() {
		t.Errorf("took %s, want %s", took, logFlush)
	}
	r.Close() // which ends the write
	out.Close()
}
