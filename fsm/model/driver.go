package model

import (
	"cmp"
	"slices"
)

// Names of the drivers.
const (
	DriverExec   = "exec"
	DriverShell  = "shell"
	DriverNoop   = "noop"
	DriverHTTP   = "http"
	DriverPodman = "podman"
	DriverXXLJob = "xxl-job"
	// These drivers wait for another run or for a person, and need no node.
	DriverJob      = "job"
	DriverWait     = "wait"
	DriverApproval = "approval"
	// DriverDocker is not a supported driver; see NoDocker.
	DriverDocker = "docker"
	// DefaultDriver is the driver of a task that names none.
	DefaultDriver = DriverExec
)

// Driver holds the capabilities of a task driver. Other code asks for these instead of comparing the names of drivers.
type Driver struct {
	Name string
	// Process is true if an attempt is a process, which has a command, a user, limits and output, and can be fenced.
	Process bool
	// Script is true if the command is source code instead of the path of a program, and takes no arguments.
	Script bool
	// Shell is true if a POSIX shell reads the script.
	Shell bool
	// Image is true if the process runs in a container, whose image can supply the command.
	Image bool
	// Request is true if an attempt sends the request in [Task.HTTP].
	Request bool
	// Handler is true if an attempt calls the code in [Task.Handler].
	Handler bool
	// Instant is true if an attempt succeeds as soon as it starts.
	Instant bool
	// Remote is true if an attempt takes effect on another machine, where rota cannot fence it.
	Remote bool
	// ServersOnly is set if attempts are placed on servers, including those that run no jobs, and never on workers.
	ServersOnly bool
	// NoOutput is true if other tasks cannot refer to the task's output.
	NoOutput bool
	// WaitsFor is the kind of [Wait] that an attempt consists of. It is empty for drivers that need a node.
	WaitsFor string
}

// drivers is the table of drivers. Their attributes are in taskAttributes.
//
// To add a driver, add a row, and a [Feature] with a row in specFeatures. Add its attributes to task.go. In addition:
//   - If only some nodes can run it, filter for them in scheduling/leader/placement/rules.go, and record it in needsOf.
//   - If it starts no process, start it in scheduling/executor/start.go, or make it a [Wait] if it needs no node.
//   - To offer it in the web UI's form, add it to spec.ts and Tasks.tsx in transport/httpapi/ui/src/pages/form.
var drivers = [...]Driver{
	{Name: DriverExec, Process: true},
	{Name: DriverShell, Process: true, Script: true, Shell: true},
	{Name: DriverPodman, Process: true, Image: true},
	{Name: DriverHTTP, Request: true, Remote: true},
	{Name: DriverXXLJob, Handler: true, Remote: true, ServersOnly: true},
	{Name: DriverNoop, Instant: true},
	{Name: DriverJob, WaitsFor: WaitChild},
	{Name: DriverWait, WaitsFor: WaitRun, NoOutput: true},
	{Name: DriverApproval, WaitsFor: WaitApproval, NoOutput: true},
}

// Drivers returns the names of all drivers.
func Drivers() []string {
	names := make([]string, len(drivers))
	for i := range drivers {
		names[i] = drivers[i].Name
	}
	return names
}

// DriverName returns the task's driver, which defaults to exec.
func (t *Task) DriverName() string { return cmp.Or(t.Driver, DefaultDriver) }

// DriverKind returns the properties of the task's driver. An unknown driver is assumed to run processes, because that
// requires the most rights.
func (t *Task) DriverKind() *Driver {
	name := t.DriverName()
	for i := range drivers {
		if drivers[i].Name == name {
			return &drivers[i]
		}
	}
	return &Driver{Name: name, Process: true}
}

// OnlyWaits reports whether the task's driver waits for another run or for a person instead of running on a node.
func (t *Task) OnlyWaits() bool { return t.DriverKind().WaitsFor != "" }

// CallsJob reports whether the task starts a run of another job and waits for it.
func (t *Task) CallsJob() bool { return t.DriverKind().WaitsFor == WaitChild }

// CallsPerShard reports whether each shard of the task starts its own run of another job.
func (t *Task) CallsPerShard() bool { return t.Shards != nil && t.CallsJob() }

// CallsPerNode reports whether the task starts a run of another job for each node, and binds that run to the node.
func (t *Task) CallsPerNode() bool { return t.CallsPerShard() && t.Shards.PerNode }

// AwaitsRun reports whether the task waits for a run that it does not start.
func (t *Task) AwaitsRun() bool { return t.DriverKind().WaitsFor == WaitRun }

// IsApproval reports whether the task waits for a person's decision. t may be nil.
func (t *Task) IsApproval() bool { return t != nil && t.DriverKind().WaitsFor == WaitApproval }

// Argv returns the task's command and its arguments. For a script, see [Task.Script].
func (t *Task) Argv() []string { return append([]string{t.Command}, t.Args...) }

// WithDrivers returns a copy of the spec in which every task names its driver. Only a spec in JSON can omit it.
func (s *JobSpec) WithDrivers() *JobSpec {
	out := *s
	out.Tasks = slices.Clone(s.Tasks)
	for i := range out.Tasks {
		out.Tasks[i].Driver = out.Tasks[i].DriverName()
	}
	return &out
}

// StoresOutput reports whether the output of the task's attempts is kept in files on their nodes.
func (t *Task) StoresOutput() bool { return t.DriverKind().Process || t.Handler != nil }
