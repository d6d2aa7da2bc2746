package jobspec

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/model"
)

var taskSchema = &hcl.BodySchema{
	Attributes: []hcl.AttributeSchema{
		{Name: "max_per_node"}, {Name: "pool"}, {Name: "pools"}, {Name: "driver"}, {Name: "command"}, {Name: "args"}, {Name: "env"}, {Name: "dir"},
		{Name: "timeout"}, {Name: "kill_grace"}, {Name: "weight"}, {Name: "depends_on"}, {Name: "output_limit"},
		{Name: "idempotent"}, {Name: "stop_after"}, {Name: "on_node_loss"}, {Name: "run_if"}, {Name: "run_if_stopped"},
		{Name: "user"}, {Name: "umask"}, {Name: "isolation"}, {Name: "no_new_privs"}, {Name: "private_tmp"}, {Name: "cpu"}, {Name: "memory"}, {Name: "pids"},
		{Name: "image"}, {Name: "container_user"}, {Name: "volumes"}, {Name: "network"}, {Name: "pull"},
		{Name: "placement"}, {Name: "copy_output"}, {Name: "sensitive"}, {Name: "idle_timeout"}, {Name: "on_idle"},
		{Name: "method"}, {Name: "url"}, {Name: "query"}, {Name: "headers"}, {Name: "body"}, {Name: "expected_status"},
		{Name: "when"}, {Name: "shell"}, {Name: "workspace"}, {Name: "job"}, {Name: "params"}, {Name: "task"}, {Name: "time"}, {Name: "message"},
		{Name: "app"}, {Name: "handler"}, {Name: "routing"},
	},
	Blocks: []hcl.BlockHeaderSchema{
		{Type: "constraint"}, {Type: "affinity"}, {Type: "spread"}, {Type: "retry"}, {Type: "shards"}, {Type: "notify", LabelNames: []string{"kind"}},
		{Type: "poll"}, {Type: "exit_codes"}, {Type: "file", LabelNames: []string{"name"}},
	},
}

var retrySchema = &hcl.BodySchema{
	Attributes: []hcl.AttributeSchema{{Name: "attempts"}, {Name: "backoff"}, {Name: "max_backoff"}},
}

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
	f := &taskBlock{fields: j.child(block, taskSchema), placing: placingBlocks{}}
	f.refs = &runRefs{texts: runTexts, escape: model.EscapeText}
	task := f.attributes(block.Labels[0])
	broadcast := f.decodeHandler(&task)
	f.decodePipeline(&task)
	j.inherit(f, &task)
	f.decodeBlocks(j, &task)
	if broadcast {
		task.Shards = cmp.Or(task.Shards, &model.Shards{})
		task.Shards.PerExecutor = true
	}
	if f.list != nil {
		j.addListTask(f, &task)
	}
	j.spec.Tasks = append(j.spec.Tasks, task)
	j.tasks = append(j.tasks, f)
}

// attributes reads the attributes that define a task's program and how it runs.
func (f *taskBlock) attributes(name string) model.Task {
	task := model.Task{
		Name:        name,
		Driver:      model.DriverExec,
		Command:     f.text("command"),
		Args:        f.texts("args", true),
		Env:         f.table("env"),
		Dir:         f.text("dir"),
		Timeout:     f.duration("timeout"),
		Grace:       f.duration("kill_grace"),
		IdleTimeout: f.duration("idle_timeout"),
		OnIdle:      f.word("on_idle"),
		Weight:      int(f.count("weight", model.MaxWeight)),
		DependsOn:   f.texts("depends_on", false),
		OutputLimit: f.size("output_limit", model.MaxOutputLimit),
		Idempotent:  f.flag("idempotent"),
		Sensitive:   f.flag("sensitive"),
		StopAfter:   f.duration("stop_after"),
		OnNodeLoss:  f.word("on_node_loss"),
		RunIf:       f.word("run_if"),
		User:        f.text("user"),
		Umask:       f.text("umask"),
		Isolation:   f.word("isolation"),
		NoNewPrivs:  f.flag("no_new_privs"),
		PrivateTmp:  f.flag("private_tmp"),
		CPU:         f.amount("cpu", model.MaxCPU),
		Memory:      f.memory(),
		Pids:        int(f.count("pids", model.MaxPids)),
		HTTP:        f.call(),
		Container:   f.container(),
		MaxPerNode:  int(f.count("max_per_node", model.MaxPerNodeLimit)),
		Pools:       f.poolUses(),

		RunIfStopped: f.flag("run_if_stopped"),
	}
	if driver := f.driver(); driver != "" {
		task.Driver = driver
	}
	f.checkAttributes(task.Driver)
	if f.failed["driver"] { // which attributes it needs is then unknown
		f.fail("command", "args", "url", "image")
	}
	if f.failed["idle_timeout"] {
		f.fail("on_idle") // it is not missing
	}
	task.Strategy = f.strategy()
	return task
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

// callAttributes are those of the http driver.
var callAttributes = []string{"method", "url", "query", "headers", "body", "expected_status"}

// call reads the request of the http driver; nil without any of its attributes.
func (f *taskBlock) call() *model.HTTPCall {
	if !slices.ContainsFunc(callAttributes, f.has) {
		return nil
	}
	return &model.HTTPCall{
		Method:         f.text("method"),
		URL:            f.text("url"),
		Query:          f.table("query"),
		Headers:        f.table("headers"),
		Body:           f.text("body"),
		ExpectedStatus: f.textOrTexts("expected_status"),
	}
}

// checkAttributes reports attributes of another driver than the task's.
func (f *taskBlock) checkAttributes(driver string) {
	if f.failed["driver"] {
		return
	}
	for _, group := range driverAttributes {
		for _, name := range group.names {
			if f.has(name) && !slices.Contains(group.drivers, driver) {
				f.errorf(name, "Wrong attribute", `%q needs driver = "%s".`, name, strings.Join(group.drivers, `" or "`))
				f.fail("driver") // so that validation does not say it again
			}
		}
	}
}

// driverAttributes lists the attributes that only some drivers have.
var driverAttributes = []struct{ drivers, names []string }{
	{[]string{model.DriverHTTP}, callAttributes},
	{[]string{model.DriverPodman}, containerAttributes},
	{[]string{model.DriverShell}, []string{"shell"}},
	{[]string{model.DriverJob, model.DriverWait}, []string{"job"}},
	{[]string{model.DriverXXLJob}, []string{"app", "handler", "routing"}},
	{[]string{model.DriverJob, model.DriverXXLJob}, []string{"params"}},
	{[]string{model.DriverWait}, []string{"task", "time"}},
	{[]string{model.DriverApproval}, []string{"message"}},
}

// once opens a block of which a task has at most one. It returns nil for another
// one.
func (f *taskBlock) once(block *hcl.Block, schema *hcl.BodySchema, first *fields) *fields {
	if first != nil {
		f.errorAt("", block.DefRange, "Duplicate "+block.Type+" block", "A task has at most one %s block. The first is at %s.", block.Type, place(first.header))
		return nil
	}
	return f.child(block, schema)
}

func (f *taskBlock) decodeRetry(block *hcl.Block, task *model.Task) {
	r := f.once(block, retrySchema, f.retry)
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
