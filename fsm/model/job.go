package model

import (
	"cmp"
	"strconv"
	"strings"
)

// Job holds the identity and the state of a job, without its definition.
//
// The definition is in [JobVersion].
type Job struct {
	// Namespace is the namespace of the job.
	Namespace string `codec:"ns" json:"namespace"`
	// Name is the name of the job, which is unique in its namespace.
	Name string `codec:"n" json:"name"`
	// Version is the version of the job. Each apply that changes the job increases it.
	Version uint64 `codec:"v" json:"version"`
	// Paused is true if the job is paused. Each scheduled time is then recorded as skipped.
	Paused bool `codec:"p,omitempty" json:"paused"`
	// PausedAt is the time at which the latest pause began, or null if the job was never paused.
	//
	// Scheduled times between PausedAt and ResumedAt are skipped even if they are decided later.
	PausedAt Time `codec:"pa,omitempty" json:"paused_at"`
	// ResumedAt is the time at which the job was resumed from its latest pause, or null.
	ResumedAt Time `codec:"ra,omitempty" json:"resumed_at"`
	// Deleting is true while the job is being deleted. No further runs start, and the job is removed when its last
	// active run ends.
	Deleting bool `codec:"d,omitempty" json:"deleting,omitempty"`
	// CreatedAt is the time at which the job was created.
	CreatedAt Time `codec:"ca" json:"created_at"`
	// UpdatedAt is the time at which the job was last updated.
	UpdatedAt Time `codec:"ua" json:"updated_at"`
	// CreateIndex is the log index at which this object was created.
	CreateIndex uint64 `codec:"ci" json:"create_index"`
	// ModifyIndex is the log index of the latest change to this object.
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
	// RestoredAt is the time at which the job was restored from a backup. Earlier scheduled times that the backup had
	// not decided are skipped. It is omitted if the restore let the job catch up.
	RestoredAt Time `codec:"rs,omitempty" json:"restored_at,omitzero"`
	// PausedBy identifies who began the latest pause.
	PausedBy string `codec:"pb,omitempty" json:"paused_by,omitempty"`
	// PauseID is the ID of the bulk pause whose end resumes the job. It is omitted if the job was paused individually.
	PauseID int `codec:"pi,omitempty" json:"pause_id,omitempty"`
	// DeletedAt is the time at which the job's deletion was requested.
	DeletedAt Time `codec:"da,omitempty" json:"deleted_at,omitzero"`
	// DeletedBy identifies who deleted the job.
	DeletedBy string `codec:"db,omitempty" json:"deleted_by,omitempty"`
	// Shadow is true if the job is in shadow mode. Only a user can then start it, and each scheduled time is recorded as
	// skipped.
	Shadow bool `codec:"sh,omitempty" json:"shadow,omitempty"`
	// ReleasedAt is the time at which the job left shadow mode.
	ReleasedAt Time `codec:"re,omitempty" json:"released_at,omitzero"`
	// NamedPauseBy and NamedPauseAt record who paused the job by name while a bulk pause had already paused it, or
	// changed its individual pause, and when. PausedAt cannot record that, because it bounds the skipped times.
	NamedPauseBy string `codec:"nb,omitempty" json:"-"`
	NamedPauseAt Time   `codec:"na,omitempty" json:"-"`
	// PausedUntil is the time at which the job's individual pause ends automatically. It is omitted if the pause has no
	// time limit, or if pause_id is set, because a bulk pause has its own end.
	PausedUntil Time `codec:"pu,omitempty" json:"paused_until,omitzero"`
	// PauseReason is the reason that was given for the job's individual pause.
	PauseReason string `codec:"pr,omitempty" json:"pause_reason,omitempty"`
	// AdHoc is true if the job exists only for the run of an ad hoc command. Lists of jobs omit it.
	AdHoc bool `codec:"ah,omitempty" json:"ad_hoc,omitempty"`
}

// SkippedByRestore reports whether a scheduled time lies between the job's backup and its restore, and is not caught
// up.
func (j *Job) SkippedByRestore(t Time) bool { return t <= j.RestoredAt }

// SkippedByShadow reports whether a scheduled time was due while the job was in shadow mode.
func (j *Job) SkippedByShadow(t Time) bool { return j.Shadow || t <= j.ReleasedAt }

