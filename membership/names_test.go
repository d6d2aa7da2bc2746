package membership

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/transport/dnsname"
	"github.com/rota-scheduler/rota/transport/dnsname/dnstest"
)

// named is node with a join list that a DNS server of the test knows.
func named(t *testing.T, dns *dnstest.Server, name string, host int, join ...string) Config {
	cfg := node(t, name, host)
	cfg.Join, cfg.Resolver = join, dns.Resolver()
	return cfg
}

// TestJoinByName: a name stands for all its addresses, this node's own included, and a service has the
// ports. Where a name leads is asked anew, so that machines may move.
func TestJoinByName(t *testing.T) {
	dns := dnstest.Start(t, "127.0.0.1:0",
		"rota.test. A 127.0.0.31", "rota.test. A 127.0.0.32",
		fmt.Sprintf("_rota-gossip._udp.test. SRV 1 1 %d b.test.", testPort), "b.test. A 127.0.0.32")
	a := launch(t, named(t, dns, "a", 31, "rota.test"))
	b := launch(t, named(t, dns, "b", 32, fmt.Sprintf("ROTA.test:%d", testPort)))
	c := launch(t, named(t, dns, "c", 33, "_rota-gossip._udp.test"))
	awaitMembers(t, a, "three alive", allAlive("a", "b", "c"))
	awaitMembers(t, c, "three alive", allAlive("a", "b", "c"))
	waitFor(t, "all to have company", func() bool { return a.Joined() && b.Joined() && c.Joined() })

	d := launch(t, named(t, dns, "d", 34, "moved.test"))
	waitFor(t, "DNS to have said that there is no such name", d.seedsTried)
	if d.Joined() {
		t.Error("a node whose only name leads nowhere says that it has company")
	}
	dns.Set(t, "moved.test. A 127.0.0.33")
	awaitMembers(t, d, "four alive", allAlive("a", "b", "c", "d"))

	launch(t, named(t, dns, "e", 35)) // which knows nobody
	dns.Set(t, "moved.test. A 127.0.0.35")
	awaitMembers(t, a, "five alive", allAlive("a", "b", "c", "d", "e"))
}

// TestNameThatLeadsNowhere: the node says once what is wrong, in its log and where people ask it.
func TestNameThatLeadsNowhere(t *testing.T) {
	dns := dnstest.Start(t, "127.0.0.1:0")
	logs := &lockedBuffer{}
	cfg := named(t, dns, "a", 31, "none.test")
	cfg.Logger, cfg.Attributes.BootstrapExpect = slog.New(slog.NewTextHandler(logs, nil)), 3
	g := launch(t, cfg)
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() {
		done <- g.RunBootstrap(ctx, func() bool { return false }, func(raft.Configuration) error { return nil })
	}()
	waitFor(t, "the reason", func() bool {
		return strings.Contains(g.Outside(), "none.test cannot be looked up: DNS has no address for it; correct --join")
	})
	for range 20 { // both families, several times
		<-dns.Asked()
	}
	cancel()
	<-done
	if text := logs.String(); strings.Count(text, "cannot resolve a name") != 1 || !strings.Contains(text, "name=none.test") {
		t.Errorf("log: %s", text)
	}
}

// TestSilentDNS: a DNS server that hangs delays no node that has other seeds, and ends with it. A node
// that may found a cluster by itself does not while the name may lead to one.
func TestSilentDNS(t *testing.T) {
	dns := dnstest.Start(t, "127.0.0.1:0")
	dns.Silence(true)
	a := launch(t, node(t, "a", 31))
	b := launch(t, named(t, dns, "b", 32, "rota.test", "127.0.0.31"))
	awaitMembers(t, a, "two alive", allAlive("a", "b"))
	waitFor(t, "company", b.Joined)
	<-dns.Asked()

	c := launch(t, named(t, dns, "c", 34, "_rota._udp.test")) // where neither of the others looks for a node
	for asked := range dns.Asked() {
		if asked == "_rota._udp.test." {
			break
		}
	}
	if c.seedsTried() || c.Joined() {
		t.Error("a name counts as tried before DNS has answered")
	}
	shutsDown(t, c.Shutdown)
	shutsDown(t, b.Shutdown)
}

// TestDNSFailsForAWhile: what a name led to before is as good as it gets, and a failure is no answer.
func TestDNSFailsForAWhile(t *testing.T) {
	dns := dnstest.Start(t, "127.0.0.1:0", "a.test. A 127.0.0.9")
	n := newNames([]joinName{{"a.test", 1}}, dns.Resolver(), testLogger(t))
	ask := func() (news bool) {
		addrs, err := n.all[0].resolve(t.Context(), n.resolver)
		return n.take(answer{n.all[0], addrs, err})
	}
	dns.Fail(true)
	if ask() || n.answered() || n.trouble() == "" {
		t.Errorf("a failure counts as an answer: %+v", n.all[0])
	}
	dns.Fail(false)
	if !ask() || ask() || !n.answered() || n.trouble() != "" {
		t.Errorf("an answer is not news once: %+v", n.all[0])
	}
	dns.Fail(true)
	if ask() || len(n.all[0].addrs) != 1 {
		t.Errorf("a failure changes where the name leads: %+v", n.all[0])
	}
	dns.Fail(false)
	dns.Set(t)
	if !ask() || len(n.all[0].addrs) != 0 {
		t.Errorf("a name that is gone leads somewhere: %+v", n.all[0])
	}
}

