package recovery

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/transport"
)

// askTimeout bounds the question to the other nodes of a cluster that is to be recovered.
const askTimeout = 3 * time.Second

// survey asks every other server of the configuration how far it is. All are asked at once,
// and those that do not answer stand in the roster as silent.
func (n *stoppedNode) survey(ctx context.Context) *roster {
	v, p := n.store.Read(), n.position
	r := &roster{Cluster: v.Settings().Cluster}
	r.Self = Survivor{Node: n.id, Cluster: r.Cluster, Term: p.Term, Index: p.Index, Heard: p.Written}
	r.Servers = make([]rosterEntry, len(p.Servers))
	caller := transport.NewCaller(transport.CallerConfig{Link: n.link})
	defer caller.Close()
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	var asked sync.WaitGroup
	for i, s := range p.Servers {
		e := &r.Servers[i]
		*e = rosterEntry{ID: string(s.ID), Name: ShortID(string(s.ID)), Voter: s.Suffrage == raft.Voter, Here: hereSilent}
		node := v.Node(e.ID)
		if node != nil {
			e.Name = node.Name
		}
		if e.ID == n.id {
			e.Here, e.Log = hereSelf, &r.Self
		} else if node != nil {
			asked.Go(func() { e.ask(ctx, caller, node.HTTPAddr, r.Cluster) })
		}
	}
	asked.Wait()
	slices.SortFunc(r.Servers, func(a, b rosterEntry) int { return cmp.Compare(a.Name, b.Name) })
	return r
}

// ask wants an answer of the node at the address, whichever that is: it may be a member of a new cluster by now.
func (e *rosterEntry) ask(ctx context.Context, caller *transport.Caller, addr, cluster string) {
	var s Survivor
	if caller.Call(ctx, addr, http.MethodGet, SurvivorPath, nil, &s) == nil {
		e.answered(s, cluster)
	}
}

// answered takes in what the node at the address of a server of the given cluster says of itself.
func (e *rosterEntry) answered(s Survivor, cluster string) {
	switch {
	case s.Cluster != cluster && s.Cluster != "":
		e.Here, e.NewCluster = hereOther, s.Cluster
		// Only a recovery takes a node with its identity into another cluster.
		e.Recovered = cluster != "" && (s.Node == e.ID || s.RecoveredFrom == cluster)
	case s.Node == e.ID:
		e.Here, e.Log = hereAnswers, &s
	}
}
