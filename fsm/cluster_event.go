package fsm

import (
	"iter"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of the history of the cluster.
const (
	// maxEventsOfClass is the number of events that are kept of each class; see eventClass.
	maxEventsOfClass = 1000
	// maxNamespaceEvents is the number of events that are kept of all namespaces together.
	maxNamespaceEvents = 10_000
	maxEventText       = 512
	// workerEventWindow is the time for which an event about a worker absorbs the same event of other workers, and
	// maxEventNodes is the number of those workers that it names.
	workerEventWindow = model.Duration(time.Minute)
	maxEventNodes     = 20
)

// Indexes of the events.
const (
	// byClass lists the events of each class, the oldest first, and classCount counts them.
	byClass    = "class"
	classCount = "class count"
	// byNamespaced lists the events of all namespaces under namespacedKey, and namespacedCount counts them.
	byNamespaced    = "namespaced"
	namespacedCount = "namespaced count"
	// byWorkerChange lists the events about workers by what has happened, the newest first.
	byWorkerChange = "worker change"
	// byRefusedJob lists the refused calls of each job, the newest first.
	byRefusedJob = "refused job"
)

var namespacedKey, eventCursorKey = rowkey.Text("namespaced"), rowkey.Text("events")

// eventCursor is the position of the history. It outlives the events that it refers to.
type eventCursor struct {
	// Seq is the number of the latest event.
	Seq uint64 `codec:"q"`
	// Term is the Raft term of the latest recorded leader, and Leader is its name.
	Term   uint64 `codec:"t,omitempty"`
	Leader string `codec:"l,omitempty"`
}

func clusterEventIndexes() []*storage.Index {
	namespaced := func(e *model.ClusterEvent) []byte {
		if e.Namespace == "" {
			return nil
		}
		return namespacedKey
	}
	return []*storage.Index{
		storage.IndexOf(indexID, func(e *model.ClusterEvent) []byte { return rowkey.Number(e.Seq) }),
		storage.IndexOf(byClass, func(e *model.ClusterEvent) []byte { return numberedKey(eventClass(e), e.Seq) }),
		storage.IndexOf(byNamespaced, func(e *model.ClusterEvent) []byte { return numberedKey(namespaced(e), e.Seq) }),
		storage.IndexOf(byWorkerChange, func(e *model.ClusterEvent) []byte { return numberedKey(workerChangeKey(e), ^e.Seq) }),
		storage.IndexOf(byRefusedJob, func(e *model.ClusterEvent) []byte { return numberedKey(refusedJobKey(e), ^e.Seq) }),
		storage.CountOf(classCount, eventClass),
		storage.CountOf(namespacedCount, namespaced),
	}
}

// numberedKey returns a new key of a prefix and a number, or nil if the prefix is nil.
func numberedKey(prefix []byte, n uint64) []byte {
	if prefix == nil {
		return nil
	}
	return rowkey.AppendNumber(slices.Clip(prefix), n)
}

// eventClass returns the key of the part of the history that an event belongs to. Each part has its own limit, so a
// flood of one class does not remove the events of another.
func eventClass(e *model.ClusterEvent) []byte {
	switch {
	case e.IsProblem():
		return rowkey.Texts("problems", e.Namespace, 0)
	case e.Kind == model.ClusterEventCallRefused:
		return rowkey.Texts("calls", e.Namespace, 0)
	case e.Worker:
		return rowkey.Text("workers")
	case e.Node == "", e.IsLeaderChange():
		return rowkey.Text("cluster")
	}
	return rowkey.Text("servers")
}

// workerChangeKey returns a key that is equal for events that differ only in their worker, or nil for other events.
func workerChangeKey(e *model.ClusterEvent) []byte {
	if !e.Worker || e.IsProblem() {
		return nil
	}
	return rowkey.AppendText(rowkey.Texts(e.Kind, e.From, 0), e.To)
}

// recordClusterEvent numbers an event and adds it to the history. It does nothing before FeatureClusterEvents, or if
// the event has no time. It writes at most four rows.
func recordClusterEvent(c *change, e model.ClusterEvent) {
	if e.At == 0 || !c.supports(model.FeatureClusterEvents) || mergeWorkerEvent(c, &e) {
		return
	}
	cursor := c.eventCursor()
	cursor.Seq++
	c.put(tableEventCursor, &cursor)
	e.Seq, e.ModifyIndex = cursor.Seq, c.index
	e.Subject, e.Text = model.ClipWhole(e.Subject, maxEventText), model.ClipWhole(e.Text, maxEventText)
	c.put(tableClusterEvents, &e)
	dropOldestEvent(c, byClass, classCount, eventClass(&e), maxEventsOfClass)
	dropOldestEvent(c, byNamespaced, namespacedCount, namespacedKey, maxNamespaceEvents)
}

// dropOldestEvent removes the oldest event with a key if there are more than limit.
func dropOldestEvent(c *change, index, counter string, key []byte, limit int) {
	if c.counted(tableClusterEvents, counter, key) > limit {
		c.remove(tableClusterEvents, First(scan[model.ClusterEvent](&c.View, tableClusterEvents, index, key)))
	}
}

// mergeWorkerEvent adds a worker to a recent event of the same kind about other workers, and reports whether it did.
func mergeWorkerEvent(c *change, e *model.ClusterEvent) bool {
	key := workerChangeKey(e)
	if key == nil {
		return false
	}
	latest := First(scan[model.ClusterEvent](&c.View, tableClusterEvents, byWorkerChange, key))
	if latest == nil || latest.Names(e.Node) || model.Duration(max(e.At-latest.At, latest.At-e.At)) > workerEventWindow {
		return false
	}
	merged := *latest
	merged.More++
	merged.ModifyIndex = c.index
	if len(merged.MoreNodes) < maxEventNodes {
		merged.MoreNodes = append(slices.Clip(merged.MoreNodes), e.Node)
	}
	c.put(tableClusterEvents, &merged)
	return true
}

func (v *View) eventCursor() eventCursor {
	if cursor := get[eventCursor](v, tableEventCursor, eventCursorKey); cursor != nil {
		return *cursor
	}
	return eventCursor{}
}

// ClusterEvents yields the history of the cluster, the newest event first.
func (v *View) ClusterEvents() iter.Seq[*model.ClusterEvent] {
	v.watch.Add(primaryOf(tableClusterEvents), nil)
	return backFrom[model.ClusterEvent](v, tableClusterEvents, indexID, nil)
}

// visibleClusterEvent returns an event as a limited view shows it, or nil. A problem of the cluster loses its subject
// and text, because they may name tokens or the jobs of other namespaces.
func (v *View) visibleClusterEvent(e *model.ClusterEvent) any {
	switch {
	case e.Namespace != "" && !v.Scope().Has(e.Namespace):
		return nil
	case e.Namespace == "" && e.IsProblem():
		shown := *e
		shown.Subject, shown.Text = "", ""
		return &shown
	}
	return e
}

// restoreClusterEvents keeps the history of this cluster, and adds the restore to it.
func (s *restoration) restoreClusterEvents() {
	if !s.own.supports(model.FeatureClusterEvents) {
		return
	}
	s.change.put(tableEventCursor, new(s.own.eventCursor()))
	for e := range scan[model.ClusterEvent](s.own, tableClusterEvents, indexID, nil) {
		s.change.put(tableClusterEvents, e)
	}
	recordClusterEvent(s.change, model.ClusterEvent{At: s.cmd.At, Kind: model.ClusterEventBackupRestored, From: s.result.CreatedAt.String()})
}
