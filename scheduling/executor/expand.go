package executor

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
	"github.com/rota-scheduler/rota/scheduling/language/script"
)

// scope is what an attempt's references can mean.
type scope struct {
	view  nodestate.View
	run   *model.Run
	shard *model.Shard
	slice *nodestate.Share
	node  model.Node
	// secrets are the secret values that the attempt has received so far.
	secrets []string
	// itemIsName is true if the shard is named after its only item, and its label masks a secret in that item.
	itemIsName bool
	// readsLessTrusted is true once the attempt has received a value that may come from a less trusted job.
	readsLessTrusted bool
	// work is nil if the attempt has neither a workspace nor files.
	work *workDir
	// zone and evaluator are set by expand.
	zone      *time.Location
	evaluator *expr.Evaluator
}

// scopeOf gathers what an attempt on this node knows.
func (e *Engine) scopeOf(v nodestate.View, run *model.Run, s *model.Shard) *scope {
	sc := &scope{view: v, run: run, shard: s, slice: v.Share(s), node: model.Node{ID: e.cfg.NodeID, Name: e.cfg.NodeName}}
	if n := v.Self(); n != nil {
		sc.node = *n
		sc.node.Name = e.cfg.NodeName
	}
	return sc
}

// value returns what a reference stands for.
func (sc *scope) value(name string) (string, error) {
	if value, ok := sc.run.Value(name); ok {
		return value, nil
	}
	switch name {
	case "run.attempt":
		return strconv.Itoa(sc.shard.Current.Number), nil
	case model.WorkspaceReference:
		if sc.work == nil || !sc.work.isWorkspace {
			return "", fmt.Errorf("${%s}: the task has no workspace", name)
		}
		return sc.work.inTask, nil
	case "shard.name":
		return sc.shardName(), nil
	}
	if value, ok := sc.slice.Value(name); ok {
		return value, nil
	}
	if value, ok := sc.node.Value(name); ok {
		return value, nil
	}
	return sc.named(name)
}

// shardName returns the shard's name, else its number. The gate of a per_node task gets its name only when it has started.
func (sc *scope) shardName() string {
	if len(sc.shard.Among) > 0 {
		return sc.node.Name
	}
	if sc.itemIsName {
		return sc.slice.Items[0]
	}
	return cmp.Or(sc.shard.Label, strconv.Itoa(sc.slice.Index))
}

// named returns the value of a reference whose name holds another.
func (sc *scope) named(name string) (string, error) {
	if _, ok := model.ParamReference(name); ok {
		return "", fmt.Errorf("${%s}: the run has no such param", name)
	}
	if task, ok := model.OutputReference(name); ok {
		whole, err := sc.receive(sc.view.Output(sc.run.ID, task))
		return model.LastLine(whole), err
	}
	if task, ok := model.BodyReference(name); ok {
		return sc.receive(sc.view.Output(sc.run.ID, task))
	}
	if secret, ok := model.SecretReference(name); ok {
		return sc.receive(sc.view.Secret(sc.run.Namespace, secret))
	}
	return "", model.CheckReference(name)
}

// receive returns the text of a value, and records the secrets in it.
func (sc *scope) receive(v *nodestate.Value) (string, error) {
	sc.use(v.Secrets...)
	sc.readsLessTrusted = sc.readsLessTrusted || v.LessTrusted || v.Relays != model.RelaysNothing
	if v.Error != "" {
		return "", errors.New(v.Error)
	}
	return v.Text, nil
}

