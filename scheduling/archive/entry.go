package archive

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"hash/fnv"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// recordType says whether a record is a run, an outcome or an audit row.
type recordType byte

const (
	runRecord recordType = iota
	fireRecord
	auditRecord
	recordTypes
)

// kind holds the attributes by which a job's entries are grouped in the index, so that a filter skips the other groups.
// Its lowest 12 bits are a model.Class. The others are a run's trigger, or the flags of an outcome.
type kind uint16

const (
	classBits            = 12
	manyFlag        kind = 1 << classBits
	healedFlag      kind = 2 << classBits
	followerRunFlag kind = 4 << classBits
)

// The positions in these lists are stored, so new values go at the end.
var (
	storedTriggers = []string{
		"", model.TriggerSchedule, model.TriggerManual, model.TriggerAfter, model.TriggerHeal, model.TriggerBackfill, model.TriggerNotify,
		model.TriggerBoot, model.TriggerPath, model.TriggerCall, model.TriggerJob, model.TriggerDelayed, model.TriggerRepeat,
	}
	storedTaskStates = []model.TaskState{
		"", model.TaskSucceeded, model.TaskFailed, model.TaskCancelled, model.TaskUpstreamFailed, model.TaskSkipped,
	}
)

func positionOf[T comparable](list []T, value T) uint16 {
	return uint16(max(slices.Index(list, value), 0)) //nolint:gosec // the lists are short
}

func valueAt[T any](list []T, position uint64) (value T) {
	if position < uint64(len(list)) {
		value = list[position]
	}
	return value
}

func (k kind) class() model.Class { return model.Class(k & (1<<classBits - 1)) }
func (k kind) trigger() string    { return valueAt(storedTriggers, uint64(k>>classBits)) }

// marks is a Bloom filter of a run's nodes, starter and parameters. A filter reads only the runs that have its marks.
type marks uint64

// Kinds of marks.
const (
	nodeMark      = "node"
	starterMark   = "starter"
	paramMark     = "param"
	explainedMark = "explained"
)

func markOf(texts ...string) marks {
	h := fnv.New64a()
	for _, text := range texts {
		h.Write([]byte(text + "\x00"))
	}
	sum := h.Sum64() * 0x9e3779b97f4a7c15 // spreads the last bytes over the high bits
	return 1<<(sum>>58) | 1<<(sum>>52&63)
}

func marksOf(r *model.Run) marks {
	m := markOf(starterMark, r.StarterName())
	for _, node := range r.Nodes {
		m |= markOf(nodeMark, node)
	}
	for name, value := range r.Params {
		m |= markOf(paramMark, name, value)
	}
	if r.Reason != "" || r.Cause != nil || r.Failure != nil {
		m |= markOf(explainedMark)
	}
	return m
}

// Entry is the summary of a record that the index holds.
type Entry struct {
	// Job is empty for an audit row.
	Job model.JobKey
	// RunID is set only for a run.
	RunID string
	// Times holds the times of a run. An outcome has its first time as Scheduled, and its last time as Ended.
	Times [catalog.Ended + 1]model.Time

	typ  recordType
	kind kind
	// order is the CreateIndex of a run, the time of an outcome, or the sequence number of an audit row.
	order uint64
	// index is that of the record.
	index uint64
	// The following fields describe a run.
	modifyIndex uint64
	retryWait   model.Duration
	marks       marks
	tasks       []byte

	// The record is either queued, or at a position in a block of a file.
	queued          *fsm.Record
	file            *file
	block, position uint64
}

// Class returns the class of an outcome, or of the outcome that would stand for a run.
func (e *Entry) Class() model.Class { return e.kind.class() }

// Trigger returns the trigger of a run.
func (e *Entry) Trigger() string { return e.kind.trigger() }

// IsPlain reports whether the entry is a run, or an outcome of a single time that was not healed.
func (e *Entry) IsPlain() bool { return e.typ == runRecord || e.kind&(manyFlag|healedFlag) == 0 }

