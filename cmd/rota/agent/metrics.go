package agent

import (
	"context"
	"runtime"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/gctuner"
	"github.com/rota-scheduler/rota/cmd/rota/agent/metrics"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

// newMetrics makes the handler of GET /metrics.
func (a *Agent) newMetrics() *metrics.Exporter {
	node := &nodeMetrics{a}
	return metrics.New(metrics.Config{
		Settings: a.cfg.Metrics, Store: a.store, Now: a.clock.Now, Role: node.role, Node: node.expose, Logger: a.logger,
		Health: a.monitor.Health, ScopeOf: httpapi.ScopeOf,
	})
}

// nodeMetrics has this node's own figures. They are read when asked for, so that an idle node does nothing for them.
type nodeMetrics struct{ *Agent }

func (m *nodeMetrics) role() metrics.Role {
	if m.IsLeader() {
		return metrics.Role{Leader: true, Voter: true, KnowsLeader: true}
	}
	_, known := m.Leader()
	return metrics.Role{Voter: m.Voters()[m.self.ID], KnowsLeader: known, Behind: !m.hasReplayed()}
}

func (m *nodeMetrics) expose(ctx context.Context, p metrics.Page) {
	stats := m.raft.Stats()
	m.exposeState(p, stats)
	m.exposeTimings(p, stats.Timings)
	m.exposeTraffic(p, stats)
	refused := p.Counters("rota_requests_refused_total", "API requests that this node refused for lack of a credential, a right, or room within a limit.", "reason")
	for reason, n := range m.web.api.Refusals() {
		refused(float64(n), reason)
	}
	m.autoBackup.Expose(p)
	exposeUsage(p, "", "this agent", supervisor.OwnUsage())
	if used, ok := m.supervisorUsage(ctx); ok {
		exposeUsage(p, "rota_supervisor_", "the supervisor", used)
	}
	p.Gauge("go_goroutines", "Goroutines of this agent.", float64(runtime.NumGoroutine()))
	p.Gauge("go_gc_heap_live_bytes", "Heap of this agent that was in use at its latest garbage collection.", float64(gctuner.LiveHeap()))
}

// exposeState adds what the node is at and what the cluster has before it.
func (m *nodeMetrics) exposeState(p metrics.Page, stats raftnode.Stats) {
	pending := 0
	v := m.store.Read()
	for range v.Pending() {
		pending++
	}
	p.Gauge("rota_secured", "1 if this node's cluster is secured: no access without a credential.", metrics.Bool(m.security.Link().Secured()))
	p.Gauge("rota_raft_applied_index", "Index of the last applied log entry.", float64(m.raft.AppliedIndex()))
	p.Gauge("rota_raft_commit_index", "Index of the last committed log entry known here.", float64(m.raft.CommitIndex()))
	p.Gauge("rota_log_write_p99_seconds", "99th percentile of the last writes to the log, fsync included.", stats.P99.Seconds())
	p.Gauge("rota_attempts_held", "Attempts that the log binds to this node.", float64(m.held()))
	p.Gauge("rota_shards_pending", "Shards in the cluster that wait for a place.", float64(pending))
	p.Gauge("rota_load", "Weight of what runs on this node.", float64(m.executor.Load()))
	sent := v.NotifyStats()
	p.Gauge("rota_notifications_pending", "Notifications in the cluster that wait to be delivered.", float64(sent.Pending))
	p.Counter("rota_notifications_delivered_total", "Notifications that were delivered.", sent.Delivered)
	p.Counter("rota_notifications_retried_total", "Tries to deliver a notification that failed and were followed by another.", sent.Retried)
	p.Counter("rota_notifications_failed_total", "Notifications that were given up after their last try.", sent.Failed)
	p.Counter("rota_notifications_dropped_total", "Notifications that were dropped because too many waited.", sent.Dropped)
	p.Gauge("rota_clock_offset_seconds", "This machine's wall clock less cluster time.", m.clock.WallOffset().Seconds())
	p.Gauge("rota_state_differs", "1 while the states of the nodes are not equal and nobody knows which is right.", metrics.Bool(m.comparer.Differs()))
	m.disk.Expose(p)
}

// exposeTimings adds Raft's timings on this node, and the measurements that they follow.
func (m *nodeMetrics) exposeTimings(p metrics.Page, t raftnode.Timings) {
	p.Gauge("rota_raft_term", "Raft's term on this node. It rises with each election.", float64(m.raft.CurrentTerm()))
	p.Gauge("rota_raft_heartbeat_timeout_seconds", "How long this node waits for a silent leader before it asks for votes.", t.Heartbeat.Seconds())
	p.Gauge("rota_raft_election_timeout_seconds", "How long this node waits for votes before it asks again.", t.Election.Seconds())
	p.Gauge("rota_raft_voter_round_trip_seconds", "Round trip from this node to the farthest voter; 0 until it is measured.", m.voterRoundTrip().Seconds())
	p.Gauge("rota_log_write_median_seconds", "Median of the latest small writes to the log, fsync included; 0 until it is measured.", m.raft.LogWrite().Seconds())
}

// exposeTraffic adds what this agent has written to its log and sent to others.
func (m *nodeMetrics) exposeTraffic(p metrics.Page, stats raftnode.Stats) {
	p.Counter("rota_log_entries_total", "Entries written to the log.", stats.Entries)
	p.Counter("rota_log_bytes_total", "Bytes of the entries written to the log, without what the store adds.", stats.Bytes)
	p.Counter("rota_log_syncs_total", "Calls of fdatasync for writes to the log: two for each, and one write may hold several entries.", stats.Syncs)
	packets, streams := m.gossip.Sent()
	forwarded := uint64(0)
	for _, f := range m.web.forwarders {
		forwarded += f.Tries()
	}
	sent := map[string]uint64{
		"raft_append": stats.Sent.Appends, "raft_commit": stats.Sent.Commits, "raft_heartbeat": stats.Sent.Heartbeats,
		"raft_vote": stats.Sent.Votes, "raft_snapshot": stats.Sent.Snapshots,
		"http_call": m.caller.Calls(), "http_forward": forwarded,
		"gossip_packet": packets, "gossip_stream": streams,
	}
	if client, ok := m.processes.(interface{ Sent() uint64 }); ok {
		sent["supervisor"] = client.Sent()
	}
	messages := p.Counters("rota_messages_sent_total", "Requests and packets to other nodes and requests to the supervisor, excluding responses.", "kind")
	for kind, n := range sent {
		messages(float64(n), kind)
	}
}

// usageTimeout bounds the question to the supervisor.
const usageTimeout = time.Second

// supervisorUsage asks the supervisor what it has used; false if there is none or if it does not answer.
func (m *nodeMetrics) supervisorUsage(ctx context.Context) (supervisor.Usage, bool) {
	p, ok := m.processes.(interface {
		Usage(ctx context.Context) (supervisor.Usage, error)
	})
	if !ok {
		return supervisor.Usage{}, false
	}
	ctx, cancel := context.WithTimeout(ctx, usageTimeout)
	defer cancel()
	u, err := p.Usage(ctx)
	return u, err == nil
}

// exposeUsage adds what a process has used, by the names that Prometheus' own
// client for Go gives to such figures.
func exposeUsage(p metrics.Page, prefix, whose string, u supervisor.Usage) {
	p.Counters(prefix+"process_cpu_seconds_total", "Processor time of "+whose+", without its children's.")(u.CPU.Seconds())
	p.Counter(prefix+"go_memstats_alloc_bytes_total", "Bytes allocated by "+whose+" since it started.", u.Bytes)
	p.Counter(prefix+"go_memstats_mallocs_total", "Objects allocated by "+whose+" since it started.", u.Objects)
	p.Counter(prefix+"go_gc_cycles_total", "Garbage collections of "+whose+" since it started.", u.Collections)
	if u.Frames > 0 {
		p.Counter(prefix+"messages_sent_total", "Answers and notices from "+whose+" to this agent.", u.Frames)
	}
}
