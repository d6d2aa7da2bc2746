package metrics

import (
	"maps"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// maxGroups bounds the groups that have series of their own.
	maxGroups = 500
	// otherNamespace is that of the series which all further groups share. No namespace has that name.
	otherNamespace = "(other)"
)

// series has the labels of a job, or of a group if job is empty.
type series struct{ namespace, group, job string }

// jobLabels returns the names of the labels of a series, and then more.
func jobLabels(more ...string) []string {
	return append([]string{"namespace", "group", "rota_job"}, more...)
}

// labels returns the values for jobLabels.
func (s series) labels(more ...string) []string {
	return append([]string{s.namespace, s.group, s.job}, more...)
}

// tallies decides which series there are, and holds their counts. An event is counted for its job and for its group,
// since only the next scrape finds out which of the two is exported. It is not safe for concurrent use.
type tallies struct {
	Settings
	jobs, groups map[series]*tally
	// grouped: the latest scrape has found too many jobs.
	grouped bool
	// scraped is true after the first scrape of this process.
	scraped bool
}

func newTallies(s Settings) tallies {
	return tallies{Settings: s, jobs: map[series]*tally{}, groups: map[series]*tally{}}
}

func (ts *tallies) mode() string {
	switch {
	case !ts.grouped:
		return "job"
	case ts.GroupLabel == "":
		return "namespace"
	}
	return "label"
}

// exported returns the tallies of the mode that is on.
func (ts *tallies) exported() map[series]*tally {
	if ts.grouped {
		return ts.groups
	}
	return ts.jobs
}

// ownGroup returns the series of a job's group, whether or not there is room for it.
func (ts *tallies) ownGroup(j *catalog.Job) series {
	s := series{namespace: j.Key.Namespace}
	if ts.GroupLabel != "" && j.Version != nil {
		s.group, _ = j.Labels().Get(ts.GroupLabel)
	}
	return s
}

func (ts *tallies) ownSeries(j *catalog.Job) series {
	s := ts.ownGroup(j)
	s.job = j.Key.Name
	return s
}

// groupOf returns the series that a job's group is counted in. A group keeps its series for as long as it has jobs.
func (ts *tallies) groupOf(j *catalog.Job) series {
	if s := ts.ownGroup(j); len(ts.groups) < maxGroups || ts.groups[s] != nil {
		return s
	}
	return series{namespace: otherNamespace}
}

// seriesOf returns the series that a job is exported in, after arrange.
func (ts *tallies) seriesOf(j *catalog.Job) series {
	if !ts.grouped {
		return ts.ownSeries(j)
	}
	if s := ts.ownGroup(j); ts.groups[s] != nil {
		return s
	}
	return series{namespace: otherNamespace}
}

// update changes the tallies of a job, which is nil if it is gone.
func (ts *tallies) update(j *catalog.Job, change func(*tally)) {
	if j == nil {
		return
	}
	change(tallyIn(ts.groups, ts.groupOf(j)))
	// Until the next scrape there may be tallies of deleted jobs, beside those of their successors.
	if s := ts.ownSeries(j); len(ts.jobs) < 2*ts.MaxJobs || ts.jobs[s] != nil {
		change(tallyIn(ts.jobs, s))
	}
}

func tallyIn(all map[series]*tally, s series) *tally {
	t := all[s]
	if t == nil {
		t = newTally()
		all[s] = t
	}
	return t
}

// arrange chooses the mode, gives each job a series, and drops the series without a job. It also drops the tallies
// of the other mode: their events are exported in this one.
func (ts *tallies) arrange(c *catalog.Catalog) {
	place := ts.ownSeries
	if ts.grouped = hasMoreJobs(c, ts.MaxJobs); ts.grouped {
		place = ts.groupOf
		clear(ts.jobs)
	} else {
		clear(ts.groups)
	}
	all := ts.exported()
	for _, t := range all {
		t.jobs = 0
	}
	for j := range c.Jobs(model.Selector{}, model.JobKey{}) {
		if j.Row != nil {
			tallyIn(all, place(j)).jobs++
		}
	}
	maps.DeleteFunc(all, func(_ series, t *tally) bool { return t.jobs == 0 })
}

func hasMoreJobs(c *catalog.Catalog, limit int) bool {
	for j := range c.Jobs(model.Selector{}, model.JobKey{}) {
		if j.Row == nil {
			continue
		}
		if limit--; limit < 0 {
			return true
		}
	}
	return false
}
