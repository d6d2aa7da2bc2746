package proc

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
)

// Defaults of a StartRequest and of Options.
const (
	DefaultGrace       = 10 * time.Second
	DefaultStopAfter   = 30 * time.Second
	DefaultOutputLimit = 10 << 20
	// MinOutputLimit is what a smaller limit is raised to.
	MinOutputLimit = 4 << 10
	// TailBytes is the most that Result.Tail holds.
	TailBytes = 4 << 10
)

// Marker is the environment variable that every process of an attempt carries.
// Its value is the attempt's ID behind a random part of the Manager's, so that
// two agents on one host never take each other's processes for their own.
const Marker = "ROTA_MARK"

// Processes starts, kills and lists attempts. Everything in it is plain data,
// so that an implementation may sit at the other end of a socket. All methods
// may be called concurrently. Events are hints; List is the truth.
type Processes interface {
	// Start starts an attempt and returns once its exec is confirmed or has
	// failed. A nil error means that a Result follows, start_failed included.
	// A refusal means that nothing was started and nothing follows.
	Start(ctx context.Context, req StartRequest) error
	// Kill begins to end an attempt and everything it started, and does not
	// wait for it. ReasonCancelled makes the outcome Cancelled, ReasonTimeout
	// makes it Timeout, any other reason makes it Killed. The first reason
	// stays. Killing what has ended does nothing. Errors: ErrUnknown.
	Kill(ctx context.Context, id, reason string) error
	// Contact reports that the attempts' orders were confirmed at base (Mono,
	// ns). It never moves contact back, and saves nothing whose contact lapsed
	// before the call.
	Contact(ctx context.Context, base int64) error
	// Tombstone records that the attempt will never be started here, with a note
	// for the next agent that lists it, and makes every later Start of it a
	// repeat. Errors: ErrRepeated, ErrJournal, ErrInvalid, ErrClosed.
	Tombstone(ctx context.Context, id string, note []byte) error
	// List returns what is live, ended or tombstoned and not forgotten, ordered
	// by ID.
	List(ctx context.Context) ([]Status, error)
	// Forget drops attempts that have ended or were tombstoned. Unknown IDs are
	// no error, so that it can be repeated; live ones are ErrAlive, and the
	// others of the call are dropped all the same.
	Forget(ctx context.Context, ids ...string) error
	// Activity returns what a running attempt prints. It does not wait for a disk. Errors: ErrUnknown.
	Activity(ctx context.Context, id string) (model.Activity, error)
	// Updates lists the running attempts that have reported progress or have reached their IdleAlert. If there are
	// more than MaxUpdates, each call returns an arbitrary part. It does not wait for a disk.
	Updates(ctx context.Context) ([]Update, error)
}

