package jobspec

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// jobBlock is a job while it is read: the spec, and where its parts stand.
type jobBlock struct {
	*fields
	spec      model.JobSpec
	history   *fields // nil without a history block
	schedules []*scheduleBlock
	tasks     []*taskBlock // as spec.Tasks
	params    []*fields    // as spec.Params
	notify    []*fields    // as spec.Notify
	receivers []*fields    // as spec.Receivers
	triggers  []*fields    // as spec.Triggers
	placing   placingBlocks
	// templates are the templates from outside the job that its tasks use.
	templates []*taskTemplate
	// taskEnv, taskShell and noOutputCopy are the job's defaults for its tasks.
	noOutputCopy bool
	taskEnv      map[string]string
	taskShell    string
	// taskBytes is the size of the tasks so far.
	taskBytes int
}

// decodeJob reads a job block. What is wrong in it is reported.
func decodeJob(file *fields, block *hcl.Block, namespace string) *jobBlock {
	j := &jobBlock{fields: file.child(block), placing: placingBlocks{}}
	j.spec = model.JobSpec{
		Namespace:   namespace,
		Name:        block.Labels[0],
		Description: j.text("description"),
		Labels:      j.table("labels"),
		Timeout:     j.duration("timeout"),
		SharedWith:  j.texts("shared_with", false),
		After:       j.texts("after", false),

		AfterWhen:     j.word("after_when"),
		AfterTimezone: j.text("after_timezone"),

		Region:       j.text("region"),
		RegionPolicy: j.word("region_policy"),

		ExpectedDuration: j.duration("expected_duration"),
		LateAfter:        j.duration("late_after"),
		Paused:           j.flag("paused"),
		Priority:         j.priority(),
		RunOverlap:       j.word("overlap"),
		OverlapBy:        j.texts("overlap_by", false),

		Timezone:   j.text("timezone"),
		Workspace:  j.flag("workspace"),
		OutputFrom: j.text("output_from"),
		MakeUp:     j.word("make_up"),
	}
	if _, err := cron.LoadZone(j.spec.Timezone); err != nil {
		j.reportAttribute("timezone", err)
		j.spec.Timezone = "UTC" // so that it is not reported again for each schedule
	}
	j.decodeTaskDefaults()
	j.spec.Strategy = j.word("placement")
	if j.has("namespace") {
		j.spec.Namespace = j.text("namespace")
	}
	if j.failed["after"] || j.failed["after_when"] { // what these lack follows from that
		j.fail("after_when", "after_timezone")
	}
	if j.failed["overlap"] {
		j.fail("overlap_by")
	}
	j.failIfIncomplete("task", "param")
	j.decodeBlocks()
	if j.isTooLarge() || j.env.memory.reported {
		return j
	}
	if j.failed["expected_duration"] || slices.ContainsFunc(j.tasks, func(t *taskBlock) bool { return t.failed["on_idle"] }) {
		j.spec.ExpectedDuration = model.Day // so that the event slow is not reported as impossible
	}
	j.spec.InheritTimezone()
	for i, f := range j.tasks {
		f.numberExpressions(&j.spec.Tasks[i])
	}
	return j
}

func (j *jobBlock) decodeBlocks() {
	j.spec.Tasks = slices.Grow(j.spec.Tasks, min(len(j.blocks.OfType("task")), model.MaxTasks)) // appending would waste up to half of the memory
	for _, inner := range j.blocks {
		if j.isTooLarge() || j.env.memory.reported {
			return
		}
		switch inner.Type {
		case "locals", templateBlock: // see enterJob
		case "history":
			j.decodeHistory(inner)
		case "schedule":
			j.decodeSchedule(inner)
		case "task":
			j.decodeTask(inner)
		case "file":
			j.spec.Files = append(j.spec.Files, j.decodeFile(inner))
		case "param":
			j.decodeParam(inner)
		case "notify":
			j.decodeNotify(j.fields, inner, "")
		case "trigger":
			j.decodeTrigger(inner)
		case receiverBlock:
			j.decodeSubscription(inner)
		default:
			j.decodePlacing(inner, &j.spec.Placing, j.placing)
		}
	}
}

func (j *jobBlock) decodeHistory(block *hcl.Block) {
	history := j.once(block, j.history)
	if history == nil {
		return
	}
	j.history, j.spec.History = history, history.historyLimits()
}

// historyLimits reads a history block.
func (f *fields) historyLimits() model.History {
	h := model.History{Runs: int(f.count("runs", model.MaxHistoryRuns)), Age: f.duration("age"), Outcomes: f.duration("outcomes")}
	if f.has("archive") {
		h.Archive = new(f.flag("archive"))
	}
	return h
}
