// Package suspects finds the nodes on which processes start, but every job fails. It changes nothing.
//
// A node is a suspect if several different jobs have failed there and on no other node, nothing has succeeded there since
// the first of those failures, and another node works. Only the failures of whole runs count, so a retry that succeeds is no
// evidence. The search reads a bounded number of the newest runs, and ignores the failures that precede what it has read.
package suspects

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// minJobs is the number of different jobs that must have failed on a node.
	minJobs = 3
	// maxAge is the age of the oldest failure that counts. The successes that followed an older one may have left the history.
	maxAge = model.Day
	// remembered is how long a reported problem lasts without recent failures. The node may get no further work.
	remembered = 7 * model.Day
	// sharedWithin is how long before the first failure on a node the failures on other nodes may have the same cause.
	sharedWithin = model.Duration(10 * time.Minute)
	// maxFailures bounds the failed runs that are evidence. maxRuns and maxShards bound the search of the runs of each state
	// for successes.
	maxFailures = 500
	maxRuns     = 5000
	maxShards   = 20_000
)

// Suspect is a node that fails every job.
type Suspect struct {
	// Node is the name of the node.
	Node string
	// Since is the time of the first failure that no success on the node has followed.
	Since model.Time
	// Jobs lists the jobs that have failed there, of all namespaces, the newest first. It may be empty for a node that was
	// reported long ago.
	Jobs []model.JobKey
}

// candidate is a node that has not been cleared yet.
type candidate struct {
	node *model.Node
	// failures holds the runs that have failed on the node since its latest known success.
	failures []*model.Run
	// reportedSince is the start of the problem that the leader has recorded, or 0. Until it is no longer remembered,
	// such a problem lasts even after its failures have left the bounds of the search.
	reportedSince model.Time
}

type search struct {
	view *fsm.View
	// failures holds the recent failed runs, and candidates the remaining candidates, by the name of the node.
	failures   map[string][]*model.Run
	candidates map[string]*candidate
	// succeeded holds the latest known success of each node, by its name.
	succeeded map[string]model.Time
	// from is the earliest time at which a success matters.
	from model.Time
	// failedShardsRead counts the shards that were searched for failures on other nodes.
	failedShardsRead int
}

// Find returns the suspects in the order of their names. It considers the runs of all namespaces, including those that
// the view hides.
func Find(v *fsm.View, now model.Time) (found []Suspect) {
	s := &search{view: v.Whole(), failures: map[string][]*model.Run{}, candidates: map[string]*candidate{}, succeeded: map[string]model.Time{}, from: now}
	s.findFailures(now.Add(-maxAge))
	s.findCandidates(now)
	for _, state := range []model.RunState{model.RunSucceeded, model.RunRunning, model.RunFailed, model.RunCancelled} {
		s.findSuccesses(state)
	}
	for name, c := range s.candidates {
		own := slices.DeleteFunc(slices.Clone(c.failures), s.failedElsewhere(c))
		jobs := jobsOf(own, len(own))
		switch {
		case c.reportedSince != 0:
			found = append(found, Suspect{name, c.reportedSince, jobs})
		case len(jobs) >= minJobs && s.anotherNodeWorks(firstEnd(own), len(jobs)):
			found = append(found, Suspect{name, firstEnd(own), jobs})
		}
	}
	slices.SortFunc(found, func(a, b Suspect) int { return cmp.Compare(a.Node, b.Node) })
	return found
}

func (s *search) findFailures(from model.Time) {
	seen := 0
	for entry := range s.view.Catalog().Runs(catalog.RunQuery{States: []model.RunState{model.RunFailed}}) {
		seen++
		if seen > maxFailures {
			break
		}
		if r := entry.Row; entry.Times[catalog.Ended] >= from && mayBeDueToNode(r.Failure) {
			s.failures[r.Failure.Node] = append(s.failures[r.Failure.Node], r)
		}
	}
}

// mayBeDueToNode reports whether work has started on a node and failed there. Failed starts and lost nodes are problems
// of their own, and the handler of an executor does not run on the node.
func mayBeDueToNode(c *model.Cause) bool {
	return (c.Is(model.CauseExit) || c.Is(model.CauseTimeout) || c.Is(model.CauseMemory)) && c.Node != "" && c.App == ""
}

func (s *search) findCandidates(now model.Time) {
	for n := range s.view.Nodes() {
		if n.Status != model.NodeReady || n.Fault != nil {
			continue
		}
		c := &candidate{node: n, failures: slices.Clone(s.failures[n.Name])}
		if record := s.view.Problem(model.ProblemKey{Kind: model.ProblemNodeFailing, Subject: n.Name}); record != nil && now < record.Since.Add(remembered) {
			c.reportedSince = record.Since
		}
		if c.clearUntil(max(n.StatusSetAt, n.RecoveredAt, n.JoinedAt)) { // it may have been repaired or replaced
			s.candidates[n.Name] = c
			s.from = model.Earliest(s.from, model.Earliest(c.reportedSince, firstEnd(c.failures)))
		}
	}
}

