package proc

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
)

// These are the defaults and limits of StartRequest and Options.
const (
	DefaultGrace       = 10 * time.Second
	DefaultStopAfter   = 30 * time.Second
	DefaultOutputLimit = 10 << 20
	// MinOutputLimit is the lowest output limit. Smaller limits are raised to it.
	MinOutputLimit = 4 << 10
	// TailBytes is the maximum size of Result.Tail.
	TailBytes = 4 << 10
)

// Marker is the environment variable that identifies the processes of an attempt. Its value is the Manager's random
// prefix followed by the attempt's ID, so that two agents on one host never confuse their processes.
const Marker = "ROTA_MARK"

// Processes starts, kills and lists attempts. All arguments and results are plain data, so that the calls can be sent over a
// socket. All methods may be called concurrently. Notifications of results are only hints; List is authoritative.
type Processes interface {
	// Start starts an attempt and returns once its exec has succeeded or failed. A nil error means that a Result will
	// follow, which may be start_failed. A refusal means that nothing was started and no Result will follow.
	Start(ctx context.Context, req StartRequest) error
	// Kill begins to terminate all processes of an attempt, and does not wait for them. The outcome is Cancelled for
	// ReasonCancelled, Timeout for ReasonTimeout and ReasonIdle, and Killed for any other reason. Only the first reason
	// counts. Killing an ended attempt has no effect. Kill returns ErrUnknown for an unknown ID.
	Kill(ctx context.Context, id, reason string) error
	// Contact records that the leader confirmed this node's attempts at the time base, in Mono nanoseconds. It never moves
	// the contact time back. An attempt that has already been out of contact for too long is still killed.
	Contact(ctx context.Context, base int64) error
	// Tombstone records that the attempt will never be started here, so that any later Start fails with ErrRepeated. List
	// returns the note, also to a later agent. Tombstone fails with ErrRepeated, ErrJournal, ErrInvalid or ErrClosed.
	Tombstone(ctx context.Context, id string, note []byte) error
	// List returns all live, ended and tombstoned attempts that have not been forgotten, ordered by ID.
	List(ctx context.Context) ([]Status, error)
	// Forget deletes ended and tombstoned attempts. It ignores unknown IDs, so a call can be repeated. It returns
	// ErrAlive if an attempt is live, but still deletes the others.
	Forget(ctx context.Context, ids ...string) error
	// Activity describes the recent output of a running attempt, or returns ErrUnknown. It never blocks on a disk.
	Activity(ctx context.Context, id string) (model.Activity, error)
	// Updates lists the running attempts that have reported progress or have raised an idle alert. If there are more than
	// MaxUpdates, each call returns an arbitrary subset. It never blocks on a disk.
	Updates(ctx context.Context) ([]Update, error)
}