// HasFollowerRun reports whether the entry is the outcome of an upstream run's time, and has a run.
func (e *Entry) HasFollowerRun() bool { return e.typ == fireRecord && e.kind&followerRunFlag != 0 }

// Took returns the duration of the run, as defined by [model.Run.Took].
func (e *Entry) Took() (took model.Duration, ok bool) {
	r := model.Run{StartedAt: e.Times[catalog.Started], EndedAt: e.Times[catalog.Ended], RetryWait: e.retryWait}
	return r.Took()
}

// Clone returns a copy that stays valid after the scan that has yielded the entry.
func (e *Entry) Clone() Entry {
	clone := *e
	clone.tasks = bytes.Clone(e.tasks)
	return clone
}

// Task is the summary of one task of a run.
type Task struct {
	Name  string
	State model.TaskState
	// Took is set if Started is true.
	Took    model.Duration
	Started bool
}

// TaskOf returns the summary of a task.
func TaskOf(t *model.RunTask) Task {
	took, started := t.Took()
	return Task{t.Name, t.State, took, started}
}

// taskTimeUnit is the precision of the duration of a task in an entry.
const taskTimeUnit = model.Duration(1000)

func appendTask(b []byte, t Task) []byte {
	took := int64(-1)
	if t.Started {
		took = int64(t.Took / taskTimeUnit)
	}
	b = append(binary.AppendUvarint(b, uint64(len(t.Name))), t.Name...)
	return binary.AppendVarint(binary.AppendUvarint(b, uint64(positionOf(storedTaskStates, t.State))), took)
}

// Tasks yields the tasks of a run.
func (e *Entry) Tasks() iter.Seq[Task] {
	return func(yield func(Task) bool) {
		for d := (decoder{rest: e.tasks}); len(d.rest) > 0; {
			t := Task{Name: string(d.bytes(d.uvarint())), State: valueAt(storedTaskStates, d.uvarint())}
			if took := d.varint(); took >= 0 {
				t.Took, t.Started = model.Duration(took)*taskTimeUnit, true
			}
			if d.failed || !yield(t) {
				return
			}
		}
	}
}

// keyOf returns an entry with the fields that identify a record.
func keyOf(r *fsm.Record) Entry {
	switch {
	case r.Run != nil:
		return Entry{typ: runRecord, Job: r.Run.JobKey(), order: r.Run.CreateIndex, RunID: r.Run.ID, index: r.Index}
	case r.Fire != nil:
		return Entry{typ: fireRecord, Job: r.Fire.JobKey(), order: orderOfTime(r.Fire.ScheduledAt), index: r.Index}
	}
	return Entry{typ: auditRecord, order: r.Audit.Seq, index: r.Index}
}

func orderOfTime(t model.Time) uint64 { return uint64(max(t, 1)) }

func entryOf(r *fsm.Record) Entry {
	e := keyOf(r)
	switch e.typ {
	case runRecord:
		e.kind = kind(r.Run.Class()) | kind(positionOf(storedTriggers, r.Run.Trigger))<<classBits //nolint:gosec // a class has 12 bits
		e.Times = [...]model.Time{r.Run.DueAt(), r.Run.StartedAt, r.Run.EndedAt}
		e.modifyIndex, e.retryWait, e.marks = r.Run.ModifyIndex, r.Run.RetryWait, marksOf(r.Run)
		for _, t := range r.Tasks {
			e.tasks = appendTask(e.tasks, TaskOf(t))
		}
	case fireRecord:
		e.kind, e.Times = kind(r.Fire.Class()), [...]model.Time{r.Fire.ScheduledAt, 0, r.Fire.Last()} //nolint:gosec // a class has 12 bits
		if r.Fire.Last() != r.Fire.ScheduledAt || r.Fire.Times() != 1 {
			e.kind |= manyFlag
		}
		if r.Fire.Healed > 0 {
			e.kind |= healedFlag
		}
		if r.Fire.Upstream != nil && r.Fire.RunID != "" {
			e.kind |= followerRunFlag
		}
	default:
		e.Times = [...]model.Time{r.Audit.At, 0, r.Audit.At}
	}
	return e
}

