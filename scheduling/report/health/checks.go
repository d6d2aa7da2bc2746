package health

import (
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/transport/api"
)

// check is a source of problems. Nothing else decides whether the cluster or a job has a problem.
type check struct {
	name string
	// possible is false if the check lacks its facts, or does not apply to this cluster.
	possible bool
	find     func() api.Finding
	// ofJobs is true if its problems can name jobs.
	ofJobs bool
	// every is the minimum interval at which the leader repeats the check for alerts.
	every time.Duration
}

// Values of check.every.
const (
	always = time.Duration(0)
	often  = 10 * time.Second
	// never is for checks that cause no condition.
	never = time.Duration(-1)
)

// checks returns the checks that are possible and not skipped. Causes precede their effects.
func (h *Health) checks() []check {
	const ofJobs, ofCluster = true, false
	settings, current := h.View.Settings(), !h.Behind
	measured := current && len(h.measuredServers()) > 0
	return slices.DeleteFunc([]check{
		{api.CheckLeader, true, h.checkLeader, ofCluster, never},
		{api.CheckNodes, measured || h.forAlerts, h.checkNodes, ofCluster, always},
		{api.CheckStarts, measured, h.checkStarts, ofCluster, always},
		{api.CheckQuorum, measured, h.checkQuorum, ofCluster, often},
		{api.CheckRegions, measured && h.usesRegions(), h.checkRegions, ofCluster, never},
		{api.CheckState, measured, h.checkState, ofCluster, often},
		{api.CheckClocks, measured, h.checkClocksAndZones, ofCluster, always},
		{api.CheckDisks, measured, h.checkDisks, ofCluster, always},
		{api.CheckAgents, measured, h.checkAgents, ofCluster, often},
		{api.CheckCopies, measured, h.checkCopies, ofCluster, often},
		{api.CheckLogWrite, measured, h.checkLogWrite, ofCluster, often},
		{api.CheckElections, current, h.checkElections, ofCluster, often},
		{api.CheckTimings, measured, h.checkTimings, ofCluster, never},
		{api.CheckBackups, measured, h.checkBackups, ofCluster, often},
		{api.CheckUpgrade, measured && h.upgradePending(), h.checkUpgrade, ofCluster, often},
		{api.CheckExpiry, current, h.checkExpiry, ofJobs, often},
		{api.CheckPauses, current, h.checkPauses, ofCluster, often},
		{api.CheckQuotas, current && fsm.First(h.View.Quotas()) != nil, h.checkQuotas, ofCluster, never},
		{api.CheckTriggers, measured, h.checkTriggers, ofJobs, often},
		{api.CheckNeeds, current, h.checkNeeds, ofJobs, often},
		{api.CheckFailing, current, h.checkFailing, ofJobs, often},
		{api.CheckMissed, current, h.checkMissed, ofJobs, often},
		{api.CheckUndone, current, h.checkUndone, ofCluster, never},
		{api.CheckWaiting, current, h.checkWaiting, ofJobs, often},
		{api.CheckRuns, current, h.checkRuns, ofJobs, often},
		{api.CheckSchedules, current, h.checkSchedules, ofJobs, often},
		{api.CheckReceivers, current, h.checkReceivers, ofJobs, always},
		{api.CheckCalendars, current && h.CalendarWarning != nil && fsm.First(h.View.Calendars()) != nil, h.checkCalendars, ofJobs, often},
		{api.CheckExecutors, current && fsm.First(h.View.ExecutorApps()) != nil, h.checkExecutors, ofJobs, often},
		{api.CheckScaling, current && settings.Autoscale.On(), h.checkScaling, ofCluster, always},
		{api.CheckOutage, measured, h.checkOutage, ofCluster, never},
	}, func(c check) bool { return !c.possible || slices.Contains(h.Skip, c.name) })
}

// run makes a check, and completes its problems.
func (h *Health) run(c check) api.Finding {
	f := c.find()
	listed := min(len(f.Problems), h.limit())
	f.Check, f.Omitted, f.Problems = c.name, f.Omitted+len(f.Problems)-listed, f.Problems[:listed]
	for i := range f.Problems {
		h.complete(&f.Problems[i])
	}
	return f
}
