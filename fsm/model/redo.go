package model

import (
	"fmt"
	"maps"
	"slices"
)

// Values of a job's make_up, which says how its failed and missed times are made up.
const (
	// MakeUpKeep declares that the results of a run stay valid while other runs take place.
	MakeUpKeep = "keep"
	// MakeUpAgain declares that the job is safe to repeat as a whole.
	MakeUpAgain = "again"
	// MakeUpNextRun declares that each run does all outstanding work.
	MakeUpNextRun = "next_run"
)

// Answer is a person's decision about work that rota has doubts about.
type Answer struct {
	// Keep keeps the work that has succeeded, and runs only the rest.
	Keep bool `codec:"k,omitempty" json:"keep,omitempty"`
	// FromTasks names at most 100 tasks that run again even if they have succeeded, with all tasks that follow them. Other
	// work that has succeeded is kept.
	FromTasks []string `codec:"f,omitempty" json:"from_tasks,omitempty"`
	// Done marks the times as done, and runs nothing. It cannot be combined with another answer.
	Done bool `codec:"d,omitempty" json:"done,omitempty"`
}

// MaxFromTasks is the maximum number of tasks that an answer or a retry names with one option.
const MaxFromTasks = 100

// IsZero reports whether no answer was given.
func (a Answer) IsZero() bool { return !a.Keep && !a.Done && len(a.FromTasks) == 0 }

// CheckTasks refuses a name that is not one of the version's tasks.
func (v *JobVersion) CheckTasks(names []string) error {
	const maxNamed = 5
	for _, name := range names {
		if v.Task(name) == nil {
			return fmt.Errorf("%w: version %d of job %s has no task %q; it has %s",
				ErrInvalid, v.Version, v.JobKey(), Clip(name, MaxNameLength), Few(slices.Sorted(maps.Keys(NewGraph(v.Spec()).Tasks)), maxNamed))
		}
	}
	return nil
}

// LastSuccesses holds the values of run.last_success and run.task_last_success for one run.
type LastSuccesses struct {
	Job   Time            `codec:"j,omitempty"`
	Tasks map[string]Time `codec:"t,omitempty"`
}

// Kinds of doubts.
const (
	// DoubtOtherRun means that another run may have replaced the results that would be kept.
	DoubtOtherRun = "other_run"
	// DoubtUpstream means that a job which the run has followed or waited for may have replaced its results.
	DoubtUpstream = "upstream"
	// DoubtLoaded means that a later run has loaded the period of an incremental load.
	DoubtLoaded = "loaded"
	// DoubtCleanup means that a cleanup may have undone the work that would be kept.
	DoubtCleanup = "cleanup"
	// DoubtOutdated means that a kept task has changed or is sensitive, or that the default of a parameter has changed.
	DoubtOutdated = "outdated"
	// DoubtRepeats means that work that has succeeded would run again.
	DoubtRepeats = "repeats"
	// DoubtUnknown means that the history lacks a period in which the work may have been done, as after a restore.
	DoubtUnknown = "unknown"
	// DoubtNoResume means that a part of a run has or may have succeeded, and the run cannot be resumed.
	DoubtNoResume = "no_resume"
	// DoubtFailedAgain means that the run was resumed before, and has failed in the same way.
	DoubtFailedAgain = "failed_again"
	// DoubtSkipped means that the latest attempt to make up the work has skipped a task that had failed.
	DoubtSkipped = "skipped"
	// DoubtFullLoad means that an incremental load would load all data again.
	DoubtFullLoad = "full_load"
	// DoubtParamGone means that the run was given a parameter that the version with which it would continue does not have.
	DoubtParamGone = "param_gone"
	// DoubtParams means that the run was given parameters that a new run would not get.
	DoubtParams = "params"
)

// Doubt is a reason why redoing work may repeat an effect, or rely on a result that no longer holds.
type Doubt struct {
	// Kind identifies the doubt for programs. Later versions add kinds.
	Kind string `json:"kind"`
	// Text describes the doubt in words.
	Text string `json:"text"`
	// Tasks lists the tasks whose repetition would remove the doubt, if there are any.
	Tasks []string `json:"tasks,omitempty"`
}

// Ways to answer a question.
const (
	ChoiceKeep     = "keep"
	ChoiceFromTask = "from_task"
	ChoiceAgain    = "again"
	ChoiceDone     = "done"
	ChoiceRebuild  = "rebuild"
	// ChoiceMarkDone and ChoiceRetry are retries of one run.
	ChoiceMarkDone = "mark_done"
	ChoiceRetry    = "retry"
)

// Choice is one possible answer to a question.
type Choice struct {
	// Answer is keep, from_task or again, which are options of the request, or done, which is an option of a heal. It can
	// also be mark_done or retry, which are retries of the run in run_id, or rebuild.
	Answer string `json:"answer"`
	// Tasks lists the tasks for from_task, mark_done and rebuild.
	Tasks []string `json:"tasks,omitempty"`
	// RunID is the ID of the run for mark_done and retry.
	RunID string `json:"run_id,omitempty"`
	// Range spans the times for done.
	Range *Range `json:"range,omitempty"`
	// Rebuilds lists the steps of rebuild. Each must have ended before the next one begins.
	Rebuilds []Rebuild `json:"rebuilds,omitempty"`
	// Text says what the answer does, and when it is wrong.
	Text string `json:"text"`
	// Command is the command that gives the answer.
	Command string `json:"command"`
	// MakeUp is the value of make_up with which the job would give this answer itself. It is omitted if there is none.
	MakeUp string `json:"make_up,omitempty"`
}

// Rebuild is a side run that writes the results of some tasks again, followed by a retry that uses them.
type Rebuild struct {
	// Job is the name of the job to run. It is in the namespace of the question.
	Job string `json:"job"`
	// Time is the run.time of the side run.
	Time Time `json:"time"`
	// RunID is the ID of the run to retry with the option rebuilt, once the side run has succeeded.
	RunID string `json:"run_id"`
}

// Question asks a person how to redo the work of one job.
type Question struct {
	JobKey
	// Text is the heading of the question.
	Text string `json:"text"`
	// Range spans the times to which the commands apply. It is omitted if the question is about one run.
	Range *Range `json:"range,omitempty"`
	// Doubts lists the first doubt of each kind.
	Doubts []Doubt `json:"doubts"`
	// Choices lists the possible answers.
	Choices []Choice `json:"choices"`
	// Advice lists the lines that the job can have so that the question is not asked again, each in a sentence.
	Advice []string `json:"advice,omitempty"`
}

// Lines returns the question as lines of text.
func (q *Question) Lines() []string {
	lines := []string{q.Text}
	for _, d := range q.Doubts {
		lines = append(lines, "  - "+d.Text)
	}
	for i, c := range q.Choices {
		lines = append(lines, fmt.Sprintf("%d. %s", i+1, c.Text), "     "+c.Command)
	}
	return append(lines, q.Advice...)
}