// StartRequest describes an attempt to start. In JSON, durations are nanoseconds, and points in time are Mono nanoseconds.
type StartRequest struct {
	// ID identifies the attempt. It must differ from the IDs of all attempts that have not been forgotten.
	ID string `json:"id"`
	// Argv is the program and its arguments, without a shell. A program without
	// a slash is looked up in the PATH of Env; a relative path is relative to
	// Dir.
	Argv []string `json:"argv"`
	// Env is the complete environment, as KEY=value strings. Marker is added to it.
	Env []string `json:"env,omitempty"`
	// Dir is the working directory; empty means "/".
	Dir string `json:"dir,omitempty"`
	// OptionalDir makes the program of a service account start in an empty directory if Dir does not exist.
	OptionalDir bool `json:"optional_dir,omitempty"`
	// User is the name or uid to run as, optionally followed by ":gid". Empty means this process's user; any other user
	// requires root. The user's HOME, LOGNAME, SHELL and USER replace those in Env. An unknown user is a start failure.
	User string `json:"user,omitempty"`
	// KeepEnv names the variables in Env that keep their values even if User is set.
	KeepEnv []string `json:"keep_env,omitempty"`
	// Umask is the file mode creation mask; nil means this process's own.
	Umask *int `json:"umask,omitempty"`
	// Isolation is IsolationPidns, or empty for none. The start fails if the host cannot isolate; see Manager.Isolation.
	Isolation string `json:"isolation,omitempty"`
	// NoNewPrivs prevents the attempt from gaining privileges through an exec, so programs such as sudo do not work.
	NoNewPrivs bool `json:"no_new_privs,omitempty"`
	// PrivateTmp gives the attempt its own empty /tmp and /var/tmp in memory, which the kernel frees when its last
	// process exits. It requires root or Isolation; otherwise the start fails.
	PrivateTmp bool `json:"private_tmp,omitempty"`
	// Container, if set, is the container to run. Argv, Env and User then apply to podman. The start fails on a host
	// without cgroups.
	Container *podman.Container `json:"container,omitempty"`
	// CPU, Memory and Pids are hard limits for all processes of the attempt together, and 0 means no limit. CPU is in
	// cores, such as 0.5. Memory is in bytes, and cannot be exceeded by swapping. Pids counts processes and threads.
	// The start fails if this host cannot enforce a limit; see Capabilities.
	CPU    float64 `json:"cpu,omitempty"`
	Memory int64   `json:"memory,omitempty"`
	Pids   int64   `json:"pids,omitempty"`
	// Timeout is how long the attempt may run, or 0 for no limit. Time during a suspend does not count.
	Timeout time.Duration `json:"timeout,omitempty"`
	// IdleTimeout ends an attempt that has printed nothing for that long; 0 means never. With IdleAlert, the attempt
	// continues and is listed by [Processes.Updates] instead.
	IdleTimeout time.Duration `json:"idle_timeout,omitempty"`
	IdleAlert   bool          `json:"idle_alert,omitempty"`
	// Grace is the time between SIGTERM and SIGKILL; 0 means DefaultGrace.
	Grace time.Duration `json:"grace,omitempty"`
	// Expiry is the time from which the start is refused; 0 means none.
	Expiry int64 `json:"expiry,omitempty"`
	// ContactBase is the time of the last contact with the leader before the start was decided. Start records it as
	// Contact does. If it is 0, the attempt is never killed for lack of contact.
	ContactBase int64 `json:"contact_base,omitempty"`
	// StopAfter is how long the attempt continues, at least, after the last contact with the leader; 0 means Options.StopAfter.
	StopAfter time.Duration `json:"stop_after,omitempty"`
	// StopAfterUpper, if it exceeds StopAfter, gives older attempts more time. After the last contact with the leader, an
	// attempt may continue for as long as it had already run, but for at most StopAfterUpper.
	StopAfterUpper time.Duration `json:"stop_after_upper,omitempty"`
	// OutputDir is the absolute path of this attempt's own output directory, which is created at the first write. If it
	// is empty, only the tail is kept.
	OutputDir string `json:"output_dir,omitempty"`
	// PackOutput keeps short output in one file beside OutputDir, which then is not created; see [PackSuffix].
	PackOutput bool `json:"pack_output,omitempty"`
	// OutputLimit is the maximum number of stored bytes for both streams together; 0 means DefaultOutputLimit.
	OutputLimit int64 `json:"output_limit,omitempty"`
	// Secrets are masked in the output before it is stored, and in the Result.
	Secrets []string `json:"secrets,omitempty"`
	// KeepExact is how many bytes at the end of the standard output must remain available unmasked; see [Exact].
	KeepExact int `json:"keep_exact,omitempty"`
	// ExactKey is the AES key that encrypts the unmasked output kept for KeepExact. If it is nil, that output is not encrypted.
	ExactKey []byte `json:"exact_key,omitempty"`
	// Sensitive replaces all output with a notice. KeepExact still applies.
	Sensitive bool `json:"sensitive,omitempty"`
}

// These are the reasons for which an attempt is killed. A caller of Kill may also use other reasons.
const (
	ReasonCancelled = "cancelled" // a cancellation was requested
	ReasonTimeout   = "timeout"   // StartRequest.Timeout has passed
	ReasonIdle      = "idle"      // StartRequest.IdleTimeout has passed without output
	ReasonLost      = "lost"      // the Raft log no longer assigns this attempt to the node
	ReasonFenced    = "fenced"    // the leader has been out of contact for too long
	ReasonExpired   = "expired"   // the exec was confirmed after StartRequest.Expiry
	ReasonClosed    = "closed"    // the Manager was closed
	ReasonRestarted = "restarted" // the process that ran the attempt's Manager died
)

