package e2e

import (
	"errors"
	"fmt"
	"net"
	"net/url"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/dnsname/dnstest"
)

// TestNodesFindEachOtherByName: agents whose --join is one name, which DNS learns only after they have
// started, make one cluster; commands find it by the name of its service, past a node that is down.
//
//rota:suite long
func TestNodesFindEachOtherByName(t *testing.T) {
	t.Parallel()
	network := cluster.OwnNetwork(t, 3)
	if network == nil {
		return
	}
	dns := dnstest.Start(t, net.JoinHostPort(network.Host().String(), "53"))
	network.UseDNS(network.Host())
	c := cluster.New(t, cluster.Options{Network: network, Join: []string{"nodes.cluster.test"}})
	for _, n := range c.Nodes {
		n.Start()
	}
	for _, n := range c.Nodes {
		cluster.Eventually(t, settleWithin, n.Name+" to say what is wrong", func() error {
			if !strings.Contains(n.Log(), "nodes.cluster.test cannot be looked up: DNS has no address for it") {
				return errors.New("it does not")
			}
			return nil
		})
	}
	var records []string
	for i, n := range c.Nodes {
		u, err := url.Parse(n.Addr(c))
		if err != nil {
			t.Fatal(err)
		}
		records = append(records, "nodes.cluster.test. A "+n.IP, n.Name+".cluster.test. A "+n.IP,
			fmt.Sprintf("_rota._tcp.cluster.test. SRV %d 1 %s %s.cluster.test.", i, u.Port(), n.Name))
	}
	dns.Set(t, records...)
	c.WaitReady()

	c.Nodes[0].Stop()
	c.WaitReady()
	got := cluster.StartProgram(t, []string{"ROTA_ADDR=_rota._tcp.cluster.test"}, "nodes").Wait()
	if got.Code != 0 || strings.Count(got.Stdout, "ready") < 2 {
		t.Errorf("exit code %d\n%s%s", got.Code, got.Stdout, got.Stderr)
	}
}
