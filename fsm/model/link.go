package model

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
)

// LinkKind is a way in which one job refers to another. Its value is the verb for messages.
type LinkKind string

// The kinds of links.
const (
	LinkNotify LinkKind = "notifies"
	LinkCall   LinkKind = "calls"
	LinkWait   LinkKind = "waits for"
	LinkAfter  LinkKind = "runs after"
)

// Link is a reference from one job to another job.
type Link struct {
	Kind LinkKind
	To   JobKey
	// Foreign is true if To is in another namespace. The link then works only while that job is shared.
	Foreign bool
	// Task is the task that calls or waits. It is nil for the other kinds.
	Task *Task
	// params are given to the other job. If complete is true, they must include all of its required parameters.
	params   map[string]string
	complete bool
}

// Links returns the job's references to other jobs, in the order of their kinds and of the file.
func (s *JobSpec) Links() (links []Link) {
	for i := range s.Notify {
		if n := &s.Notify[i]; n.Kind == NotifyJob {
			links = append(links, Link{Kind: LinkNotify, To: JobKey{s.Namespace, n.Job}, params: n.Params, complete: n.ParamsFrom == ""})
		}
	}
	for i := range s.Tasks {
		if s.Tasks[i].Other != nil {
			links = append(links, s.LinkOf(&s.Tasks[i]))
		}
	}
	for _, name := range s.After {
		links = append(links, Link{Kind: LinkAfter, To: KeyIn(s.Namespace, name), Foreign: IsForeign(name)})
	}
	return links
}

// LinkOf returns the link of a task that calls a job or waits for one.
func (s *JobSpec) LinkOf(t *Task) Link {
	link := Link{Kind: LinkWait, To: KeyIn(s.Namespace, t.Other.Job), Foreign: IsForeign(t.Other.Job), Task: t, params: t.Other.Params}
	if t.CallsJob() {
		link.Kind, link.complete = LinkCall, true
	}
	return link
}

// Starts reports whether the link starts runs of the other job.
func (l Link) Starts() bool { return l.Kind == LinkCall || l.Kind == LinkNotify }

// Obstacle returns why the link can never work, or "". It checks only names, so Apply may call it. target is nil if the
// other job does not exist or is not shared, and reads are those of the job that has the link.
func (l Link) Obstacle(target *JobSpec, reads Reads) string {
	if target == nil && l.Foreign {
		return fmt.Sprintf("job %s/%s does not exist, or is not shared with this job's namespace: check the name, or ask its owner to add the namespace to shared_with",
			l.To.Namespace, l.To.Name)
	}
	if l.Foreign {
		return ""
	}
	if target == nil {
		return fmt.Sprintf("there is no job %q, neither in the cluster nor in this request", l.To.Name)
	}
	for _, name := range slices.Sorted(maps.Keys(l.params)) {
		if target.Param(name) == nil {
			return fmt.Sprintf("job %s has no param %q", target.Name, name)
		}
	}
	for i := range target.Params {
		p := &target.Params[i]
		if _, given := l.params[p.Name]; !given && p.Default == nil && l.complete {
			return fmt.Sprintf("param %q of job %s has no default: give it in params", p.Name, target.Name)
		}
	}
	if l.Task == nil {
		return ""
	}
	if name := l.Task.Other.Task; name != "" && target.Task(name) == nil {
		return fmt.Sprintf("job %s has no task %q", target.Name, name)
	}
	if _, read := slices.BinarySearch(reads.Lines, l.Task.Name); read && target.OutputFrom == "" {
		return fmt.Sprintf(`its output is read, but job %s has none: set output_from = "TASK" in that job`, target.Name)
	}
	return ""
}

// Predict returns the error with which the link would fail in every run, or nil. In addition to [Link.Obstacle], it
// checks the constant parameters of a call as the leader does. Apply must not call it.
func (l Link) Predict(target *JobSpec, reads Reads) error {
	if why := l.Obstacle(target, reads); why != "" {
		return errors.New(why)
	}
	if l.Kind != LinkCall {
		return nil
	}
	constants, known := map[string]string{}, *target
	for name, text := range l.params { // order does not matter: it fills a map
		if value, err := ExpandText(text, func(string) (string, error) { return "", ErrNotFound }, MaxSpecBytes); err == nil {
			constants[name] = value
		}
	}
	known.Params = slices.Clone(target.Params)
	for i := range known.Params { // Obstacle has checked that the other required parameters are given
		known.Params[i].Default = cmp.Or(known.Params[i].Default, new(""))
	}
	return known.CheckCallParams(constants)
}
