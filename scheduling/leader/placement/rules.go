package placement

import (
	"sync"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/match"
)

// Rules is what a task asks of the nodes that take it, compiled. nil asks for
// nothing. It never changes.
type Rules struct {
	kind jobKind
	// plain is true if the task asks only for a node that accepts its job.
	plain bool
	// terms encodes the constraints and the affinities, so that rules can be compared.
	terms       string
	constraints []*match.Rule
	affinities  []affinity
	spreads     []model.Spread
	maxPerNode  int
	region      region
	podman      bool // the node must run containers
	byLoad      bool
	// workspace is true if the rules include the requirements of the other tasks that share a workspace. minCapacity is
	// then the weight of the heaviest of them, if that exceeds the task's own.
	workspace   bool
	minCapacity int
	// selection is set if the constraints include those of a run's selection.
	selection *model.RunSelection
	// approved limits the task to the hosts of the approvals before it.
	approved approval
	// broken says why the rules cannot be compiled. Then no node meets them.
	broken string
}

type affinity struct {
	*match.Rule
	points int
}

// compileRules returns what a task of a job asks of its nodes. What the job asks
// holds for each of its tasks, but for one that has nothing to do.
func compileRules(spec *model.JobSpec, task *model.Task) *Rules {
	return compileRulesAs(kindOf(spec), spec, task)
}

// compileRulesAs is compileRules for callers that compile many tasks of one job and have determined its kind once.
func compileRulesAs(kind jobKind, spec *model.JobSpec, task *model.Task) *Rules {
	if task.Shards.Empty() {
		return &Rules{kind: kind, plain: true}
	}
	kind.serversOnly = task.DriverKind().ServersOnly
	r := &Rules{kind: kind, maxPerNode: task.MaxPerNode, region: regionOf(spec), podman: task.DriverKind().Image, byLoad: spec.ByLoad(task)}
	for _, p := range []*model.Placing{&spec.Placing, &task.Placing} {
		for i := range p.Constraints {
			r.constraints = append(r.constraints, r.compile(&p.Constraints[i]))
		}
		for i := range p.Affinities {
			a := &p.Affinities[i]
			r.affinities = append(r.affinities, affinity{r.compile(&a.Constraint), a.Points()})
		}
		r.spreads = append(r.spreads, p.Spreads...)
	}
	r.plain = len(r.constraints)+len(r.affinities)+len(r.spreads)+r.maxPerNode == 0 && r.region.name == "" && !r.podman && !r.byLoad
	if len(r.constraints)+len(r.affinities) > 0 {
		r.terms = string(model.Marshal([]any{spec.Constraints, task.Constraints, spec.Affinities, task.Affinities}))
	}
	return r
}

// nodeClass holds everything of a task's rules that the node filters and the node scorers read. Rules of one class have
// the same eligible nodes, so the tasks of different jobs share what has been computed about those.
type nodeClass struct {
	kind              jobKind
	terms             string
	region            region
	podman, workspace bool
	minCapacity       int
}

// class returns the zero class if r is nil.
func (r *Rules) class() nodeClass {
	if r == nil {
		return nodeClass{}
	}
	return nodeClass{r.kind, r.terms, r.region, r.podman, r.workspace, r.minCapacity}
}

// isPlain reports whether the rules have no constraints and no preferences. r may be nil.
func (r *Rules) isPlain() bool { return r == nil || r.plain }

// forServers reports whether only servers may take the work. r may be nil.
func (r *Rules) forServers() bool { return r != nil && r.kind.serversOnly }

func (r *Rules) compile(c *model.Constraint) *match.Rule {
	rule, err := match.Compile(c)
	if err != nil { // the API checks it: another version of rota has let it in
		r.broken = err.Error()
	}
	return rule
}

// counts reports whether the rules depend on where else the task is.
func (r *Rules) counts() bool { return r != nil && (r.maxPerNode > 0 || len(r.spreads) > 0) }

// maxCompiled bounds each cache of a RuleBook.
const maxCompiled = 20_000

// evictOne removes an arbitrary entry from a cache that has reached its limit. Emptying the cache instead would make a
// workload that is slightly larger than the limit miss on every lookup.
func evictOne[K comparable, V any](cache map[K]V, limit int) {
	if len(cache) < limit {
		return
	}
	for key := range cache {
		delete(cache, key)
		return
	}
}

// RuleBook keeps the compiled rules of the tasks that come up often. Its methods
// may be called concurrently.
type RuleBook struct {
	mu       sync.Mutex
	compiled map[bookKey]compiledRules
	// narrowed holds the rules of the runs that have a selection of nodes.
	narrowed map[narrowedKey]*Rules
	// approved holds the rules of the tasks that an approval may have limited to some hosts.
	approved map[approvedKey]*Rules
	// last is the version that was asked for last, of the state lastIndex: the tasks
	// of a run, and their shards, come one after the other.
	last        versionKey
	lastIndex   uint64
	lastContent *model.JobVersion
	// kind and needs are those of kindContent, the version whose tasks were compiled last.
	kind        jobKind
	needs       *workspaceNeeds
	kindContent *model.JobVersion
}

