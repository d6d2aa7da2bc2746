package e2e

import (
	"context"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// balancer is a TCP load balancer on loopback.
type balancer struct {
	listener net.Listener
	// uploaded counts the bytes that clients have sent.
	uploaded atomic.Int64
	open     sync.Map // the connections of clients
}

// startBalancer starts a balancer that sends its i-th connection to the backend with the index choose(i).
func startBalancer(t *testing.T, backends []string, choose func(i int) int) *balancer {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	b := &balancer{listener: listener}
	var serving sync.WaitGroup
	serving.Go(func() {
		for i := 0; ; i++ {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			serving.Go(func() { b.forward(t.Context(), client, backends[choose(i)]) })
		}
	})
	t.Cleanup(func() {
		listener.Close()
		serving.Wait()
	})
	return b
}

// forward copies in both directions until one side closes or ctx ends.
func (b *balancer) forward(ctx context.Context, client net.Conn, backend string) {
	defer client.Close()
	defer context.AfterFunc(ctx, func() { client.Close() })()
	b.open.Store(client, nil)
	defer b.open.Delete(client)
	server, err := new(net.Dialer).DialContext(ctx, "tcp", backend)
	if err != nil {
		return
	}
	var download sync.WaitGroup
	download.Go(func() {
		_, _ = io.Copy(client, server)
		client.Close()
	})
	_, _ = io.Copy(server, io.TeeReader(client, b))
	server.Close()
	download.Wait()
}

// Write counts uploaded bytes.
func (b *balancer) Write(p []byte) (int, error) {
	b.uploaded.Add(int64(len(p)))
	return len(p), nil
}

// dropConnections closes all connections, as a restart of the load balancer would.
func (b *balancer) dropConnections() {
	for client := range b.open.Range {
		client.(net.Conn).Close()
	}
}

// TestLiveLogsThroughALoadBalancer follows a log through each server. The worker opens a new connection for each log,
// which the load balancer usually sends to a server that has not asked for it.
//
//rota:suite long
func TestLiveLogsThroughALoadBalancer(t *testing.T) {
	t.Parallel()
	t.Run("round robin", func(t *testing.T) { followThroughBalancer(t, func(i int) int { return i % 3 }) })
	// After a server has restarted, it has the fewest connections and gets all new ones.
	t.Run("least connections", func(t *testing.T) { followThroughBalancer(t, func(i int) int { return min(i, 2) }) })
}

func followThroughBalancer(t *testing.T, choose func(i int) int) {
	t.Parallel()
	c, token := startServersOnly(t, 3)
	b, notes := startBalancer(t, c.HTTPAddrs(), choose), newNotes(t)
	c.StartWorker("w1", token, "--join", b.listener.Addr().String())
	put(t, c.Client(0), oneTask("talk", notes.task("main", `seq 100000 129999; until test -e $GATE; do sleep 0.05; done; echo last`)))
	var whole strings.Builder
	for i := 100000; i < 130000; i++ {
		fmt.Fprintln(&whole, i)
	}

	run := runJob(t, c.Client(0), "talk")
	var followers []*cluster.Command
	for _, n := range c.Nodes {
		follower := c.StartCLI(n, "", "logs", "-f", run)
		awaitStdout(t, follower, "129999\n")
		followers = append(followers, follower)
	}
	if got, want := b.uploaded.Load(), int64(len(followers)*whole.Len()); got < want {
		t.Errorf("the worker has sent %d bytes through the load balancer, want at least the %d of the logs", got, want)
	}
	b.dropConnections()
	notes.open()
	whole.WriteString("last\n")
	for i, follower := range followers {
		if r := follower.Wait(); r.Code != 0 || r.Stdout != whole.String() {
			t.Errorf("following through %s: exit code %d, %d bytes, want %d: %s", c.Nodes[i].Name, r.Code, len(r.Stdout), whole.Len(), r.Stderr)
		}
	}
}
