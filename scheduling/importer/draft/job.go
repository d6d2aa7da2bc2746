package draft

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// File is a file of another scheduler.
type File struct {
	// Name is its path on the machine that it is from. Crontabs and units mean different things by their place.
	Name string
	Text string
	// Inactive says why its scheduler does not run it, where only the file system shows that.
	Inactive string
}

// Options are what the files do not say themselves.
type Options struct {
	// Node is the machine of crontabs and units. Empty means that their jobs run on any node.
	Node string
	// Timezone is the IANA name of the other scheduler's zone. Empty means that it is not known.
	Timezone string
	// User is whom entries run as that name no user.
	User string
	// Kind is that of crontabs: user, system or anacron. Empty means by their paths and lines.
	Kind string
	// Cron is the program that read the crontabs: debian or cronie. Empty means that it is not known.
	Cron string
	// SMTP is the HOST:PORT of receivers for mail. Empty means localhost:25.
	SMTP string
}

// Job is one entry of another scheduler. Its fields are the attributes of a job file; zero values are not written.
type Job struct {
	File string
	Line int
	// Source is the entry as it was written. It is shown if the job is left out.
	Source string
	// ID is what After of other jobs calls it.
	ID string
	// Name is any text: Write makes a unique name of it.
	Name                   string
	Namespace, Description string
	Labels                 map[string]string
	Overlap                string
	Paused                 bool
	// Workspace gives each run a directory that its tasks share, on one node.
	Workspace   bool
	Priority    int
	Timeout     time.Duration
	After       []string
	Params      []Param
	Schedules   []Schedule
	Triggers    []Trigger
	Constraints []Constraint
	// Tasks is empty for what is no job and loses nothing by that. Its notes are still written.
	Tasks  []Task
	Mail   []Mail
	Notify []Notify
	Notes  []model.ImportNote

	expanded int // bytes that Expand has put in
}

// Param is a param block.
type Param struct {
	Name, Default string
	Required      bool
}

// Schedule is a schedule block.
type Schedule struct {
	Cron, DayMatch          string
	Every                   time.Duration
	At, NotBefore, NotAfter time.Time
	Timezone, Misfire       string
	MisfireLimit            int
	Jitter, StartDeadline   time.Duration
	DSTGap, DSTRepeat       string
	// From is the first time of Every. Its location must be Timezone.
	From time.Time
}

// Trigger is a trigger block.
type Trigger struct {
	Kind, Path string
	Delay      time.Duration
}

// Constraint is a constraint block. With Values its operator is "in".
type Constraint struct {
	Attribute, Operator, Value string
	Values                     []string
}

// Task is a task block.
type Task struct {
	Name, RunIf            string
	DependsOn              []string
	Driver, Command        string
	Container              Container
	Args                   []Text
	Env                    map[string]Text
	Dir, User, Umask       string
	URL, Method, Body      string
	Headers                map[string]Text
	ExpectedStatus         []string
	ExpectedBody           string
	Timeout, KillGrace     time.Duration
	OnNodeLoss             string
	Idempotent             bool
	CPU                    float64
	Memory                 int64
	Pids, MaxPerNode       int
	NoNewPrivs, PrivateTmp bool
	Attempts               int
	Backoff, MaxBackoff    time.Duration
	Shards, MaxParallel    int
	PerNode                bool
	Constraints            []Constraint
	// App, Handler, Params and Routing describe a call of a handler inside an application.
	App, Handler, Params, Routing string
	// Files maps the names of the task's file blocks to their contents.
	Files map[string]string
	// RunIfStopped needs a Timeout.
	RunIfStopped bool
	// NoWorkspace excludes the task from the job's workspace.
	NoWorkspace bool
	// NoRetry lists the exit codes that fail the task without another attempt.
	NoRetry []int
	// SkipCodes lists the exit codes that skip the task.
	SkipCodes []int
}

// Mail is an event of a job that goes to some addresses, which commas or spaces separate.
type Mail struct{ Event, To string }

// Notify is a notify block: a webhook if it has a URL, else a program of root.
type Notify struct {
	On      []string
	URL     string
	Program []string
}

// The levels of notes: what one means for its job.
const (
	// Remark is for the reader of the job file alone.
	Remark = "remark"
	// Warning: nothing is lost, and something deserves a look.
	Warning = "warning"
	// Partial: the job does its work at its times, without something that the entry had.
	Partial = "partial"
	// Paused: the job could do other work, or run at other times, and so is paused.
	Paused = "paused"
	// LeftOut: there is no job, and the entry is a comment.
	LeftOut = "left_out"
)

// Notef adds a note at the job's own place.
func (j *Job) Notef(level, format string, args ...any) {
	j.NoteAt(j.File, j.Line, level, format, args...)
}

// NoteAt adds a note about another line.
func (j *Job) NoteAt(file string, line int, level, format string, args ...any) {
	j.Notes = append(j.Notes, model.ImportNote{File: file, Line: line, Level: level, Message: fmt.Sprintf(format, args...)})
}

func (j *Job) has(level string) bool {
	return slices.ContainsFunc(j.Notes, func(n model.ImportNote) bool { return n.Level == level })
}

// Zone returns the zone of a cron expression: the entry's own, that of the options, or UTC with a note.
func (j *Job) Zone(own string, opt Options) string {
	if own == "" && opt.Timezone == "" {
		j.Notef(Partial, "the schedule used the time zone of the scheduler's machine, which is assumed to be UTC: set the zone with --timezone")
	}
	return cmp.Or(own, opt.Timezone, "UTC")
}

// lateStart is how late cron still starts a command. Without a deadline, the runs of a node that
// is down would wait, and all start when it is back.
const lateStart = 5 * time.Minute

// OnMachine makes the job one of a single machine, as those of cron and systemd are: it is named
// after the node and runs there, and it keeps running while the node is cut off from the cluster.
func (j *Job) OnMachine(opt Options) {
	if opt.Node != "" {
		j.Name = opt.Node + "-" + j.Name
		j.Constraints = append(j.Constraints, Constraint{Attribute: "name", Value: opt.Node})
	}
	for i := range j.Tasks {
		j.Tasks[i].OnNodeLoss = model.OnLossWait
	}
	for i := range j.Schedules {
		if s := &j.Schedules[i]; s.Misfire == model.MisfireSkip {
			s.StartDeadline = lateStart
		}
	}
}

// Retry gives the task so many attempts after the first, with the same pause before each.
func (t *Task) Retry(retries int, pause time.Duration) {
	if retries > 0 {
		t.Attempts = min(retries, model.MaxRetryAttempts-1) + 1
		t.Backoff = max(pause, time.Second)
		t.MaxBackoff = t.Backoff
	}
}

// ExpectBody sets the pattern that the response to a task's request must match. If rota cannot use the pattern, it adds
// a note that names the source's setting.
func (j *Job) ExpectBody(t *Task, setting, pattern string) {
	if model.ExpectedBodyProblem(pattern) != "" {
		j.Notef(Partial, "the response is not compared with %s, which is too long or is not in RE2 syntax: rewrite it as expected_body", setting)
		return
	}
	t.ExpectedBody = pattern
}
