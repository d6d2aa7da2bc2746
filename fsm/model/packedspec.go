package model

import (
	"sync"
	"sync/atomic"

	"github.com/hashicorp/go-msgpack/v2/codec"
)

// PackedSpec is a job's spec in the encoded form that the store holds. Most jobs are idle most of the time, and a
// decoded spec takes several times as much memory. The spec is decoded on first use and then cached for a while. The
// encoded bytes are immutable, and a PackedSpec is safe for concurrent use.
type PackedSpec struct {
	bytes []byte
	// history, labels and outline are asked for of all jobs at once.
	history History
	labels  LabelSet
	outline Outline
	open    atomic.Pointer[decodedSpec]
}

// decodedSpec is the cached form of a PackedSpec. It must not embed the spec: every package that can see
// atomic.Pointer[decodedSpec] would compile a wrapper for each promoted method.
type decodedSpec struct {
	spec JobSpec
	// taskByName is nil unless there are more than maxUnindexedTasks tasks.
	taskByName map[string]*Task
}

// maxUnindexedTasks is the number of tasks up to which a linear search is as fast as an index.
const maxUnindexedTasks = 16

// Pack encodes a spec. The result shares no memory with the spec.
func (p *PackedSpec) Pack(s *JobSpec) {
	p.bytes, p.history, p.labels = Marshal(s), s.History, labelSetOf(s.Labels)
	p.outline = outlineOf(s, p.bytes)
}

// Decoded reports whether the decoded spec is currently cached.
func (p *PackedSpec) Decoded() bool { return p.open.Load() != nil }

// encoded returns the bytes; a row that never had a spec has an empty one.
func (p *PackedSpec) encoded() []byte {
	if p.bytes == nil {
		return Marshal(&JobSpec{})
	}
	return p.bytes
}

// spec returns the content, which is shared and must not be changed.
func (p *PackedSpec) spec() *JobSpec { return &p.decoded().spec }

// task returns the task of that name, or nil.
func (p *PackedSpec) task(name string) *Task {
	s := p.decoded()
	if s.taskByName == nil {
		return s.spec.Task(name)
	}
	return s.taskByName[name]
}

func (p *PackedSpec) decoded() *decodedSpec {
	if s := p.open.Load(); s != nil {
		return s
	}
	s := new(decodedSpec)
	if err := Unmarshal(p.encoded(), &s.spec); err != nil {
		panic("fsm: a spec that this process encoded: " + err.Error())
	}
	if len(s.spec.Tasks) > maxUnindexedTasks {
		s.taskByName = make(map[string]*Task, len(s.spec.Tasks))
		for i := range s.spec.Tasks {
			s.taskByName[s.spec.Tasks[i].Name] = &s.spec.Tasks[i]
		}
	}
	if p.open.CompareAndSwap(nil, s) {
		recentSpecs.add(p)
	}
	return s
}

// CodecEncodeSelf encodes the packed spec exactly as the plain spec would be encoded.
func (p *PackedSpec) CodecEncodeSelf(e *codec.Encoder) { e.MustEncode(codec.Raw(p.encoded())) }

// CodecDecodeSelf decodes a spec and packs it again. An unreadable spec is thus rejected immediately, and a node that
// has read the spec holds the same bytes as a node that has applied it.
func (p *PackedSpec) CodecDecodeSelf(d *codec.Decoder) {
	var s JobSpec
	d.MustDecode(&s)
	p.Pack(&s)
}

// recentSpecs is what bounds the decoded specs of this process, whatever its
// number of stores.
var recentSpecs recent

// MaxDecodedSpecs is the maximum number of decoded specs in the cache.
const MaxDecodedSpecs = 4096

// recent remembers the specs that were decoded last. With one more the oldest is
// packed again; code that still uses it holds it for as long as it needs.
type recent struct {
	mu   sync.Mutex
	ring [MaxDecodedSpecs]*PackedSpec
	next int
}

func (r *recent) add(p *PackedSpec) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if oldest := r.ring[r.next]; oldest != nil {
		oldest.open.Store(nil)
	}
	r.ring[r.next] = p
	r.next = (r.next + 1) % len(r.ring)
}
