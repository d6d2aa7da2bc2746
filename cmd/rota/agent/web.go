package agent

import (
	"log/slog"
	"net"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/metrics"
	"github.com/rota-scheduler/rota/cmd/rota/agent/tokenuse"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/membership/peers"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

// nodeWait is how long a request for another node's log waits for it.
const nodeWait = time.Second

// web is what this node serves over HTTP.
type web struct {
	server     *transport.HTTPServer
	api        *httpapi.API
	metrics    *metrics.Exporter
	tokenUse   *tokenuse.Recorder
	forwarders []*transport.Forwarder
	signIn     httpapi.SignIn
}

// closePlain closes the connections without TLS that stand.
func (a *Agent) closePlain() {
	a.web.server.ClosePlain()
	a.stream.ClosePlain()
}

func (a *Agent) openWeb(l net.Listener) {
	a.web.server = transport.NewHTTPServer(transport.HTTPConfig{
		Handler: a.handler(), Link: a.security.Link(), Workers: a.relay, Member: a.isMember, Logger: a.logger, MaxBodyBytes: fsm.MaxBackupBytes,
	})
	a.web.server.Start(l)
}

// handler joins the API, the calls between nodes and the peers' watch.
func (a *Agent) handler() http.Handler {
	link := a.security.Link()
	toLeader := transport.NewForwarder(transport.ForwarderConfig{
		// A node that was elected while the request waited serves it itself.
		Resolve: func(*http.Request) (string, bool) { return a.leaderAddr(a.leaders.Leader()) },
		Tenure:  a.leaders.Tenure, Responds: a.responds,
		Gone: a.deposedAndSilent, OnError: httpapi.ForwardError, Link: link, Dial: a.seams.Dial, Cluster: a.identity.ClusterID, Logger: a.logger,
	})
	toNode := transport.NewForwarder(transport.ForwarderConfig{
		Resolve: httpapi.Target, OnError: httpapi.ForwardError, Wait: nodeWait, Gone: a.isSilent, Lost: a.isLost,
		MaxConnsPerHost: httpapi.MaxForwardedStreams, Link: link, Dial: a.seams.Dial, Cluster: a.identity.ClusterID, Logger: a.logger,
	})
	a.web.forwarders = []*transport.Forwarder{toLeader, toNode}
	a.web.metrics = a.newMetrics()
	a.web.tokenUse = tokenuse.New(a.store, a.clock.Now, a.nodes.sendTokenUse)
	a.web.api = httpapi.New(httpapi.Config{
		Access: link, Security: &apiSecurity{a.security, a.cluster, a.anonymous}, Origins: a.cfg.Origins, SignIn: a.web.signIn, Advice: a.security.Advice,
		Store: a.store, Cluster: a.cluster, Proposer: a.proposer, Logs: logs{executor: a.executor, archived: a.archivedOutput}, Log: a.log, Backups: a.backups,
		Forward: toLeader, ForwardBundled: toLeader.Bundled(), ForwardNode: toNode, Clock: a.clock.Now, Monitor: a.monitor, Archive: a.history.Archive,
		NodeID: a.self.ID, NodeName: a.self.Name, Version: a.seams.Build, TestReceiver: a.newNotifier(a.logger).Test,
		Metrics: a.web.metrics, TokenUsed: a.web.tokenUse.Used, Workers: workerStreams{a.relay}, Attempts: attemptObserver{a}, Copies: a.copies,
		Peers: transport.ServePeerWatch(transport.PeerWatchConfig{
			Identity: a.self.ID, Incarnation: a.self.Incarnation, Process: a.identity.Process(), Interval: peers.Interval * a.pace, Applied: a.raft.AppliedIndex,
			Copied: func(h transport.Hello) bool { return a.incarnations.Elsewhere(h.Node, h.Process) },
		}),
		Internal: a.nodes.handler(a.autoBackup), CallRefused: a.tokenRefusals().Call, OpenSecret: a.security.OpenSecret, Logger: a.logger,
	})
	return link.OnlyTLS(a.web.api.Refuse, transport.OnlyFor(link, a.self.ID, a.identity.ClusterID, misdirected(a.logger), a.web.api))
}

// misdirected answers requests that were meant for another node, and logs each kind of them once in a while.
func misdirected(log *slog.Logger) func(http.ResponseWriter, *http.Request, error) {
	var seen transport.Repeats
	return func(w http.ResponseWriter, r *http.Request, err error) {
		if _, fresh := seen.Pass(err.Error(), time.Now()); fresh {
			log.Warn("request refused: it was meant for another node or cluster", "remote", r.RemoteAddr, "path", r.URL.Path, "error", err)
		}
		httpapi.WriteError(w, r, err)
	}
}
