// Package dnstest is a DNS server for tests.
package dnstest

import (
	"context"
	"net"
	"sync"
	"testing"

	"github.com/miekg/dns"

	"github.com/rota-scheduler/rota/transport/dnsname"
)

// Server answers for the records that it is given, over UDP and TCP. It may be used concurrently, and ends
// with its test.
type Server struct {
	// Addr is where it listens, as ip:port.
	Addr string

	mu      sync.Mutex
	records []dns.RR
	silent  bool
	rcode   int
	asked   chan string
}

// Start starts a server at an address, such as 127.0.0.1:0, with records as a zone file has them:
// "rota.test. A 127.0.0.1".
func Start(t testing.TB, addr string, records ...string) *Server {
	t.Helper()
	packets, streams := listen(t, addr)
	s := &Server{Addr: packets.LocalAddr().String(), asked: make(chan string, 1)}
	s.Set(t, records...)
	for _, server := range []*dns.Server{{PacketConn: packets, Handler: s}, {Listener: streams, Handler: s}} {
		started := make(chan struct{})
		ended := make(chan error, 1)
		server.NotifyStartedFunc = func() { close(started) }
		go func() { ended <- server.ActivateAndServe() }()
		<-started
		t.Cleanup(func() {
			if err := server.Shutdown(); err != nil {
				t.Error(err)
			}
			if err := <-ended; err != nil {
				t.Error(err)
			}
		})
	}
	return s
}

// listen takes one port for UDP and TCP. That which the kernel picks for the first may be in use for the second.
func listen(t testing.TB, addr string) (net.PacketConn, net.Listener) {
	t.Helper()
	for tries := 20; ; tries-- {
		packets, err := net.ListenPacket("udp", addr)
		if err != nil {
			t.Fatal(err)
		}
		streams, err := net.Listen("tcp", packets.LocalAddr().String())
		if err == nil {
			return packets, streams
		}
		if packets.Close(); tries == 0 {
			t.Fatal(err)
		}
	}
}

// Set replaces the records.
func (s *Server) Set(t testing.TB, records ...string) {
	t.Helper()
	var parsed []dns.RR
	for _, text := range records {
		record, err := dns.NewRR(text)
		if err != nil {
			t.Fatal(err)
		}
		parsed = append(parsed, record)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.records = parsed
}

// Silence has the server leave questions unanswered, or answer again.
func (s *Server) Silence(silent bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.silent = silent
}

// Fail has the server answer that it cannot answer, or answer again.
func (s *Server) Fail(fails bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.rcode = dns.RcodeSuccess
	if fails {
		s.rcode = dns.RcodeServerFailure
	}
}

// Asked returns a channel with a name that was asked for since it was last read.
func (s *Server) Asked() <-chan string { return s.asked }

// Resolver returns a resolver that asks this server.
func (s *Server) Resolver() *net.Resolver {
	return dnsname.Over(func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, s.Addr)
	})
}

// ServeDNS is part of dns.Handler.
func (s *Server) ServeDNS(w dns.ResponseWriter, question *dns.Msg) {
	s.mu.Lock()
	defer s.mu.Unlock()
	q := question.Question[0]
	select {
	case s.asked <- q.Name:
	default:
	}
	if s.silent {
		return
	}
	m := new(dns.Msg).SetReply(question)
	m.RecursionAvailable, m.Rcode = true, s.rcode
	known := false
	for _, record := range s.records {
		if dns.CanonicalName(record.Header().Name) != dns.CanonicalName(q.Name) {
			continue
		}
		known = true
		if record.Header().Rrtype == q.Qtype && s.rcode == dns.RcodeSuccess {
			m.Answer = append(m.Answer, record)
		}
	}
	if !known && s.rcode == dns.RcodeSuccess {
		m.Rcode = dns.RcodeNameError
	}
	if _, udp := w.RemoteAddr().(*net.UDPAddr); udp {
		m.Truncate(dns.MinMsgSize)
	}
	_ = w.WriteMsg(m) // a client that has gone needs no answer
}
