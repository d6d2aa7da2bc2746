package model

import "fmt"

// Outcomes of an attempt. Each also has a row in the table below.
const (
	AttemptSucceeded   = "succeeded"
	AttemptFailed      = "failed"
	AttemptTimeout     = "timeout"
	AttemptCancelled   = "cancelled"
	AttemptStartFailed = "start_failed"
	AttemptKilled      = "killed"
	AttemptLost        = "lost"
	AttemptNever       = "not_started"
	// AttemptNotYet and AttemptSkipped replace AttemptFailed for the codes in a task's poll and exit_codes blocks.
	AttemptNotYet  = "not_yet"
	AttemptSkipped = "skipped"
)

// attemptOutcome has the properties of an outcome.
type attemptOutcome struct {
	name string
	// failure: people are to see that something went wrong.
	failure bool
	// own: what was to run is why, and not its node or a person. Attempt.Failure describes it.
	own bool
}

// To add an outcome, add a row, list it in transport/httpapi/enums.go, and map a failure to its cause in fsm/run_cause.go.
// Apply stores the message of [Attempt.Failure], so a new message needs a [Feature]. The web UI needs a color in
// components/states.ts and a translation in transport/api/glossary/zh.json.
var attemptOutcomes = [...]attemptOutcome{
	{name: AttemptSucceeded},
	{name: AttemptFailed, failure: true, own: true},
	{name: AttemptTimeout, failure: true, own: true},
	{name: AttemptStartFailed, failure: true, own: true},
	{name: AttemptCancelled},
	{name: AttemptKilled, failure: true},
	{name: AttemptLost, failure: true},
	{name: AttemptNever},
	{name: AttemptNotYet},
	{name: AttemptSkipped},
}

func attemptOutcomeOf(name string) attemptOutcome {
	for i := range attemptOutcomes {
		if attemptOutcomes[i].name == name {
			return attemptOutcomes[i]
		}
	}
	return attemptOutcome{name: name}
}

// IsFailure reports whether the outcome counts as a failure of the attempt.
func IsFailure(outcome string) bool { return attemptOutcomeOf(outcome).failure }

// WhyEnded returns a short explanation of why an attempt did not succeed, or "" if that is unknown.
func (a *Attempt) WhyEnded() string {
	if attemptOutcomeOf(a.Outcome).own {
		return a.Failure()
	}
	return a.Error
}

// ExitResult describes how an attempt ended.
//
// Reports, attempts and events embed it, and the node converts its own type with the same fields, so a new field must
// be added to both types. Its codec name must be unused in all three embedding types. For that reason Error, which has
// two different names in the log, is declared beside it.
type ExitResult struct {
	// Outcome is the way in which the attempt ended: succeeded, failed, timeout, cancelled, start_failed, killed, lost,
	// not_started, not_yet or skipped. It is omitted until the attempt has ended.
	Outcome string `codec:"o,omitempty" json:"outcome,omitempty"`
	// ExitCode is the exit code of the program, or -1 if the program did not exit by itself. It has no meaning until the
	// attempt has ended.
	ExitCode int `codec:"x,omitempty" json:"exit_code"`
	// Signal is the signal that ended the main process, such as "SIGKILL".
	Signal string `codec:"g,omitempty" json:"signal,omitempty"`
	// OOM is true if the kernel killed a process of the attempt because it ran out of memory.
	OOM bool `codec:"om,omitempty" json:"oom,omitempty"`
	// BodyMismatch is true if a response had an expected status, but did not match expected_body. It is recorded only
	// for tasks with poll or exit_codes.
	BodyMismatch bool `codec:"bm,omitempty" json:"body_mismatch,omitempty"`
	// OutputError explains why the output could not be stored on the node.
	OutputError string `codec:"oe,omitempty" json:"output_error,omitempty"`
	// Note holds further information about the attempt, such as processes or files that it left behind.
	Note string `codec:"nt,omitempty" json:"note,omitempty"`
	// HTTPStatus is the status of an unexpected response. It is recorded only for tasks with poll or exit_codes.
	HTTPStatus int `codec:"hs,omitempty" json:"http_status,omitempty"`
	// IdleTimeout is the period without output after which the attempt was stopped. It is set only if that caused the
	// outcome timeout.
	IdleTimeout Duration `codec:"idt,omitempty" json:"idle_timeout,omitempty"`
}

// Code returns the HTTP status or the exit code of an attempt that has failed by itself, and 0 for any other attempt.
func (r *ExitResult) Code() int {
	switch {
	case r.Outcome != AttemptFailed || r.OOM:
		return 0
	case r.HTTPStatus != 0:
		return r.HTTPStatus
	}
	return max(r.ExitCode, 0)
}

// Failure returns a short explanation of why an attempt failed.
func (a *Attempt) Failure() string {
	switch {
	case a.Outcome == AttemptTimeout && a.IdleTimeout > 0:
		return "stopped because it printed nothing for " + a.IdleTimeout.String() + " (idle_timeout)"
	case a.Outcome == AttemptTimeout:
		return "timed out"
	case a.Outcome == AttemptStartFailed:
		return "could not be started: " + a.Error
	case a.OOM && a.Error != "":
		return a.Error
	case a.Signal != "":
		return "killed by " + a.Signal
	case a.ExitCode <= 0 && a.Error != "": // a call has no exit code
		return a.Error
	}
	return fmt.Sprintf("exit code %d", a.ExitCode)
}

// Exit codes with which a shell reports that it could not run a program.
const (
	ExitNotExecutable = 126
	ExitNotFound      = 127
)
