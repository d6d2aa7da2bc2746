package model

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
)

// HandlerJobID returns a shard's first jobId, which is the same in every run. An executor kills by this
// ID, and runs one attempt at a time for each. It is at least 2^30, so that it differs from the IDs of XXL-JOB's jobs.
func HandlerJobID(s *Shard) int32 {
	const bits = 30
	sum := sha256.Sum256(fmt.Appendf(nil, "%s/%s/%s/%d", s.Namespace, s.Job, s.Task, s.Index))
	return int32(binary.BigEndian.Uint32(sum[:])>>(32-bits)) | 1<<bits
}

// JobIDOf returns the jobId of a generation, given the first one. A shard's generation on an executor increases when
// rota gives up a handler there. The handler may still be running, and the Node.js executor would report its result
// for the next attempt with the same jobId.
func JobIDOf(first int32, generation int) int32 {
	const low = 1<<30 - 1
	return first&^low | int32((int(first)+generation)&low)
}

// MaxJobGenerations is the number of pairs of a shard and an executor for which an app keeps a generation.
const MaxJobGenerations = 2 * MaxAppExecutors

// JobGenerations records the jobIds of an app that have changed. It outlives registrations and jobs, as a handler can.
type JobGenerations struct {
	App JobKey `codec:"a"`
	// Changed has the latest change last.
	Changed []JobGeneration `codec:"c"`
}

// Key returns the name of the app within the cluster.
func (g *JobGenerations) Key() JobKey { return g.App }

// JobGeneration is the generation with which a shard next calls an executor.
type JobGeneration struct {
	// Key comes from [GenerationKey].
	Key        uint64 `codec:"k"`
	Generation int    `codec:"g"`
}

// GenerationKey identifies a shard on an executor.
func GenerationKey(s *Shard, executor string) uint64 {
	sum := sha256.Sum256(fmt.Appendf(nil, "%d/%s", HandlerJobID(s), executor))
	return binary.BigEndian.Uint64(sum[:])
}

// Of returns the generation for a key. g may be nil.
func (g *JobGenerations) Of(key uint64) int {
	if g != nil {
		if i := slices.IndexFunc(g.Changed, func(j JobGeneration) bool { return j.Key == key }); i >= 0 {
			return g.Changed[i].Generation
		}
	}
	return 0
}