// compareKeys orders entries as the lists do, the newest first. Two versions of one record are equal.
func compareKeys(a, b *Entry) int {
	if a.order != b.order {
		return cmp.Compare(b.order, a.order)
	}
	return cmp.Or(cmp.Compare(b.RunID, a.RunID), catalog.CompareKeys(a.Job, b.Job))
}

// compareEntries is like compareKeys, but puts the later version of a record first.
func compareEntries(a, b *Entry) int { return cmp.Or(compareKeys(a, b), cmp.Compare(b.index, a.index)) }

// Sizes of the parts of a key in the index, in bytes.
const (
	hashSize   = 8
	numberSize = 8
	// jobPrefixSize includes the type and the job's hash, and groupSize also includes the kind.
	jobPrefixSize = 1 + hashSize
	groupSize     = jobPrefixSize + 2
)

func hashOf(job model.JobKey) []byte {
	sum := sha256.Sum256([]byte(job.Namespace + "/" + job.Name))
	return sum[:hashSize]
}

func jobPrefix(typ recordType, job model.JobKey) []byte {
	return append([]byte{byte(typ)}, hashOf(job)...)
}

func groupKey(jobPrefix []byte, k kind) []byte {
	return binary.BigEndian.AppendUint16(slices.Clip(jobPrefix), uint16(k))
}

func withNumber(key []byte, n uint64) []byte {
	return binary.BigEndian.AppendUint64(slices.Clip(key), n)
}

// idKey returns the end of the entry's key in the index, which is also the key of a run in idsBucket.
func (e *Entry) idKey() []byte { return withNumber([]byte(e.RunID+"\x00"), e.index) }

// orderKey returns the beginning of the entry's key in the index.
func (e *Entry) orderKey() []byte {
	return withNumber(groupKey(jobPrefix(e.typ, e.Job), e.kind), e.order)
}

func (e *Entry) value() []byte {
	b := binary.AppendUvarint(binary.AppendUvarint(make([]byte, 0, 64+len(e.tasks)), e.block), e.position)
	due := e.Times[catalog.Scheduled]
	if e.typ != fireRecord { // the order of an outcome is its time
		b = binary.AppendVarint(b, int64(due))
	}
	b = binary.AppendVarint(b, int64(e.Times[catalog.Ended]-due))
	if e.typ != runRecord {
		return b
	}
	b = binary.AppendVarint(b, int64(e.Times[catalog.Started]-due))
	b = binary.AppendVarint(binary.AppendUvarint(b, e.modifyIndex-e.order), int64(e.retryWait))
	return append(withNumber(b, uint64(e.marks)), e.tasks...)
}

// decode fills the entry, except for its job and its file. The tasks refer to value.
func (e *Entry) decode(key, value []byte) error {
	idEnd := len(key) - numberSize - 1
	if idEnd < groupSize+numberSize {
		return fmt.Errorf("%w: a key of the index is too short", errDamaged)
	}
	e.typ, e.kind = recordType(key[0]), kind(binary.BigEndian.Uint16(key[jobPrefixSize:]))
	e.order, e.RunID, e.index = binary.BigEndian.Uint64(key[groupSize:]), string(key[groupSize+numberSize:idEnd]), binary.BigEndian.Uint64(key[idEnd+1:])
	d := decoder{rest: value}
	e.block, e.position = d.uvarint(), d.uvarint()
	due := model.Time(e.order) //nolint:gosec // orderOfTime has made it
	if e.typ != fireRecord {
		due = model.Time(d.varint())
	}
	e.Times = [...]model.Time{due, 0, due + model.Time(d.varint())}
	if e.typ == runRecord {
		e.Times[catalog.Started] = due + model.Time(d.varint())
		e.modifyIndex, e.retryWait = e.order+d.uvarint(), model.Duration(d.varint())
		e.marks = marks(d.number())
		e.tasks = d.rest
	}
	return d.err()
}
