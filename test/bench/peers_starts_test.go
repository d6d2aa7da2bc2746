package bench

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// startScript appends the time, its PID and the identity of its run to a file. Nomad's ID is JOB/periodic-SECONDS or
// JOB/dispatch-SUFFIX. If the job's name begins with "long-", the script then keeps running. The first run of
// repeatedJob ends after 90 s.
const startScript = `#!/bin/bash
id=${NOMAD_JOB_ID:-$ROTA_JOB/$ROTA_SCHEDULED_AT}
echo "${EPOCHREALTIME/,/.} $$ $id" >> "$0.log"
[[ $id != long-again/* ]] || (($(grep -c long-again/ "$0.log") > 1)) || exec sleep 90
[[ $id != long-* ]] || exec sleep 600
`

// A startLog is the evidence by which peers are compared. Their jobs write it, so that no figure depends on what a
// scheduler reports about itself.
type startLog struct {
	t       *testing.T
	program string
}

// A start is one line of a startLog.
type start struct {
	job string
	pid int
	at  time.Time
	due time.Time // zero for a triggered run
}

func newStartLog(t *testing.T) *startLog {
	t.Helper()
	program := filepath.Join(readableDir(t, os.Getuid()), "start")
	log := program + ".log"
	err := errors.Join(os.WriteFile(program, []byte(startScript), 0o755), os.Chmod(program, 0o755), os.WriteFile(log, nil, 0o600), os.Chown(log, nobody, nobody))
	if err != nil {
		t.Fatal(err)
	}
	return &startLog{t, program}
}

// read returns the starts of the jobs whose names have a prefix, in the order of their times.
func (l *startLog) read(prefix string) (starts []start) {
	l.t.Helper()
	text, err := os.ReadFile(l.program + ".log")
	if err != nil {
		l.t.Fatal(err)
	}
	lines := strings.Split(string(text), "\n")
	for _, line := range lines[:len(lines)-1] { // the last line is empty or incomplete
		s, err := parseStart(line)
		if err != nil {
			l.t.Fatalf("reading the start %q: %v", line, err)
		}
		if strings.HasPrefix(s.job, prefix) {
			starts = append(starts, s)
		}
	}
	slices.SortFunc(starts, func(a, b start) int { return a.at.Compare(b.at) })
	return starts
}

// await is like read, but waits until there are at least n starts.
func (l *startLog) await(prefix string, n int) (starts []start) {
	l.t.Helper()
	cluster.Eventually(l.t, 5*time.Minute, fmt.Sprintf("%d starts of %s", n, prefix), func() error {
		cluster.Until(l.t, time.Now().Add(100*time.Millisecond)) // frequent reads would take time from the scheduler
		starts = l.read(prefix)
		if len(starts) < n {
			return fmt.Errorf("there are %d", len(starts))
		}
		return nil
	})
	return starts
}

func parseStart(line string) (start, error) {
	var seconds, microseconds int64
	var pid int
	var id string
	_, err := fmt.Sscanf(line, "%d.%d %d %s", &seconds, &microseconds, &pid, &id)
	if err != nil {
		return start{}, err
	}
	job, run, _ := strings.Cut(id, "/")
	s := start{job: job, pid: pid, at: time.Unix(seconds, 1000*microseconds)}
	if due, ok := strings.CutPrefix(run, "periodic-"); ok {
		seconds, err = strconv.ParseInt(due, 10, 64)
		s.due = time.Unix(seconds, 0)
	} else if run != "" && !strings.HasPrefix(run, "dispatch-") {
		s.due, err = time.Parse(time.RFC3339, run)
	}
	return s, err
}
