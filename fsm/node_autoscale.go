package fsm

import (
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

const maxScaleErrorText = 512

// StartScaling records a decision. One is carried out at a time.
type StartScaling struct {
	Event model.ScaleEvent `codec:"e"`
	// Settings is the ModifyIndex of the settings that it was made by.
	Settings uint64 `codec:"s"`
}

// AdvanceScaling records what a step has come to. It is refused if the step has
// moved on since.
type AdvanceScaling struct {
	At    model.Time      `codec:"at"`
	Index uint64          `codec:"i"`
	Step  int             `codec:"n"`
	From  string          `codec:"f"`
	Tries int             `codec:"t"`
	To    model.ScaleStep `codec:"to"`
}

// maxScaleEvents is how many are kept, beside those that still bound the buying.
const maxScaleEvents = 100

func applyStartScaling(c *change, cmd *StartScaling) (any, error) {
	e := cmd.Event
	switch {
	case cmd.Settings != c.Settings().ModifyIndex:
		return nil, fmt.Errorf("%w: the settings were changed since the decision", model.ErrStale)
	case e.Kind != model.ScaleUp && e.Kind != model.ScaleDown, len(e.Steps) == 0, len(e.Steps) > model.MaxNodes:
		return nil, fmt.Errorf("%w: a change of size of kind %q with %d steps", model.ErrInvalid, e.Kind, len(e.Steps))
	}
	events := slices.Collect(c.scaleEvents())
	for _, other := range events {
		if !other.Ended() {
			return nil, fmt.Errorf("%w: the change of size %d is under way", model.ErrConflict, other.Index)
		}
	}
	e.Index, e.EndedAt, e.Reason = c.index, 0, model.Clip(e.Reason, maxScaleErrorText)
	e.Steps = slices.Clone(e.Steps)
	for i := range e.Steps {
		s := &e.Steps[i]
		*s = model.ScaleStep{Request: fmt.Sprintf("scale-%d-%d", c.index, i), Node: s.Node, Name: s.Name, State: model.ScalePending, Since: e.At}
	}
	c.put(tableScaling, &e)
	for _, old := range events[:max(0, len(events)+1-maxScaleEvents)] {
		counts := c.supports(model.FeatureScalingLimits) && old.CountsForHour(e.At)
		if !counts && len(old.Missing()) == 0 { // few are missing: nothing is bought after the first
			c.remove(tableScaling, old)
		}
	}
	return &e, nil
}

func applyAdvanceScaling(c *change, cmd *AdvanceScaling) (any, error) {
	old := get[model.ScaleEvent](&c.View, tableScaling, rowkey.Number(cmd.Index))
	if old == nil || cmd.Step < 0 || cmd.Step >= len(old.Steps) {
		return nil, fmt.Errorf("change of size %d, step %d: %w", cmd.Index, cmd.Step, model.ErrNotFound)
	}
	now := old.Steps[cmd.Step]
	if now.State != cmd.From || now.Tries != cmd.Tries || now.Ended() && now.State != model.ScaleMissing {
		return nil, fmt.Errorf("%w: the step is %s after %d tries", model.ErrStale, now.State, now.Tries)
	}
	if !c.mayAdvance(&now, &cmd.To) {
		return nil, fmt.Errorf("%w: state %q of a step", model.ErrInvalid, cmd.To.State)
	}
	e := *old
	e.Steps = slices.Clone(old.Steps)
	next := cmd.To
	next.Request, next.Error = now.Request, model.Clip(next.Error, maxScaleErrorText)
	if next.Since = now.Since; next.State != now.State {
		next.Since = cmd.At
	}
	e.Steps[cmd.Step] = next
	if !e.Ended() && !slices.ContainsFunc(e.Steps, func(s model.ScaleStep) bool { return !s.Ended() }) {
		e.EndedAt = cmd.At
	}
	c.put(tableScaling, &e)
	return nil, nil
}

// mayAdvance reports whether a step may come into a state.
func (v *View) mayAdvance(from, to *model.ScaleStep) bool {
	switch to.State {
	case model.ScaleDone:
		return true
	case model.ScalePending, model.ScaleDraining, model.ScaleRemoving, model.ScaleLeaving, model.ScaleFailed:
		return !from.Ended()
	case model.ScaleJoining, model.ScaleMissing:
		return !from.Ended() && v.supports(model.FeatureScalingAwaitsJoin)
	}
	return to.State == model.ScaleWrittenOff && from.State == model.ScaleMissing
}

// MissingMachines returns the requests of the autoscaler whose machines have not joined in time.
func (v *View) MissingMachines() (requests []string) {
	for e := range v.scaleEvents() {
		requests = append(requests, e.Missing()...)
	}
	return requests
}

func (v *View) scaleEvents() iter.Seq[*model.ScaleEvent] {
	return scan[model.ScaleEvent](v, tableScaling, indexID, nil)
}

// ScaleEvents yields the kept decisions of the autoscaler, oldest first.
func (v *View) ScaleEvents() iter.Seq[*model.ScaleEvent] { return v.scaleEvents() }
