package jobprint

import (
	"fmt"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/hclwriter"
)

func (p *printer) task(t *model.Task) {
	refs := references(t)
	for _, a := range model.TaskAttributes() {
		switch field := a.Field(t); {
		case p.specialAttribute(a.Name, t):
		case a.Takes.Has(model.TakesReferences):
			p.field(a.Name, field, refs)
		default:
			p.field(a.Name, field, plain)
		}
	}
	p.taskBlocks(t)
}

// specialAttribute handles an attribute whose form in a job file differs from the value of its field, and reports
// whether it has done so.
func (p *printer) specialAttribute(name string, t *model.Task) bool {
	switch {
	case name == "driver" && t.Driver == model.DefaultDriver, name == "shell" && (t.Shell == "" || t.AppliedShell() == t.DerivedShell()),
		name == "script_references" && t.ScriptReferences == model.ReferencesQuoted: // defaults are omitted
	case name == "run_if_stopped" && !t.RunIfStopped:
		p.off(name, t.NoRunIfStopped)
	case name == "workspace":
		p.off(name, t.NoWorkspace)
	case name == "copy_output":
		p.off(name, t.NoOutputCopy)
	case name == "routing" && t.Shards.ForEachExecutor():
		p.Text(name, model.RoutingBroadcast)
	case name == "when":
		p.condition(t)
	case name == "pools":
		p.pools(t.Pools)
	default:
		return false
	}
	return true
}

func (p *printer) condition(t *model.Task) {
	if name, single := model.OnlyReference(t.When); single {
		p.Set("when", referenceSource(t, name))
	} else if t.When == "false" {
		p.Set("when", "false")
	} else {
		p.template("when", t.When, references(t))
	}
}

func (p *printer) pools(pools []model.PoolUse) {
	if len(pools) == 1 && pools[0].Weight == 1 {
		p.Text("pool", pools[0].Name)
		return
	}
	weights := make(map[string]int, len(pools))
	for _, use := range pools {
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