// service is a resolver: the SRV records of any service name all its hosts, and the lookup of one without
// addresses fails.
type service map[string][]netip.Addr

func (s service) LookupSRV(context.Context, string, string, string) (string, []*net.SRV, error) {
	var records []*net.SRV
	for _, host := range slices.Sorted(maps.Keys(s)) {
		records = append(records, &net.SRV{Target: host + ".", Port: testPort})
	}
	return "", records, nil
}

func (s service) LookupNetIP(_ context.Context, _, host string) ([]netip.Addr, error) {
	if len(s[host]) == 0 {
		return nil, &net.DNSError{Err: "server misbehaving", Name: host, IsTemporary: true}
	}
	return slices.Clone(s[host]), nil
}

// TestHostThatCannotBeLookedUp: a node that may make a cluster by itself waits while one host of a service
// cannot be looked up, since the cluster may be there, and the other is off.
func TestHostThatCannotBeLookedUp(t *testing.T) {
	cfg := node(t, "a", 33)
	cfg.Join, cfg.Attributes.BootstrapExpect = []string{"_rota._udp.test"}, 1
	cfg.Resolver = service{"n31.test": nil, "n32.test": {netip.MustParseAddr("127.0.0.32")}}
	g := launch(t, cfg)
	ctx, cancel := context.WithCancel(t.Context())
	var made atomic.Bool
	done := make(chan error, 1)
	go func() {
		done <- g.RunBootstrap(ctx, made.Load, func(raft.Configuration) error { made.Store(true); return nil })
	}()
	waitFor(t, "a decision after the other host was tried", func() bool {
		return made.Load() || strings.Contains(g.Outside(), "n31.test cannot be looked up")
	})
	cancel()
	<-done
	if made.Load() || g.seedsTried() {
		t.Error("the node makes a second cluster")
	}
}

// TestWhatCountsAsTried: a name has been tried once DNS has said of all its hosts where they are.
func TestWhatCountsAsTried(t *testing.T) {
	one, two := netip.MustParseAddr("127.0.0.1"), netip.MustParseAddr("127.0.0.2")
	many, wide := service{}, make([]netip.Addr, dnsname.MaxAnswers+1)
	for i := range wide {
		wide[i] = netip.AddrFrom4([4]byte{127, 0, 1, byte(i)})
		many[fmt.Sprintf("n%d.test", i)] = wide[i : i+1]
	}
	blocked := []netip.Addr{netip.IPv4Unspecified()} // which counts as none
	for name, tc := range map[string]struct {
		dns   service
		addrs int
		want  bool
	}{
		"all":                         {service{"a.test": {one}, "b.test": {two}}, 2, true},
		"one has no address":          {service{"a.test": blocked, "b.test": {two}}, 1, true},
		"none has an address":         {service{"a.test": blocked, "b.test": blocked}, 0, true},
		"one fails":                   {service{"a.test": {one}, "b.test": nil}, 1, false},
		"one has none, another fails": {service{"a.test": blocked, "b.test": nil}, 0, false},
		"more hosts than are tried":   {many, dnsname.MaxAnswers, false},
		"hosts after many addresses":  {service{"a.test": wide, "b.test": {one}}, dnsname.MaxAnswers, false},
	} {
		n := newNames([]joinName{{"_rota._udp.test", 1}}, tc.dns, testLogger(t))
		addrs, err := n.all[0].resolve(t.Context(), n.resolver)
		n.take(answer{n.all[0], addrs, err})
		if n.complete() != tc.want || len(n.all[0].addrs) != tc.addrs || !tc.want && n.trouble() == "" {
			t.Errorf("%s: tried %v with %d addresses, trouble %q", name, n.complete(), len(n.all[0].addrs), n.trouble())
		}
	}
}

// TestHostFailsForAWhile: where a host was before is remembered while another of the service is found.
func TestHostFailsForAWhile(t *testing.T) {
	dns := service{"a.test": {netip.MustParseAddr("127.0.0.1")}, "b.test": {netip.MustParseAddr("127.0.0.2")}}
	n := newNames([]joinName{{"_rota._udp.test", 1}}, dns, testLogger(t))
	for _, want := range []bool{true, false} {
		addrs, err := n.all[0].resolve(t.Context(), n.resolver)
		if news := n.take(answer{n.all[0], addrs, err}); news != want || len(n.all[0].addrs) != 2 || !n.complete() {
			t.Errorf("news %v, want %v: %+v", news, want, n.all[0])
		}
		dns["a.test"] = nil
	}
}

