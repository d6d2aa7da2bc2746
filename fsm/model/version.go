package model

import (
	"bytes"
	"slices"
)

// JobVersion is one version of a job. Its spec is immutable.
type JobVersion struct {
	Namespace string     `codec:"ns" json:"namespace"`
	Name      string     `codec:"n" json:"name"`
	Version   uint64     `codec:"v" json:"version"`
	CreatedAt Time       `codec:"ca" json:"created_at"`
	Content   PackedSpec `codec:"s" json:"-"`
	Reads     Reads      `codec:"r" json:"-"`
	// By identifies who applied the version, and from where. It is nil if that is unknown.
	By *Actor `codec:"b,omitempty" json:"by,omitempty"`
	// DeletedAt is when the job was deleted, if this was its last version at that time.
	DeletedAt Time `codec:"da,omitempty" json:"deleted_at,omitzero"`
	// DeletedBy identifies who deleted the job.
	DeletedBy string `codec:"db,omitempty" json:"deleted_by,omitempty"`
	// Source is nil if the source of the version is unknown.
	Source *JobSource `codec:"so,omitempty" json:"-"`
	// Precursor is set if only a calendar changed with this version. It is the last version whose content differs in
	// more than calendars, and is kept for a rollback.
	Precursor uint64 `codec:"pr,omitempty" json:"-"`
	// InheritsZone is set if runs use the time zone of the run that started them. It is unset if the job has a zone or a
	// schedule, and in versions from before [FeatureInheritedZones], which use UTC.
	InheritsZone bool `codec:"iz,omitempty" json:"-"`
}

// Limits of sources, in bytes. A source text that exceeds them is omitted, and the job is applied without it.
const (
	MaxSourceFile   = 256
	MaxSourceCommit = 128
	MaxSourceText   = 64 << 10
	// MaxSourceTotal is the maximum total size of the sources that are applied at once.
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

// FitSources returns the sources reduced to their limits and to the given number of bytes in a log entry. File names
// take precedence over texts. A source that does not fit at all becomes empty.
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

// Copy returns a version with the same spec, whose other fields the caller may modify.
func (v *JobVersion) Copy() *JobVersion {
	next := new(JobVersion)
	if err := Unmarshal(Marshal(v), next); err != nil {
		panic("fsm: a version that this process encoded: " + err.Error())
	}
	return next
}

// Labels returns the labels of the spec without decoding it.
func (v *JobVersion) Labels() LabelSet { return v.Content.labels }

// Outline returns the job's schedules and requirements without decoding the spec.
func (v *JobVersion) Outline() Outline { return v.Content.outline }

// Spec returns the spec, which must not be modified. It is decoded on demand, which takes a few microseconds for each
// job. Spec is safe for concurrent use.
func (v *JobVersion) Spec() *JobSpec { return v.Content.spec() }

// Task returns the task of that name, which must not be modified, or nil. Unlike [JobSpec.Task], it takes constant time.
func (v *JobVersion) Task(name string) *Task { return v.Content.task(name) }

// SetSpec sets the spec of the version. The version shares no memory with s.
func (v *JobVersion) SetSpec(s *JobSpec) { v.Content.Pack(s) }

// SameSpec reports whether two versions have the same spec.
func (v *JobVersion) SameSpec(other *JobVersion) bool {
	return bytes.Equal(v.Content.bytes, other.Content.bytes) && v.InheritsZone == other.InheritsZone
}

// Mentions reports whether a string occurs in the encoded spec. That is much cheaper than decoding it.
func (v *JobVersion) Mentions(text string) bool {
	return bytes.Contains(v.Content.encoded(), []byte(text))
}

// Secrets returns the names of the secrets that the version refers to, sorted. It does not decode the spec.
func (v *JobVersion) Secrets() []string { return v.Outline().Uses.Decode().Secrets }

// UsesSecret reports whether Secrets has the name.
func (v *JobVersion) UsesSecret(name string) bool {
	return v.Mentions(name) && slices.Contains(v.Secrets(), name)
}

// History returns the spec's limits on the job's history.
func (v *JobVersion) History() History { return v.Content.history }

// JobKey returns the name of the version's job.
func (v *JobVersion) JobKey() JobKey { return JobKey{v.Namespace, v.Name} }

// Reads lists the tasks whose output other tasks read. A node must include that output when it reports the end of their
// attempts. The lists are sorted.
type Reads struct {
	// Lines lists the tasks whose last line is read. Lists lists the tasks whose output is read as a list of items.
	Lines []string `codec:"o,omitempty"`
	Lists []string `codec:"l,omitempty"`
	// Bodies lists the tasks in Lines whose output is their whole HTTP response.
	Bodies []string `codec:"b,omitempty"`
}