// Result is how an attempt ended.
type Result struct {
	ID string `json:"id"`
	model.ExitResult
	// Reason is why the Manager killed the attempt, or empty if the attempt ended by itself.
	Reason string `json:"reason,omitempty"`
	// Error says why a start failed, which limit ended the attempt, or what else
	// went wrong.
	Error string `json:"error,omitempty"`
	// StartFailure classifies a failed start. It is empty in the results of a 0.5.0 supervisor.
	StartFailure string `json:"start_failure,omitempty"`
	// StartedAt and EndedAt are wall-clock times in Unix nanoseconds. StartedAt is 0 if no program was executed.
	StartedAt int64 `json:"started_at,omitempty"`
	EndedAt   int64 `json:"ended_at"`
	// StartedMono and EndedMono are the same times as Mono nanoseconds.
	StartedMono int64 `json:"started_mono,omitempty"`
	EndedMono   int64 `json:"ended_mono"`
	// Tail is the end of the output, both streams in the order of arrival.
	Tail []byte `json:"tail,omitempty"`
	// ErrorTail is the end of the standard error of an attempt that did not succeed.
	ErrorTail []byte `json:"error_tail,omitempty"`
	// OutputBytes is the total size of the output after masking, including bytes that were not stored.
	OutputBytes int64 `json:"output_bytes,omitempty"`
	// Truncated means that part of the output is missing from OutputDir.
	Truncated bool `json:"truncated,omitempty"`
	// CPUTime covers the main process and all descendants that were waited for. PeakMemory is the largest resident size
	// of any of them, in bytes. It may overstate a small program, because the kernel counts the memory inherited at the fork.
	CPUTime    time.Duration `json:"cpu_time,omitempty"`
	PeakMemory int64         `json:"peak_memory,omitempty"`
}

// State is the stage that an attempt has reached. The package documentation shows the transitions.
type State string

const (
	Starting   State = "starting" // the program may or may not have started
	Running    State = "running"
	Ended      State = "ended"
	Tombstoned State = "declined"
)

// Status describes one attempt in the result of List.
type Status struct {
	ID    string `json:"id"`
	State State  `json:"state"`
	// PID is the process ID, and also the session ID, of the running main process, or of an isolated attempt's init process.
	PID         int    `json:"pid,omitempty"`
	StartedAt   int64  `json:"started_at,omitempty"`
	StartedMono int64  `json:"started_mono,omitempty"`
	OutputDir   string `json:"output_dir,omitempty"`
	// OutputError is the reason why part of a running attempt's output could not be stored, if any.
	OutputError string `json:"output_error,omitempty"`
	// Note is the note that was passed to Tombstone.
	Note []byte `json:"note,omitempty"`
	// Result is set once the attempt has ended. Do not change it.
	Result *Result `json:"result,omitempty"`
}

// hasInit reports whether the program is started through a helper: an init process or a container monitor.
func (r *StartRequest) hasInit() bool { return r.Isolation != "" || r.Container != nil }

// maxIDBytes limits the length of an attempt's ID, and thereby the length of the Marker value.
const maxIDBytes = 256

func checkID(id string) error {
	if id == "" || len(id) > maxIDBytes {
		return fmt.Errorf("%w: id must have 1 to %d bytes, got %d", ErrInvalid, maxIDBytes, len(id))
	}
	for i := range len(id) {
		if id[i] < ' ' {
			return fmt.Errorf("%w: id %q contains a control character", ErrInvalid, id)
		}
	}
	return nil
}

// withDefaults validates the request and returns a copy with the defaults filled in.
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
		return r, fmt.Errorf("%w: attempt %s: umask must be between 0 and 0777, got %#o", ErrInvalid, r.ID, *r.Umask)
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
