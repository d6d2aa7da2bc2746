package api_test

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"os"
	"strconv"
	"syscall"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent"
	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/transport/api"
)

// connect starts an empty cluster for an example and returns a client of it.
func connect() (client *api.Client, stop func()) {
	addr, stopAgent := startAgent()
	client, err := api.NewClient(addr)
	must(err)
	return client, func() {
		client.Close()
		stopAgent()
	}
}

// startAgent runs a one-node cluster in this process and returns when it accepts requests.
func startAgent() (addr string, stop func()) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	dir, err := os.MkdirTemp("", "rota-example-")
	must(err)

	cfg := config.Config{Name: "node-1", DataDir: dir, Bind: "127.0.0.1", BootstrapExpect: 1, Capacity: 100}
	// A single node has no peer to wait for, so it can elect itself at once.
	timings := raftnode.FastTimings()
	timings.Heartbeat, timings.Election, timings.LeaderLease = 30*time.Millisecond, 30*time.Millisecond, 25*time.Millisecond
	var node *agent.Agent
	for node == nil {
		cfg.HTTPPort, cfg.RPCPort, cfg.GossipPort = freePorts()
		node, err = agent.Start(ctx, cfg, agent.Seams{Logger: slog.New(slog.DiscardHandler), TuneRaft: func(c *raftnode.Config) { c.Timings = &timings }})
		// Another process may have taken a port since freePorts released it.
		if !errors.Is(err, syscall.EADDRINUSE) || ctx.Err() != nil {
			must(err)
		}
	}

	addr = net.JoinHostPort(cfg.Bind, strconv.Itoa(cfg.HTTPPort))
	client, err := api.NewClient(addr)
	must(err)
	defer client.Close()
	poll := time.NewTicker(10 * time.Millisecond)
	defer poll.Stop()
	for client.Ready(ctx) != nil || !node.Ready(node.ID()) {
		must(ctx.Err())
		<-poll.C
	}
	return addr, func() { must(errors.Join(node.Stop(context.Background()), os.RemoveAll(dir))) }
}

// freePorts returns three different TCP ports that were free a moment ago.
func freePorts() (a, b, c int) {
	for _, port := range []*int{&a, &b, &c} {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		must(err)
		defer listener.Close()
		*port = listener.Addr().(*net.TCPAddr).Port
	}
	return a, b, c
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