// ActiveSince returns when the job was last created, resumed, released from shadow mode or restored. No run is expected
// for earlier times. It ignores events after until, which were recorded while cluster time was ahead.
func (j *Job) ActiveSince(until Time) (since Time) {
	for _, t := range [...]Time{j.CreatedAt, j.ResumedAt, j.ReleasedAt, j.RestoredAt} {
		if t <= until {
			since = max(since, t)
		}
	}
	return since
}

// Idle reports whether the job's scheduled times are skipped because it is paused or in shadow mode.
func (j *Job) Idle() bool { return j.Paused || j.Shadow }

// Key returns the job's name within the cluster.
func (j *Job) Key() JobKey { return JobKey{j.Namespace, j.Name} }

// JobKey identifies a job.
type JobKey struct {
	// Namespace is the namespace of the job.
	Namespace string `codec:"ns" json:"namespace"`
	// Name is the name of the job.
	Name string `codec:"n" json:"name"`
}

// String returns "name", or "namespace/name" outside the default namespace.
func (k JobKey) String() string {
	if k.Namespace == DefaultNamespace {
		return k.Name
	}
	return k.Namespace + "/" + k.Name
}

// NameIn returns how an object of the given namespace refers to this one: by its name, or as "namespace/name" if the
// namespaces differ.
func (k JobKey) NameIn(namespace string) string {
	if k.Namespace == namespace {
		return k.Name
	}
	return k.Namespace + "/" + k.Name
}

// KeyIn is the inverse of [JobKey.NameIn].
func KeyIn(namespace, reference string) JobKey {
	if other, name, found := strings.Cut(reference, "/"); found {
		return JobKey{other, name}
	}
	return JobKey{namespace, reference}
}

// DefaultNamespace is the namespace of jobs that do not specify one.
const DefaultNamespace = "default"

