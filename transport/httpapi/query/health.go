package query

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxProblems is how many a finding lists.
const maxProblems = 5

// Health is what the health of a cluster is judged by.
type Health struct {
	View *fsm.View
	Now  model.Time
	// Self and Leader are names of nodes. Leader is empty if none is known.
	Self, Leader string
	// Leaderless is for how long none has been known. Outside is why this node is in no cluster, if so.
	Leaderless time.Duration
	Outside    string
	// Behind: the view may be of long ago, since this node has just started.
	Behind bool
	Nodes  []api.Node
	Peers  []Peer
	// Waiting returns what a shard waits for.
	Waiting func(*model.Shard) string
	// CalendarWarning returns what a calendar lacks; "" if nothing.
	CalendarWarning func(*model.WorkCalendar, time.Time) string

	// Jobs, Skip and Overdue are those of api.HealthQuery.
	Jobs    model.Selector
	Skip    []string
	Overdue time.Duration
	// Language is "zh" for results in Simplified Chinese. Any other value means English.
	Language string
}

// Peer is a member of Raft's configuration, which a node knows before it has any state.
type Peer struct {
	// Name is its address if no name is known.
	ID, Name string
	Voter    bool
	// Reachable: it has answered this node just now.
	Reachable bool
	// Backups is nil if it has not reported them.
	Backups *PeerBackups
}

// PeerBackups is what a node reports of the backups that it writes by itself.
type PeerBackups struct {
	Configured bool `json:"configured"`
	// Last is the time of its newest good one.
	Last model.Time `json:"last,omitzero"`
}

// Check makes the checks for which there are facts.
func (h *Health) Check() api.ClusterHealth {
	answer := api.ClusterHealth{Status: api.HealthOK, Node: h.Self, Leader: h.Leader, Quorum: h.quorum()}
	current := !h.Behind
	measured := current && len(h.measuredServers()) > 0
	recorded := h.View.Settings().Supports(model.FeatureRaftTimings)
	for _, c := range []struct {
		name     string
		possible bool
		check    func() api.Finding
	}{
		{api.CheckLeader, true, h.checkLeader},
		{api.CheckNodes, measured, h.checkNodes},
		{api.CheckStarts, measured, h.checkStarts},
		{api.CheckQuorum, measured, h.checkQuorum},
		{api.CheckRegions, measured && h.usesRegions(), h.checkRegions},
		{api.CheckState, measured, h.checkState},
		{api.CheckClocks, measured, h.checkClocksAndZones},
		{api.CheckDisks, measured, h.checkDisks},
		{api.CheckCopies, measured && h.View.Settings().Supports(model.FeatureOutputCopies), h.checkCopies},
		{api.CheckLogWrite, measured, h.checkLogWrite},
		{api.CheckElections, current && recorded, h.checkElections},
		{api.CheckTimings, measured && recorded, h.checkTimings},
		{api.CheckBackups, measured, h.checkBackups},
		{api.CheckUpgrade, measured && h.upgradePending(), h.checkUpgrade},
		{api.CheckPauses, current, h.checkPauses},
		{api.CheckQuotas, current && first(h.View.Quotas()) != nil, h.checkQuotas},
		{api.CheckFailing, current, h.checkFailing},
		{api.CheckMissed, current, h.checkMissed},
		{api.CheckWaiting, current, h.checkWaiting},
		{api.CheckReceivers, current, h.checkReceivers},
		{api.CheckCalendars, current && first(h.View.Calendars()) != nil, h.checkCalendars},
		{api.CheckExecutors, current && first(h.View.ExecutorApps()) != nil, h.checkExecutors},
		{api.CheckScaling, current && h.View.Settings().Autoscale.On(), h.checkScaling},
		{api.CheckOutage, measured, h.checkOutage},
	} {
		if c.possible && !slices.Contains(h.Skip, c.name) {
			f := c.check()
			f.Check, f.Problems = c.name, f.Problems[:min(len(f.Problems), maxProblems)]
			answer.Findings = append(answer.Findings, f)
		}
	}
	h.summarise(&answer)
	return answer
}

// summarise sorts the worst finding first, and derives the status and the summary from that finding.
func (h *Health) summarise(result *api.ClusterHealth) {
	order := []string{api.HealthDown, api.HealthDegraded, api.HealthInfo, api.HealthOK}
	slices.SortStableFunc(result.Findings, func(a, b api.Finding) int {
		return cmp.Compare(slices.Index(order, a.Status), slices.Index(order, b.Status))
	})
	worst := result.Findings[0]
	if worst.Count == 0 {
		result.Summary = h.text("%s is the leader", result.Leader) + h.text("; ") + h.describeQuorum(result.Quorum)
		return
	}
	if result.Summary = worst.Text; worst.Status != api.HealthInfo { // information does not make the cluster unhealthy
		result.Status = worst.Status
	}
	joint := h.text("; also: ")
	for _, f := range result.Findings[1:] {
		if f.Count > 0 && (f.Status != api.HealthInfo || worst.Status == api.HealthInfo) {
			result.Summary, joint = result.Summary+joint+f.Check, h.text(", ")
		}
	}
}

// wording holds the messages of a check, already translated.
type wording struct {
	// ok is the message if there are no problems. If there are several, many is the format for their number and the
	// message of the first problem.
	ok, many, advice string
	// status is that of a finding with problems. The default is api.HealthDegraded.
	status string
}

// finding returns the result of a check that has found count problems, of which the first are given.
func (w wording) finding(problems []api.Problem, count int) api.Finding {
	if count == 0 {
		return api.Finding{Status: api.HealthOK, Text: w.ok}
	}
	f := api.Finding{Status: cmp.Or(w.status, api.HealthDegraded), Text: problems[0].Text, Advice: w.advice, Count: count, Problems: problems}
	if count > 1 {
		f.Text = fmt.Sprintf(cmp.Or(w.many, "%d; %s"), count, f.Text)
	}
	return f
}

// age returns how long ago a time was, in whole seconds.
func (h *Health) age(t model.Time) time.Duration { return max(h.Now.Sub(t), 0).Round(time.Second) }
