package nodestate

import (
	"bytes"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Source has the functions that a feed needs besides the state.
type Source struct {
	OpenSecret OpenSecret
	// Watches reports whether a node watches the triggers of a job.
	Watches func(*model.Node, *model.Watch) bool
}

// Feed computes the updates of one worker's slice. It belongs to one goroutine at a time.
type Feed struct {
	node    string
	source  Source
	watched watchedJobs
	// sent is the slice after the latest update; nil before the first.
	sent map[Key]*fedRow
}

// NewFeed returns a feed whose first update is the whole slice.
func NewFeed(node string, source Source) *Feed { return &Feed{node: node, source: source} }

// fedRow is a row of a slice on the server. It never changes.
type fedRow struct {
	// sources are the rows of the replica from which it was made. They never change, so a row with the same sources
	// need not be encoded again.
	sources sources
	data    []byte
	// definition and references are set for a row of kindDefinition.
	definition *Definition
	references references
}

type sources [3]any

// Cache lets the feeds of several workers share the rows that they have in common, such as the run of a task with a
// shard on every node. Use a new Cache for each state.
type Cache struct {
	rows    map[Key]*fedRow
	watches []*model.Watch
}

// Next returns the update from the previous state to that of v. It reads every row that the slice depends on, so a
// watching view notices each later change.
func (f *Feed) Next(v *fsm.View, cache *Cache) Update {
	if cache.rows == nil {
		cache.rows = map[Key]*fedRow{}
	}
	b := builder{view: fullView{v, f.node, f.source.OpenSecret}, sent: f.sent, cache: cache, rows: make(map[Key]*fedRow, len(f.sent))}
	b.build()
	b.addTriggers(b.view.Self(), &f.watched, f.source.Watches)
	update := Update{Index: v.Index(), Whole: f.sent == nil}
	for key, row := range b.rows {
		if old := f.sent[key]; old == nil || !bytes.Equal(old.data, row.data) {
			update.Put = append(update.Put, Row{key, row.data})
		}
	}
	for key := range f.sent {
		if b.rows[key] == nil {
			update.Delete = append(update.Delete, key)
		}
	}
	f.sent = b.rows
	return update
}

// builder collects the rows of a slice.
type builder struct {
	view       fullView
	sent, rows map[Key]*fedRow
	cache      *Cache
}

func (b *builder) build() {
	v := &b.view
	settings, self := v.Settings(), v.Self()
	add(b, Key{Kind: kindSettings}, sources{settings}, func() *model.Settings { return settingsForWorker(settings) })
	add(b, Key{Kind: kindSelf}, sources{self}, func() *model.Node { return nodeForWorker(self) })
	for s := range v.Held() {
		b.addHeld(s)
	}
	for s := range v.replica.AwaitedFrom(v.node) {
		if !holds(v.node, s) {
			b.addShard(s, kindPastRun)
		}
	}
	b.addWorkspaces()
}

// addShard adds a shard with its run and its definition. The run is nil if it no longer exists.
func (b *builder) addShard(s *model.Shard, runKind Kind) (run *model.Run, definition *fedRow) {
	v := &b.view
	add(b, shardKey(kindShard, s.RunID, s.Task, s.Index), sources{s}, func() *model.Shard { return shardForWorker(s, v.node) })
	run = v.replica.Run(s.RunID)
	add(b, Key{Kind: runKind, Owner: s.RunID}, sources{run}, func() *model.Run { return runForWorker(v.openRun(run), runKind == kindRun) })
	if run == nil {
		return nil, nil
	}
	version := v.replica.Version(run.JobKey(), run.Version)
	return run, add(b, definitionKey(run, s.Task), sources{version}, func() *Definition { return v.definitionOf(version, s.Task) })
}

// addHeld adds a shard that the node holds, with everything that it needs to start.
func (b *builder) addHeld(s *model.Shard) {
	v := &b.view
	newRun := b.rows[Key{Kind: kindRun, Owner: s.RunID}] == nil
	run, definition := b.addShard(s, kindRun)
	if run == nil {
		return
	}
	list := v.itemsSource(s, definition.definition)
	add(b, shardKey(kindShare, s.RunID, s.Task, s.Index), sources{s, list, definition.sources[0]}, func() *Share { return v.Share(s) })
	for _, task := range definition.references.outputs {
		add(b, Key{Kind: kindOutput, Owner: run.ID, Name: task}, sources{v.replica.Task(run.ID, task)}, func() *Value { return v.Output(run.ID, task) })
	}
	for _, name := range definition.references.secrets {
		stored := v.replica.Secret(run.Namespace, name)
		add(b, Key{Kind: kindSecret, Owner: run.Namespace, Name: name}, sources{stored}, func() *Value { return v.Secret(run.Namespace, name) })
	}
	if !newRun {
		return
	}
	for _, id := range run.Condition {
		other := v.replica.Run(id)
		add(b, Key{Kind: kindBlocker, Owner: id}, sources{other}, func() *Blocker { return blockerOf(id, other) })
	}
}

// add adds the row with the given key. It calls value only if no row from the same sources is known. A nil value means
// that the state has no such row.
func add[T any](b *builder, key Key, from sources, value func() *T) *fedRow {
	shared := key.Kind != kindSelf && key.Kind != kindShard && key.Kind != kindShare && key.Kind != kindTrigger && key.Kind != kindWorkspace
	for _, row := range []*fedRow{b.rows[key], b.sent[key], b.cache.rows[key]} {
		if row != nil && row.sources == from {
			b.rows[key] = row
			return row
		}
	}
	row := &fedRow{sources: from}
	if v := value(); v != nil {
		row.data = model.Marshal(v)
		if d, ok := any(v).(*Definition); ok {
			row.definition, row.references = d, referencesOf(d)
		}
	}
	if b.rows[key] = row; shared {
		b.cache.rows[key] = row
	}
	return row
}
