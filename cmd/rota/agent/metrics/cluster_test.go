package metrics

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestReceivers(t *testing.T) {
	receivers := []*model.Receiver{
		{
			Spec:           model.ReceiverSpec{Namespace: "web", Name: "ops", Kind: "slack", URL: "https://example.com/secret"},
			ReceiverStatus: model.ReceiverStatus{Pending: 3, Open: 2, Messages: 7, SentAt: at("03-01 00:00"), FailingSince: at("03-02 00:00"), LastError: "secret"},
		},
		{Spec: model.ReceiverSpec{Namespace: "default", Name: "heartbeat", Every: model.Day}, ReceiverStatus: model.ReceiverStatus{Withheld: "no quorum", FailingSince: at("03-02 00:00")}},
		{Spec: model.ReceiverSpec{Name: "night", Quiet: []model.QuietHours{{From: "00:01", To: "08:00"}}}, ReceiverStatus: model.ReceiverStatus{FailingSince: at("03-02 00:00")}},
	}
	n := newLab(t).node(byJob)
	n.cfg.Node = func(_ context.Context, p Page) { exportReceivers(p, slices.Values(receivers), at("03-02 03:00")) }
	p := n.scrape()
	for name, want := range map[string]float64{
		"failing": 1, "notifications_pending": 3, "alerts_open": 2, "messages_total": 7, "last_success_timestamp_seconds": timestamp(at("03-01 00:00")),
	} {
		p.want(t, want, "rota_receiver_"+name, `namespace="web"`, `receiver="ops"`, `kind="slack"`)
	}
	p.want(t, 0, "rota_receiver_failing", `receiver="heartbeat"`)
	p.want(t, 0, "rota_receiver_failing", `receiver="night"`) // neither is being tried
	p.want(t, 1, "rota_receiver_heartbeat_withheld")
	for key := range p {
		if strings.Contains(key, "secret") {
			t.Errorf("the page has %s", key)
		}
	}
}

// TestHealthByRole: a follower leaves health to the leader, as long as it knows one.
func TestHealthByRole(t *testing.T) {
	l := newLab(t)
	n := l.node(byJob)
	wiped := api.Node{Node: model.Node{Name: "n2", Status: model.NodeDown}}
	n.cfg.Health = func(context.Context) *health.Health {
		return &health.Health{
			View: l.Store.Read(), Leaderless: time.Minute, Nodes: []api.Node{wiped, wiped},
			Peers: []health.Peer{{Voter: true, Reachable: true}, {Voter: true}, {Voter: true}},
		}
	}
	n.scrape().lacks(t, "rota_health_status")

	n.leading.Store(true)
	n.scrape().want(t, 2, "rota_node_status", `node="n2"`, `status="down"`)

	n.cfg.Role = func() Role { return Role{Voter: true} }
	p := n.scrape()
	p.want(t, 2, "rota_health_status")
	p.want(t, 1, "rota_health_problems", `check="leader"`)
	p.want(t, 1, "rota_voters_reachable")
	p.want(t, 2, "rota_voters_needed")
	p.lacks(t, "rota_node_status")
}

// The leader cannot know that a follower is behind, so the follower reports that itself.
func TestAFollowerReportsThatItIsBehind(t *testing.T) {
	l := newLab(t)
	n := l.node(byJob)
	n.cfg.Role = func() Role { return Role{Voter: true, KnowsLeader: true, Behind: true} }
	n.cfg.Health = func(context.Context) *health.Health {
		return &health.Health{View: l.Store.Read(), Self: "n2", Leader: "n1", Behind: true}
	}
	n.scrape().want(t, 1, "rota_problems_alerting", `kind="node_behind"`)
}
