package model

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Subscription changes which events of a job a receiver gets. It is the JSON form of a receiver block in a job.
type Subscription struct {
	// Name is the name of a receiver in the job's namespace.
	Name string `codec:"n" json:"name"`
	// Add lists additional events of this job that the receiver gets.
	Add []string `codec:"a,omitempty" json:"add,omitempty"`
	// Mute lists the events of this job that the receiver does not get. "all" means every event that is not listed in
	// add.
	Mute []string `codec:"m,omitempty" json:"mute,omitempty"`
	// AfterFailures overrides the receiver's after_failures for this job, unless it is 0.
	AfterFailures int `codec:"af,omitempty" json:"after_failures,omitempty"`
}

// MuteAll stands for every event in a job's mute.
const MuteAll = "all"

// namesEvent reports whether a receiver block of the job adds or mutes an event.
func (s *JobSpec) namesEvent(event string) bool {
	return slices.ContainsFunc(s.Receivers, func(sub Subscription) bool {
		return slices.Contains(sub.Add, event) || slices.Contains(sub.Mute, event)
	})
}

// subscription returns the job's block for a receiver, or an empty one. A job has none for a receiver of another namespace.
func (s *JobSpec) subscription(r *ReceiverSpec) Subscription {
	for _, sub := range s.Receivers {
		if sub.Name == r.Name && s.Namespace == r.Namespace {
			return sub
		}
	}
	return Subscription{}
}

// Gets reports whether the receiver subscribes to an event of a job.
func (r *ReceiverSpec) Gets(job *JobSpec, event string) bool {
	sub := job.subscription(r)
	muted := slices.Contains(sub.Mute, event) || slices.Contains(sub.Mute, MuteAll)
	wanted := slices.Contains(sub.Add, event) || !muted && r.wants(event)
	return wanted && !r.IsHeartbeat() && ReceiverKindOf(r.Kind).Takes(event)
}

// FailuresFor returns how many consecutive runs of a job must fail before the receiver is notified.
func (r *ReceiverSpec) FailuresFor(job *JobSpec) int {
	return cmp.Or(job.subscription(r).AfterFailures, r.AfterFailures, 1)
}

// Watches reports whether the receiver is notified of a condition without a job. A failing receiver is reported to the
// other receivers of its namespace and to those of the default namespace.
func (r *ReceiverSpec) Watches(c *Condition) bool {
	if p := c.Problem; p != nil {
		concerned := p.Namespace == "" || r.Covers(p.Namespace) || p.Namespace == AllNamespaces && r.Namespace == DefaultNamespace
		return concerned && r.Gets(&JobSpec{}, c.Event)
	}
	if c.Event == EventReceiverFailing {
		concerned := r.Namespace == c.Namespace || r.Namespace == DefaultNamespace
		if !concerned || r.Key().String() == c.Subject {
			return false
		}
	}
	return r.wants(c.Event)
}

// laterEvents lists the events of jobs that are newer than receivers.
var laterEvents = []struct {
	event   string
	feature Feature
}{{EventApproval, FeaturePipelines}, {EventProblem, FeatureProblems}, {EventDeleted, FeatureDeletedEvent}}

// CheckReceiver rejects a receiver that the cluster's log format does not support yet.
func (s *Settings) CheckReceiver(r *ReceiverSpec) error {
	for _, event := range fleetEvents() {
		if !s.Supports(FeatureFleetEvents) && slices.Contains(r.On, event) {
			return fmt.Errorf("receiver %s: %w: %s needs log format %d, the cluster writes %d", r.Key(), ErrFormat, event, FeatureFleetEvents.Format(), s.Format)
		}
	}
	for _, later := range laterEvents {
		if err := s.CheckFeature(later.feature); err != nil && slices.Contains(r.On, later.event) {
			return fmt.Errorf("receiver %s cannot use the event %s: %w", r.Key(), later.event, err)
		}
	}
	return s.checkReceiverOptions(r)
}

// CheckReceivers rejects a job that refers to an unknown receiver, or that adds an event which the receiver does not
// support. find returns a receiver of the job's namespace, or nil. The error is an ErrInvalid.
func (s *JobSpec) CheckReceivers(find func(name string) *ReceiverSpec) error {
	for _, sub := range s.Receivers {
		r := find(sub.Name)
		if r == nil || r.IsHeartbeat() {
			return fmt.Errorf("%w: there is no receiver %q in the namespace %s: declare it beside the jobs, as in receiver \"slack\" %q { url = … }",
				ErrInvalid, sub.Name, s.Namespace, sub.Name)
		}
		kind := ReceiverKindOf(r.Kind)
		if i := slices.IndexFunc(sub.Add, func(event string) bool { return !kind.Takes(event) }); i >= 0 {
			return fmt.Errorf("%w: receiver %q is of the kind %s, which does not accept %q: it accepts %s", ErrInvalid, sub.Name, r.Kind, sub.Add[i], strings.Join(kind.Events, ", "))
		}
	}
	return nil
}

// subscriptions checks the receiver blocks of a job.
func (v *validator) subscriptions(s *JobSpec) {
	v.duration("late_after", s.LateAfter)
	if len(s.Receivers) > MaxNamespaceReceivers {
		v.add("receiver", "at most %d receiver blocks, found %d", MaxNamespaceReceivers, len(s.Receivers))
		return
	}
	for i, sub := range s.Receivers {
		path := indexed("receiver", i)
		v.name(path, sub.Name)
		if slices.ContainsFunc(s.Receivers[:i], func(other Subscription) bool { return other.Name == sub.Name }) {
			v.add(path, "the job already has a block for the receiver %q", sub.Name)
		}
		v.someOf(path+" add", sub.Add, JobEvents())
		v.someOf(path+" mute", sub.Mute, append(JobEvents(), MuteAll))
		v.between(path+" after_failures", int64(sub.AfterFailures), 0, MaxAfterFailures)
		if both := slices.IndexFunc(sub.Add, func(event string) bool { return slices.Contains(sub.Mute, event) }); both >= 0 {
			v.add(path+" mute", "%q is both added and muted", sub.Add[both])
		}
		if slices.Contains(sub.Add, EventSlow) && !s.CanBeSlow() {
			v.add(path+" add", slowNeeds, EventSlow)
		}
	}
}

// someOf checks that a list names some of the accepted words, each once.
func (v *validator) someOf(path string, list, accepted []string) {
	for i, word := range list {
		switch {
		case !slices.Contains(accepted, word):
			v.add(path, "%.64q: use some of %s", word, strings.Join(accepted, ", "))
			return
		case slices.Contains(list[:i], word):
			v.add(path, "names %q twice", word)
			return
		}
	}
}
