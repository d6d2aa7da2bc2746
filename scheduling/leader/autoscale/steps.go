package autoscale

import (
	"context"
	"errors"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
)

const (
	// maxScaleTries is how often a provider is asked for one step; maxScaleCalls
	// how many of its calls are made at a time.
	maxScaleTries = 10
	maxScaleCalls = 4
)

// leaveWithin is how long a node that was given up may still be heard of.
const leaveWithin = model.Duration(10 * time.Minute)

var (
	errCalledOff = errors.New(model.ScaleCalledOff)
	errNoStandby = calledOff("the node is not on standby any more")
	errIgnored   = calledOff("its join token is no longer in worker_tokens")
	// ErrTakenBack cancels the removal of a node whose status someone else has changed.
	ErrTakenBack = calledOff("its status was changed by somebody else")
	errTurnedOff = calledOff("autoscaling was turned off")
	errNeeded    = calledOff("the node is needed by now")
	errStillHere = errors.New("the provider has not stopped it")
	errNoAnswer  = errors.New(model.ScaleTimedOut)
)

func calledOff(why string) error { return fmt.Errorf("%w%s", errCalledOff, why) }

// carryOut takes each step that is not done one further. All of it is in the log,
// so that another leader goes on with the same requests.
func (l *Scaler) carryOut(ctx context.Context, e *model.ScaleEvent) {
	var g errgroup.Group
	g.SetLimit(maxScaleCalls)
	for i := range e.Steps {
		if e.Steps[i].Ended() {
			continue
		}
		g.Go(func() error {
			l.advance(ctx, l.Store.Read(), e, i) // a view is for one goroutine
			return nil
		})
	}
	_ = g.Wait() // what a step came to is in the log
}

// advance takes one step further, and records what came of it.
func (l *Scaler) advance(ctx context.Context, v *fsm.View, e *model.ScaleEvent, i int) {
	from := e.Steps[i]
	next, err := l.takeStep(ctx, v, e, &from)
	if next == from.State && err == nil {
		return
	}
	to := from
	to.State = next
	if ctx.Err() != nil {
		return // another leader repeats it
	}
	if err != nil {
		to = from
		to.Tries++
		if next == model.ScaleJoining && from.HasError(model.ScaleErrorTimedOut) && !errors.Is(err, errNoAnswer) {
			err = fmt.Errorf("%w, then: %w", errNoAnswer, err)
		}
		to.Error, to.ErrorCode = err.Error(), errorCode(err)
		l.Logger.Warn(`the autoscaler failed to add or remove a machine; "rota autoscale" shows whether it tries again`,
			"request", from.Request, "peer", from.Name, "tries", to.Tries, "error", err)
		if to.Tries >= maxScaleTries || isFinal(err) {
			to.State = model.ScaleFailed
			if !l.giveBack(ctx, v, e, &from) {
				return // the step is taken again
			}
		}
		if to.State == model.ScaleFailed && next == model.ScaleJoining && to.HasError(model.ScaleErrorTimedOut) {
			to.State = next // a provider that did not answer may have made the machine
		}
	}
	l.recordStep(ctx, e, i, to)
}

// errorCode returns the code for the error of a step, or "".
func errorCode(err error) string {
	switch {
	case errors.Is(err, errNoAnswer):
		return model.ScaleErrorTimedOut
	case errors.Is(err, errCalledOff):
		return model.ScaleErrorCalledOff
	}
	return ""
}

func isFinal(err error) bool { return errors.Is(err, errCalledOff) || errors.Is(err, errStillHere) }

func (l *Scaler) recordStep(ctx context.Context, e *model.ScaleEvent, i int, to model.ScaleStep) (ok bool) {
	if to.Error == "" {
		to.ErrorCode = ""
	}
	from := &e.Steps[i]
	_, ok = l.Commit(ctx, model.OpAdvanceScaling, fsm.AdvanceScaling{At: l.Clock.Now(), Index: e.Index, Step: i, From: from.State, Tries: from.Tries, To: to},
		"cannot record the progress of adding or removing a machine; repeating the step", "request", from.Request)
	return ok
}

// boughtNodes returns the nodes that have joined for a request, as far as they are known still.
func boughtNodes(v *fsm.View) (nodes []*model.Node) {
	for e := range v.ScaleEvents() {
		for i := range e.Steps {
			if n := v.Node(e.Steps[i].Node); n != nil && e.Kind == model.ScaleUp && n.JoinedAt >= e.At {
				nodes = append(nodes, n)
			}
		}
	}
	return nodes
}

