package model

import (
	"cmp"
	"slices"
)

// Placement strategies.
const (
	// PlaceByWeight, the default, chooses nodes by the weight of the work that they hold.
	PlaceByWeight = "weight"
	// PlaceLeastLoaded also considers the measured load of nodes and the task's previous resource usage.
	PlaceLeastLoaded = "least_loaded"
)

// ByLoad reports whether a task of the job is placed by measured load.
func (s *JobSpec) ByLoad(t *Task) bool { return cmp.Or(t.Strategy, s.Strategy) == PlaceLeastLoaded }

func (s *JobSpec) hasStrategy() bool {
	return s.Strategy != "" || slices.ContainsFunc(s.Tasks, func(t Task) bool { return t.Strategy != "" })
}

// Use is the resource usage of an attempt.
type Use struct {
	// MilliCores is the processor time used for each second of running time, in milliseconds. 1,000 is one full core.
	MilliCores int64 `codec:"c,omitempty" json:"millicores"`
	// Memory is the peak resident memory of any one process, in bytes.
	Memory int64 `codec:"m,omitempty" json:"memory"`
}

// Bounds of a use, beyond any machine's.
const (
	maxMilliCores = 4096 * 1000
	maxUsedMemory = 1 << 50
)

// Bounded returns the usage, clamped so that the sum of many values cannot overflow.
func (u Use) Bounded() Use {
	return Use{min(max(u.MilliCores, 0), maxMilliCores), min(max(u.Memory, 0), maxUsedMemory)}
}

// Blend returns the expected usage after one more attempt. The new attempt has a weight of one quarter, but a higher
// memory peak is adopted in full.
func (u Use) Blend(latest Use) Use {
	return Use{(3*u.MilliCores + latest.MilliCores) / 4, max(latest.Memory, (3*u.Memory+latest.Memory)/4)}
}

// TaskUse is the recent resource usage of the attempts of a task.
type TaskUse struct {
	// Task is the name of the task.
	Task string `codec:"t" json:"task"`
	Use  `codec:"u"`
}

// UseOf returns the recorded usage of a task, if it is known. s may be nil.
func (s *JobStats) UseOf(task string) (Use, bool) {
	if s != nil {
		if i := slices.IndexFunc(s.Use, func(u TaskUse) bool { return u.Task == task }); i >= 0 {
			return s.Use[i].Use, true
		}
	}
	return Use{}, false
}