// StartRequest says what to start. Durations are nanoseconds in JSON; points in
// time are Mono nanoseconds.
type StartRequest struct {
	// ID names the attempt; it must be unique among everything not forgotten.
	ID string `json:"id"`
	// Argv is the program and its arguments, without a shell. A program without
	// a slash is looked up in the PATH of Env; a relative path is relative to
	// Dir.
	Argv []string `json:"argv"`
	// Env is the complete environment, K=V; the marker is added to it.
	Env []string `json:"env,omitempty"`
	// Dir is the working directory; empty means "/".
	Dir string `json:"dir,omitempty"`
	// OptionalDir makes the program of a service account start in an empty directory if Dir does not exist.
	OptionalDir bool `json:"optional_dir,omitempty"`
	// User is as whom to run: a name or a uid, with ":gid" behind it to choose
	// another group; empty means as this process does. HOME, LOGNAME, SHELL and
	// USER of Env are replaced by the user's own. Needs root. A user that is
	// not there is a start failure.
	User string `json:"user,omitempty"`
	// KeepEnv names the variables of Env that are not replaced by those of User.
	KeepEnv []string `json:"keep_env,omitempty"`
	// Umask is the file mode creation mask; nil means this process's own.
	Umask *int `json:"umask,omitempty"`
	// Isolation is IsolationPidns, or empty for none. What cannot be isolated
	// here (see Manager.Isolation) is a start failure.
	Isolation string `json:"isolation,omitempty"`
	// NoNewPrivs: no exec gives the attempt rights that it does not have, so that programs
	// such as sudo do nothing.
	NoNewPrivs bool `json:"no_new_privs,omitempty"`
	// PrivateTmp: the attempt has an empty /tmp and /var/tmp of its own, in memory, which
	// the kernel drops with its last process. Without root it takes isolation; what is
	// not to be had is a start failure.
	PrivateTmp bool `json:"private_tmp,omitempty"`
	// Container, if set, is what to run. Argv, Env and User are then podman's. A host without control groups
	// makes it a start failure.
	Container *podman.Container `json:"container,omitempty"`
	// CPU is a hard limit in cores for everything of the attempt together: 0.5
	// is half of one. Memory is in bytes, and cannot be exceeded by swapping.
	// Pids is how many processes and threads there may be at a time. 0 means no
	// limit. A limit that this host cannot keep (see Capabilities) is a start
	// failure.
	CPU    float64 `json:"cpu,omitempty"`
	Memory int64   `json:"memory,omitempty"`
	Pids   int64   `json:"pids,omitempty"`
	// Timeout ends the attempt; 0 means none. Time in suspend does not count.
	Timeout time.Duration `json:"timeout,omitempty"`
	// IdleTimeout ends an attempt that has printed nothing for that long; 0 means never. With IdleAlert, the attempt
	// continues and is listed by [Processes.Updates] instead.
	IdleTimeout time.Duration `json:"idle_timeout,omitempty"`
	IdleAlert   bool          `json:"idle_alert,omitempty"`
	// Grace is what lies between SIGTERM and SIGKILL; 0 means DefaultGrace.
	Grace time.Duration `json:"grace,omitempty"`
	// Expiry is the time from which the start is refused; 0 means none.
	Expiry int64 `json:"expiry,omitempty"`
	// ContactBase is the contact under which the start was decided, and counts
	// as a renewal. 0 means that no lapse of contact ends this attempt.
	ContactBase int64 `json:"contact_base,omitempty"`
	// StopAfter is the least time for which the attempt continues after the last contact; 0 means Options.StopAfter.
	StopAfter time.Duration `json:"stop_after,omitempty"`
	// StopAfterUpper, if it is above StopAfter, lets that time grow with the attempt's age at the last contact, up to
	// this bound.
	StopAfterUpper time.Duration `json:"stop_after_upper,omitempty"`
	// OutputDir holds the output, one absolute path for each attempt, created
	// with the first byte. Empty means that only the tail is kept.
	OutputDir string `json:"output_dir,omitempty"`
	// PackOutput keeps short output in one file beside OutputDir, which then is not created; see [PackSuffix].
	PackOutput bool `json:"pack_output,omitempty"`
	// OutputLimit is the most bytes OutputDir holds, both streams together; 0
	// means DefaultOutputLimit.
	OutputLimit int64 `json:"output_limit,omitempty"`
	// Secrets are masked in the output before it is stored, and in the Result.
	Secrets []string `json:"secrets,omitempty"`
	// KeepExact is how many bytes at the end of the standard output must remain available unmasked; see [Exact].
	KeepExact int `json:"keep_exact,omitempty"`
	// ExactKey is the AES key with which those bytes are stored. Without it, they are stored unencrypted.
	ExactKey []byte `json:"exact_key,omitempty"`
	// Sensitive replaces all output with a notice. KeepExact still applies.
	Sensitive bool `json:"sensitive,omitempty"`
}

// Reasons for which an attempt is ended; a caller of Kill may use its own.
const (
	ReasonCancelled = "cancelled" // by a request
	ReasonTimeout   = "timeout"   // StartRequest.Timeout
	ReasonIdle      = "idle"      // StartRequest.IdleTimeout
	ReasonLost      = "lost"      // the log no longer holds this attempt
	ReasonFenced    = "fenced"    // contact lapsed
	ReasonExpired   = "expired"   // its exec was confirmed after the expiry
	ReasonClosed    = "closed"    // the Manager was closed
	ReasonRestarted = "restarted" // the process that held it died
)

