package catalog

import (
	"hash/maphash"
	"iter"
	"math/bits"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Job is the rows of a job, or of one that was deleted and still has a history.
type Job struct {
	Key model.JobKey
	ID  ID
	// namespace spares a pass over all jobs the reading of their names.
	namespace ID
	// labels caches the labels of Version. Reading them from the version costs a cache miss for each job in a scan.
	labels model.LabelSet
	// Either Row or Deleted is set.
	Row     *model.Job
	Deleted *model.DeletedJob
	// Version is the newest; of a deleted job it may be gone. Stats is nil until there is something to count.
	Version *model.JobVersion
	Stats   *model.JobStats
}

// ID stands for a name within this process. It is a hash with a secret seed: two of a million jobs share one
// with a chance of 1 in 36 million.
type ID uint64

var seed = maphash.MakeSeed()

func idOf[T comparable](name T) ID { return ID(maphash.Comparable(seed, name)) }

// Labels returns those of the newest version.
func (j *Job) Labels() model.LabelSet {
	if j.labels != "" {
		return j.labels
	}
	if j.Version == nil {
		return j.Deleted.Labels
	}
	return j.Version.Labels()
}

// Sums returns the counts of the outcomes that have no row any more; nil if there are none.
func (j *Job) Sums() *model.Sums {
	if j.Stats == nil {
		return nil
	}
	return j.Stats.Sums
}

// OtherSums returns the counts of the removed runs that no schedule started, or nil if there are none.
func (j *Job) OtherSums() *model.Sums {
	if j.Stats == nil {
		return nil
	}
	return j.Stats.OtherSums
}

// CompareKeys orders jobs by namespace and name.
func CompareKeys(a, b model.JobKey) int {
	if a.Namespace != b.Namespace {
		return strings.Compare(a.Namespace, b.Namespace)
	}
	return strings.Compare(a.Name, b.Name)
}

func lessJob(a, b *Job) bool { return CompareKeys(a.Key, b.Key) < 0 }

// maxFresh bounds Writer.fresh.
const maxFresh = 1024

func (w *Writer) updateJob(key model.JobKey, change func(*Job)) {
	j := w.fresh[key]
	if j == nil {
		j = &Job{Key: key, ID: idOf(key), namespace: idOf(key.Namespace)}
		if old, ok := w.draft.jobs.Set(j); ok {
			*j = *old
		}
		if len(w.fresh) == maxFresh {
			clear(w.fresh)
		}
		w.fresh[key] = j
	}
	if change(j); j.Row == nil && j.Deleted == nil && j.Version == nil && j.Stats == nil {
		w.draft.jobs.Delete(j)
		delete(w.fresh, key)
	}
}

// updateVersion follows the version that the job's row names, which is updated before its versions.
func (j *Job) updateVersion(v *model.JobVersion, removed bool) {
	switch {
	case removed:
		if j.Version == v {
			j.Version, j.labels = nil, ""
		}
	case j.Row != nil && j.Row.Version == v.Version, j.Deleted != nil && j.Deleted.Version == v.Version:
		j.Version, j.labels = v, v.Labels()
	}
}

// Len returns how many jobs there are, including deleted jobs and those outside the scope.
func (c *Catalog) Len() int { return c.jobs.Len() }

// Job returns the job of that key, deleted or not; nil if nothing is known of one.
func (c *Catalog) Job(key model.JobKey) *Job {
	if !c.shows(key.Namespace) {
		return nil
	}
	j, _ := c.jobs.Get(&Job{Key: key})
	return j
}

// Jobs yields the jobs that are chosen, deleted ones too, in the order of their keys behind after.
func (c *Catalog) Jobs(s model.Selector, after model.JobKey) iter.Seq[*Job] {
	start := model.JobKey{Namespace: s.Namespace, Name: s.Name}
	start = slices.MaxFunc([]model.JobKey{start, s.First, after}, CompareKeys)
	namespace, words := idOf(s.Namespace), wordsOf(s.Text)
	return func(yield func(*Job) bool) {
		c.jobs.Ascend(&Job{Key: start}, func(j *Job) bool {
			if s.Namespace != "" && (j.namespace != namespace || s.Name != "" && j.Key.Name != s.Name) {
				return false
			}
			if s.Last.Namespace != "" && CompareKeys(j.Key, s.Last) > 0 {
				return false
			}
			return !c.shows(j.Key.Namespace) || !j.matches(&s, words) || j.Key == after || yield(j)
		})
	}
}

// Selects reports whether a selector chooses a job that has no labels.
func Selects(s model.Selector, key model.JobKey) bool {
	job := &Job{Key: key, Deleted: &model.DeletedJob{}}
	return (s.Namespace == "" || s.Namespace == key.Namespace) && job.matches(&s, wordsOf(s.Text))
}

func wordsOf(text string) []string { return strings.Fields(strings.ToLower(text)) }

// matches reports whether the job has the name and the labels of a selector, and each of the words of its text.
func (j *Job) matches(s *model.Selector, words []string) bool {
	if s.Name != "" && j.Key.Name != s.Name || len(s.Labels) > 0 && !j.Labels().Has(s.Labels) {
		return false
	}
	for _, word := range words {
		name := j.Key.Name
		if strings.Contains(word, "/") {
			name = j.Key.Namespace + "/" + name
		}
		if !strings.Contains(strings.ToLower(name), word) {
			return false
		}
	}
	return true
}

// owner names the job of an entry.
type owner struct {
	// Job is the ID of the job.
	Job       ID
	namespace ID
}

func ownerOf(key model.JobKey) owner { return owner{idOf(key), idOf(key.Namespace)} }

// chooser returns the test of whether a selector chooses the job of an entry; nil if it chooses none.
func (c *Catalog) chooser(s model.Selector) func(owner) bool {
	if c.scope == nil && s.Name == "" && s.Text == "" && len(s.Labels) == 0 && !s.Bounded() {
		all, namespace := s.Namespace == "", idOf(s.Namespace)
		return func(o owner) bool { return all || o.namespace == namespace }
	}
	var ids []ID
	for j := range c.Jobs(s, model.JobKey{}) {
		ids = append(ids, j.ID)
	}
	return chooserOf(ids)
}

// chooserOf returns the test of whether an entry is of one of some jobs; nil if there are none.
func chooserOf(ids []ID) func(owner) bool {
	if len(ids) == 0 {
		return nil
	}
	set := make(idSet, 2<<bits.Len(uint(len(ids))))
	for _, id := range ids {
		*set.slot(id) = id
	}
	return func(o owner) bool { return *set.slot(o.Job) != 0 }
}

// idSet is a hash table that is less than half full, and whose size is a power of two. It is asked for each
// entry of a range, and IDs are hashes already, which a map would hash again.
type idSet []ID

// slot returns the place that has an ID, or the free one for it.
func (s idSet) slot(id ID) *ID {
	for i := id; ; i++ {
		if at := &s[i&ID(len(s)-1)]; *at == id || *at == 0 {
			return at
		}
	}
}
