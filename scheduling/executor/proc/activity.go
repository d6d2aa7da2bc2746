package proc

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// MaxUpdates is the maximum number of entries that one call of Processes.Updates returns.
const MaxUpdates = 4096

// Update reports the progress or the idleness of a running attempt to the cluster.
type Update struct {
	ID       string          `json:"id"`
	Progress *model.Progress `json:"progress,omitempty"`
	// Idle is true if the attempt has IdleAlert set and has reached its idle timeout. It stays true afterwards, so that an
	// agent that was restarting at that time still learns of it.
	Idle bool `json:"idle,omitempty"`
}

// rateWindow is the minimum time between two samples of the output size. With steady output, the rate is averaged over
// one to two such windows.
const rateWindow = 5 * time.Second

// activity tracks the recent output of an attempt and its timing. Unlike output.mu, its lock is never held while a
// file is written. All times are compared by their monotonic readings, so a step of the wall clock has no effect.
type activity struct {
	mu sync.Mutex
	// last is when the attempt started, or when its latest write was complete.
	last time.Time
	// writing counts the writes of output in progress. A task that is waiting for a slow disk does not count as idle.
	writing int
	// printed counts the output bytes before secrets are masked. older and newer are earlier samples, for computing the rate.
	printed      int64
	older, newer checkpoint
	dropped      bool
	// tail holds the last bytes of both streams after masking. errorTail holds the last bytes of stderr alone.
	tail, errorTail []byte
	progress        progressScanner
}

type checkpoint struct {
	at      time.Time
	printed int64
}

// begin records the start time, from which silence and the output rate are measured.
func (a *activity) begin(now time.Time) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.last, a.older.at, a.newer.at = now, now, now
}

// restart resets the idle time without counting any output.
func (a *activity) restart(now time.Time) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.last = now
}

// beginWrite records that a write is in progress. The caller must call endWrite afterwards.
func (a *activity) beginWrite() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.writing++
}

// endWrite records that a write of n bytes has finished, and returns the total number of bytes printed.
func (a *activity) endWrite(n int, now time.Time) int64 {
	a.mu.Lock()
	defer a.mu.Unlock()
	if now.Sub(a.newer.at) >= rateWindow {
		a.older, a.newer = a.newer, checkpoint{now, a.printed}
	}
	a.writing, a.last, a.printed = a.writing-1, now, a.printed+int64(n)
	return a.printed
}

// see appends output, whose secrets are already masked, to the in-memory tail. It also scans stderr for progress reports.
func (a *activity) see(s Stream, p []byte) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if s == Stderr {
		a.progress.scan(p)
		a.errorTail = appendTail(a.errorTail, p)
	}
	a.tail = appendTail(a.tail, p)
}

// appendTail appends p to a tail, and keeps its last TailBytes bytes.
func appendTail(tail, p []byte) []byte {
	p = p[max(len(p)-TailBytes, 0):]
	if over := len(tail) + len(p) - TailBytes; over > 0 {
		tail = append(tail[:0], tail[over:]...)
	}
	return append(tail, p...)
}

func (a *activity) noteDropped() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.dropped = true
}

func (a *activity) silence(now time.Time) time.Duration {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.silenceLocked(now)
}

func (a *activity) silenceLocked(now time.Time) time.Duration {
	if a.writing > 0 {
		return 0
	}
	return max(now.Sub(a.last), 0)
}

// progress returns the latest progress report, or nil.
func (o *output) progress() *model.Progress {
	o.activity.mu.Lock()
	latest := parseProgress(o.activity.progress.latest)
	o.activity.mu.Unlock()
	if latest == nil {
		return nil
	}
	return &model.Progress{Percent: latest.Percent, Message: o.printable(latest.Message)}
}

func (o *output) describe(now time.Time) model.Activity {
	a := &o.activity
	a.mu.Lock()
	period := max(now.Sub(a.older.at), time.Second)
	found := model.Activity{
		Printed: a.printed, Silent: model.Duration(a.silenceLocked(now).Truncate(time.Millisecond)),
		Rate: int64(float64(a.printed-a.older.printed) / period.Seconds()),
	}
	if a.dropped {
		found.DroppedAt = o.limit
	}
	line := lastLine(a.tail)
	a.mu.Unlock()
	found.LastLine, found.Progress = o.printable(line), o.progress()
	return found
}

// textLines returns the lines of a tail that are neither blank nor progress reports, without terminal sequences.
func textLines(tail []byte) [][]byte {
	lines := bytes.FieldsFunc(terminalSequence.ReplaceAll(tail, nil), func(r rune) bool { return r == '\n' || r == '\r' })
	return slices.DeleteFunc(lines, func(line []byte) bool { return parseProgress(line) != nil || len(bytes.TrimSpace(line)) == 0 })
}

// lastLine returns the last line of tail that is neither blank nor a progress report, or "".
func lastLine(tail []byte) string {
	lines := textLines(tail)
	if len(lines) == 0 {
		return ""
	}
	return string(lines[len(lines)-1])
}

// terminalSequence matches the escape sequences that set colors and move the cursor.
var terminalSequence = regexp.MustCompile(`\x1b\[[0-?]*[ -/]*[@-~]`)

// printable prepares a masked line for display. It masks the line again, because removing a terminal escape sequence
// may join the two parts of a secret.
func (o *output) printable(line string) string {
	line = terminalSequence.ReplaceAllString(line, "")
	if o.masking != nil {
		line = o.masking.set.Text(line)
	}
	return model.ActivityText(line)
}

// runningOutput returns the attempt's output and whether it has reached its idle timeout. out is nil unless it is running.
func (a *attempt) runningOutput() (out *output, idle bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.state != Running {
		return nil, false
	}
	return a.out, a.idle.reached
}

// Activity implements Processes.
func (m *Manager) Activity(_ context.Context, id string) (model.Activity, error) {
	m.mu.Lock()
	a := m.attempts[id]
	m.mu.Unlock()
	if a != nil {
		names := a.unkillableNames()
		if out, _ := a.runningOutput(); out != nil {
			found := out.describe(time.Now())
			found.Unkillable = out.printable(names)
			return found, nil
		}
		if names != "" { // an attempt that was started by the previous Manager
			return model.Activity{Unkillable: model.ActivityText(names)}, nil
		}
	}
	return model.Activity{}, fmt.Errorf("attempt %s is not running: %w", id, ErrUnknown)
}

// Updates implements Processes.
func (m *Manager) Updates(context.Context) ([]Update, error) {
	var updates []Update
	for _, a := range m.all() {
		out, idle := a.runningOutput()
		if out == nil {
			continue
		}
		if progress := out.progress(); progress != nil || idle {
			if updates = append(updates, Update{ID: a.id, Progress: progress, Idle: idle}); len(updates) == MaxUpdates {
				break
			}
		}
	}
	return updates, nil
}
