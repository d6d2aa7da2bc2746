package doctor

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// packetWait is how long a packet may take beyond the answer that says it was sent.
	packetWait = time.Second
	// backLimit bounds all questions together, busyPause the wait for a node that answers others.
	backLimit = 5 * time.Second
	busyPause = 500 * time.Millisecond
)

// backAnswer is what another node has met on its way to this machine.
type backAnswer struct {
	transport.DialedBack
	sends   bool // it was asked to send a packet, too
	arrived bool // that has come
	err     error
}

// checkWayBack asks other nodes to connect to this machine: only they can say what a firewall here lets in.
// While no agent runs, doctor listens in its place, for as long as that takes.
func checkWayBack(_ context.Context, m *machine) []Finding {
	answers := answered(m.back())
	if m.isAlone() {
		return []Finding{ok("not needed")}
	}
	if !m.running && !slices.ContainsFunc(m.claims, func(c *claim) bool { return c.err == nil }) {
		return []Finding{skip("this can be tested once the ports are free")}
	}
	if len(answers) == 0 {
		return []Finding{skip("could not test whether other nodes can connect to this machine: %s", m.untold())}
	}
	var found []Finding
	var through []string
	what := "TCP" // an agent that runs tells nobody of a packet that it does not know
	for i := range answers {
		a := &answers[i]
		if fault := m.wayFrom(a); fault != nil {
			found = append(found, fault...)
			continue
		}
		through = append(through, a.Node)
		if a.sends {
			what = "TCP and UDP"
		}
	}
	if len(through) > 0 {
		found = append([]Finding{ok("%s can connect to this machine at %s (%s)", strings.Join(through, ", "), m.cfg.Advertise, what)}, found...)
	}
	return found
}

// askBack asks all other machines at once. The answers are in their order.
func (m *machine) askBack(ctx context.Context) []backAnswer {
	s := &standIn{ip: m.cfg.Bind}
	ports := []int{m.cfg.HTTPPort, m.cfg.RPCPort, m.cfg.GossipPort}
	if !m.running {
		ports = nil
	}
	for _, c := range m.claims {
		if c.err != nil {
			continue
		}
		s.claims = append(s.claims, c)
		if c.network == "tcp" {
			ports = append(ports, c.port)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, backLimit)
	defer cancel()
	all := make([]backAnswer, len(m.peers))
	var asked sync.WaitGroup
	for i := range all {
		asked.Go(func() {
			a, addr := &all[i], m.peers[i].http
			// Without ports first: nothing has to listen here for a node that does not answer.
			if a.DialedBack, a.err = m.callBack(ctx, addr, transport.DialBack{}); a.err != nil || len(ports) == 0 && len(s.claims) == 0 {
				return
			}
			*a = m.tryBack(ctx, addr, ports, s)
			for a.Busy && ctx.Err() == nil {
				tick.Sleep(ctx, busyPause)
				*a = m.tryBack(ctx, addr, ports, s)
			}
		})
	}
	asked.Wait()
	return all
}

// tryBack has one node connect to ports of this machine.
func (m *machine) tryBack(ctx context.Context, addr string, ports []int, s *standIn) (a backAnswer) {
	q := transport.DialBack{Ports: ports}
	a.sends = s.enter(ctx)
	defer s.leave()
	var came <-chan struct{}
	if a.sends {
		q.PacketPort, q.Packet = m.cfg.GossipPort, rand.Text()
		came = s.expect(q.Packet)
	}
	if a.DialedBack, a.err = m.callBack(ctx, addr, q); a.err != nil || a.Busy || !a.sends {
		return a
	}
	select {
	case <-came:
		a.arrived = true
	case <-time.After(packetWait):
	case <-ctx.Done():
		a.sends = false // it may still be on its way
	}
	return a
}

// answered returns those that have said something.
func answered(all []backAnswer) []backAnswer {
	return slices.DeleteFunc(slices.Clone(all), func(a backAnswer) bool { return a.err != nil || a.Busy })
}

// hangs reports whether a node was asked and has said nothing in time.
func (a *backAnswer) hangs() bool {
	return errors.Is(a.err, context.DeadlineExceeded) || errors.Is(a.err, os.ErrDeadlineExceeded)
}

// callBack asks one node, in plain if it speaks no TLS, as those of an open cluster.
func (m *machine) callBack(ctx context.Context, addr string, q transport.DialBack) (answer transport.DialedBack, err error) {
	links := []*transport.Link{nil}
	if m.keys != nil {
		secured := transport.NewLink(m.keys, nil)
		secured.Secure()
		links = []*transport.Link{secured, nil}
	}
	for _, link := range links {
		caller := transport.NewCaller(transport.CallerConfig{Link: link, Dial: m.dial})
		err = caller.Call(ctx, addr, http.MethodPost, transport.DialBackPath, q, &answer)
		caller.Close()
		if _, plain := errors.AsType[tls.RecordHeaderError](err); !plain {
			break
		}
	}
	return answer, err
}

// wayFrom returns what is wrong with the way from a node to this machine; nil: nothing.
func (m *machine) wayFrom(a *backAnswer) []Finding {
	var closed []string
	for _, port := range []int{m.cfg.HTTPPort, m.cfg.RPCPort, m.cfg.GossipPort} {
		if met, asked := a.Met[port]; asked && met != transport.ReachOpen {
			closed = append(closed, fmt.Sprintf("%d/tcp (%s)", port, met))
		}
	}
	if a.sends && !a.arrived {
		closed = append(closed, fmt.Sprintf("%d/udp (silent)", m.cfg.GossipPort))
	}
	switch {
	case len(closed) > 0:
		return []Finding{fail(fmt.Sprintf("allow %s from all nodes in this machine's firewall", portList(m)),
			"%s cannot connect to this machine at %s: %s", a.Node, a.Address, strings.Join(closed, ", "))}
	case a.Address != m.cfg.Advertise:
		return []Finding{warn(fmt.Sprintf("set advertise = %q in %s, if the other nodes reach this machine at that address", a.Address, m.file),
			"%s sees this machine as %s, but the settings specify %s", a.Node, a.Address, m.cfg.Advertise)}
	}
	return nil
}