// JobSpec is the definition of a job. It is the JSON form of a job block in a job file.
type JobSpec struct {
	// Namespace is the namespace of the job. In a request, it defaults to the namespace parameter.
	Namespace string `codec:"ns" json:"namespace"`
	// Name is the name of the job, which is unique in its namespace.
	Name string `codec:"n" json:"name"`
	// Description is a description of the job for people.
	Description string `codec:"d,omitempty" json:"description,omitempty"`
	// Labels holds key-value pairs by which jobs can be selected.
	Labels map[string]string `codec:"l,omitempty" json:"labels,omitempty"`
	// Schedules lists the schedules on which the job runs, at most 64.
	Schedules []Schedule `codec:"sc,omitempty" json:"schedules,omitempty"`
	// Tasks lists the tasks of the job, from 1 to 10,000.
	Tasks []Task `codec:"t" json:"tasks"`
	// History limits how much of the job's history is kept.
	History History `codec:"h" json:"history,omitzero"`
	// Timeout is the time limit for a whole run, counted from its start. By default there is no limit.
	Timeout Duration `codec:"to,omitempty" json:"timeout,omitempty"`
	// Params declares the parameters that a run accepts, at most 64.
	Params []Param `codec:"p,omitempty" json:"params,omitempty"`
	// SharedWith lists the other namespaces whose jobs may follow this job or wait for it, at most 100. They learn only its
	// times and results.
	SharedWith []string `codec:"shw,omitempty" json:"shared_with,omitempty"`
	// After lists jobs whose successes start a run of this job, as after_when specifies. A job of another namespace is
	// written as namespace/name.
	After []string `codec:"af,omitempty" json:"after,omitempty"`
	// AfterWhen determines when the jobs in after start a run: all when each has succeeded since the last such run, any
	// after every success, or same_day when each has succeeded for the same day. It is required if after lists several
	// jobs, or if the job also has a schedule.
	AfterWhen string `codec:"aw,omitempty" json:"after_when,omitempty"`
	// AfterTimezone is the IANA time zone of the days for same_day. Defaults to the job's time zone, or else to the
	// zone of the upstream schedules.
	AfterTimezone string `codec:"az,omitempty" json:"after_timezone,omitempty"`
	// ExpectedDuration is the normal duration of a run. A run that takes longer causes the event slow.
	ExpectedDuration Duration `codec:"ed,omitempty" json:"expected_duration,omitempty"`
	// Notify lists the webhooks, programs and jobs to notify of the events of the job's runs.
	Notify []Notify `codec:"no,omitempty" json:"notify,omitempty"`
	// Priority is the job's priority in the queue, from 0 to 100. Higher priorities start first. Defaults to 50.
	Priority *int `codec:"pr,omitempty" json:"priority,omitempty"`
	// Region is the region in which the job runs. By default it runs in any region.
	Region string `codec:"re,omitempty" json:"region,omitempty"`
	// RegionPolicy determines how work is handled if the region has no room: prefer (the default) uses the nearest other
	// region, and require waits.
	RegionPolicy string `codec:"rp,omitempty" json:"region_policy,omitempty"`
	// RunOverlap is the policy for a run that begins while another run of the job is active. A schedule can have its own
	// policy. By default, scheduled runs use forbid, and other runs use the strictest policy of the schedules, or allow
	// if there are no schedules. With a repeat trigger, they use forbid, and with a call trigger, queue. They also use
	// queue instead of allow with a path trigger.
	RunOverlap string `codec:"ov,omitempty" json:"overlap,omitempty"`
	// Receivers changes which of the job's events the receivers of its namespace get.
	Receivers []Subscription `codec:"rv,omitempty" json:"receivers,omitempty"`
	// LateAfter is the delay after which a run that has not started causes the event late. Defaults to 1m.
	LateAfter Duration `codec:"la,omitempty" json:"late_after,omitempty"`
	// Triggers lists the events that start a run, at most 16.
	Triggers []Trigger `codec:"tg,omitempty" json:"triggers,omitempty"`
	// Paused pauses the job when a version that adds this field is applied. Applying a version that removes the field
	// resumes the job.
	Paused bool `codec:"pau,omitempty" json:"paused,omitempty"`
	// Timezone is the IANA time zone of run.time and of the date functions, and the default zone of the schedules. A job
	// without either uses the zone of the run that started it, or UTC.
	//
	// See [JobSpec.Zone].
	Timezone string `codec:"tz,omitempty" json:"timezone,omitempty"`
	// Workspace gives each run a directory that its tasks share. These tasks all run on one node.
	Workspace bool `codec:"ws,omitempty" json:"workspace,omitempty"`
	// OutputFrom names the task whose output is returned to a task that calls this job with the job driver.
	OutputFrom string `codec:"of,omitempty" json:"output_from,omitempty"`
	// Files lists the files that are provided to every task that starts a process.
	Files []File `codec:"fi,omitempty" json:"files,omitempty"`
	// OverlapBy names parameters. The overlap policy then applies only among runs that have the same values for them.
	OverlapBy []string `codec:"ob,omitempty" json:"overlap_by,omitempty"`
	// MakeUp says how a failed run is made up if rota has doubts about resuming it: keep resumes it although other runs have
	// taken place since, and again starts a new run. With next_run, each run does all outstanding work, so a later success
	// covers earlier times. By default, a person is asked.
	MakeUp string `codec:"mu,omitempty" json:"make_up,omitempty"`
	// Placing applies to every task.
	Placing
}

// Key returns the name of the job that the spec describes.
func (s *JobSpec) Key() JobKey { return JobKey{s.Namespace, s.Name} }

// Conditions on the jobs that a job follows.
const (
	// AfterAll requires that each of the jobs has succeeded since they last started this job.
	AfterAll = "all"
	// AfterAny requires that one of the jobs has succeeded since then.
	AfterAny = "any"
	// AfterSameDay requires that each of the jobs has a successful run for the same day.
	AfterSameDay = "same_day"
)

// DescribeAfter describes the jobs of an after list and their condition in words. day is the day for AfterSameDay, if
// it is known.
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

