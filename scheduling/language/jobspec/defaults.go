package jobspec

import (
	"cmp"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	defaultsBlock  = "defaults"
	namespaceBlock = "namespace"
)

// defaultVariableCost is the work of checking and measuring one environment variable of a defaults block.
const defaultVariableCost = 150

// fileDefaults is the defaults block of a file; the zero value stands for none.
type fileDefaults struct {
	model.Defaults
	// text is the block as written, for the sources of the jobs.
	text string
}

// CheckDefaults returns the first error in the defaults, or nil.
func CheckDefaults(d *model.Defaults) error {
	if errs := append(d.Validate(), checkZone("timezone", d.Timezone)...); len(errs) > 0 {
		return errs[0]
	}
	return nil
}

// defaultsIn reads the defaults block of a file or a namespace, wherever it stands there. One that is wrong is
// reported, and gives no values.
func defaultsIn(parent *fields) (found fileDefaults) {
	var first *hcl.Block
	for _, block := range parent.blocks.OfType(defaultsBlock) {
		if first != nil {
			parent.errorAt("", block.DefRange, "Duplicate defaults block", "There is a defaults block already, at %s. Put all values into one.", place(first.DefRange))
			continue
		}
		first = block
		if d, ok := decodeDefaults(parent, block); ok {
			found = fileDefaults{d, sourceOf(parent.src, block).Text}
		}
	}
	return found
}

func decodeDefaults(parent *fields, block *hcl.Block) (_ model.Defaults, ok bool) {
	f := parent.child(block)
	d := model.Defaults{Timezone: f.text("timezone"), User: f.text("user"), Overlap: f.word("overlap"), StopAfter: f.duration("stop_after")}
	d.Timeout, d.Env = f.duration("timeout"), f.defaultEnv()
	if !f.env.charge(len(d.Env)*defaultVariableCost, block.DefRange) {
		return d, false
	}
	owners := map[string]*fields{}
	for _, inner := range f.blocks {
		switch first := owners[inner.Type]; {
		case inner.Type == "notify":
			n, at := decodeNotify(f, inner)
			owners[notifyPath(len(d.Notify))], d.Notify = at, append(d.Notify, n)
		case first != nil:
			f.errorAt("", inner.DefRange, "Duplicate "+inner.Type+" block", "Defaults have at most one %s block. The first is at %s.", inner.Type, place(first.header))
		case inner.Type == "history":
			owners["history"] = f.child(inner)
			d.History = owners["history"].historyLimits()
		default:
			owners["retry"] = f.child(inner)
			d.Retry = owners["retry"].retryPolicy()
		}
	}
	for _, e := range append(d.WithoutMasks().Validate(), checkZone("timezone", d.Timezone)...) {
		f.reportField(owners, e)
	}
	ok = f.ok()
	for _, inner := range owners {
		ok = ok && inner.ok()
	}
	return d, ok
}

// namespaceDefaults reads a namespace block.
func (d *decoder) namespaceDefaults(file *fields, block *hcl.Block) {
	f, name := file.child(block), block.Labels[0]
	if err := model.CheckName(name); err != nil {
		f.errorAt("", block.DefRange, "Invalid name", "%s", sentence(model.ProblemOf(err)))
	}
	d.addDefaults(model.NamespaceDefaults{Namespace: name, Defaults: defaultsIn(f).Defaults}, block.DefRange)
}

// jsonDefaults checks those of a file in JSON as the API does.
func (d *decoder) jsonDefaults(row *model.NamespaceDefaults, at hcl.Range) {
	row.Namespace = input.Name(cmp.Or(row.Namespace, d.namespace))
	if err := cmp.Or(model.CheckName(row.Namespace), CheckDefaults(row.WithoutMasks())); err != nil {
		d.report.errorf(at, invalidValue, "Defaults of namespace %.64q: %s.", row.Namespace, err)
	}
	d.addDefaults(*row, at)
}

func (d *decoder) addDefaults(row model.NamespaceDefaults, at hcl.Range) {
	if d.register(namespaceBlock, row.Namespace, &row, model.MaxNamespaceDefaults, at) {
		d.content.Defaults = append(d.content.Defaults, row)
	}
}
