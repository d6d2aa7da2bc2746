package model

import (
	"strconv"
	"strings"
)

// Job is what a person applied, less its content: that is in [JobVersion].
type Job struct {
	Namespace string `codec:"ns" json:"namespace"`
	Name      string `codec:"n" json:"name"`
	Version   uint64 `codec:"v" json:"version"`
	// Paused: no fire starts; each due instant is recorded as skipped.
	Paused bool `codec:"p,omitempty" json:"paused"`
	// PausedAt and ResumedAt bound the last pause: instants within it are skipped
	// even if they are decided later.
	PausedAt  Time `codec:"pa,omitempty" json:"paused_at"`
	ResumedAt Time `codec:"ra,omitempty" json:"resumed_at"`
	// Deleting: nothing starts any more, and the job goes away with its last
	// active run.
	Deleting    bool   `codec:"d,omitempty" json:"deleting,omitempty"`
	CreatedAt   Time   `codec:"ca" json:"created_at"`
	UpdatedAt   Time   `codec:"ua" json:"updated_at"`
	CreateIndex uint64 `codec:"ci" json:"create_index"`
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
	// RestoredAt is when the job came back from a backup. What was due until then, and is not
	// decided in the backup, is skipped; unset if the job is to catch up.
	RestoredAt Time `codec:"rs,omitempty" json:"restored_at,omitzero"`
	// PausedBy is who began the last pause.
	PausedBy string `codec:"pb,omitempty" json:"paused_by,omitempty"`
	// PauseID names the pause of many jobs that it is resumed with; 0 if it was paused by its name.
	PauseID   int    `codec:"pi,omitempty" json:"pause_id,omitempty"`
	DeletedAt Time   `codec:"da,omitempty" json:"deleted_at,omitzero"`
	DeletedBy string `codec:"db,omitempty" json:"deleted_by,omitempty"`
	// Shadow: nothing but a person starts the job; each due time is recorded as skipped. ReleasedAt is when that ended.
	Shadow     bool `codec:"sh,omitempty" json:"shadow,omitempty"`
	ReleasedAt Time `codec:"re,omitempty" json:"released_at,omitzero"`
	// NamedPauseBy and NamedPauseAt record who paused the job by name while a bulk pause had already paused it, and when.
	// PausedAt cannot record that, because it bounds the skipped times.
	NamedPauseBy string `codec:"nb,omitempty" json:"-"`
	NamedPauseAt Time   `codec:"na,omitempty" json:"-"`
}

// SkippedByRestore reports whether an instant was due between the backup that the job comes
// from and its restore, and is not made up for.
func (j *Job) SkippedByRestore(t Time) bool { return t <= j.RestoredAt }

// SkippedByShadow reports whether a time was due in shadow mode.
func (j *Job) SkippedByShadow(t Time) bool { return j.Shadow || t <= j.ReleasedAt }

// Idle reports whether the job's due times are skipped, as its owner wants.
func (j *Job) Idle() bool { return j.Paused || j.Shadow }

// Key returns the job's name within the cluster.
func (j *Job) Key() JobKey { return JobKey{j.Namespace, j.Name} }

// JobKey names a job.
type JobKey struct {
	Namespace string `codec:"ns" json:"namespace"`
	Name      string `codec:"n" json:"name"`
}

// String returns "name", or "namespace/name" outside the default namespace.
func (k JobKey) String() string {
	if k.Namespace == DefaultNamespace {
		return k.Name
	}
	return k.Namespace + "/" + k.Name
}

// DefaultNamespace is where jobs live that name no other.
const DefaultNamespace = "default"

