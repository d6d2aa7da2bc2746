package doctor

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/internal/clustermark"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

func checkSettings(_ context.Context, m *machine) []Finding {
	err := m.settingsErr
	switch {
	case err == nil:
		if _, err := m.cfg.OpenOutputStore(); err != nil && (m.root || !errors.Is(err, fs.ErrPermission)) {
			return []Finding{fail("correct "+m.file+", or the credentials file", "%s", reason(err))}
		}
		agentUID, _ := m.agentAccount()
		if err := m.cfg.CheckAccess(m.keys != nil, agentUID == "0"); err != nil && m.keysErr == nil && m.linkErr == nil {
			return []Finding{fail("correct "+m.file, "%s", reason(err))}
		}
		return []Finding{ok("%s", m.file)}
	case errors.Is(err, fs.ErrNotExist):
		return []Finding{fail("rota init; if the agent's settings are in another file: rota doctor --config FILE", "%s does not exist", m.file)}
	case errors.Is(err, fs.ErrPermission) && !m.root:
		return []Finding{fail("run this as root", "%s: this user cannot read it", m.file)}
	}
	return []Finding{fail("correct "+m.file, "%s", reason(err))}
}

// reason is the text of an agent's error without what it begins with each time.
func reason(err error) string {
	text := strings.TrimPrefix(err.Error(), config.ErrBadConfig.Error()+": ")
	return strings.TrimPrefix(text, clusterkey.ErrBadFile.Error()+": ")
}

// errNobody: there is no node to ask.
var errNobody = errors.New("the settings list no other node")

// checkAgent says what the cluster knows of this node.
func checkAgent(ctx context.Context, m *machine) []Finding {
	c := &m.cluster
	marked, _, _ := clustermark.Read(m.file) // the agent reports a mark that it cannot read
	switch {
	case marked != "" && m.clusterID == "" && c.id != marked && m.root:
		return []Finding{fail("if a disk is missing, mount it; to start over with an empty cluster, run truncate -s 0 "+clustermark.Path(m.file)+"; then restart rota",
			"this machine belonged to cluster %s, but %s has no state, and no other server of that cluster responds", marked, m.cfg.DataDir)}
	case !m.running && m.clusterID != "" && c.id != "" && m.clusterID != c.id:
		return []Finding{fail(fmt.Sprintf("correct join in %s; or, to move this node into that cluster, stop it, empty %s and start it again", m.file, m.cfg.DataDir),
			"this node belongs to cluster %s, but join points to cluster %s", m.clusterID, c.id)}
	case !m.running && m.id != "":
		return []Finding{warn("systemctl start rota; journalctl -u rota -n 50 shows why it stopped", "the agent of this node is not running")}
	case !m.running:
		return []Finding{skip("no agent has run here yet")}
	}
	if c.agentErr != nil && m.keysErr != nil && !m.root {
		return []Finding{skip("run this as root: the agent refuses requests from this user")}
	}
	found := []Finding{memberFinding(m, render.ZoneOf(ctx))}
	if protocol := c.version.SupervisorProtocol; protocol > 0 && protocol < supervisor.Version {
		found = append(found, warn("rota node maintenance "+m.cfg.Name+" --wait && systemctl restart rota && rota node ready "+m.cfg.Name,
			"its supervisor is from an earlier version: to complete the upgrade, restart the service, which stops the jobs on this node"))
	}
	return found
}

func memberFinding(m *machine, zone *time.Location) Finding {
	c, self := &m.cluster, m.self()
	const look = "see the findings below, and journalctl -u rota -n 50"
	switch {
	case api.ErrorCode(c.agentErr) == api.CodeNoLeader:
		why := "the cluster has no leader at the moment" // the rest of the message is advice for a client
		if reason, _ := api.ErrorReason(c.agentErr); reason == api.ReasonNoCluster {
			why = c.agentErr.Error()
		}
		return fail(look, "the agent is running, but is not participating in the cluster: %s", why)
	case errors.Is(c.agentErr, api.ErrNoServer): // whose text says to start one
		return fail("journalctl -u rota -n 50; systemctl restart rota, if it was started with other settings than "+m.file,
			"the agent is running, but nothing responds at %s: it is starting, is hung, or listens on another address", m.own(m.cfg.HTTPPort))
	case c.agentErr != nil:
		return fail(look, "the agent is running, but does not respond: %v", c.agentErr)
	case !c.noLeader.IsZero():
		return fail(look, "the agent is running, but has had no leader since %s: a majority of the voting nodes must be running and able to reach each other", render.Time(model.At(c.noLeader), zone))
	case self == nil:
		return fail(look, "the agent is running, but the cluster does not list its node %s", m.cfg.Name)
	case self.Health != string(model.HealthOK):
		return fail("see other-nodes and way-back below", "the leader reports node %s as %s", self.Name, self.Health)
	case !m.isHTTP(self.HTTPAddr):
		return warn("systemctl restart rota", "the cluster has node %s at %s, but the settings specify %s: they were changed after the agent started",
			self.Name, self.HTTPAddr, joinPort(m.cfg.Advertise, m.cfg.HTTPPort))
	}
	return ok("node %s is %s, at %s", self.Name, self.Status, self.HTTPAddr)
}

// renameCure is the fix for a name that cannot be used.
func (m *machine) renameCure() string {
	return `set name = "…" in ` + m.file + ", unique in the cluster"
}

// checkHostName fails if the node has the name that every machine has. It returns one finding.
func checkHostName(_ context.Context, m *machine) []Finding {
	if name := m.cfg.Name; name == "localhost" || strings.HasPrefix(name, "localhost.") {
		return []Finding{fail(m.renameCure(), "the node is named %s, which every machine uses for itself", name)}
	}
	return []Finding{ok("%s", m.cfg.Name)}
}

func checkName(ctx context.Context, m *machine) []Finding {
	found := checkHostName(ctx, m)
	if found[0].Result != OK {
		return found
	}
	name, another := m.cfg.Name, m.renameCure()
	if m.cluster.err != nil && !m.isAlone() {
		return []Finding{ok("%s; could not check whether another node has this name: %s", name, m.untold())}
	}
	if self := m.self(); self != nil && len(self.Namesakes) > 0 {
		return []Finding{warn("give that node another name", "%s; the node at %s uses the same name, and gets no work", name, strings.Join(self.Namesakes, ", "))}
	}
	was := ""
	for i := range m.cluster.nodes {
		n := &m.cluster.nodes[i]
		switch {
		case n.Name != name, m.isSelf(n), n.Worker && !isLive(n):
		case n.Worker:
			return []Finding{fail(another, "%s is the name of a worker", name)}
		case m.isHTTP(n.HTTPAddr): // from before its data dir was emptied
			was = "; this node replaces the previous node at this address"
		case isLive(n):
			return []Finding{fail(another, "%s is the name of the node at %s", name, n.HTTPAddr)}
		default:
			return []Finding{ok("%s; this node replaces the node at %s, which is %s", name, n.HTTPAddr, n.Status)}
		}
	}
	return []Finding{ok("%s%s", name, was)}
}

// isLive reports whether a node holds its name: one that is gone leaves it to the next.
func isLive(n *api.Node) bool {
	return n.Health == string(model.HealthOK) && !n.Status.Gone()
}