// noteJoined records, for the nodes that have joined since a request, that they are the machines of its steps. It
// reports whether there was such a node. A node does not know its request, so any new node counts, unless it is ignored.
func (l *Scaler) noteJoined(ctx context.Context, v *fsm.View) (found bool) {
	for e := range v.ScaleEvents() {
		var open []int
		counted := map[string]bool{}
		for i, s := range e.Steps {
			if counted[s.Node] = true; s.State == model.ScaleJoining || s.State == model.ScaleMissing {
				open = append(open, i)
			}
		}
		for n := range v.Nodes() {
			if len(open) == 0 {
				break
			}
			if n.JoinedAt < e.At || n.NoJobs || counted[n.ID] || v.Settings().Autoscale.Ignores(n) {
				continue
			}
			to := e.Steps[open[0]]
			to.State, to.Node, to.Name, to.Error = model.ScaleDone, n.ID, n.Name, ""
			if found = true; !l.recordStep(ctx, e, open[0], to) {
				break
			}
			open = open[1:]
		}
		if found {
			return true
		}
	}
	return false
}

// grow does what comes next for a node that is added.
func (l *Scaler) grow(ctx context.Context, v *fsm.View, step *model.ScaleStep) (next string, err error) {
	s := v.Settings().Autoscale.WithDefaults()
	switch {
	case step.State == model.ScaleJoining && l.Clock.NowIn(v) > step.Since.Add(s.JoinWithin):
		l.Logger.Error(`a requested machine has not joined in time; scale-out is suspended until it joins, or until you stop the machine and run "rota autoscale resume"`,
			"request", step.Request)
		return model.ScaleMissing, nil
	case step.State == model.ScaleJoining:
		return step.State, nil
	case !s.On():
		return "", errTurnedOff
	case s.Buys():
		return model.ScaleJoining, l.addNode(ctx, v, step)
	}
	return model.ScaleDone, l.addNode(ctx, v, step)
}

// takeStep does what comes next, and returns the state that it leads to.
func (l *Scaler) takeStep(ctx context.Context, v *fsm.View, e *model.ScaleEvent, step *model.ScaleStep) (next string, err error) {
	if e.Kind == model.ScaleUp {
		return l.grow(ctx, v, step)
	}
	n := v.Node(step.Node)
	if n == nil || n.Status == model.NodeLeft || (n.Status == model.NodeStandby && n.StatusSetBy == model.ByAutoscaler) {
		return model.ScaleDone, nil // it has gone by itself, or an earlier leader was as far
	}
	untouched := step.State == model.ScalePending && n.Status == model.NodeReady
	if !untouched && (n.Status != model.NodeDraining || n.StatusSetBy != model.ByAutoscaler) {
		return "", ErrTakenBack
	}
	if settings := &v.Settings().Autoscale; step.State != model.ScaleLeaving { // the provider has not taken it yet
		if !settings.On() {
			return "", errTurnedOff
		}
		if settings.Ignores(n) {
			return "", errIgnored
		}
		if why := l.needs(v, settings, goneBefore(e, step)).whyKeep(n); why != "" {
			return "", fmt.Errorf("%w: %s", errNeeded, why)
		}
	}
	switch step.State {
	case model.ScalePending:
		return model.ScaleDraining, l.drainNode(ctx, v, step)
	case model.ScaleDraining:
		if v.HoldsAny(n.ID) || query.AwaitedWorkspaceRuns(v, n, l.Clock.NowIn(v)) > 0 || l.awaitsCopies(v, n) {
			return step.State, nil
		}
		return model.ScaleRemoving, nil
	case model.ScaleRemoving:
		return l.removeNode(ctx, v, n, step)
	}
	// It is left only once it is silent: its heartbeat would bring it back.
	switch {
	case l.Health(n.ID) == model.HealthDown:
		return model.ScaleDone, l.setStatus(ctx, n.ID, model.NodeLeft)
	case l.Clock.NowIn(v) > step.Since.Add(leaveWithin):
		return "", errStillHere
	}
	return step.State, nil
}

// copiesWithin is how long after the deadline of its drain a node may still be kept for its copies of output.
const copiesWithin = model.Duration(30 * time.Minute)

