package bench

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/tick"
)

// distantRoundTrip is the delay between a distant client and its cluster.
const distantRoundTrip = 20 * time.Millisecond

// delayingProxy returns the address of a proxy that holds each request back before it passes it to the first node.
func delayingProxy(t *testing.T, c *cluster.Cluster, delay time.Duration) string {
	target, err := url.Parse(c.Client(0).Addr())
	if err != nil {
		t.Fatal(err)
	}
	transport := &http.Transport{MaxIdleConnsPerHost: 256}
	proxy := &httputil.ReverseProxy{Transport: transport, Rewrite: func(r *httputil.ProxyRequest) {
		tick.Sleep(r.In.Context(), delay)
		r.SetURL(target)
	}}
	server := httptest.NewServer(proxy)
	t.Cleanup(transport.CloseIdleConnections)
	t.Cleanup(server.Close)
	return server.URL
}

// TestLargeReads measures the commands that read a run of many shards, or many jobs. Those that need a request for each
// are also measured from a distance. The previous release is not, because it would take minutes.
func TestLargeReads(t *testing.T) {
	skipIfShort(t)
	n, jobs := size(5000, 60), size(3000, 60)
	job := sharded(n)
	job.Namespace, job.Name = model.DefaultNamespace, "large"
	job.Tasks[0].Command, job.Tasks[0].Args = "/bin/echo", []string{strings.Repeat("output ", 100)}
	interleaved(t, 3, func(t *testing.T, b build) func(int) {
		c := b.start(t, cluster.Options{Nodes: 1})
		put(t, c.Client(0), append(specs(jobs-1, "yearly", model.Schedule{Cron: "0 0 1 1 *"}, trivial(0)), job))
		timeOfRun(t, c.Client(0), job.Key())
		distant := delayingProxy(t, c, distantRoundTrip)
		return func(int) {
			for _, m := range []struct {
				command, of string
				fromAfar    bool
			}{
				{"status large", fmt.Sprint(n, " shards"), false},
				{"shards large -n 10", fmt.Sprint(n, " shards"), false},
				{"logs large", fmt.Sprint(n, " shards"), true},
				{"logs large --grep output", fmt.Sprint(n, " shards"), true},
				{"export", fmt.Sprint(jobs, " jobs"), true},
			} {
				name := fmt.Sprintf("rota %s, of %s", m.command, m.of)
				want, near := b.timeCLI(t, c, strings.Fields(m.command)...)
				b.recordTime(t, name, near)
				if !m.fromAfar || b == previous {
					continue
				}
				got, far := b.timeCLI(t, c, append(strings.Fields(m.command), "--addr", distant)...)
				if got != want {
					t.Errorf("%s: the output differs through the proxy", name)
				}
				b.record(t, fmt.Sprintf("%s: a round trip of %s against loopback", name, distantRoundTrip), far.Seconds()/near.Seconds(), factor)
			}
		}
	})
}