// Result is how an attempt ended.
type Result struct {
	ID string `json:"id"`
	model.ExitResult
	// Reason says why we ended it; empty when we did not.
	Reason string `json:"reason,omitempty"`
	// Error says why a start failed, which limit ended the attempt, or what else
	// went wrong.
	Error string `json:"error,omitempty"`
	// StartFailure classifies a failed start. It is empty in the results of a 0.5.0 supervisor.
	StartFailure string `json:"start_failure,omitempty"`
	// StartedAt and EndedAt are Unix nanoseconds of the wall clock. StartedAt
	// is 0 where nothing was executed.
	StartedAt int64 `json:"started_at,omitempty"`
	EndedAt   int64 `json:"ended_at"`
	// StartedMono and EndedMono are the same times as Mono nanoseconds.
	StartedMono int64 `json:"started_mono,omitempty"`
	EndedMono   int64 `json:"ended_mono"`
	// Tail is the end of the output, both streams in the order of arrival.
	Tail []byte `json:"tail,omitempty"`
	// ErrorTail is the end of the standard error of an attempt that did not succeed.
	ErrorTail []byte `json:"error_tail,omitempty"`
	// OutputBytes is the size of the whole output after masking, kept or not.
	OutputBytes int64 `json:"output_bytes,omitempty"`
	// Truncated means that OutputDir does not hold all of it.
	Truncated bool `json:"truncated,omitempty"`
	// CPUTime is that of the main process and of all that was waited for below it. PeakMemory is the most bytes that
	// one of them had resident; the kernel counts what the supervisor had at the fork as well.
	CPUTime    time.Duration `json:"cpu_time,omitempty"`
	PeakMemory int64         `json:"peak_memory,omitempty"`
}

// State is where an attempt stands.
type State string

// The states.
const (
	Starting   State = "starting" // may have started
	Running    State = "running"
	Ended      State = "ended"
	Tombstoned State = "declined"
)

// Status is one line of a list.
type Status struct {
	ID    string `json:"id"`
	State State  `json:"state"`
	// PID is the main process while it runs, and its session; that of the init
	// if the attempt is isolated.
	PID         int    `json:"pid,omitempty"`
	StartedAt   int64  `json:"started_at,omitempty"`
	StartedMono int64  `json:"started_mono,omitempty"`
	OutputDir   string `json:"output_dir,omitempty"`
	// OutputError says why output of an attempt that runs is missing so far.
	OutputError string `json:"output_error,omitempty"`
	// Note is what Tombstone was given.
	Note []byte `json:"note,omitempty"`
	// Result is set once the attempt has ended. Do not change it.
	Result *Result `json:"result,omitempty"`
}

// hasInit reports whether this executable is forked for the request, as an init or a monitor.
func (r *StartRequest) hasInit() bool { return r.Isolation != "" || r.Container != nil }

// maxIDBytes bounds the marker, and with it what is read of an environment.
const maxIDBytes = 256

func checkID(id string) error {
	if id == "" || len(id) > maxIDBytes {
		return fmt.Errorf("%w: id must have 1 to %d bytes, got %d", ErrInvalid, maxIDBytes, len(id))
	}
	for i := range len(id) {
		if id[i] < ' ' {
			return fmt.Errorf("%w: id %q holds a control character", ErrInvalid, id)
		}
	}
	return nil
}

// withDefaults returns the request as it will be carried out.
func (r StartRequest) withDefaults() (StartRequest, error) {
	if err := checkID(r.ID); err != nil {
		return r, err
	}
	switch {
	case len(r.Argv) == 0 || r.Argv[0] == "":
		return r, fmt.Errorf("%w: attempt %s: argv is empty", ErrInvalid, r.ID)
	case min(r.Timeout, r.IdleTimeout, r.Grace, r.StopAfter, r.StopAfterUpper) < 0 || r.OutputLimit < 0:
		return r, fmt.Errorf("%w: attempt %s: timeouts, grace, stop_after and output limit must not be negative", ErrInvalid, r.ID)
	case r.Isolation != "" && r.Isolation != IsolationPidns:
		return r, fmt.Errorf("%w: attempt %s: isolation %q is not known", ErrInvalid, r.ID, r.Isolation)
	case r.Container != nil && (r.Isolation != "" || r.PrivateTmp):
		return r, fmt.Errorf("%w: attempt %s: a container cannot have isolation or a private /tmp", ErrInvalid, r.ID)
	case r.OutputDir != "" && !filepath.IsAbs(r.OutputDir):
		return r, fmt.Errorf("%w: attempt %s: output directory %q must be absolute", ErrInvalid, r.ID, r.OutputDir)
	}
	if err := r.limits().Check(); err != nil {
		return r, fmt.Errorf("%w: attempt %s: %w", ErrInvalid, r.ID, err)
	}
	if r.Umask != nil && (*r.Umask < 0 || *r.Umask > 0o777) {
		return r, fmt.Errorf("%w: attempt %s: umask must lie between 0 and 0777, got %#o", ErrInvalid, r.ID, *r.Umask)
	}
	if r.Dir == "" {
		r.Dir = "/"
	}
	if r.Grace == 0 {
		r.Grace = DefaultGrace
	}
	if r.OutputLimit == 0 {
		r.OutputLimit = DefaultOutputLimit
	}
	r.OutputLimit = max(r.OutputLimit, MinOutputLimit)
	return r, nil
}
