package archive

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// subtract returns the parts of some ranges that others do not cover, in their order.
func subtract(ranges, others []model.LogRange) []model.LogRange {
	ranges = slices.DeleteFunc(slices.Clone(ranges), isEmpty)
	for _, other := range others {
		var rest []model.LogRange
		for _, r := range ranges {
			if isEmpty(intersect(r, other)) {
				rest = append(rest, r)
				continue
			}
			before, after := r, r
			before.Last, after.After = other.After, other.Last
			rest = append(rest, before, after)
		}
		ranges = slices.DeleteFunc(rest, isEmpty)
	}
	return ranges
}

// common returns the parts of some ranges that others cover.
func common(ranges, others []model.LogRange) []model.LogRange {
	return subtract(ranges, subtract(ranges, others))
}

func covers(ranges []model.LogRange, r model.LogRange) bool {
	return len(subtract([]model.LogRange{r}, ranges)) == 0
}

func overlaps(ranges []model.LogRange, r model.LogRange) bool {
	return slices.ContainsFunc(ranges, func(other model.LogRange) bool { return !isEmpty(intersect(other, r)) })
}

// intersect returns the part of r that other covers.
func intersect(r, other model.LogRange) model.LogRange {
	if r.Cluster != other.Cluster {
		return model.LogRange{}
	}
	r.After, r.Last = max(r.After, other.After), min(r.Last, other.Last)
	return r
}

func isEmpty(r model.LogRange) bool { return r.After >= r.Last }

func hasIndex(r model.LogRange, index uint64) bool { return r.After < index && index <= r.Last }

func rangesOf(segments []segment) []model.LogRange {
	ranges := make([]model.LogRange, len(segments))
	for i := range segments {
		ranges[i] = segments[i].LogRange
	}
	return ranges
}

// lineageOf returns the parts of the logs whose records are the past of a state.
func lineageOf(v *fsm.View) []model.LogRange {
	settings := v.Whole().Settings()
	if settings.Archive == nil {
		return nil
	}
	return append(slices.Clone(settings.Archive.Ancestors), model.LogRange{Cluster: settings.Cluster, After: settings.Archive.Since, Last: v.Index()})
}

// contents is a snapshot of the files and queued batches that belong to a lineage.
type contents struct {
	lineage []model.LogRange
	// The ranges of segments are cut to the lineage and do not overlap, even if an admin has copied files from several
	// servers. Those of batches may overlap them.
	segments []segment
	batches  []batch
	expired  expiry
}

// contentsAt returns the contents that belong to the past of a state. Records that have left memory since are still in
// that state.
func (a *Archive) contentsAt(v *fsm.View) *contents {
	c := &contents{lineage: lineageOf(v)}
	a.mu.Lock()
	segments := a.currentLocked()
	c.batches, c.expired = slices.Clone(a.queue.batches), a.expired
	a.mu.Unlock()
	for _, part := range c.lineage {
		for _, s := range segments {
			s.LogRange = intersect(s.LogRange, part)
			s.FromBackup = part.FromBackup
			if !isEmpty(s.LogRange) {
				c.segments, part.After = append(c.segments, s), s.Last
			}
		}
	}
	return c
}

// held returns the ranges that are in the files or in the queue.
func (c *contents) held() []model.LogRange {
	ranges := rangesOf(c.segments)
	for i := range c.batches {
		ranges = append(ranges, c.batches[i].LogRange)
	}
	return ranges
}

// settled returns the ranges that are held or have expired.
func (c *contents) settled() []model.LogRange { return append(c.held(), c.expired.Ranges...) }

// gap is a part of the lineage that is neither held nor expired.
type gap struct {
	model.LogRange
	// until is a time by which all of its records had left memory.
	until model.Time
}

// gaps returns the gaps, oldest first.
func (c *contents) gaps(now model.Time) []gap {
	var gaps []gap
	for _, r := range subtract(c.lineage, c.settled()) {
		g := gap{r, now}
		follows := func(next model.LogRange) bool { return next.After >= r.Last && !next.FromBackup }
		for i := range c.segments {
			if s := &c.segments[i]; follows(s.LogRange) {
				g.until = min(g.until, cmp.Or(s.Opened, now))
			}
		}
		for i := range c.batches {
			if b := &c.batches[i]; follows(b.LogRange) {
				g.until = min(g.until, b.at)
			}
		}
		gaps = append(gaps, g)
	}
	return gaps
}