// JobSpec is a job as its file describes it.
type JobSpec struct {
	Namespace   string            `codec:"ns" json:"namespace"`
	Name        string            `codec:"n" json:"name"`
	Description string            `codec:"d,omitempty" json:"description,omitempty"`
	Labels      map[string]string `codec:"l,omitempty" json:"labels,omitempty"`
	Schedules   []Schedule        `codec:"sc,omitempty" json:"schedules,omitempty"`
	Tasks       []Task            `codec:"t" json:"tasks"`
	History     History           `codec:"h" json:"history,omitzero"`
	// Timeout bounds a whole run, from its start; 0 means that nothing does.
	Timeout Duration `codec:"to,omitempty" json:"timeout,omitempty"`
	// Params are the values that a run may be given.
	Params []Param `codec:"p,omitempty" json:"params,omitempty"`
	// After names jobs of the same namespace: once each of them has had a run
	// that succeeded since this job's last run of that kind, a run starts.
	After []string `codec:"af,omitempty" json:"after,omitempty"`
	// AfterWhen is another condition on those successes; empty means AfterAll. AfterTimezone is the zone of the days of
	// AfterSameDay; empty means UTC.
	AfterWhen     string `codec:"aw,omitempty" json:"after_when,omitempty"`
	AfterTimezone string `codec:"az,omitempty" json:"after_timezone,omitempty"`
	// ExpectedDuration is how long a run takes when nothing is wrong; 0 means that
	// nobody has said.
	ExpectedDuration Duration `codec:"ed,omitempty" json:"expected_duration,omitempty"`
	// Notify says whom to tell of what becomes of the runs.
	Notify []Notify `codec:"no,omitempty" json:"notify,omitempty"`
	// Priority is 0 to 100; nil means DefaultPriority.
	Priority *int `codec:"pr,omitempty" json:"priority,omitempty"`
	// Region is where the job runs; empty means anywhere.
	Region string `codec:"re,omitempty" json:"region,omitempty"`
	// RegionPolicy says what becomes of work that the region has no room for;
	// empty means RegionPrefer.
	RegionPolicy string `codec:"rp,omitempty" json:"region_policy,omitempty"`
	// RunOverlap is what becomes of a run while another one of the job is active,
	// whatever started the two; a schedule may have a policy of its own. Empty means
	// forbid for runs of a schedule. Other runs then have the strictest
	// policy of the schedules, or allow without one.
	RunOverlap string `codec:"ov,omitempty" json:"overlap,omitempty"`
	// Receivers says where the job differs from the defaults of the receivers of its namespace.
	Receivers []Subscription `codec:"rv,omitempty" json:"receivers,omitempty"`
	// LateAfter is how long after its time a run that has not started is the event late; 0 means a minute.
	LateAfter Duration `codec:"la,omitempty" json:"late_after,omitempty"`
	// Triggers are the events that start a run.
	Triggers []Trigger `codec:"tg,omitempty" json:"triggers,omitempty"`
	// Paused: the version that brings this pauses the job, and the one that drops it resumes the job.
	Paused bool `codec:"pau,omitempty" json:"paused,omitempty"`
	// Timezone is the zone of run.time and of the date functions, and the default of the schedules; see [JobSpec.Zone].
	Timezone string `codec:"tz,omitempty" json:"timezone,omitempty"`
	// Workspace gives each run a directory that its tasks share. Those tasks all run on one node.
	Workspace bool `codec:"ws,omitempty" json:"workspace,omitempty"`
	// OutputFrom names the task whose output a task of the job driver gets when it calls this job.
	OutputFrom string `codec:"of,omitempty" json:"output_from,omitempty"`
	// Files are given to every task that starts a process.
	Files []File `codec:"fi,omitempty" json:"files,omitempty"`
	// Placing holds for every task.
	Placing
}

// Key returns the name of the job that the spec describes.
func (s *JobSpec) Key() JobKey { return JobKey{s.Namespace, s.Name} }

// Conditions on the jobs that a job follows.
const (
	// AfterAll: each has succeeded since the follower's last run of that kind.
	AfterAll = "all"
	// AfterAny: one has.
	AfterAny = "any"
	// AfterSameDay: each has, with runs that were due on one day.
	AfterSameDay = "same_day"
)

// DescribeAfter puts jobs of an after list into words, with the condition. day is that of AfterSameDay, if it is known.
func DescribeAfter(jobs []string, when, day string) string {
	switch {
	case when == AfterAny:
		return strings.Join(jobs, " or ")
	case when == AfterSameDay && day != "":
		return strings.Join(jobs, ", ") + " for " + day
	case when == AfterSameDay:
		return strings.Join(jobs, ", ") + " on the same day"
	}
	return strings.Join(jobs, ", ")
}

// Misfire policies.
const (
	MisfireSkip = "skip"
	MisfireLast = "last"
	MisfireAll  = "all"
)

