package cronspec

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxCached bounds the memory of a Cache.
const maxCached = 10_000

// Cache compiles equal schedules only once, for a request that examines many jobs. It decodes no spec, so its blocks
// are those of [model.Timetable.Decode]. The zero value is ready to use. It is not safe for concurrent use.
type Cache struct {
	shared map[model.Timetable]Timetable
	// Err is the first error of [NewTimetable].
	Err error
}

// Of returns the timetable of a version. shared is true if every job with equal schedules has the same times.
func (c *Cache) Of(version *model.JobVersion) (t Timetable, shared bool) {
	job, key := version.JobKey(), version.Outline().Schedules
	t, known := c.shared[key]
	if !known {
		var err error
		t, err = NewTimetable(job, key.Decode())
		if c.Err == nil {
			c.Err = err
		}
		if slices.ContainsFunc(t, Block.Hashed) { // H and ~ depend on the job's name
			return t, false
		}
		if c.shared == nil || len(c.shared) == maxCached {
			c.shared = map[model.Timetable]Timetable{}
		}
		c.shared[key] = t
	}
	if !slices.ContainsFunc(t, func(b Block) bool { return b.Spec.Jitter != 0 }) {
		return t, true
	}
	t = slices.Clone(t)
	for i := range t {
		t[i].Schedule = t[i].WithOffset(Offset(job, t[i].Spec.Jitter))
	}
	return t, false
}
