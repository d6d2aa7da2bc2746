package agent

import (
	"context"

	"github.com/rota-scheduler/rota/scheduling/executor/xxladmin"
	"github.com/rota-scheduler/rota/transport"
)

const pathExecutors = "/v1/internal/executors"

// newRegistry returns the leader's side of the requests of XXL-JOB executors.
func (a *Agent) newRegistry() *xxladmin.Registry {
	return xxladmin.NewRegistry(xxladmin.RegistryConfig{
		Store: a.store, Now: a.clock.Now, Propose: a.propose, Logger: a.logger,
		Barrier: func(ctx context.Context) error {
			_, err := a.raft.Barrier(ctx)
			return err
		},
	})
}

// serveExecutors serves that port until ctx ends.
func (a *Agent) serveExecutors(ctx context.Context) error {
	return xxladmin.NewListener(xxladmin.ListenerConfig{
		Store: a.store, Token: a.security.AppToken, ToLeader: a.nodes.sendExecutorRequest, Logger: a.logger,
		Ready: func() bool { return a.lease.CaughtUp(a.store.Index()) },
	}).Serve(ctx, a.executorSocket)
}

func (s *nodeService) sendExecutorRequest(ctx context.Context, req *xxladmin.Request) (resp xxladmin.Response, err error) {
	err = s.callLeader(ctx, leaderRequest{path: pathExecutors, in: req, out: &resp, local: func(ctx context.Context) (err error) {
		resp, err = s.takeExecutorRequest(ctx, req)
		return err
	}})
	return resp, err
}

func (s *nodeService) takeExecutorRequest(ctx context.Context, req *xxladmin.Request) (xxladmin.Response, error) {
	if !s.IsLeader() {
		return xxladmin.Response{}, transport.ErrNoLeader
	}
	return s.executors.Take(ctx, req)
}
