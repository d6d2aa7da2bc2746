package jobspec

import (
	"cmp"
	"fmt"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/model"
)

// taskBlock is where a task and its blocks stand.
type taskBlock struct {
	*fields
	retry, shards, poll, exitCodes *fields // nil without such a block
	placing                        placingBlocks
	// list is what items_file or items_command runs; nil without them. lists: this is the task that does that.
	list  *model.Task
	lists bool
	// wantsWorkspace is set by workspace = true, and inWorkspace if the task uses the workspace of its job.
	wantsWorkspace, inWorkspace bool
	// exprs holds where each of the task's Exprs stands.
	exprs []hcl.Range
}

func (j *jobBlock) decodeTask(block *hcl.Block) {
	f := &taskBlock{fields: j.child(block), placing: placingBlocks{}}
	f.refs = &runRefs{texts: runTexts, escape: model.EscapeText}
	defer f.nameTask(len(f.report.diags))
	j.useTemplate(f.fields)
	if !f.has("command") {
		f.failIfIncomplete("command") // It may be there under another name.
	}
	task := f.attributes(block.Labels[0])
	f.decodePipeline(&task)
	if f.failed["when"] { // it could make run_if unnecessary
		f.fail("run_if")
	}
	j.inherit(f, &task)
	f.decodeBlocks(j, &task)
	if h := task.Handler; h != nil && h.Routing == model.RoutingBroadcast { // the spec stores this in the shards
		h.Routing = ""
		task.Shards = cmp.Or(task.Shards, &model.Shards{})
		task.Shards.PerExecutor = true
	}
	if f.list != nil {
		j.addListTask(f, &task)
	}
	j.spec.Tasks = append(j.spec.Tasks, task)
	j.tasks = append(j.tasks, f)
	j.taskBytes += model.SizeUpTo(&j.spec.Tasks[len(j.spec.Tasks)-1], maxTaskBytes)
}

func (f *taskBlock) decodeBlocks(j *jobBlock, task *model.Task) {
	for _, inner := range f.blocks {
		switch inner.Type {
		case "retry":
			f.decodeRetry(inner, task)
		case "notify":
			j.decodeNotify(f.fields, inner, task.Name)
		case "shards":
			f.decodeShards(inner, task)
		case "poll":
			f.decodePoll(inner, task)
		case "exit_codes":
			f.decodeExitCodes(inner, task)
		case "file":
			task.Files = append(task.Files, f.decodeFile(inner))
		default:
			f.decodePlacing(inner, &task.Placing, f.placing)
		}
	}
}

// memory reads a size. Who writes a small number without a unit does not mean bytes.
func (f *taskBlock) memory() int64 {
	n := f.size("memory", model.MaxMemory)
	if n == 0 || n >= model.MinMemory {
		return n
	}
	if v, ok := f.value("memory"); ok && v.Type() == cty.Number {
		f.errorf("memory", invalidValue, "A number without a unit means bytes, and %d bytes are too few. Add a unit: %q.", n, fmt.Sprintf("%dMiB", n))
	}
	return n
}

func (f *taskBlock) decodeRetry(block *hcl.Block, task *model.Task) {
	r := f.once(block, f.retry)
	if r == nil {
		return
	}
	f.retry, task.Retry = r, r.retryPolicy()
}

// retryPolicy reads the content of a retry block.
func (f *fields) retryPolicy() model.Retry {
	retry := model.Retry{
		Attempts:   int(f.count("attempts", model.MaxRetryAttempts)),
		Backoff:    f.duration("backoff"),
		MaxBackoff: f.duration("max_backoff"),
	}
	if problem := retry.Problem(); problem != "" && f.ok() {
		f.errorf("", "Missing attempts", "%s", sentence(problem))
	}
	return retry
}
