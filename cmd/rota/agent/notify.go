package agent

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/fanout"
	"github.com/rota-scheduler/rota/scheduling/notifier"
	"github.com/rota-scheduler/rota/scheduling/notifier/send"
)

// newNotifier makes what sends notifications from this node.
func (a *Agent) newNotifier(log *slog.Logger) *notifier.Notifier {
	return notifier.New(notifier.Config{
		Store: a.store, Propose: a.proposer.Propose, Now: a.clock.Now, Wall: a.seams.Wall,
		Exec:       a.executor.RunCommand,
		Secret:     a.security.OpenSecret,
		Conditions: a.monitor.Conditions, Refresh: a.monitor.Refresh,
		Node: a.self.Name,
		Address: func() string {
			if a.security.Link().Secured() {
				return "https://" + a.self.HTTPAddr
			}
			return "http://" + a.self.HTTPAddr
		},
		Dial: send.DialFunc(a.seams.Dial), Proxy: a.cfg.ProxyFunc(), Logger: log,
	})
}

// pathLeaderSight is where a node reports what it knows of a leader.
const pathLeaderSight = "/v1/internal/leader"

// sightTimeout bounds that question.
const sightTimeout = 2 * time.Second

// leaderSight is the answer.
type leaderSight struct {
	// Known: it knows a leader. Missing: it has known one since it started, and so has the receivers.
	Known   bool `json:"known"`
	Missing bool `json:"missing"`
}

func (c *cluster) leaderSight() leaderSight {
	id, _ := c.raft.Leader()
	return leaderSight{Known: id != "", Missing: id == "" && c.hasReplayed()}
}

// leadership is a node's part in the event no_leader.
type leadership struct{ *cluster }

// Missing reports whether this node has known a leader, and knows none now.
func (l leadership) Missing() bool { return l.leaderSight().Missing }

// Report returns the sentence to send, unless a node in reach knows a leader, or misses one too and comes first by
// its ID. A node that the cluster has removed has nothing to report.
func (l leadership) Report(ctx context.Context) string {
	servers := l.raft.Servers()
	if !slices.ContainsFunc(servers, func(s raft.Server) bool { return string(s.ID) == l.self.ID }) {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, l.raft.Extend(sightTimeout))
	defer cancel()
	members := l.membersOf(servers)
	var lost []string
	for _, a := range fanout.Ask(members, func(m membership.Member) (leaderSight, error) {
		return fetch[leaderSight](ctx, l.cluster, m, pathLeaderSight)
	}) {
		switch {
		case a.Node.ID == l.self.ID:
		case a.Err != nil:
			lost = append(lost, a.Node.Name)
		case a.Value.Known, a.Value.Missing && a.Node.ID < l.self.ID:
			return ""
		}
	}
	text := fmt.Sprintf("node %s has known no leader for %s, so no job starts there; it reaches %d of %d nodes",
		l.self.Name, model.ConditionFor, len(members)-len(lost), len(members))
	if slices.Sort(lost); len(lost) > 0 {
		text += ", not " + strings.Join(lost, ", ")
	}
	return text
}
