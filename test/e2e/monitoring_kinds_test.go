package e2e

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// specificAlert is an alert other than RotaProblem, with the series that fire it and their constant values.
type specificAlert struct {
	name   string
	series map[string]int
}

// specificAlerts returns, for each kind of problem, the alerts that may report it in place of RotaProblem.
func specificAlerts() map[string][]specificAlert {
	one := func(name, series string) specificAlert { return specificAlert{name, map[string]int{series: 1}} }
	const job = `{job="rota", namespace="web", rota_job="report"}`
	noLeader, lost := one("RotaNoLeader", `up{job="rota"}`), one("RotaNodeLost", `rota_node_status{job="rota", node="n3", status="down"}`)
	return map[string][]specificAlert{
		model.EventNoLeader:     {noLeader, lost},
		model.EventNodeLost:     {lost},
		model.ProblemVoterLost:  {lost},
		model.ProblemNodeBehind: {lost},
		model.EventNodeFaulty:   {one("RotaNodeFaulty", `rota_node_starts_failing{job="rota", node="n3"}`)},
		model.EventClockOff: {
			one("RotaClockOff", `rota_clock_offset_seconds{job="rota"}`),
			one("RotaClockOff", `rota_worker_problems_alerting{job="rota", node="w1", kind="clock_off"}`),
		},
		model.EventDiskFull: {
			one("RotaDiskNearlyFull", `rota_disk_used_ratio{job="rota"}`),
			one("RotaDiskNearlyFull", `rota_worker_problems_alerting{job="rota", node="w1", kind="disk_full"}`),
		},
		model.ProblemBackup: {{"RotaBackupTooOld", map[string]int{
			`rota_backup_last_success_timestamp_seconds{job="rota"}`: 0, `rota_backup_interval_seconds{job="rota"}`: 1,
		}}},
		model.EventReceiverFailing: {one("RotaReceiverFailing", `rota_receiver_failing{job="rota", receiver="ops"}`), noLeader},
		model.ProblemNotifyFailing: {one("RotaReceiverFailing", `rota_notify_block_notifications_failing{job="rota"}`), noLeader},
		model.ProblemJobFailing: {
			one("RotaJobFailing", "rota_job_failing"+job), noLeader,
			{"RotaJobNoSuccess", map[string]int{"rota_job_failing" + job: 1, "rota_job_success_overdue_seconds" + job: 3600}},
		},
		model.ProblemJobMissed: {one("RotaJobMissed", "rota_job_missed"+job), noLeader},
		model.ProblemRunSlow:   {one("RotaJobSlow", "rota_job_runs_slow"+job), noLeader},
	}
}

// ruleTest returns a test for promtool in which a problem of the given kind lasts, and only the given alert ever fires.
func ruleTest(kind string, alert specificAlert) map[string]any {
	type object = map[string]any
	input := []object{{"series": fmt.Sprintf(`rota_problems_alerting{job="rota", instance="a", kind=%q}`, kind), "values": "1x10"}}
	for series, value := range alert.series {
		input = append(input, object{"series": series, "values": fmt.Sprintf("%dx10", value)})
	}
	return object{
		"name": kind + " fires " + alert.name, "interval": "1m", "input_series": input,
		"promql_expr_test": []object{{
			"eval_time": "10m", "expr": "count by (alertname) (" + everFired + ")",
			"exp_samples": []object{{"labels": fmt.Sprintf("{alertname=%q}", alert.name), "value": 1}},
		}},
	}
}

// TestMonitoringCoversEveryKindOfProblem checks that each kind fires exactly one rule: a specific one if that rule's
// series show the problem too, and RotaProblem otherwise.
func TestMonitoringCoversEveryKindOfProblem(t *testing.T) {
	t.Parallel()
	var tests []map[string]any
	specific := specificAlerts()
	for _, kind := range model.ProblemKinds() {
		for _, alert := range append(specific[kind], specificAlert{name: "RotaProblem"}) {
			tests = append(tests, ruleTest(kind, alert))
		}
	}
	file, err := json.Marshal(map[string]any{"rule_files": []string{"rules.yml"}, "tests": tests}) // JSON is valid YAML
	if err != nil {
		t.Fatal(err)
	}
	dir := folderOf(t, map[string]string{"rules.yml": shipped(t, "rules.yml"), "kinds.yml": string(file)})
	promtool(t, "", "test", "rules", filepath.Join(dir, "kinds.yml"))
}