// noDNS fails a test that asks DNS.
type noDNS struct{ t *testing.T }

func (r noDNS) LookupNetIP(_ context.Context, _, host string) ([]netip.Addr, error) {
	r.t.Errorf("%s was looked up", host)
	return nil, net.ErrClosed
}

func (r noDNS) LookupSRV(_ context.Context, _, _, name string) (string, []*net.SRV, error) {
	r.t.Errorf("%s was looked up", name)
	return "", nil, net.ErrClosed
}

func TestAddressesAreNotLookedUp(t *testing.T) {
	a, b := node(t, "a", 31), node(t, "b", 32)
	a.Resolver, b.Resolver = noDNS{t}, noDNS{t}
	launch(t, a)
	g := launch(t, b)
	awaitMembers(t, g, "two alive", allAlive("a", "b"))
	if g.names.answers != nil {
		t.Error("a node without names waits for answers")
	}
}

func TestOwnAddressesAreNoSeeds(t *testing.T) {
	for name, tc := range map[string]struct {
		bind, advertise, addr string
		want                  bool
	}{
		"advertised":                      {"0.0.0.0", "192.0.2.1", "192.0.2.1:7702", true},
		"bound":                           {"192.0.2.1", "192.0.2.9", "192.0.2.1:7702", true},
		"the machine's name":              {"192.0.2.1", "192.0.2.1", "127.0.1.1:7702", true},
		"another":                         {"192.0.2.1", "192.0.2.1", "192.0.2.2:7702", false},
		"another agent of this machine":   {"192.0.2.1", "192.0.2.1", "192.0.2.1:7802", false},
		"another on loopback, as this is": {"127.0.0.1", "127.0.0.1", "127.0.0.2:7702", false},
		"IPv6":                            {"::", "2001:db8::1", "[2001:db8::1]:7702", true},
	} {
		g := &Gossip{cfg: Config{BindAddr: tc.bind, BindPort: 7702}, addr: net.JoinHostPort(tc.advertise, "7702")}
		if got := g.isSelf(netip.MustParseAddrPort(tc.addr)); got != tc.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestParseJoin(t *testing.T) {
	seeds, names, err := parseJoin([]string{
		"10.0.0.1", "10.0.0.1:7702,10.0.0.2:1", "::1", "[::1]:5", "[2001:db8::1]", "fe80::1%eth0,[fe80::1%eth0]:5",
		"a.test, A.test:7702", "a.test:5", "_rota._udp.test",
	}, 7702)
	if err != nil {
		t.Fatal(err)
	}
	wantSeeds := []string{"10.0.0.1:7702", "10.0.0.2:1", "[::1]:7702", "[::1]:5", "[2001:db8::1]:7702", "[fe80::1%eth0]:7702", "[fe80::1%eth0]:5"}
	wantNames := []joinName{{"a.test", 7702}, {"a.test", 5}, {"_rota._udp.test", 7702}}
	if diff := cmp.Diff(wantSeeds, seeds); diff != "" {
		t.Error(diff)
	}
	if !slices.Equal(wantNames, names) {
		t.Errorf("names %v", names)
	}
	for bad, want := range map[string]string{
		"": "empty", "a.test,": "empty", "192.0.2.300": "IP address", "10.0.0": "IP address", "192.0.2.300:7702": "IP address", "10.0.0.1:0": `"0" is not a valid port`,
		"a.test:70000": "1 to 65535", "a.test:": "not a valid port", "a.test b.test": "commas", "http://a.test:7702": "URL", "a/b": "path", "fe80::zz": "IPv6",
		"::1:2:3:4:5:6:7:8:9": "IPv6", "[10.0.0.1]": "letters", "[::1": "IPv6", "_rota._udp.test:7702": "SRV", "10.0.0.0/24": "path",
	} {
		if err := CheckJoin([]string{"10.0.0.1", bad}); err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "such as 192.0.2.11") {
			t.Errorf("%q: %v, want %q", bad, err, want)
		}
	}
	many := make([]string, maxJoinNames+1)
	for i := range many {
		many[i] = fmt.Sprintf("n%d.test", i)
	}
	if err := CheckJoin(many); err == nil || !strings.Contains(err.Error(), "at most") {
		t.Errorf("too many names: %v", err)
	}
}

func FuzzParseJoin(f *testing.F) {
	for _, text := range []string{"10.0.0.1", "[::1]:5", "a.test:7702,b", "_rota._udp.test", "fe80::1%eth0", "192.0.2.300", "[", ":", "a:0"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		seeds, names, err := parseJoin([]string{text}, 7702)
		if err == nil && len(seeds)+len(names) == 0 {
			t.Error("nothing was read, and nothing is wrong")
		}
		for _, seed := range seeds {
			if again, _, err := parseSeed(seed, 1); err != nil || again != seed {
				t.Errorf("%q becomes %q, %v", seed, again, err)
			}
		}
	})
}