// Schedule is one schedule block. Exactly one of Cron, Every and At is set.
// The strings are checked by the job-file decoder with the code that evaluates
// them; here they are only bounded.
type Schedule struct {
	Cron          string     `codec:"c,omitempty" json:"cron,omitempty"`
	Every         Duration   `codec:"e,omitempty" json:"every,omitempty"`
	At            []Time     `codec:"a,omitempty" json:"at,omitempty"`
	Timezone      string     `codec:"z,omitempty" json:"timezone,omitempty"`
	Jitter        Duration   `codec:"j,omitempty" json:"jitter,omitempty"`
	NotBefore     Time       `codec:"nb,omitempty" json:"not_before,omitempty"`
	NotAfter      Time       `codec:"na,omitempty" json:"not_after,omitempty"`
	Blackout      []Blackout `codec:"b,omitempty" json:"blackout,omitempty"`
	DSTGap        string     `codec:"dg,omitempty" json:"dst_gap,omitempty"`
	DSTRepeat     string     `codec:"dr,omitempty" json:"dst_repeat,omitempty"`
	Overlap       string     `codec:"o,omitempty" json:"overlap,omitempty"`
	Misfire       string     `codec:"m,omitempty" json:"misfire,omitempty"`
	MisfireLimit  int        `codec:"ml,omitempty" json:"misfire_limit,omitempty"`
	StartDeadline Duration   `codec:"sd,omitempty" json:"start_deadline,omitempty"`
	// From is the first time of Every, on the wall clock of Timezone: 2026-12-21T09:00.
	From string `codec:"f,omitempty" json:"from,omitempty"`
	// DayMatch is "both" if a day must match both day fields of Cron; empty or "either" means cron's own rule.
	DayMatch string `codec:"dm,omitempty" json:"day_match,omitempty"`
	// OnlyOn is NAME.workdays or NAME.holidays, of a calendar in the job's namespace. Otherwise is what becomes
	// of the times of other days; empty means OtherwiseSkip.
	OnlyOn    string `codec:"oo,omitempty" json:"only_on,omitempty"`
	Otherwise string `codec:"ot,omitempty" json:"otherwise,omitempty"`
	// Calendar is a copy of that calendar, which the leader keeps up to date. It is nil only in a job that is
	// yet to be applied.
	Calendar *WorkCalendar `codec:"ca,omitempty" json:"calendar,omitempty"`
	// Pins are the times that do not follow the calendar because it changed too late for them. The leader computes
	// them whenever the schedule is applied; clients neither send nor receive them.
	Pins []Pin `codec:"pi,omitempty" json:"-"`
}

// Blackout is a window in which due instants are skipped: either From and To,
// or the instants of Cron, each for Duration.
type Blackout struct {
	From     Time     `codec:"f,omitempty" json:"from,omitempty"`
	To       Time     `codec:"t,omitempty" json:"to,omitempty"`
	Cron     string   `codec:"c,omitempty" json:"cron,omitempty"`
	Duration Duration `codec:"d,omitempty" json:"duration,omitempty"`
}

// Policies of a job with a region.
const (
	// RegionPrefer: what finds no place there runs in the nearest other region.
	RegionPrefer = "prefer"
	// RegionRequire: it waits.
	RegionRequire = "require"
)

// IsolationPidns of a task: its attempts have a namespace of pids of their own.
const IsolationPidns = "pidns"

