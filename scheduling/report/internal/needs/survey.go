// Package needs finds out what the next runs of all jobs depend on, and which of those things the cluster lacks.
//
// A survey visits every job, but does not depend on runs. A [Cache] therefore repeats it only after a job, a node, a
// secret or a limit has changed, and once an hour. Jobs with equal requirements are checked once, and only the specs of
// jobs that refer to other jobs are decoded, and those of jobs with per_node tasks while a node is out of service.
package needs

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Survey describes the jobs of all namespaces. It must not be modified. A job is active unless it is paused, in shadow
// mode or deleted.
type Survey struct {
	// Unmet lists the needs of active jobs that the cluster does not meet, ordered by their keys.
	Unmet []*Unmet
	// Apps and Calendars hold the sorted names of the active jobs that use each executor app and calendar.
	Apps, Calendars map[model.JobKey][]string
	// Paused lists the jobs that a user has paused individually.
	Paused []*model.Job
	// Endings lists the active jobs whose schedules all have an end.
	Endings []*Ending
	// KeptOff holds, by node ID, the active jobs that would have a shard on a node if it were in service. It covers the nodes
	// for which [AwaitsReturn] is true.
	KeptOff map[string][]*PerNodeJobs
}

// Unmet is one thing that some jobs of a namespace need and do not get.
type Unmet struct {
	model.ProblemKey
	// Jobs holds the sorted names of the jobs.
	Jobs []string
	// Detail explains a broken link or wait in English.
	Detail string
	// Weight is the largest weight that exceeds the Limit of a pool or a quota.
	Weight, Limit int
	// Node is a suitable node that is out of use, if there is one.
	Node *model.Node
	// Pinned is true if the jobs name their nodes. Watched is true if one of them needs the node for its triggers.
	Pinned, Watched bool
}

// Ending is the end of the schedules of some jobs of a namespace.
type Ending struct {
	Namespace string
	Jobs      []string
	// At is the end, and From is the creation of the oldest of the jobs.
	From, At model.Time
}

// Cache holds the latest survey. The zero value is ready to use, and it is safe for concurrent use.
type Cache struct {
	mu          sync.Mutex
	revision    catalog.Revision
	survey      *Survey
	predictions *predictions
}

// Survey returns the survey of a state, including the namespaces that the view hides.
func (c *Cache) Survey(v *fsm.View, now model.Time) *Survey {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.predictions == nil || now.Sub(c.predictions.at).Abs() >= predictionsLast {
		c.predictions, c.revision = newPredictions(now), catalog.Revision{}
	}
	if revision := v.Catalog().Revision(); revision != c.revision {
		c.revision, c.survey = revision, newSurvey(v.Whole(), now, c.predictions)
	}
	return c.survey
}

// surveyor builds a Survey.
type surveyor struct {
	*Survey
	*predictions
	now     model.Time
	endings map[class[model.Time]]*Ending
	// unplaced holds the missing node of each job that lacks one.
	unplaced map[model.JobKey]*Unmet
	view     *fsm.View
	nodes    []*model.Node
	unmet    map[model.ProblemKey]*Unmet
	// byAttribute indexes the nodes by the attributes that constraints test, and byConstraint holds the nodes that meet each
	// constraint. Both are filled on demand.
	byAttribute  map[string]map[string][]*model.Node
	byConstraint map[string][]*model.Node
}

// class identifies the jobs of a namespace that share a part of their outlines.
type class[T comparable] struct {
	namespace string
	part      T
}

