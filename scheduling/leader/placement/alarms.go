package placement

import (
	"cmp"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// subject is a part of the state on which a decision depends.
type subject struct {
	kind subjectKind
	// namespace is set for a job and an app. name is their name, or the ID of a run or a node.
	namespace, name string
}

type subjectKind int

const (
	// aboutRun covers a run's row, except for its progress.
	aboutRun subjectKind = iota
	// aboutWorkspace covers which of the shards in a run's workspace are on a node.
	aboutWorkspace
	// aboutJob covers a job's row, the quarantines of its tasks, and the retry of any of its ended runs.
	aboutJob
	// aboutApp covers the executors of an XXL-JOB app.
	aboutApp
	// aboutNode covers a node's row, and whether it can be given work. Without a name, it covers the health of all nodes too.
	aboutNode
)

func runSubject(id string) subject       { return subject{kind: aboutRun, name: id} }
func workspaceSubject(id string) subject { return subject{kind: aboutWorkspace, name: id} }
func jobSubject(k model.JobKey) subject  { return subject{aboutJob, k.Namespace, k.Name} }
func appSubject(k model.JobKey) subject  { return subject{aboutApp, k.Namespace, k.Name} }
func nodeSubject(id string) subject      { return subject{kind: aboutNode, name: id} }

var anyNode = nodeSubject("")

// subjectsOfRun returns what decides whether the run of a shard lets it start. run is nil if it has been removed.
func subjectsOfRun(v *fsm.View, run *model.Run, s *model.Shard) []subject {
	subjects := []subject{runSubject(s.RunID), jobSubject(s.JobKey())}
	if run == nil {
		return subjects
	}
	// The run waits for all its blockers, so one is enough to watch. In a queue, the last one ends last.
	var last *model.Run
	for blocker := range v.Blockers(run) {
		last = blocker
	}
	if last != nil {
		subjects = append(subjects, runSubject(last.ID))
	}
	return subjects
}

// alarms tracks items that need no attention until one of their subjects changes, or until a time. An item's alarm rings
// once, and is then cancelled.
type alarms[T comparable] struct {
	of        map[T]*alarm[T]
	bySubject memstore.Set[interest[T]]
	byTime    memstore.Set[*alarm[T]]
	// created counts the alarms, to give each a number.
	created uint64
}

type alarm[T any] struct {
	item     T
	number   uint64
	at       model.Time
	subjects []subject
}

// interest links an alarm to one of its subjects.
type interest[T any] struct {
	subject *subject
	alarm   *alarm[T]
}

func newAlarms[T comparable]() alarms[T] {
	return alarms[T]{
		of: map[T]*alarm[T]{},
		bySubject: memstore.NewSet(func(a, b interest[T]) bool {
			if x, y := a.subject, b.subject; *x != *y {
				return cmp.Or(int(x.kind-y.kind), strings.Compare(x.name, y.name), strings.Compare(x.namespace, y.namespace)) < 0
			}
			return a.alarm.number < b.alarm.number
		}),
		byTime: memstore.NewSet(func(a, b *alarm[T]) bool { return a.at < b.at || a.at == b.at && a.number < b.number }),
	}
}

// set replaces the alarm of an item. If at is 0, only a change of one of the subjects rings it.
func (s *alarms[T]) set(item T, at model.Time, subjects []subject) {
	s.cancel(item)
	s.created++
	a := &alarm[T]{item, s.created, at, subjects}
	s.of[item] = a
	for i := range subjects {
		s.bySubject.Set(interest[T]{&subjects[i], a})
	}
	if at != 0 {
		s.byTime.Set(a)
	}
}

func (s *alarms[T]) cancel(item T) {
	a := s.of[item]
	if a == nil {
		return
	}
	delete(s.of, item)
	for i := range a.subjects {
		s.bySubject.Delete(interest[T]{&a.subjects[i], a})
	}
	if a.at != 0 {
		s.byTime.Delete(a)
	}
}

// first returns the oldest alarm that has a subject, or nil.
func (s *alarms[T]) first(about subject) (found *alarm[T]) {
	if len(s.of) > 0 {
		s.bySubject.Ascend(interest[T]{&about, &alarm[T]{}}, func(i interest[T]) bool {
			if *i.subject == about {
				found = i.alarm
			}
			return false
		})
	}
	return found
}

// ring calls wake for the items that have a subject.
func (s *alarms[T]) ring(about subject, wake func(T)) {
	for a := s.first(about); a != nil; a = s.first(about) {
		s.cancel(a.item)
		wake(a.item)
	}
}

// ringUntil calls wake for the items whose time has come.
func (s *alarms[T]) ringUntil(now model.Time, wake func(T)) {
	for a, ok := s.byTime.Min(); ok && a.at <= now; a, ok = s.byTime.Min() {
		s.cancel(a.item)
		wake(a.item)
	}
}

// next returns the earliest time of an alarm, or 0.
func (s *alarms[T]) next() model.Time {
	if a, ok := s.byTime.Min(); ok {
		return a.at
	}
	return 0
}
