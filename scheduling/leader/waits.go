package leader

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// waitLook is how often runs are looked at, and how long they must have waited: each is seen before it is late.
	waitLook = model.LateAfter / 2
	// maxWaits bounds one look, and one entry of the log.
	maxWaits = 256
)

// explainWaits records why late runs are waiting; see causeChanged. If one pass cannot cover all runs, the next pass
// continues after the last run.
func (l *Leader) explainWaits(ctx context.Context) error {
	late := catalog.RunQuery{States: []model.RunState{model.RunPending}, SkipDelayed: true}
	for tick.Wait(ctx, time.Duration(waitLook)) {
		v := l.Store.Read()
		l.noteDisks(v)
		late.To = l.Clock.NowIn(v).Add(-waitLook)
		runs := v.Catalog().NewestRuns(late, maxWaits)
		if late.After = nil; len(runs) == maxWaits {
			late.After = runs[maxWaits-1]
		}
		l.noteWaits(ctx, v, runs, causeChanged)
	}
	return nil
}

// causeChanged reports whether a new cause is worth an entry in the log. Apart from its kind, only the reasons for which
// nodes are excluded count. The number of those nodes changes too often in a large cluster, and so does their load.
func causeChanged(was, is *model.Cause) bool {
	if !was.Is(is.Kind) {
		return true
	}
	excludesAnew := func(g model.NodeGroup) bool {
		return g.Kind == model.CauseConstraint && !slices.ContainsFunc(was.Nodes, func(old model.NodeGroup) bool { return old.Reason == g.Reason })
	}
	return !is.Is(model.CauseCapacity) && len(was.Nodes) < model.MaxCauseItems && slices.ContainsFunc(is.Bounded().Nodes, excludesAnew)
}

// explainMisses notes what gates wait for that are about to be given up.
func (l *Leader) explainMisses(ctx context.Context, gates []model.AttemptRef) {
	for some := range slices.Chunk(gates, maxWaits) {
		v := l.Store.Read()
		var runs []*model.Run
		for _, gate := range some {
			if r := v.Run(gate.RunID); r != nil {
				runs = append(runs, r)
			}
		}
		l.noteWaits(ctx, v, runs, func(was, is *model.Cause) bool { return was.String() != is.Text })
	}
}

// noteWaits commits the causes of runs that differ from those that the log has.
func (l *Leader) noteWaits(ctx context.Context, v *fsm.View, runs []*model.Run, differs func(was, is *model.Cause) bool) {
	if len(runs) == 0 {
		return
	}
	now := l.Clock.NowIn(v)
	explainer := placement.NewExplainer(v, l.facts(), now)
	var note fsm.NoteWaits
	for _, r := range runs {
		gate := v.Shard(r.ID, r.Gate, 0)
		if r.Held || gate == nil || gate.State != model.ShardPending && gate.State != model.ShardArmed || r.NotBefore > now {
			continue
		}
		cause := explainer.Cause(r, gate)
		if cause == nil {
			continue
		}
		// A stored cause reaches the job's receivers and isolated readers. Others can look up the runs that it lists.
		if cause.Text = (model.Scope{r.Namespace}).HideHolders(cause.Text); differs(r.Cause, cause) {
			note.Waits = append(note.Waits, fsm.Wait{RunID: r.ID, Cause: *cause.Bounded()})
		}
	}
	if len(note.Waits) > 0 {
		l.commit(ctx, model.OpNoteWaits, note, "cannot record why runs are waiting; trying again", "runs", len(note.Waits))
	}
}

// noteDisks remembers which nodes reported a full disk last: that ends an agent, which then cannot say so.
func (l *Leader) noteDisks(v *fsm.View) {
	if l.Load == nil {
		return
	}
	for n := range v.Nodes() {
		if load, heard := l.Load(n.ID); heard && load.OutputCut && load.DiskNearlyFull {
			l.fullDisks.Store(n.ID, true)
		} else if heard {
			l.fullDisks.Delete(n.ID)
		}
	}
}

// fault returns what is known to be wrong with a node that gets no work, or nil.
func (l *Leader) fault(node string) *model.Cause {
	if _, full := l.fullDisks.Load(node); full && l.Health(node) != model.HealthOK {
		return &model.Cause{Kind: model.CauseDiskFull, Text: "unreachable after reporting a full disk"}
	}
	off := l.Leases.ClockOffBy(node)
	if off == 0 || l.Health(node) != model.HealthOK {
		return nil
	}
	where := "ahead of"
	if off < 0 {
		where = "behind"
	}
	return &model.Cause{Kind: model.CauseClockOff, Offset: model.Duration(off),
		Text: fmt.Sprintf("unavailable because its clock is %s %s the other clocks", off.Abs().Round(100*time.Millisecond), where)}
}