// Schedule determines when a job is due. Exactly one of cron, every and at must be set.
//
// The job-file decoder checks the strings with the code that evaluates them; this package only limits their size.
type Schedule struct {
	// Cron is a cron expression.
	Cron string `codec:"c,omitempty" json:"cron,omitempty"`
	// Every is the interval between scheduled times, from 1s to 366 days. It is counted from the field from. Without
	// that, whole days begin at midnight in the time zone, and other intervals are counted from 1970-01-01 UTC.
	Every Duration `codec:"e,omitempty" json:"every,omitempty"`
	// At lists individual scheduled times, at most 1,000.
	At []Time `codec:"a,omitempty" json:"at,omitempty"`
	// Timezone is the IANA time zone of cron, from, only_on and the blackouts. Defaults to the job's time zone, or UTC.
	Timezone string `codec:"z,omitempty" json:"timezone,omitempty"`
	// Jitter delays the schedule by a fixed amount below this value, which is derived from the job's name. The maximum
	// is 24h.
	Jitter Duration `codec:"j,omitempty" json:"jitter,omitempty"`
	// NotBefore is the time before which the schedule is never due.
	NotBefore Time `codec:"nb,omitempty" json:"not_before,omitempty"`
	// NotAfter is the time after which the schedule is never due.
	NotAfter Time `codec:"na,omitempty" json:"not_after,omitempty"`
	// Blackout lists the windows in which scheduled times are skipped.
	Blackout []Blackout `codec:"b,omitempty" json:"blackout,omitempty"`
	// DSTGap determines how a time of day that the clock skips is handled: run (the default) runs the job right after
	// the gap, and skip does not run it.
	DSTGap string `codec:"dg,omitempty" json:"dst_gap,omitempty"`
	// DSTRepeat determines how often the job runs if the clock shows a time of day twice: once (the default) or both.
	DSTRepeat string `codec:"dr,omitempty" json:"dst_repeat,omitempty"`
	// Overlap is the overlap policy for the runs of this schedule. Defaults to the job's policy, or forbid.
	Overlap string `codec:"o,omitempty" json:"overlap,omitempty"`
	// Misfire determines which of the times that passed while the cluster was unavailable get a run: skip for none, last
	// (the default) for the latest, or all.
	Misfire string `codec:"m,omitempty" json:"misfire,omitempty"`
	// MisfireLimit is the maximum number of runs that the misfire policy all starts, up to 1,000. Defaults to 10.
	MisfireLimit int `codec:"ml,omitempty" json:"misfire_limit,omitempty"`
	// StartDeadline is the time after which a run that has not started is skipped as missed. By default there is no
	// deadline.
	StartDeadline Duration `codec:"sd,omitempty" json:"start_deadline,omitempty"`
	// From is the first time of every, as a local time in the schedule's time zone, such as 2026-12-21T09:00. The value
	// 1970-01-01T00:00Z counts elapsed time from that instant instead.
	From string `codec:"f,omitempty" json:"from,omitempty"`
	// DayMatch determines whether a day must match either (the default) or both of the two day fields of cron.
	DayMatch string `codec:"dm,omitempty" json:"day_match,omitempty"`
	// OnlyOn restricts the schedule to the days of a calendar in the job's namespace, as NAME.workdays or NAME.holidays.
	OnlyOn string `codec:"oo,omitempty" json:"only_on,omitempty"`
	// Otherwise determines how times on the days that only_on excludes are handled: skip (the default), or move to the
	// next or previous allowed day. It is required for one day of each month on working days.
	Otherwise string `codec:"ot,omitempty" json:"otherwise,omitempty"`
	// Calendar is a copy of the calendar that only_on names. The cluster adds it when the job is applied, and keeps it
	// up to date.
	Calendar *WorkCalendar `codec:"ca,omitempty" json:"calendar,omitempty"`
	// Pins are the times that do not follow the calendar because it changed too late for them. The leader computes
	// them whenever the schedule is applied; clients neither send nor receive them.
	Pins []Pin `codec:"pi,omitempty" json:"-"`
	// Params holds values of the job's parameters that replace their defaults in the runs of this schedule.
	Params map[string]string `codec:"pa,omitempty" json:"params,omitempty"`
}

// Blackout is a window in which scheduled times are skipped. Set either from and to, or cron and duration.
type Blackout struct {
	// From is the start of a single window.
	From Time `codec:"f,omitempty" json:"from,omitempty"`
	// To is the end of a single window, which is not part of it.
	To Time `codec:"t,omitempty" json:"to,omitempty"`
	// Cron is a cron expression. A window begins at each of its times.
	Cron string `codec:"c,omitempty" json:"cron,omitempty"`
	// Duration is the length of each window that cron begins, from 1s to 31 days.
	Duration Duration `codec:"d,omitempty" json:"duration,omitempty"`
}

// Policies for a job that has a region.
const (
	// RegionPrefer runs work in the nearest other region if it cannot be placed in the job's region.
	RegionPrefer = "prefer"
	// RegionRequire makes work wait until it can be placed in the job's region.
	RegionRequire = "require"
)

// IsolationPidns runs each attempt of a task in its own PID namespace.
const IsolationPidns = "pidns"

