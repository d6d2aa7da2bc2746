package nodestate

import (
	"iter"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// triggerRow is a job whose boot or path triggers a worker watches.
type triggerRow struct {
	// Watch has only the marks of the worker.
	Watch model.Watch `codec:"w"`
	User  string      `codec:"u,omitempty"`
}

func triggerKey(job model.JobKey) Key {
	return Key{Kind: kindTrigger, Owner: job.Namespace, Name: job.Name}
}

// WatchesJob reports whether a node watches the triggers of a job.
func (s Source) WatchesJob(v *fsm.View, node string, job model.JobKey) bool {
	self, row := v.Node(node), v.WatchOn(job, node)
	return self != nil && row != nil && s.Watches(self, row)
}

func (v *fullView) WatchedJobs() iter.Seq[*model.Watch] { return v.replica.WatchedJobs() }

func (v *fullView) WatchOn(job model.JobKey) *model.Watch { return v.replica.WatchOn(job, v.node) }

func (v *fullView) TriggerUser(job model.JobKey) (user string, ok bool) {
	version := v.currentVersion(job)
	if version == nil {
		return "", false
	}
	if task := version.Spec().WatchingTask(); task != nil {
		user = task.User
	}
	return user, true
}

// currentVersion returns nil if the job does not exist.
func (v *fullView) currentVersion(key model.JobKey) *model.JobVersion {
	job := v.replica.Job(key)
	if job == nil {
		return nil
	}
	return v.replica.Version(key, job.Version)
}

func (v *sliceView) WatchedJobs() iter.Seq[*model.Watch] {
	return func(yield func(*model.Watch) bool) {
		for _, row := range v.rows {
			if trigger, ok := row.value.(*triggerRow); ok && !yield(&trigger.Watch) {
				return
			}
		}
	}
}

func (v *sliceView) WatchOn(job model.JobKey) *model.Watch {
	if row := lookup[triggerRow](v, triggerKey(job)); row != nil {
		return &row.Watch
	}
	return nil
}

func (v *sliceView) TriggerUser(job model.JobKey) (user string, ok bool) {
	if row := lookup[triggerRow](v, triggerKey(job)); row != nil {
		return row.User, true
	}
	return "", false
}

// watchedJobs remembers which jobs a worker watches, because matching constraints is too slow to repeat for each update.
type watchedJobs struct {
	// self and all are the rows from which own was computed.
	self     *model.Node
	all, own []*model.Watch
}

// addTriggers adds the jobs whose triggers the worker watches.
func (b *builder) addTriggers(self *model.Node, known *watchedJobs, watches func(*model.Node, *model.Watch) bool) {
	v := &b.view
	for range v.WatchedJobs() {
		break // reading the first row watches all of them
	}
	if b.cache.watches == nil {
		b.cache.watches = slices.AppendSeq([]*model.Watch{}, v.WatchedJobs())
	}
	if known.self != self || !slices.Equal(known.all, b.cache.watches) {
		unwatched := func(w *model.Watch) bool { return self == nil || !watches(self, w) }
		*known = watchedJobs{self, b.cache.watches, slices.Clip(slices.DeleteFunc(slices.Clone(b.cache.watches), unwatched))}
	}
	for _, rules := range known.own {
		job := rules.JobKey()
		row := triggerRow{Watch: *rules}
		row.Watch.Marks = nil
		var seen strings.Builder
		for _, mark := range v.WatchOn(job).Marks {
			row.Watch.Marks = append(row.Watch.Marks, model.Mark{Node: mark.Node, Trigger: mark.Trigger, Seen: mark.Seen})
			seen.WriteString(mark.Trigger + "\x00" + mark.Seen + "\x00")
		}
		add(b, triggerKey(job), sources{rules, v.currentVersion(job), seen.String()}, func() *triggerRow {
			row.User, _ = v.TriggerUser(job)
			return &row
		})
	}
}