// awaitsCopies reports whether a drained node must stay because it is still copying output to other nodes.
func (l *Scaler) awaitsCopies(v *fsm.View, n *model.Node) bool {
	if l.Load == nil || l.Clock.NowIn(v) > max(n.EvictAt, n.StatusSetAt).Add(copiesWithin) {
		return false
	}
	load, known := l.Load(n.ID)
	if !known { // a new leader may not have heard of the load yet
		return l.Health(n.ID) == model.HealthOK && n.AwaitsCopies(nil)
	}
	return n.AwaitsCopies(&load)
}

// goneBefore returns the IDs of the nodes of an event that count as given up when a step is checked.
func goneBefore(e *model.ScaleEvent, step *model.ScaleStep) map[string]bool {
	gone, earlier := map[string]bool{}, true
	for i := range e.Steps {
		other := &e.Steps[i]
		earlier = earlier && other.Request != step.Request
		gone[other.Node] = earlier && other.State != model.ScaleFailed || other.State == model.ScaleLeaving
	}
	return gone
}

func (l *Scaler) addNode(ctx context.Context, v *fsm.View, step *model.ScaleStep) error {
	s := v.Settings().Autoscale.WithDefaults()
	if s.Provider == model.ProviderStandby {
		n := v.Node(step.Node)
		switch {
		case n != nil && n.Status == model.NodeReady && n.StatusSetBy == model.ByAutoscaler:
			return nil // an earlier leader was as far
		case n == nil || n.Status != model.NodeStandby:
			return fmt.Errorf("%w: %s", errNoStandby, step.Name)
		case s.Ignores(n):
			return errIgnored
		}
		return l.setStatus(ctx, n.ID, model.NodeReady)
	}
	return l.ask(ctx, &s, func(ctx context.Context, p NodeProvider) error { return p.Add(ctx, step.Request) })
}

// ask makes one call of the provider, within its time.
func (l *Scaler) ask(ctx context.Context, s *model.Autoscale, call func(context.Context, NodeProvider) error) error {
	if !s.On() {
		return errTurnedOff
	}
	if l.Provider == nil {
		return fmt.Errorf("%w: this node has no provider of nodes", model.ErrInvalid)
	}
	p, err := l.Provider(s)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, time.Duration(s.Timeout))
	defer cancel()
	if err = call(ctx, p); err != nil && (ctx.Err() != nil || errors.Is(err, context.DeadlineExceeded)) {
		return fmt.Errorf("%w: %w", errNoAnswer, err)
	}
	return err
}

// drainNode has a node start nothing more, and end what still runs after a while.
func (l *Scaler) drainNode(ctx context.Context, v *fsm.View, step *model.ScaleStep) error {
	s := v.Settings().Autoscale.WithDefaults()
	now := l.Clock.Now()
	_, _, err := l.Proposer.Propose(ctx, model.OpDrainNode, fsm.DrainNode{
		At: now, ID: step.Node, Status: model.NodeDraining, By: model.ByAutoscaler, EvictAt: now.Add(s.DrainFor),
	})
	return err
}

// removeNode gives up a node that is empty and drains.
func (l *Scaler) removeNode(ctx context.Context, v *fsm.View, n *model.Node, step *model.ScaleStep) (next string, err error) {
	s := v.Settings().Autoscale.WithDefaults()
	if s.Provider == model.ProviderStandby {
		return model.ScaleDone, l.setStatus(ctx, n.ID, model.NodeStandby)
	}
	return model.ScaleLeaving, l.ask(ctx, &s, func(ctx context.Context, p NodeProvider) error { return p.Remove(ctx, step.Request, n) })
}

// giveBack uses a node again that could not be given up, and reports whether nothing is left to undo.
func (l *Scaler) giveBack(ctx context.Context, v *fsm.View, e *model.ScaleEvent, step *model.ScaleStep) (ok bool) {
	n := v.Node(step.Node)
	if e.Kind != model.ScaleDown || n == nil || n.Status != model.NodeDraining || n.StatusSetBy != model.ByAutoscaler {
		return true
	}
	err := l.setStatus(ctx, n.ID, model.NodeReady)
	if err != nil && ctx.Err() == nil {
		l.Logger.Warn("the autoscaler cannot end the drain of a node that it failed to remove; trying again", "peer", n.Name, "error", err)
	}
	return err == nil
}

func (l *Scaler) setStatus(ctx context.Context, node string, status model.NodeStatus) error {
	_, _, err := l.Proposer.Propose(ctx, model.OpSetNodeStatus, fsm.SetNodeStatus{At: l.Clock.Now(), ID: node, Status: status, By: model.ByAutoscaler})
	return err
}
