package jobspec

import (
	"cmp"
	"maps"
	"math/big"
	"strconv"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// decodePipeline reads the attributes that connect a task with its run.
func (f *taskBlock) decodePipeline(task *model.Task) {
	task.When = f.condition()
	if _, given := f.value("workspace"); given {
		task.NoWorkspace = !f.flag("workspace") && !f.failed["workspace"]
		f.wantsWorkspace = !task.NoWorkspace && !f.failed["workspace"]
	}
}

// condition reads when. It returns "" for a condition that is always true.
func (f *taskBlock) condition() string {
	v, ok := f.value("when")
	switch {
	case !ok, v.Type() == cty.Bool && v.True():
		return ""
	case v.Type() == cty.Bool:
		return strconv.FormatBool(false)
	case v.Type() == cty.String:
		if _, single := model.OnlyReference(v.AsString()); single {
			return v.AsString()
		}
	}
	f.errorf("when", wrongType, `when must be true or false, but this is %s. Write the condition without quotes, as in when = params.mode == "full". %s`, typeName(v), useRunIf)
	return ""
}

func (f *taskBlock) decodePoll(block *hcl.Block, task *model.Task) {
	if p := f.once(block, f.poll); p != nil {
		f.poll, task.Poll = p, &model.Poll{Every: p.duration("every"), Timeout: p.duration("timeout"), NotYet: p.codes("not_yet")}
	}
}

func (f *taskBlock) decodeExitCodes(block *hcl.Block, task *model.Task) {
	if c := f.once(block, f.exitCodes); c != nil {
		f.exitCodes, task.ExitCodes = c, &model.ExitCodes{Success: c.codes("success"), Skip: c.codes("skip"), NoRetry: c.codes("no_retry")}
	}
}

// codes reads a list of exit codes or HTTP statuses.
func (f *fields) codes(name string) (codes []int) {
	const maxCode = 999
	v, ok := f.value(name)
	if !ok {
		return nil
	}
	if !isList(v) {
		f.errorf(name, wrongType, "%s must be a list of numbers, such as [3, 4], but this is %s.", name, typeName(v))
		return nil
	}
	for i, element := range v.AsValueSlice() {
		code, accuracy := int64(0), big.Below
		if !element.IsNull() && element.Type() == cty.Number {
			code, accuracy = element.AsBigFloat().Int64()
		}
		if accuracy != big.Exact || code < 0 || code > maxCode {
			f.errorAt(name, f.element(name, i), wrongType, "Each element of %s must be an exit code or an HTTP status, without quotes.", name)
			return nil
		}
		codes = append(codes, int(code))
	}
	return codes
}

// decodeTaskDefaults reads the attributes of a job that are defaults for its tasks.
func (j *jobBlock) decodeTaskDefaults() {
	j.taskEnv, j.taskShell = j.defaultEnv(), j.text("shell")
	j.noOutputCopy = j.has("copy_output") && !j.flag("copy_output")
}

// defaultEnv reads the attribute env of a block that supplies it to tasks.
func (f *fields) defaultEnv() map[string]string {
	f.refs = &runRefs{texts: []string{"env"}, escape: model.EscapeText}
	return f.table("env")
}

// inherit gives a task the defaults of its job.
func (j *jobBlock) inherit(f *taskBlock, task *model.Task) {
	if f.wantsWorkspace && !j.spec.Workspace && !j.failed["workspace"] {
		f.errorf("workspace", invalidValue, "Only a job can have a workspace: set workspace = true in the job. A task can leave it with workspace = false.")
	}
	task.NoWorkspace = task.NoWorkspace && j.spec.Workspace
	f.inWorkspace = j.spec.UsesWorkspace(task)
	if task.NoOutputCopy = j.noOutputCopy && task.StoresOutput(); f.has("copy_output") {
		task.NoOutputCopy = !f.flag("copy_output")
	}
	if task.DriverKind().Shell && input.Shebang(task.Command) == nil {
		task.Shell = cmp.Or(task.Shell, j.taskShell)
	}
	if task.DriverKind().Process && len(j.taskEnv) > 0 {
		merged := maps.Clone(j.taskEnv)
		maps.Copy(merged, task.Env)
		task.Env = merged
	}
}
