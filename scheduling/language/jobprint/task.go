package jobprint

import (
	"fmt"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/hclwriter"
)

func (p *printer) task(t *model.Task) {
	refs := references(t)
	p.List("depends_on", t.DependsOn)
	p.Text("run_if", t.RunIf)
	p.Flag("run_if_stopped", t.RunIfStopped)
	if t.NoRunIfStopped && !t.RunIfStopped {
		p.Set("run_if_stopped", "false")
	}
	if name, single := model.OnlyReference(t.When); single {
		p.Set("when", referenceSource(t, name))
	} else if t.When == "false" {
		p.Set("when", "false")
	} else {
		p.template("when", t.When, refs)
	}
	if t.Driver != model.DefaultDriver {
		p.Text("driver", t.Driver)
	}
	p.work(t, refs)
	p.process(t, refs)
	p.limits(t)
	p.table("env", t.Env, refs)
	p.taskBlocks(t)
}

// work writes the attributes that say what the driver does.
func (p *printer) work(t *model.Task, refs syntax) {
	for _, a := range model.DriverAttributes() {
		value, form := a.Value(t), plain
		if a.Takes.Has(model.TakesReferences) {
			form = refs
		}
		if a.Name == "routing" && t.Shards.ForEachExecutor() {
			value = model.RoutingBroadcast
		}
		if a.Name == "shell" && t.HasDefaultShell() {
			continue
		}
		switch value := value.(type) {
		case bool:
			p.Flag(a.Name, value)
		case string:
			p.template(a.Name, value, form)
		case []string:
			p.templates(a.Name, value, form)
		case map[string]string:
			p.table(a.Name, value, form)
		}
	}
	if t.ScriptReferences != model.ReferencesQuoted {
		p.Text("script_references", t.ScriptReferences)
	}
	p.template("command", t.Command, refs)
	p.templates("args", t.Args, refs)
}

func (p *printer) process(t *model.Task, refs syntax) {
	p.Text("user", t.User)
	p.template("dir", t.Dir, refs)
	p.Text("umask", t.Umask)
	p.Text("isolation", t.Isolation)
	p.Flag("no_new_privs", t.NoNewPrivs)
	p.Flag("private_tmp", t.PrivateTmp)
	p.off("workspace", t.NoWorkspace)
	p.off("copy_output", t.NoOutputCopy)
	p.Flag("sensitive", t.Sensitive)
	p.Flag("idempotent", t.Idempotent)
	p.Text("on_node_loss", t.OnNodeLoss)
	p.duration("stop_after", t.StopAfter)
}

func (p *printer) limits(t *model.Task) {
	p.duration("timeout", t.Timeout)
	p.duration("kill_grace", t.Grace)
	p.duration("idle_timeout", t.IdleTimeout)
	p.Text("on_idle", t.OnIdle)
	if t.CPU != 0 {
		p.Set("cpu", strconv.FormatFloat(t.CPU, 'f', -1, 64))
	}
	p.Size("memory", t.Memory)
	p.Number("pids", t.Pids)
	p.Size("output_limit", t.OutputLimit)
	p.Number("weight", t.Weight)
	p.Number("max_per_node", t.MaxPerNode)
	p.Text("placement", t.Strategy)
	if len(t.Pools) == 1 && t.Pools[0].Weight == 1 {
		p.Text("pool", t.Pools[0].Name)
		return
	}
	weights := make(map[string]int, len(t.Pools))
	for _, use := range t.Pools {
		weights[use.Name] = use.Weight
	}
	hclwriter.WriteMap(&p.Writer, "pools", weights, strconv.Itoa)
}

func (p *printer) taskBlocks(t *model.Task) {
	p.retry(t.Retry)
	if poll := t.Poll; poll != nil {
		p.Block("poll", func() {
			p.duration("every", poll.Every)
			p.duration("timeout", poll.Timeout)
			p.numbers("not_yet", poll.NotYet)
		})
	}
	if codes := t.ExitCodes; codes != nil {
		p.Block("exit_codes", func() {
			p.numbers("success", codes.Success)
			p.numbers("skip", codes.Skip)
			p.numbers("no_retry", codes.NoRetry)
		})
	}
	if t.Shards != nil && (!t.Shards.PerExecutor || t.Shards.MaxParallel > 0 || t.Shards.LimitsFailures()) {
		p.Block("shards", func() { p.shards(t.Shards) })
	}
	p.placing(&t.Placing)
	p.files(t.Files)
}

func (p *printer) retry(r model.Retry) {
	if r != (model.Retry{}) {
		p.Block("retry", func() {
			p.Number("attempts", r.Attempts)
			p.duration("backoff", r.Backoff)
			p.duration("max_backoff", r.MaxBackoff)
		})
	}
}

func (p *printer) shards(s *model.Shards) {
	p.Number("count", s.Count)
	p.Flag("per_node", s.PerNode)
	p.Text("absent_nodes", s.AbsentNodes)
	p.List("names", s.Names)
	if s.Range != nil {
		p.Set("range", fmt.Sprintf("[%d, %d]", s.Range[0], s.Range[1]))
	}
	p.List("items", s.Items)
	if s.NoItems && len(s.Items) == 0 {
		p.Set("items", "[]")
	}
	p.Text("items_from", s.ItemsFrom)
	p.Text("items_format", s.ItemsFormat)
	p.Number("max_parallel", s.MaxParallel)
	if s.LimitsFailures() {
		p.Set("max_failures", strconv.Itoa(*s.MaxFailures))
	}
}