// compiledRules are rules with what they were compiled from: a job that was
// deleted, forgotten and applied again counts its versions anew.
type compiledRules struct {
	from  *model.JobVersion
	rules *Rules
}

type versionKey struct {
	job     model.JobKey
	version uint64
}

// ruleKey names a task of a version; no task: those that ask nothing by themselves.
type ruleKey struct {
	versionKey
	task string
}

// bookKey names the rules of a task, or those of its opener.
type bookKey struct {
	ruleKey
	opener bool
}

// NewRuleBook returns a book without rules.
func NewRuleBook() *RuleBook {
	return &RuleBook{compiled: map[bookKey]compiledRules{}, narrowed: map[narrowedKey]*Rules{}, approved: map[approvedKey]*Rules{}}
}

// Of returns the rules of a task in one version of its job. Tasks without requirements of their own share the rules of
// their job. The rules of a task in a workspace suit all tasks in that workspace.
func (b *RuleBook) Of(v *fsm.View, job model.JobKey, version uint64, task string) *Rules {
	return b.lookUp(v, bookKey{ruleKey: ruleKey{versionKey{job, version}, task}})
}

// OfShard returns the rules of a shard of a run, which may be nil. An opener starts no process, so it has no requirements
// unless it chooses the node of a workspace. It still goes to a selected node, because the run lists the node as its own.
func (b *RuleBook) OfShard(v *fsm.View, run *model.Run, s *model.Shard) *Rules {
	rules := b.lookUp(v, bookKey{ruleKey{versionKey{s.JobKey(), s.Version}, s.Task}, s.Opener && !s.InWorkspace})
	if rules == nil {
		return nil
	}
	if isLimited(v, run, s) {
		rules = b.narrow(rules, run.Selection)
	}
	return b.withinApprovals(rules, v, run, s)
}

func (b *RuleBook) lookUp(v *fsm.View, key bookKey) *Rules {
	b.mu.Lock()
	defer b.mu.Unlock()
	if key.versionKey != b.last || v.Index() != b.lastIndex {
		b.last, b.lastIndex, b.lastContent = key.versionKey, v.Index(), v.Version(key.job, key.version)
	}
	content := b.lastContent
	if content == nil {
		return nil // gone: what is of it is about to go as well
	}
	if found, known := b.compiled[key]; known && found.from == content {
		return found.rules
	}
	spec := content.Spec()
	t := content.Task(key.task)
	if t == nil {
		return nil
	}
	rules := b.compile(key, content, spec, t)
	b.keep(key, compiledRules{content, rules})
	return rules
}

// compile makes the rules of a task, or finds those of its job.
func (b *RuleBook) compile(key bookKey, content *model.JobVersion, spec *model.JobSpec, t *model.Task) *Rules {
	if b.kindContent != content {
		b.kind, b.needs, b.kindContent = kindOf(spec), workspaceNeedsOf(spec), content
	}
	if key.opener {
		kind := b.kind
		kind.serversOnly = t.DriverKind().ServersOnly
		return &Rules{kind: kind, plain: true}
	}
	if spec.UsesWorkspace(t) || asks(t) || t.Shards.Empty() { // an empty task runs nothing, so the constraints of its job do not apply to it
		return rulesOfTask(b.kind, spec, t, b.needs)
	}
	key.task = ""
	if found, known := b.compiled[key]; known && found.from == content {
		return found.rules
	}
	rules := compileRulesAs(b.kind, spec, t)
	b.keep(key, compiledRules{content, rules})
	return rules
}

// rulesOfTask returns the rules of a task, which include those of its workspace if it uses one.
func rulesOfTask(kind jobKind, spec *model.JobSpec, t *model.Task, needs *workspaceNeeds) *Rules {
	if spec.UsesWorkspace(t) {
		return compileWorkspaceRules(kind, spec, t, needs)
	}
	return compileRulesAs(kind, spec, t)
}

// asks reports whether a task asks more of its nodes than its job does.
func asks(t *model.Task) bool {
	return t.MaxPerNode > 0 || t.DriverKind().Image || t.DriverKind().ServersOnly || t.Strategy != "" || len(t.Constraints)+len(t.Affinities)+len(t.Spreads) > 0
}

func (b *RuleBook) keep(key bookKey, rules compiledRules) {
	evictOne(b.compiled, maxCompiled)
	b.compiled[key] = rules
}