// Task is a node of a job's graph.
type Task struct {
	Name string `codec:"n" json:"name"`
	// Driver is exec, shell, podman, http or noop, or one of job, wait and approval, which need no node.
	Driver    string            `codec:"d,omitempty" json:"driver"`
	Command   string            `codec:"c,omitempty" json:"command,omitempty"`
	Args      []string          `codec:"a,omitempty" json:"args,omitempty"`
	Env       map[string]string `codec:"e,omitempty" json:"env,omitempty"`
	Dir       string            `codec:"di,omitempty" json:"dir,omitempty"`
	Timeout   Duration          `codec:"t,omitempty" json:"timeout,omitempty"`
	Grace     Duration          `codec:"g,omitempty" json:"kill_grace,omitempty"`
	Weight    int               `codec:"w,omitempty" json:"weight,omitempty"`
	DependsOn []string          `codec:"do,omitempty" json:"depends_on,omitempty"`
	// IdleTimeout is how long an attempt may print nothing; 0 means no limit.
	IdleTimeout Duration `codec:"idt,omitempty" json:"idle_timeout,omitempty"`
	// OnIdle is what happens after IdleTimeout: stop (also if it is empty) or alert.
	OnIdle string `codec:"oni,omitempty" json:"on_idle,omitempty"`
	// OutputLimit bounds what is kept of an attempt's output, in bytes.
	OutputLimit int64 `codec:"ol,omitempty" json:"output_limit,omitempty"`
	Retry       Retry `codec:"r" json:"retry,omitzero"`
	// Idempotent: a second attempt may run beside one that may still be alive.
	Idempotent bool `codec:"ip,omitempty" json:"idempotent,omitempty"`
	// OnNodeLoss says what becomes of a shard whose node is lost.
	OnNodeLoss string `codec:"nl,omitempty" json:"on_node_loss,omitempty"`
	// StopAfter is how long a process outlives its node's contact with the
	// leader; 0 means what the cluster is set to.
	StopAfter Duration `codec:"sa,omitempty" json:"stop_after,omitempty"`
	// User is "name", "uid" or "uid:gid"; empty means the agent's own.
	User string `codec:"u,omitempty" json:"user,omitempty"`
	// Umask is octal, such as "0027"; empty means 022.
	Umask string `codec:"um,omitempty" json:"umask,omitempty"`
	// Isolation is IsolationPidns, or empty for none.
	Isolation string `codec:"is,omitempty" json:"isolation,omitempty"`
	// NoOutputCopy keeps the task's output files on the node that runs it. The last 4 KiB are still replicated.
	NoOutputCopy bool `codec:"noc,omitempty" json:"no_output_copy,omitempty"`
	// NoNewPrivs: neither the process nor what it starts gains rights by an exec, as sudo does.
	NoNewPrivs bool `codec:"nn,omitempty" json:"no_new_privs,omitempty"`
	// PrivateTmp: each attempt has a /tmp and a /var/tmp of its own.
	PrivateTmp bool `codec:"pt,omitempty" json:"private_tmp,omitempty"`
	// CPU is a number of cores, Memory bytes, Pids processes; 0 means no limit.
	CPU    float64 `codec:"cp,omitempty" json:"cpu,omitempty"`
	Memory int64   `codec:"me,omitempty" json:"memory,omitempty"`
	Pids   int     `codec:"pi,omitempty" json:"pids,omitempty"`
	// HTTP is the call of the http driver.
	HTTP *HTTPCall `codec:"h,omitempty" json:"http,omitempty"`
	// Container is what the podman driver runs.
	Container *Container `codec:"ct,omitempty" json:"container,omitempty"`
	// RunIf says how the tasks of DependsOn must have ended: all_success (also if it is empty), all_done, any_failed
	// or none_failed.
	RunIf string `codec:"ri,omitempty" json:"run_if,omitempty"`
	// RunIfStopped lets the task run although its run has been cancelled, replaced or timed out.
	RunIfStopped bool `codec:"rs,omitempty" json:"run_if_stopped,omitempty"`
	// Shards cuts the task into slices; nil means that it has one.
	Shards *Shards `codec:"s,omitempty" json:"shards,omitempty"`
	// Placing adds to that of the job.
	Placing
	// MaxPerNode bounds the attempts of the task that one node holds at once, of
	// all runs of the job; 0 means that only its room does.
	MaxPerNode int `codec:"mn,omitempty" json:"max_per_node,omitempty"`
	// Pools are what an attempt takes of the cluster's pools, by name.
	Pools []PoolUse `codec:"po,omitempty" json:"pools,omitempty"`
	// Exprs are the expressions that the task's texts refer to as ${expr.N}, where N is an index into this list.
	Exprs []Expr `codec:"x,omitempty" json:"exprs,omitempty"`
	// When is a text that expands to "true" or "false". If it is false, the task is skipped. Empty means true.
	When string `codec:"wh,omitempty" json:"when,omitempty"`
	// Poll repeats the task until its result is something other than "not yet".
	Poll *Poll `codec:"pol,omitempty" json:"poll,omitempty"`
	// ExitCodes gives some exit codes or HTTP statuses a meaning other than an ordinary failure.
	ExitCodes *ExitCodes `codec:"ec,omitempty" json:"exit_codes,omitempty"`
	// Shell is the program that runs the command of the shell driver; empty means /bin/sh.
	Shell string `codec:"sh,omitempty" json:"shell,omitempty"`
	// Files are added to those of the job, and replace those with the same name.
	Files []File `codec:"fi,omitempty" json:"files,omitempty"`
	// NoWorkspace keeps the task out of its job's workspace, so that it may run on any node.
	NoWorkspace bool `codec:"nw,omitempty" json:"no_workspace,omitempty"`
	// Other is the job that the job driver calls, or that the wait driver waits for.
	Other *OtherJob `codec:"oj,omitempty" json:"other,omitempty"`
	// Message is the text that the approval driver shows to the person who decides.
	Message string `codec:"ms,omitempty" json:"message,omitempty"`
}

