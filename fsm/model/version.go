package model

import (
	"bytes"
	"slices"
)

// JobVersion is the content of one version of a job. It never changes.
type JobVersion struct {
	Namespace string     `codec:"ns" json:"namespace"`
	Name      string     `codec:"n" json:"name"`
	Version   uint64     `codec:"v" json:"version"`
	CreatedAt Time       `codec:"ca" json:"created_at"`
	Content   PackedSpec `codec:"s" json:"-"`
	Reads     Reads      `codec:"r" json:"-"`
	// By is who applied it, and from where; nil if that is not known.
	By *Actor `codec:"b,omitempty" json:"by,omitempty"`
	// DeletedAt is when the job was deleted, if that ended this version.
	DeletedAt Time `codec:"da,omitempty" json:"deleted_at,omitzero"`
	// DeletedBy is who did that.
	DeletedBy string `codec:"db,omitempty" json:"deleted_by,omitempty"`
	// Source is nil if nothing is known of it.
	Source *JobSource `codec:"so,omitempty" json:"-"`
	// Precursor is set if only a calendar changed with this version. It is the last version whose content differs in
	// more than calendars, and is kept for a rollback.
	Precursor uint64 `codec:"pr,omitempty" json:"-"`
}

// Bounds of sources, in bytes. A text beyond them is left out, and the job is applied without it.
const (
	MaxSourceFile   = 256
	MaxSourceCommit = 128
	MaxSourceText   = 64 << 10
	// MaxSourceTotal is for all that are applied at once.
	MaxSourceTotal = 4 << 20
)

// JobSource is the source text from which a version of a job was made. It is only informational, and never changes.
type JobSource struct {
	// File is the name of the job file, as the client gave it.
	File string `codec:"f,omitempty" json:"file,omitempty"`
	// Text is the job's own block, with the comments above it. It is stored with its secrets masked.
	Text string `codec:"t,omitempty" json:"text,omitempty"`
	// RollbackOf is the version that a rollback has copied.
	RollbackOf uint64 `codec:"r,omitempty" json:"-"`
	// Commit is the Git commit that the file was applied from, with the suffix "-dirty" if the working tree had
	// uncommitted changes. The cluster cannot verify it.
	Commit string `codec:"c,omitempty" json:"commit,omitempty"`
}

// WithoutCommits returns a copy of the sources for a cluster that lacks [FeatureSourceCommits].
func WithoutCommits(sources []JobSource) []JobSource {
	sources = slices.Clone(sources)
	for i := range sources {
		sources[i].Commit = ""
	}
	return sources
}

// FitSources returns the sources cut down to their bounds, and to so many bytes of an entry of the log.
// Names of files have precedence over texts. A source that does not fit at all is empty.
func FitSources(sources []JobSource, room int) []JobSource {
	const framing = 32 // of a source in an entry, at most
	room = min(room, MaxSourceTotal)
	fitted := make([]JobSource, len(sources))
	for i, s := range sources {
		file := string(WholeRunes([]byte(s.File[max(0, len(s.File)-MaxSourceFile):])))
		commit := ClipWhole(s.Commit, MaxSourceCommit)
		if room -= framing + len(file) + len(commit); room < 0 {
			return fitted
		}
		fitted[i] = JobSource{File: file, Commit: commit, RollbackOf: s.RollbackOf}
	}
	for i, s := range sources {
		if len(s.Text) <= min(room, MaxSourceText) {
			fitted[i].Text = s.Text
			room -= len(s.Text)
		}
	}
	return fitted
}

// Copy returns a version with the same content, whose other fields may be set.
func (v *JobVersion) Copy() *JobVersion {
	next := new(JobVersion)
	if err := Unmarshal(Marshal(v), next); err != nil {
		panic("fsm: a version that this process encoded: " + err.Error())
	}
	return next
}

// Labels returns those of the spec, without decoding it.
func (v *JobVersion) Labels() LabelSet { return v.Content.labels }

// Outline returns when the job is due and what it needs, without decoding the spec.
func (v *JobVersion) Outline() Outline { return v.Content.outline }

// Spec returns the content, which must not be changed. It is decoded on demand: to
// look at all jobs costs some microseconds for each. Any goroutine may call it.
func (v *JobVersion) Spec() *JobSpec { return v.Content.spec() }

// SetSpec gives a version its content; what it keeps shares nothing with s.
func (v *JobVersion) SetSpec(s *JobSpec) { v.Content.Pack(s) }

// SameSpec reports whether two versions have the same content.
func (v *JobVersion) SameSpec(other *JobVersion) bool {
	return bytes.Equal(v.Content.bytes, other.Content.bytes)
}

// Mentions reports whether a text stands in the content. That costs far less than to decode it.
func (v *JobVersion) Mentions(text string) bool {
	return bytes.Contains(v.Content.encoded(), []byte(text))
}

// History returns the spec's bounds of what is kept of the job's past.
func (v *JobVersion) History() History { return v.Content.history }

// JobKey returns the name of the version's job.
func (v *JobVersion) JobKey() JobKey { return JobKey{v.Namespace, v.Name} }

// Reads says of which tasks other tasks read the output: what a node must send
// along when an attempt of them has ended. The lists are sorted.
type Reads struct {
	// Lines are the tasks whose last line is read, Lists those whose output is a
	// list of items.
	Lines []string `codec:"o,omitempty"`
	Lists []string `codec:"l,omitempty"`
	// Bodies are those of Lines whose HTTP response is read as a whole. Their output is the whole response.
	Bodies []string `codec:"b,omitempty"`
}
