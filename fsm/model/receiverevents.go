package model

import "slices"

// The default of a receiver's on is stored, so it cannot grow. Events that were added later are implied by the older ones
// instead. Someone who edits the list would turn them off without knowing, so clients get it with all its events.

// ImpliedEvents returns the events that a receiver can get although its on does not name them.
func ImpliedEvents() []string { return append([]string{EventApproval, EventProblem}, fleetEvents()...) }

// wants reports whether the receiver's on covers an event.
func (r *ReceiverSpec) wants(event string) bool {
	return slices.Contains(r.On, event) || r.implies(event) && !slices.Contains(r.Except, event)
}

// implies reports whether the events in on imply another event.
func (r *ReceiverSpec) implies(event string) bool {
	hasAll := func(events []string) bool {
		return !slices.ContainsFunc(events, func(name string) bool { return !slices.Contains(r.On, name) })
	}
	switch defaults := ReceiverKindOf(r.Kind).Default; event {
	case EventProblem:
		return slices.Equal(r.On, defaults)
	case EventApproval:
		return hasAll(defaults)
	}
	return slices.Contains(fleetEvents(), event) && hasAll(defaultClusterEvents())
}

// Events returns all events that the receiver gets unless a job changes them.
func (r *ReceiverSpec) Events() []string {
	events := append([]string{}, r.On...)
	for _, event := range ImpliedEvents() {
		if !slices.Contains(events, event) && r.wants(event) && ReceiverKindOf(r.Kind).Takes(event) {
			events = append(events, event)
		}
	}
	return events
}

// WithEvents returns a copy of the receiver that gets exactly the given events.
func (r *ReceiverSpec) WithEvents(events []string) *ReceiverSpec {
	out := *r
	out.On, out.Except = events, nil
	out.Except = append(out.Except, out.Events()[len(events):]...)
	return &out
}

// Explicit returns a copy of the receiver whose on names all its events.
func (r *ReceiverSpec) Explicit() *ReceiverSpec { return r.WithEvents(r.Events()) }

// SameEvents reports whether two receivers are of one kind and get the same events.
func (r *ReceiverSpec) SameEvents(other *ReceiverSpec) bool {
	return r.Kind == other.Kind && slices.Equal(slices.Sorted(slices.Values(r.Events())), slices.Sorted(slices.Values(other.Events())))
}

// HasDefaultEvents reports whether the receiver gets the default events of its kind.
func (r *ReceiverSpec) HasDefaultEvents() bool {
	return r.SameEvents(&ReceiverSpec{Kind: r.Kind, On: ReceiverKindOf(r.Kind).Default})
}

// acceptedEvents returns the events that a receiver of this kind can get.
func (k *ReceiverKind) acceptedEvents() []string {
	return slices.DeleteFunc(slices.Concat(JobEvents(), ClusterEvents()), func(event string) bool { return !k.Takes(event) })
}

// receiverEvents checks on and except.
func (v *validator) receiverEvents(r *ReceiverSpec) {
	v.someOf("on", r.On, ReceiverKindOf(r.Kind).acceptedEvents())
	v.someOf("except", r.Except, ImpliedEvents())
	if both := slices.IndexFunc(r.Except, func(event string) bool { return slices.Contains(r.On, event) }); both >= 0 {
		v.add("except", "%q is also in on: remove it from one of them", r.Except[both])
	}
}