// Retry says how often a failed shard is tried, and how long between the tries.
// Zero fields mean the defaults.
type Retry struct {
	// Attempts counts every try; 1 or 0 means that there is no second one.
	Attempts   int      `codec:"a,omitempty" json:"attempts,omitempty"`
	Backoff    Duration `codec:"b,omitempty" json:"backoff,omitempty"`
	MaxBackoff Duration `codec:"m,omitempty" json:"max_backoff,omitempty"`
}

// HTTPCall is a request and the answer that counts as success.
type HTTPCall struct {
	Method  string            `codec:"m,omitempty" json:"method,omitempty"`
	URL     string            `codec:"u" json:"url"`
	Headers map[string]string `codec:"h,omitempty" json:"headers,omitempty"`
	Body    string            `codec:"b,omitempty" json:"body,omitempty"`
	// ExpectedStatus holds codes ("204"), classes ("2xx") and ranges
	// ("200-204"); none means "2xx".
	ExpectedStatus []string `codec:"e,omitempty" json:"expected_status,omitempty"`
}

// What becomes of a shard whose node is lost.
const (
	OnLossRestart = "restart"
	OnLossFail    = "fail"
	// OnLossSkip is for per_node tasks: the task goes on without that shard.
	OnLossSkip = "skip"
	// OnLossWait lets the process run on without contact with the leader. Its shard is not replaced until the node
	// returns or is confirmed dead.
	OnLossWait = "wait"
)

// Defaults of a task.
const (
	DefaultGrace       = Duration(10e9)
	DefaultWeight      = 1
	DefaultOutputLimit = 10 << 20
	DefaultBackoff     = Duration(10e9)
	DefaultMaxBackoff  = Duration(600e9)
)

// isConfined reports whether the task's process is to have less than others.
func (t Task) isConfined() bool { return t.NoNewPrivs || t.PrivateTmp }

// DirInHome reports whether Dir is "~", the home of the task's user, or a path below that.
func (t Task) DirInHome() bool { return t.Dir == "~" || strings.HasPrefix(t.Dir, "~/") }

// KillGrace is the time between TERM and KILL.
func (t *Task) KillGrace() Duration {
	if t.Grace == 0 {
		return DefaultGrace
	}
	return t.Grace
}

// WaitsForNode reports whether the task's processes outlive any loss of contact, so that no timeout proves their end.
func (t Task) WaitsForNode() bool { return t.OnNodeLoss == OnLossWait }

// RestartOnLoss reports whether a shard whose node was lost is tried again. A call
// cannot be fenced: it may have been made, so it is repeated only if it may be.
func (t *Task) RestartOnLoss() bool {
	return t.OnNodeLoss != OnLossFail && t.OnNodeLoss != OnLossSkip && (!t.DriverKind().Remote || t.Idempotent)
}

// Load is the task's weight, at least 1.
func (t *Task) Load() int { return max(t.Weight, DefaultWeight) }

// Task returns the task of that name, or nil.
func (s *JobSpec) Task(name string) *Task {
	for i := range s.Tasks {
		if s.Tasks[i].Name == name {
			return &s.Tasks[i]
		}
	}
	return nil
}

// Describe puts a schedule into a few words: its expression, its zone and its days.
func (s *Schedule) Describe() string {
	const day = Duration(24 * 3600 * 1e9)
	var text string
	switch {
	case s.Cron != "":
		text = s.Cron
		if s.DayMatch == "both" {
			text += " (both days)"
		}
	case s.From != "" && s.Every%day == 0:
		text = "every " + strconv.Itoa(int(s.Every/day)) + "d from " + s.From
	case s.From != "":
		text = "every " + s.Every.String() + " from " + s.From
	case s.Every != 0:
		text = "every " + s.Every.String()
	case len(s.At) == 1:
		text = "at " + s.At[0].String()
	default:
		text = "at " + strconv.Itoa(len(s.At)) + " instants"
	}
	if s.Timezone != "" {
		text += " " + s.Timezone
	}
	if s.OnlyOn != "" {
		text += " on " + s.OnlyOn
	}
	if s.Otherwise != "" && s.Otherwise != OtherwiseSkip {
		text += " or the " + s.Otherwise
	}
	return text
}
