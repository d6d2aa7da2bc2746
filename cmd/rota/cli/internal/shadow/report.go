package shadow

import (
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// The verdicts about a job.
const (
	Agrees      = "agrees"
	Differs     = "differs"
	NotCompared = "not_compared"
)

// Comparison is the result of Compare. Its times are in UTC.
type Comparison struct {
	// Agree: there are jobs, each agrees, and there are no Others.
	Agree    bool      `json:"agree"`
	Machines []Machine `json:"machines"`
	Jobs     []Result  `json:"jobs"`
	Others   []Other   `json:"others"`
	// Timezone is the one in which times without a zone were read, if there were any.
	Timezone string `json:"timezone,omitempty"`
	// Unreadable counts the lines of an unknown form.
	Unreadable int `json:"unreadable_lines"`
}

// Machine is a host of the logs, with the times of its first and last line.
type Machine struct {
	Name  string    `json:"name"`
	From  time.Time `json:"from"`
	To    time.Time `json:"to"`
	Lines int       `json:"lines"`
}

// Result is that of a job in shadow mode.
type Result struct {
	Job  model.JobKey `json:"job"`
	Node string       `json:"node,omitempty"`
	User string       `json:"user,omitempty"`
	// Command is written as cron logs it. For a timer it is the service.
	Command string `json:"command"`
	Paused  bool   `json:"paused,omitempty"`
	Verdict string `json:"verdict"`
	// Why is the reason that it was not compared.
	Why string `json:"why,omitempty"`
	// From and To bound what both ledger and log cover.
	From     time.Time   `json:"from,omitzero"`
	To       time.Time   `json:"to,omitzero"`
	Both     []Pair      `json:"both"`
	OnlyRota []time.Time `json:"only_rota"`
	OnlyCron []time.Time `json:"only_cron"`
	// beyondLogs: no log could ever be compared with the job, so it does not count.
	beyondLogs bool
}

// Pair is a due time, without jitter, and the start that belongs to it.
type Pair struct {
	Due     time.Time `json:"due"`
	Started time.Time `json:"started"`
}

// Other is a command that cron ran, and that no job in shadow mode accounts for.
type Other struct {
	Machine string `json:"machine"`
	User    string `json:"user,omitempty"`
	Command string `json:"command"`
	// RealJob has the command and was real at those times: the work was done twice.
	RealJob string      `json:"real_job,omitempty"`
	Times   []time.Time `json:"times"`
}

// Only narrows the report to some jobs, and drops the Others.
func (r *Comparison) Only(wanted func(model.JobKey) bool) {
	r.Jobs, r.Others = slices.DeleteFunc(r.Jobs, func(j Result) bool { return !wanted(j.Job) }), []Other{}
	r.conclude()
}

func (r *Comparison) conclude() {
	agrees := func(j Result) bool { return j.Verdict == Agrees }
	r.Agree = slices.ContainsFunc(r.Jobs, agrees) && len(r.Others) == 0 && !slices.ContainsFunc(r.Jobs, func(j Result) bool { return !agrees(j) && !j.beyondLogs })
}

func utc(seconds int64) time.Time { return time.Unix(seconds, 0).UTC() }