func newSurvey(v *fsm.View, now model.Time, p *predictions) *Survey {
	s := &surveyor{
		Survey: &Survey{Apps: map[model.JobKey][]string{}, Calendars: map[model.JobKey][]string{}},
		view:   v, nodes: slices.Collect(v.Nodes()), unmet: map[model.ProblemKey]*Unmet{},
		predictions: p, now: now, endings: map[class[model.Time]]*Ending{}, unplaced: map[model.JobKey]*Unmet{},
		byAttribute: map[string]map[string][]*model.Node{}, byConstraint: map[string][]*model.Node{},
	}
	byNeeds, byUses := map[class[model.Needs]][]string{}, map[class[model.Uses]][]string{}
	var perNode []*model.JobVersion
	for j := range v.Catalog().Jobs(model.Selector{}, model.JobKey{}) {
		if j.Row == nil || j.Row.Deleting {
			continue
		}
		outline := j.Version.Outline()
		if j.Row.Paused && j.Row.PauseID == 0 && !outline.Paused {
			s.Paused = append(s.Paused, j.Row)
		}
		if j.Row.Idle() {
			s.checkFollowers(model.ProblemUpstreamIdle, j.Key)
			continue
		}
		needs := class[model.Needs]{j.Key.Namespace, outline.Needs}
		byNeeds[needs] = append(byNeeds[needs], j.Key.Name)
		if uses := (class[model.Uses]{j.Key.Namespace, outline.Uses}); uses.part != (model.Uses{}) {
			byUses[uses] = append(byUses[uses], j.Key.Name)
		}
		if outline.MaySkip && s.isNeverDue(j.Version) {
			s.add(model.ProblemNeverDue, j.Key.Namespace, j.Key.Name, j.Key.Name)
		}
		if s.hasLostSchedule(j) {
			s.checkFollowers(model.ProblemUpstreamUnscheduled, j.Key)
		}
		if outline.UsesJobs {
			s.checkLinks(j.Version)
		}
		if outline.PerNode {
			perNode = append(perNode, j.Version)
		}
	}
	for c, jobs := range byNeeds {
		s.checkPlacement(c.namespace, c.part.Decode(), jobs)
	}
	for c, jobs := range byUses {
		s.checkUses(c.namespace, c.part.Decode(), jobs)
	}
	s.checkWatchers()
	s.checkPerNodeJobs(perNode)
	s.sort()
	return s.Survey
}

// add records that some jobs lack something, and returns the record.
func (s *surveyor) add(kind, namespace, subject string, jobs ...string) *Unmet {
	key := model.ProblemKey{Kind: kind, Namespace: namespace, Subject: subject}
	if s.unmet[key] == nil {
		s.unmet[key] = &Unmet{ProblemKey: key}
	}
	u := s.unmet[key]
	u.Jobs = append(u.Jobs, jobs...)
	return u
}

func (s *surveyor) checkUses(namespace string, uses model.JobUses, jobs []string) {
	for _, name := range uses.Secrets {
		if s.view.Secret(namespace, name) == nil {
			s.add(model.ProblemNoSecret, namespace, name, jobs...)
		}
	}
	for _, name := range uses.Apps {
		key := model.JobKey{Namespace: namespace, Name: name}
		s.Apps[key] = append(s.Apps[key], jobs...)
		if s.view.ExecutorApp(key) == nil {
			s.add(model.ProblemNoApp, namespace, name, jobs...)
		}
	}
	for _, name := range uses.Calendars {
		key := model.JobKey{Namespace: namespace, Name: name}
		s.Calendars[key] = append(s.Calendars[key], jobs...)
	}
	if uses.Until != 0 {
		s.addEnding(namespace, uses.Until, jobs)
	}
}

func (s *surveyor) sort() {
	distinct := func(names []string) []string {
		slices.Sort(names)
		return slices.Compact(names)
	}
	s.Unmet = slices.SortedFunc(maps.Values(s.unmet), func(a, b *Unmet) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Subject, b.Subject))
	})
	for _, u := range s.Unmet {
		u.Jobs = distinct(u.Jobs)
	}
	for _, users := range []map[model.JobKey][]string{s.Apps, s.Calendars} {
		for key, jobs := range users {
			users[key] = distinct(jobs)
		}
	}
	for _, e := range s.Endings {
		slices.Sort(e.Jobs)
	}
	slices.SortFunc(s.Endings, func(a, b *Ending) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Namespace, b.Namespace))
	})
}

// activeJob returns a job, or nil if it is not active.
func (s *surveyor) activeJob(key model.JobKey) *catalog.Job {
	if j := s.view.Catalog().Job(key); j != nil && j.Row != nil && !j.Row.Idle() && !j.Row.Deleting {
		return j
	}
	return nil
}
