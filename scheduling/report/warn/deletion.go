package warn

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxListed bounds the items of each kind that one warning names.
const maxListed = 5

// ofDeletion lists the work and the pause that end with a job.
func (w *warnings) ofDeletion(s *state, key model.JobKey) {
	v, job := s.before, s.before.Job(key)
	if job == nil || job.Deleting {
		return
	}
	effects := []string{
		describe("cancels its active", "run", v.ActiveRuns(key), func(r *model.Run) string {
			if r.ScheduledAt > s.At { // committed ahead of its time
				return ""
			}
			return fmt.Sprintf("%s (%s)", r.ID, r.State)
		}),
		describe("discards its delayed", "run", v.DelayedRuns(key), func(r *model.Run) string {
			if r.Trigger == model.TriggerRepeat { // nobody has requested it
				return ""
			}
			return r.ID + " (for " + r.NotBefore.Seconds() + ")"
		}),
		describe("discards its queued backfill", "time", v.QueuedBackfills(key), func(b *model.Backfill) string { return b.Time.Seconds() }),
	}
	spec, follows := v.Version(key, job.Version).Spec(), slices.Collect(v.Followers(key))
	follows = slices.DeleteFunc(follows, func(f *fsm.Follow) bool { return f.Namespace != key.Namespace })
	for _, name := range spec.After {
		follows = append(follows, v.Follow(key, name))
	}
	effects = append(effects, describe("discards the pending", "trigger", slices.Values(follows), func(f *fsm.Follow) string {
		text := fmt.Sprintf("of job %s by a success of job %s", f.Job, f.Upstream)
		switch {
		case len(f.Days) > 0:
			return text + " for " + f.Days[len(f.Days)-1].For.Seconds()
		case f.RunID != "":
			return text
		}
		return ""
	}))
	if job.Paused && !spec.Paused { // a pause in the file moves with the file
		effects = append(effects, fmt.Sprintf("ends its pause (%s), which a renamed job does not inherit", v.PauseCause(job)))
	}
	if job.Shadow {
		effects = append(effects, "ends its shadow mode, which a renamed job does not inherit")
	}
	effects = slices.DeleteFunc(effects, func(text string) bool { return text == "" })
	if len(effects) > 0 {
		w.addf("job %s: deleting it %s", key, strings.Join(effects, "; it also "))
	}
}

// describe lists the rows that have a name. It returns "" if there are none.
func describe[T any](action, noun string, rows iter.Seq[T], name func(T) string) string {
	var names []string
	for row := range rows {
		if text := name(row); text != "" {
			names = append(names, text)
		}
	}
	switch {
	case len(names) == 0:
		return ""
	case len(names) == 1:
		return fmt.Sprintf("%s %s %s", action, noun, names[0])
	case len(names) > maxListed:
		names = append(names[:maxListed], fmt.Sprintf("and %d more", len(names)-maxListed))
	}
	return fmt.Sprintf("%s %ss %s", action, noun, strings.Join(names, ", "))
}