// clearUntil drops the evidence from before a time at which the node worked, and reports whether enough is left.
func (c *candidate) clearUntil(at model.Time) bool {
	if c.reportedSince <= at {
		c.reportedSince = 0
	}
	return c.forgetUntil(at)
}

// forgetUntil is like clearUntil, but keeps a problem that has been reported.
func (c *candidate) forgetUntil(at model.Time) bool {
	c.failures = slices.DeleteFunc(c.failures, func(r *model.Run) bool { return r.EndedAt <= at })
	return c.reportedSince != 0 || len(jobsOf(c.failures, minJobs)) == minJobs
}

// findSuccesses notes the successful shards in the newest runs of a state. It ends as soon as no candidate is left, which
// in a healthy cluster is after a few runs for each node.
func (s *search) findSuccesses(state model.RunState) {
	runs, shards := 0, 0
	for entry := range s.view.Catalog().Runs(catalog.RunQuery{States: []model.RunState{state}}) {
		if len(s.candidates) == 0 {
			return
		}
		runs++
		if runs > maxRuns || shards > maxShards {
			// The older runs may have succeeded on any node. Those that are still running have no end, and are ignored.
			maps.DeleteFunc(s.candidates, func(_ string, c *candidate) bool { return !c.forgetUntil(entry.Times[catalog.Ended]) })
			return
		}
		ended := entry.Times[catalog.Ended]
		if ended != 0 && ended < s.from || !s.mayTellMore(entry.Row) {
			continue
		}
		for shard := range s.view.Shards(entry.Row.ID) {
			shards++
			if a := &shard.Current; shard.State == model.ShardSucceeded && a.Node != "" && !shard.Opener {
				s.noteSuccess(s.view.NodeName(a.Node), a.EndedAt)
			}
		}
	}
}

// mayTellMore reports whether the shards of a run may include a success that is later than those known of its nodes.
func (s *search) mayTellMore(r *model.Run) bool {
	isNews := func(node string) bool { return r.EndedAt == 0 || r.EndedAt > s.succeeded[node] }
	return len(r.Nodes) == model.MaxRunNodes || slices.ContainsFunc(r.Nodes, isNews)
}

func (s *search) noteSuccess(node string, at model.Time) {
	s.succeeded[node] = max(s.succeeded[node], at)
	if c := s.candidates[node]; c != nil && !c.clearUntil(at) {
		delete(s.candidates, node)
	}
}

// failedElsewhere returns the test of whether the job of a failure on a candidate has also failed on another node at about
// that time or later. Such a job is broken itself, or depends on something that is.
func (s *search) failedElsewhere(c *candidate) func(*model.Run) bool {
	from, jobs := firstEnd(c.failures).Add(-sharedWithin), map[model.JobKey]bool{}
	for node, failures := range s.failures {
		for _, r := range failures {
			if node != c.node.Name && r.EndedAt >= from {
				jobs[r.JobKey()] = true
			}
		}
	}
	return func(r *model.Run) bool {
		if !jobs[r.JobKey()] && len(r.Nodes) > 1 && s.hasFailedAttemptElsewhere(r, c.node.ID) {
			jobs[r.JobKey()] = true
		}
		return jobs[r.JobKey()]
	}
}

// hasFailedAttemptElsewhere reports whether another shard of a run, or an earlier attempt, has failed on another node. It
// returns true once the search has read too many shards.
func (s *search) hasFailedAttemptElsewhere(r *model.Run, nodeID string) bool {
	failedElsewhere := func(a model.Attempt) bool {
		return a.Node != "" && a.Node != nodeID && (a.Outcome == model.AttemptFailed || a.Outcome == model.AttemptTimeout)
	}
	for shard := range s.view.Shards(r.ID) {
		s.failedShardsRead++
		if s.failedShardsRead > maxShards || failedElsewhere(shard.Current) || slices.ContainsFunc(shard.Past, failedElsewhere) {
			return true
		}
	}
	return false
}

// anotherNodeWorks reports whether some node has had a success since a time, and fewer than half as many failed jobs as
// the candidate. A node that has failed as many is only the first to recover from a shared outage.
func (s *search) anotherNodeWorks(since model.Time, failedJobs int) bool {
	for node, at := range s.succeeded {
		if at < since {
			continue
		}
		recent := slices.DeleteFunc(slices.Clone(s.failures[node]), func(r *model.Run) bool { return r.EndedAt < since.Add(-sharedWithin) })
		if 2*len(jobsOf(recent, failedJobs)) < failedJobs {
			return true
		}
	}
	return false
}

// jobsOf returns the different jobs of some runs, up to a limit.
func jobsOf(runs []*model.Run, limit int) (jobs []model.JobKey) {
	for i := 0; i < len(runs) && len(jobs) < limit; i++ {
		if !slices.Contains(jobs, runs[i].JobKey()) {
			jobs = append(jobs, runs[i].JobKey())
		}
	}
	return jobs
}

// firstEnd returns the earliest end of some runs, or 0 if there are none.
func firstEnd(runs []*model.Run) (first model.Time) {
	for _, r := range runs {
		first = model.Earliest(first, r.EndedAt)
	}
	return first
}
