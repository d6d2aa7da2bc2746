// Package metrics serves a node's Prometheus metrics. docs/reference/metrics.md lists them.
//
// # Which node exports a metric
//
// Every node exports the metrics that [Config.Node] adds. The gauges of jobs, nodes and receivers are read from the
// replicated state, and only the leader exports them. Health checks are exported by the leader, and by any node that
// knows no leader or has not caught up with it.
//
// The counters and histograms of jobs contain only the events that this process observed while it was the leader. A sum
// over all nodes therefore counts each event once, replaying the log counts nothing, and deleting a job does not lower
// the counters of its group. Every voter exports the counters, with the value zero if it has never been the leader. A
// series that the previous scrape lacked is zero once, because Prometheus does not treat a first sample as an increase.
//
// # Limits and failures
//
// With more than [Settings.MaxJobs] jobs, the jobs of a group share their series. With more than maxGroups groups, the
// additional groups share one series. Concurrent scrapes share one collection. If that collection times out, the
// response omits the gauges of jobs and reports that they are missing.
//
// An event that occurs during a change of leader may not be counted by any node. Gauges are not affected.
//
// # New metrics
//
// To add a metric, use cluster.go for the cluster, state.go for the state of jobs, tally.go for their events, or
// cmd/rota/agent/metrics.go for the node. Do not use the labels job and instance, which Prometheus sets. A metric of
// jobs must also make sense for a group, and must not decode specs. If it deserves an alert, add a rule to
// docs/monitoring and a fault to test/e2e/monitoring_faults_test.go.
package metrics
