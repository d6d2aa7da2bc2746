package api

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// ListedShards is the number of shards above which a task is summarized.
	ListedShards = 20
	// maxSummaryItems is the maximum length of each list in a summary, which is the same as in a cause.
	maxSummaryItems = model.MaxCauseItems
)

// ShardSummary describes all shards of a task.
type ShardSummary struct {
	// Durations describes the shards that have succeeded. It is omitted if there are none.
	Durations *ShardDurations `json:"durations,omitempty"`
	// Nodes lists up to five nodes, those with the most failed shards first.
	Nodes []NodeShards `json:"nodes,omitempty"`
	// OtherNodes is the number of nodes that have shards and are not listed.
	OtherNodes int `json:"other_nodes,omitempty"`
	// Failures lists up to five reasons why shards have failed, the most frequent first.
	Failures []ShardFailures `json:"failures,omitempty"`
	// OtherFailures is the number of shards that have failed for other reasons.
	OtherFailures int `json:"other_failures,omitempty"`
}

// ShardDurations describes how long the latest attempts of some shards took.
type ShardDurations struct {
	// Median is the median duration.
	Median model.Duration `json:"median"`
	// P95 is the 95th percentile of the durations.
	P95 model.Duration `json:"p95"`
	// Longest is the longest duration.
	Longest model.Duration `json:"longest"`
	// Slowest is the shard that took longest.
	Slowest ShardName `json:"slowest"`
}

// ShardName identifies a shard within its task.
type ShardName struct {
	// Index is the number of the shard, counted from 0.
	Index int `json:"shard"`
	// Label is the display name of the shard, if it has one.
	Label string `json:"name,omitempty"`
}

// NodeShards counts the shards of a task that are or were on one node.
type NodeShards struct {
	// Name is the name of the node.
	Name string `json:"name"`
	// Shards is the number of those shards.
	Shards int `json:"shards"`
	// Failed is the number of them that have failed.
	Failed int `json:"failed,omitempty"`
}

// ShardFailures describes the shards of a task that have failed for one reason.
type ShardFailures struct {
	// Reason is the reason that the shards have in common.
	Reason string `json:"reason"`
	// Count is the number of the shards.
	Count int `json:"count"`
	// Shards lists the first five of them.
	Shards []ShardName `json:"shards"`
}

// Summarize returns the summary of the task's shards. It computes one from Items if the response had none.
func (t *Task) Summarize() *ShardSummary {
	if t.Summary != nil {
		return t.Summary
	}
	summary := &ShardSummary{Durations: durationsOf(t.Items)}
	summary.Nodes, summary.OtherNodes = countByNode(t.Items)
	summary.Failures, summary.OtherFailures = groupFailures(t.Items)
	return summary
}

func (s *Shard) name() ShardName { return ShardName{s.Index, s.Label} }

// took returns how long the current attempt of a shard took, or has taken so far.
func (s *Shard) took(now model.Time) model.Duration {
	if s.Current.StartedAt == 0 {
		return 0
	}
	return model.Duration(cmp.Or(s.Current.EndedAt, now).Sub(s.Current.StartedAt))
}

func durationsOf(shards []Shard) *ShardDurations {
	var done []*Shard
	for i := range shards {
		if shards[i].State == model.ShardSucceeded {
			done = append(done, &shards[i])
		}
	}
	if len(done) == 0 {
		return nil
	}
	took := func(s *Shard) model.Duration { return s.took(s.Current.StartedAt) } // the attempt has ended
	slices.SortStableFunc(done, func(a, b *Shard) int { return cmp.Compare(took(a), took(b)) })
	percentile := func(percent int) model.Duration { return took(done[(len(done)-1)*percent/100]) }
	return &ShardDurations{Median: percentile(50), P95: percentile(95), Longest: percentile(100), Slowest: done[len(done)-1].name()}
}

func countByNode(shards []Shard) (listed []NodeShards, others int) {
	nodes := map[string]NodeShards{}
	for i := range shards {
		s := &shards[i]
		if s.NodeName == "" {
			continue
		}
		node := nodes[s.NodeName]
		node.Name = s.NodeName
		node.Shards++
		if s.State == model.ShardFailed {
			node.Failed++
		}
		nodes[s.NodeName] = node
	}
	all := slices.SortedFunc(maps.Values(nodes), func(a, b NodeShards) int { return cmp.Or(b.Failed-a.Failed, cmp.Compare(a.Name, b.Name)) })
	listed = all[:min(len(all), maxSummaryItems)]
	return listed, len(all) - len(listed)
}

func groupFailures(shards []Shard) (listed []ShardFailures, others int) {
	groups := map[string]ShardFailures{}
	for i := range shards {
		s := &shards[i]
		if s.State != model.ShardFailed {
			continue
		}
		group := groups[s.Reason]
		group.Reason = s.Reason
		group.Count++
		if len(group.Shards) < maxSummaryItems {
			group.Shards = append(group.Shards, s.name())
		}
		groups[s.Reason] = group
	}
	all := slices.SortedFunc(maps.Values(groups), func(a, b ShardFailures) int { return cmp.Or(b.Count-a.Count, cmp.Compare(a.Reason, b.Reason)) })
	listed = all[:min(len(all), maxSummaryItems)]
	for _, group := range all[len(listed):] {
		others += group.Count
	}
	return listed, others
}

// LastPrinted returns the current attempt of a shard if it has printed anything or is the first, and otherwise the one
// before it.
func (s *Shard) LastPrinted() *model.Attempt {
	if len(s.Current.Tail) > 0 || len(s.Past) == 0 {
		return &s.Current
	}
	return &s.Past[len(s.Past)-1]
}
