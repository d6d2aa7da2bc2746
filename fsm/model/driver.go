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
)

// Driver holds the properties of a task driver. The code that starts attempts is in scheduling/executor/start.go; all
// other behavior that depends on the driver is derived from these properties.
type Driver struct {
	Name string
	// Process is true if an attempt is a process, which has a command, a user, limits and output.
	Process bool
	// Script is true if the command is a script for /bin/sh and takes no arguments.
	Script bool
	// Image is true if the process runs in a container, whose image can supply the command.
	Image bool
	// Remote is true if an attempt takes effect on another machine, where rota cannot stop it.
	Remote bool
	// ServersOnly is set if attempts are placed on servers, including those that run no jobs, and never on workers.
	ServersOnly bool
	// WaitsFor is the kind of [Wait] that an attempt consists of. It is empty for drivers that run on a node.
	WaitsFor string
}

var drivers = [...]Driver{
	{Name: DriverExec, Process: true},
	{Name: DriverShell, Process: true, Script: true},
	{Name: DriverPodman, Process: true, Image: true},
	{Name: DriverHTTP, Remote: true},
	{Name: DriverXXLJob, Remote: true, ServersOnly: true},
	{Name: DriverNoop},
	{Name: DriverJob, WaitsFor: WaitChild},
	{Name: DriverWait, WaitsFor: WaitRun},
	{Name: DriverApproval, WaitsFor: WaitApproval},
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
func (t *Task) DriverName() string { return cmp.Or(t.Driver, DriverExec) }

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
