package agent

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/security"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/fanout"
	"github.com/rota-scheduler/rota/transport/api"
)

// pathCallers answers with who calls a node without a credential.
const pathCallers = "/v1/internal/callers"

// callersTimeout bounds the question to all nodes.
const callersTimeout = 2 * time.Second

// apiSecurity implements httpapi.Security. It adds to the security manager the query that involves all nodes.
type apiSecurity struct {
	*security.Manager
	*cluster
	// anonymous returns the clients that call this node without a credential.
	anonymous func() []api.Caller
}

// Callers implements httpapi.Security.
func (s *apiSecurity) Callers(ctx context.Context) (callers []api.Caller, unheard []string) {
	ctx, cancel := context.WithTimeout(ctx, s.raft.Extend(callersTimeout))
	defer cancel()
	callers = s.anonymous()
	for _, a := range fanout.Ask(s.others(), func(m membership.Member) ([]api.Caller, error) {
		return fetch[[]api.Caller](ctx, s.cluster, m, pathCallers)
	}) {
		if a.Err != nil {
			unheard = append(unheard, a.Node.Name)
		}
		callers = append(callers, a.Value...)
	}
	slices.Sort(unheard)
	slices.SortFunc(callers, func(a, b api.Caller) int { return cmp.Or(b.Last.Compare(a.Last), cmp.Compare(a.Node, b.Node)) })
	return callers, unheard
}

// anonymous returns the clients that call this node without a credential.
func (a *Agent) anonymous() []api.Caller { return a.web.api.Anonymous() }
