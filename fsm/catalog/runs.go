package catalog

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// RunTime names one of the times of a run.
type RunTime int

// The times of a run. Scheduled is that of its creation, if no schedule made it.
const (
	Scheduled RunTime = iota
	Started
	Ended
)

// Run is the entry of a run.
type Run struct {
	state, trigger int8
	// explained: it has a reason or a cause.
	explained bool
	created   uint64
	// Times are 0 where they have not come.
	Times [Ended + 1]model.Time
	// nodes has a bit for each node that it ran on, which other nodes may share.
	nodes uint64
	owner
	Row *model.Run
}

var (
	// states has pending a second time, at delayedState. Delayed runs may be many and wait for months, so they are kept
	// apart from the pending runs that loops examine every second.
	states       = append(model.RunStates(), model.RunPending)
	delayedState = len(states) - 1
	triggers     = model.Triggers()
)

func runOf(r *model.Run) Run {
	e := Run{
		state: int8(slices.Index(states, r.State)), trigger: int8(max(slices.Index(triggers, r.Trigger), 0)),
		explained: r.Reason != "" || r.Cause != nil || r.Failure != nil, created: r.CreateIndex,
		Times: [...]model.Time{r.DueAt(), r.StartedAt, r.EndedAt}, owner: ownerOf(r.JobKey()), Row: r,
	}
	if r.Delayed() {
		e.state = int8(delayedState) //nolint:gosec // there are only a few states
	}
	for _, name := range r.Nodes {
		e.nodes |= nodeBit(name)
	}
	return e
}

func nodeBit(name string) uint64 { return 1 << (idOf(name) % 64) }

// State returns that of the run.
func (r Run) State() model.RunState { return states[r.state] }

// Trigger returns that of the run.
func (r Run) Trigger() string { return triggers[r.trigger] }

// lessRun orders by state, and within it as CompareRuns does.
func lessRun(a, b Run) bool {
	switch {
	case a.state != b.state:
		return a.state < b.state
	case a.created != b.created:
		return a.created > b.created
	}
	return a.Row.ID > b.Row.ID
}

// CompareRuns orders runs by their entry into the log, the newest first. Their IDs do not: that of
// a run which makes up for a missed time is old.
func CompareRuns(a, b *model.Run) int {
	return cmp.Or(cmp.Compare(b.CreateIndex, a.CreateIndex), strings.Compare(b.ID, a.ID))
}

// AnyFailure is the value of RunQuery.FailureGroup that selects the runs of all groups.
const AnyFailure = "any"

// FailureStates returns the states that a run can have if [model.Run.IsFailure] is true.
func FailureStates() []model.RunState { return []model.RunState{model.RunFailed, model.RunCancelled} }

// RunQuery chooses runs. Zero fields do not restrict.
type RunQuery struct {
	Jobs model.Selector
	// Range must have the time that By names.
	model.Range
	By       RunTime
	States   []model.RunState
	Triggers []string
	// SkipDelayed leaves out the runs that were requested for a time that has not come. The query then does not visit them.
	SkipDelayed bool
	// Node is the name of a node on which something of the run has started.
	Node string
	// Reason is the kind of the cause of its wait or its failure, or a part of their texts or of its reason.
	Reason string
	// FailureGroup selects the failed runs with a failure for which [GroupOfFailure] returns this ID, or all of them if it is AnyFailure.
	FailureGroup string
	// StartedBy is who or what has started the run. It need not say that a name is unverified.
	StartedBy string
	// Params holds values that the run's parameters must have, as people see them.
	Params map[string]string
	// Only, if set, must accept the run.
	Only func(*model.Run) bool
	// After is the last run of the page before. Only CreateIndex and ID count.
	After *model.Run
}

// Matches reports whether a run is chosen, if its job is.
func (q *RunQuery) Matches(r *model.Run) bool {
	return q.hasState(r.State) && (!q.SkipDelayed || !r.Delayed()) && q.matches(runOf(r), nodeBit(q.Node))
}

func (q *RunQuery) hasState(s model.RunState) bool {
	return len(q.States) == 0 || slices.Contains(q.States, s)
}

// matches reads the row only if the entry leaves a doubt.
func (q *RunQuery) matches(r Run, node uint64) bool {
	return (q.Range == model.Range{} || r.Times[q.By] != 0 && q.Has(r.Times[q.By])) &&
		(len(q.Triggers) == 0 || slices.Contains(q.Triggers, r.Trigger())) &&
		(q.Node == "" || r.nodes&node != 0 && slices.Contains(r.Row.Nodes, q.Node)) &&
		(q.Reason == "" || r.explained && q.explains(r.Row)) &&
		(q.FailureGroup == "" || r.Row.IsFailure() && (q.FailureGroup == AnyFailure || isInFailureGroup(r.Row, q.FailureGroup))) &&
		(q.StartedBy == "" && len(q.Params) == 0 && q.Only == nil || q.wasRequestedAs(r.Row)) &&
		(q.After == nil || r.created < q.After.CreateIndex || CompareRuns(q.After, r.Row) < 0)
}

func (q *RunQuery) wasRequestedAs(r *model.Run) bool {
	for name, want := range q.Params {
		if value, ok := r.Params[name]; !ok || value != want {
			return false
		}
	}
	return (q.Only == nil || q.Only(r)) && (q.StartedBy == "" || q.StartedBy == r.StartedBy || q.StartedBy == r.StarterName())
}

func (q *RunQuery) explains(r *model.Run) bool {
	has := func(c *model.Cause) bool { return c.Is(q.Reason) || strings.Contains(c.String(), q.Reason) }
	return has(r.Cause) || slices.ContainsFunc(r.Failures(), func(f model.TaskFailure) bool { return has(f.Failure) }) || strings.Contains(r.Reason, q.Reason)
}

// Runs yields the chosen entries state by state, of each the newest first. Delayed runs come last.
func (c *Catalog) Runs(q RunQuery) iter.Seq[Run] {
	return func(yield func(Run) bool) {
		chosen := c.chooser(q.Jobs)
		for state := range states {
			if !c.walkRuns(state, &q, chosen, yield) {
				return
			}
		}
	}
}

// NewestRuns returns the first n of the chosen runs, in the order of CompareRuns.
func (c *Catalog) NewestRuns(q RunQuery, n int) []*model.Run {
	var rows []*model.Run
	chosen := c.chooser(q.Jobs)
	for state := range states {
		full := len(rows) + n
		c.walkRuns(state, &q, chosen, func(r Run) bool {
			rows = append(rows, r.Row)
			return len(rows) < full
		})
	}
	slices.SortFunc(rows, CompareRuns)
	return rows[:min(n, len(rows))]
}

// walkRuns yields the chosen entries of a state, and reports whether more are wanted.
func (c *Catalog) walkRuns(state int, q *RunQuery, chosen func(owner) bool, yield func(Run) bool) bool {
	if chosen == nil || !q.hasState(states[state]) {
		return true
	}
	if state == delayedState && (q.SkipDelayed || len(q.Triggers) > 0 && !slices.ContainsFunc(q.Triggers, model.BeginsDelayed)) {
		return true
	}
	after := cmp.Or(q.After, &model.Run{CreateIndex: math.MaxUint64})
	node, more := nodeBit(q.Node), true
	c.runs.Ascend(Run{state: int8(state), created: after.CreateIndex, Row: after}, func(r Run) bool {
		if int(r.state) != state {
			return false
		}
		if chosen(r.owner) && q.matches(r, node) {
			more = yield(r)
		}
		return more
	})
	return more
}