// expand returns the task with every reference in its texts replaced. The error says which text is at fault.
func (sc *scope) expand(d *nodestate.Definition) (*model.Task, error) {
	zone, err := expr.Zone(cmp.Or(d.Zone, sc.run.InheritedZone))
	if err != nil {
		if len(d.Task.Exprs) > 0 || slices.ContainsFunc(d.Task.References(), model.IsTimeReference) {
			return nil, fmt.Errorf("this node lacks the job's time zone: %w", err)
		}
		zone = time.UTC // only ROTA_RUN_TIME needs it, which then names the same moment in UTC
	}
	sc.zone = zone
	bound, err := script.Bind(d.Task)
	if err != nil {
		return nil, err
	}
	sc.evaluator = expr.NewEvaluator(bound, expr.Scope{
		Run: sc.run, Zone: zone, Params: d.Params, Value: sc.value, Encoded: sc.useEncoded,
		Mask: func(text string) string { return mask.New(slices.Clone(sc.secrets)).Message(text) },
	})
	task, err := sc.evaluator.Expand()
	sc.use(sc.evaluator.DerivedSecrets(sc.secrets)...)
	if err != nil {
		return nil, err
	}
	if err := sc.checkComputed(d, task); err != nil {
		return nil, fmt.Errorf("%w: %w", errRefusedValue, err)
	}
	task, err = script.WithValues(d.Task, task, d.Params, sc.run.Value)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errRefusedValue, err)
	}
	return task, nil
}

// checkComputed applies the limits on less trusted values to an expanded task.
func (sc *scope) checkComputed(d *nodestate.Definition, task *model.Task) error {
	if !sc.needsCheck(d.Task) {
		return nil
	}
	secrets := mask.New(slices.Clone(sc.secrets))
	inputs := &model.Inputs{
		Run: sc.run, Params: d.Params, Relays: sc.relays,
		HasSecret: func(text string) bool { return secrets.Text(text) != text },
		IsSecret: func(name string) bool {
			value, _ := sc.value(name) // a reference without a value is no secret
			return strings.TrimSpace(secrets.Text(value)) == mask.Marker
		},
		LessTrusted: func(task string) bool { return sc.view.Output(sc.run.ID, task).LessTrusted },
	}
	return d.Task.CheckComputed(task, inputs, sc.pieces)
}

// needsCheck reports whether a task has received values that could not be checked when its run was requested.
func (sc *scope) needsCheck(t *model.Task) bool {
	lessTrusted := sc.readsLessTrusted || sc.slice.Relays != model.RelaysNothing
	return len(t.Exprs) > 0 || lessTrusted || t.HTTP != nil && sc.run.HasSensitive
}

// relays returns the less trusted values that a reference to an output or to the shard's items may repeat.
func (sc *scope) relays(name string) model.Relay {
	if task, ok := model.TaskReference(name); ok {
		return sc.view.Output(sc.run.ID, task).Relays
	}
	return sc.slice.Relays
}

// pieces returns the texts that a reference has put into the expanded task, as far as they need a check.
func (sc *scope) pieces(name string) []model.Piece {
	if sc.slice.Relays == model.RelaysNothing && len(sc.slice.Secrets) == 0 || !strings.HasPrefix(name, "shard.") {
		return sc.evaluator.Pieces(name)
	}
	text, _ := sc.value(name) // the expansion has already read it
	return []model.Piece{{Text: text, From: []string{name}}}
}

var errRefusedValue = errors.New("a value was refused")

// isFinal reports whether every further attempt would fail to start with the same error.
func isFinal(err error) bool {
	_, inExpression := errors.AsType[*expr.Error](err)
	return inExpression || errors.Is(err, errRefusedValue)
}

// checkExecStrings refuses what the kernel would: its own error names nothing. Of a variable it shows the name
// alone: the value may be a secret.
func checkExecStrings(what string, list []string) error {
	for _, s := range list {
		if at := strings.IndexByte(s, 0); at >= 0 {
			shown := s[:at]
			if what == "variable" {
				shown, _, _ = strings.Cut(s, "=")
			}
			return fmt.Errorf("%s %.64q contains a zero byte, which cannot be passed to a program: pass the value in a file", what, shown)
		}
		if len(s) > script.MaxArgument {
			name, _, _ := strings.Cut(s[:64], "=")
			return fmt.Errorf("%s %q... has %d bytes, and the limit is %d: split the task into more shards, or pass the value in a file", what, name, len(s), script.MaxArgument)
		}
	}
	return nil
}