// Retry determines how often a failed shard is tried, and how long to wait between attempts.
type Retry struct {
	// Attempts is the maximum number of attempts, including the first, up to 1,000. Defaults to 1.
	Attempts int `codec:"a,omitempty" json:"attempts,omitempty"`
	// Backoff is the delay before the second attempt. It doubles for each further attempt. Defaults to 10s.
	Backoff Duration `codec:"b,omitempty" json:"backoff,omitempty"`
	// MaxBackoff is the longest delay between attempts. Defaults to 10m, or to backoff if that is longer.
	MaxBackoff Duration `codec:"m,omitempty" json:"max_backoff,omitempty"`
}

// Delay returns the longest pause before the n-th retry. It starts at Backoff, and doubles up to MaxBackoff.
func (r Retry) Delay(n int) Duration {
	delay := cmp.Or(r.Backoff, DefaultBackoff)
	limit := cmp.Or(r.MaxBackoff, max(DefaultMaxBackoff, delay))
	for ; n > 1 && delay < limit; n-- {
		delay *= 2
	}
	return min(delay, limit)
}

// HTTPCall is the request of a task with the http driver, and the responses that count as a success.
type HTTPCall struct {
	// Method is the HTTP method, in capitals. Defaults to GET.
	Method string `codec:"m,omitempty" json:"method,omitempty"`
	// URL is the http or https URL to request.
	URL string `codec:"u" json:"url"`
	// Query holds parameters that are encoded and appended to the query of the URL.
	Query map[string]string `codec:"q,omitempty" json:"query,omitempty"`
	// Headers holds the headers of the request.
	Headers map[string]string `codec:"h,omitempty" json:"headers,omitempty"`
	// Body is the body of the request.
	Body string `codec:"b,omitempty" json:"body,omitempty"`
	// ExpectedStatus lists the statuses that count as a success, as codes ("204"), classes ("2xx") or ranges
	// ("200-204"). Defaults to "2xx".
	ExpectedStatus []string `codec:"e,omitempty" json:"expected_status,omitempty"`
	// ExpectedBody is a regular expression in RE2 syntax. If it is set, it must match a part of the response's body.
	ExpectedBody string `codec:"eb,omitempty" json:"expected_body,omitempty"`
}

// Policies for a shard whose node is lost.
const (
	OnLossRestart = "restart"
	OnLossFail    = "fail"
	// OnLossSkip lets a per_node task continue without that shard.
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

// DirInHome reports whether Dir is "~", which is the home directory of the task's user, or a path below it.
func (t Task) DirInHome() bool { return t.Dir == "~" || strings.HasPrefix(t.Dir, "~/") }

// KillGrace returns the time between SIGTERM and SIGKILL.
func (t *Task) KillGrace() Duration {
	if t.Grace == 0 {
		return DefaultGrace
	}
	return t.Grace
}

// WaitsForNode reports whether the task's processes outlive any loss of contact, so that no timeout proves their end.
func (t Task) WaitsForNode() bool { return t.OnNodeLoss == OnLossWait }

// RestartOnLoss reports whether a shard is tried again after its node is lost. A remote call cannot be fenced and may
// already have taken effect, so it is repeated only if the task allows that.
func (t *Task) RestartOnLoss() bool {
	return t.OnNodeLoss != OnLossFail && t.OnNodeLoss != OnLossSkip && (!t.DriverKind().Remote || t.Idempotent)
}

// Load returns the task's weight, which is at least 1.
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

// Describe returns a short description of the schedule, with its expression, time zone and days.
func (s *Schedule) Describe() string {
	const day = Duration(24 * 3600 * 1e9)
	var text string
	switch {
	case s.Cron != "":
		text = s.Cron
		if s.DayMatch == "both" {
			text += " (both days)"
		}
	case s.Every != 0 && s.From == firstMidnight(s.Every):
		text = "every " + strconv.Itoa(int(s.Every/day)) + "d at midnight"
	case s.WallClockFrom() != "" && s.Every%day == 0:
		text = "every " + strconv.Itoa(int(s.Every/day)) + "d from " + s.From
	case s.WallClockFrom() != "":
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
	if len(s.Params) > 0 {
		text += " with " + describeParams(s.Params)
	}
	return text
}

// KeysOf returns the set of the keys of the jobs.
func KeysOf(jobs []JobSpec) map[JobKey]bool {
	keys := make(map[JobKey]bool, len(jobs))
	for i := range jobs {
		keys[jobs[i].Key()] = true
	}
	return keys
}
