// Package errorline chooses the line that explains why an attempt failed. Everything that shows a cause uses this
// choice. The rules change between releases, so Apply must not call them.
package errorline

import (
	"bytes"
	"cmp"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Output holds the captured output of an attempt.
type Output struct {
	// Tail is the end of both streams, in the order of arrival. ErrorTail is the end of standard error, if it is known.
	Tail, ErrorTail []byte
	// Read, if it is set, returns the last n bytes of standard error or of standard output, or nil if it cannot. It is
	// called only if a stack trace or a message may have begun before a tail.
	Read func(stderr bool, n int) []byte

	// gap replaces a terminal sequence within a line.
	gap string
}

// Read is asked for firstRead bytes, and then for readGrowth times as many, up to maxRead.
const (
	firstRead  = 64 << 10
	readGrowth = 8
	maxRead    = 4 << 20
)

// Choose returns the line that explains a result, or "" if the output adds nothing to the result.
//
// The caller must mask secrets in the line again, because removing a terminal sequence may join two parts of a secret.
// The line has up to [model.MaxTail] bytes, so that it can be masked before it is shortened.
func Choose(r model.ExitResult, o Output) string {
	if r.Outcome == model.AttemptSucceeded || r.OOM && signalOf(r.ExitCode) == "" {
		return ""
	}
	return model.ClipWhole(explain(r, o.find(r.ExitCode)), model.MaxTail)
}

// Of returns the line of a stored attempt. If none was stored, as by older versions, it chooses one from the tail.
func Of(a *model.Attempt) string {
	refused := a.ExitCode == 0 && a.Error != "" // the program has succeeded, but rota could not use its output
	if a.ErrorLine != "" || a.Outcome == "" || refused {
		return a.ErrorLine
	}
	// The secrets are not known here, so the parts of a line must not be joined.
	return model.ActivityText(Choose(a.ExitResult, Output{Tail: a.Tail, gap: " "}))
}

// Join appends a line to the reason of a failure, such as "exit code 1", without repeating what the reason says.
func Join(reason, line string) string {
	if signal, message, found := strings.Cut(line, ": "); found && strings.HasPrefix(signal, killedBy) && strings.Contains(reason, signal) {
		line = message
	}
	switch {
	case reason == "":
		return line
	case line == "" || strings.HasSuffix(reason, ": "+line):
		return reason
	}
	return reason + ": " + line
}

// find searches both streams for the cause. It prefers standard error, because many programs flush their standard output
// after they have printed the error.
func (o Output) find(exitCode int) finding {
	errs, both := o.widen(scan(o.ErrorTail, o.gap, exitCode), true, exitCode), scan(o.Tail, o.gap, exitCode)
	switch {
	case errs.rank == traceRank && both.rank == errorRank && !both.nearTrace() && !bytes.Contains(o.ErrorTail, []byte(both.line)):
		errs.line, errs.rank = both.line, both.rank // the trace was handled, and the error is on standard output
	case errs.rank >= plainRank:
	default:
		both = o.widen(both, false, exitCode)
		both.stop = cmp.Or(errs.stop, both.stop)
		if both.stop != nil && both.rank == plainRank { // ordinary standard output does not explain a failed command
			both.rank = weakRank
		}
		if both.rank >= plainRank || errs.rank == noRank {
			return both
		}
	}
	return errs
}

// widen reads more of a stream for as long as the beginning of its last trace or message is missing.
func (o Output) widen(f finding, stderr bool, exitCode int) finding {
	for n := firstRead; f.cut && o.Read != nil && n <= maxRead; n *= readGrowth {
		text := o.Read(stderr, n)
		if len(text) < model.MaxTail {
			break
		}
		f = scan(text, o.gap, exitCode)
		f.cut = f.cut && len(text) == n && f.nearTrace()
	}
	return f
}

// explain words what the output and the result say together.
func explain(r model.ExitResult, f finding) string {
	switch r.Outcome {
	case model.AttemptTimeout, model.AttemptCancelled, model.AttemptKilled, model.AttemptLost:
		if f.rank < errorRank { // the program was interrupted, so its last line is no cause
			return ""
		}
		return f.line
	}
	if r.Signal != "" {
		if message := f.crashOf(r.Signal); message != "" {
			return killedBy + r.Signal + ": " + message
		}
		return "" // the result names the signal
	}
	status, where, detail := r.ExitCode, "", ""
	if f.stop != nil {
		status, where, detail = f.stop.status, f.stop.line+": ", f.stop.detail
	}
	switch signal := signalOf(status); {
	case signal != "" && !(signal == "SIGHUP" && f.usage): // git exits with 129 after a usage message
		return where + Join(killedBy+signal, cmp.Or(f.crashOf(signal), detail))
	case f.stop != nil && (f.rank < plainRank || ownFinding().MatchString(detail)):
		return f.stop.text
	}
	if unset := unsetVariable().FindStringSubmatch(f.line); unset != nil {
		return where + f.line + "; write ${" + unset[1] + ":-} if it may be unset"
	}
	return where + f.line
}
