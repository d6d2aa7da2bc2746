// Package query keeps the released names of the reports for operators.
//
// Deprecated: Use the packages below github.com/rota-scheduler/rota/scheduling/report.
package query

import (
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
)

// These types have moved.
type (
	// Compiler is [report.Compiler].
	Compiler = report.Compiler
	// Health is [health.Health].
	Health = health.Health
	// HealthCache is [health.Cache].
	HealthCache = health.Cache
	// Observation is [report.Observation].
	Observation = report.Observation
	// PastTimes is [report.PastTimes].
	PastTimes = report.PastTimes
	// Peer is [health.Peer].
	Peer = health.Peer
	// PeerBackups is [health.PeerBackups].
	PeerBackups = health.PeerBackups
	// Schedule is [report.Schedule].
	Schedule = report.Schedule
	// State is [report.State].
	State = report.State
	// TaskWaits is [report.TaskWaits].
	TaskWaits = report.TaskWaits
	// TimelineQuery is [report.TimelineQuery].
	TimelineQuery = report.TimelineQuery
	// Top is [report.Top].
	Top = report.Top
)

// MaxListedProblems is [health.MaxListedProblems].
const MaxListedProblems = health.MaxListedProblems

// ByLastEnd calls [report.ByLastEnd].
func ByLastEnd(jobs []*catalog.Job) []*catalog.Job { return report.ByLastEnd(jobs) }

// CauseOfWaiting calls [report.CauseOfWaiting].
func CauseOfWaiting(r *model.Run, message string) *model.Cause {
	return report.CauseOfWaiting(r, message)
}

// LimitWorkers calls [report.LimitWorkers].
func LimitWorkers(nodes []api.Node, limit int, rank func(*api.Node) int) []api.Node {
	return report.LimitWorkers(nodes, limit, rank)
}

// NewTaskWaits calls [report.NewTaskWaits].
func NewTaskWaits(v *fsm.View, r *model.Run, spec *model.JobSpec) TaskWaits {
	return report.NewTaskWaits(v, r, spec)
}

// SummariseNodes calls [report.SummariseNodes].
func SummariseNodes(nodes []api.Node) api.NodeSummary { return report.SummariseNodes(nodes) }

// WhyStates calls [report.WhyStates].
func WhyStates() []string { return report.WhyStates() }

// ZoneOf calls [report.ZoneOf].
func ZoneOf(j *catalog.Job) *time.Location { return report.ZoneOf(j) }
