package agent

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/fanout"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport/api"
)

// pathCallers answers with who calls a node without a credential.
const pathCallers = "/v1/internal/callers"

// callersTimeout bounds the question to all nodes.
const callersTimeout = 2 * time.Second

// Key implements httpapi.Security.
func (s *security) Key() string { return s.self.Key }

// Certificate implements httpapi.Security.
func (s *security) Certificate() []byte {
	logged := s.store.Read().Settings().Security
	if s.link == nil || logged.Pin == "" {
		return nil
	}
	key, err := openPublicKey(s.keys, &logged)
	if err != nil {
		return nil // the log says so already
	}
	return key.Certificate()
}

// Callers implements httpapi.Security.
func (s *security) Callers(ctx context.Context) (callers []api.Caller, unheard []string) {
	ctx, cancel := context.WithTimeout(ctx, callersTimeout)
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
