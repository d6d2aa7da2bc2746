package transport

import (
	"crypto/tls"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// sayWho answers with how a request came.
var sayWho = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
	switch {
	case r.TLS == nil:
		io.WriteString(w, `"plain"`)
	case len(r.TLS.PeerCertificates) == 0:
		io.WriteString(w, `"person"`)
	default:
		io.WriteString(w, `"node"`)
	}
})

func TestServerTakesTLSAndPlainOnOnePort(t *testing.T) {
	ring := newRing(t)
	link := NewLink(ring, nil)
	server, addr := serveHTTP(t, HTTPConfig{Link: link, Handler: sayWho})
	call := func(l *Link) (string, error) {
		caller := NewCaller(CallerConfig{Link: l})
		defer caller.Close()
		var who string
		err := caller.Call(t.Context(), addr, http.MethodGet, "/", nil, &who)
		return who, err
	}
	if who, err := call(nil); who != "plain" {
		t.Errorf("in plain: %q, %v", who, err)
	}
	if who, err := call(securedLink(ring)); who != "node" {
		t.Errorf("with the key: %q, %v", who, err)
	}
	_, err := call(securedLink(newRing(t)))
	if _, ok := errors.AsType[*clusterkey.OtherKeyError](err); !ok || !errors.Is(err, ErrUnreachable) {
		t.Errorf("with another key: %v", err)
	}
	person := http.Client{Timeout: testTimeout, Transport: &http.Transport{
		DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // the key is not what is tested
	}}
	resp, err := person.Get("https://" + addr)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if who, err := io.ReadAll(resp.Body); string(who) != `"person"` {
		t.Errorf("without a certificate: %q, %v", who, err)
	}
	server.ClosePlain()
}

func TestClosePlainEndsNoSecureConnection(t *testing.T) {
	ring := newRing(t)
	entered, hold := make(chan struct{}, 2), make(chan struct{})
	server, addr := serveHTTP(t, HTTPConfig{Link: NewLink(ring, nil), Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		entered <- struct{}{}
		select {
		case <-hold:
		case <-r.Context().Done():
		}
	})})
	ended := map[string]chan error{"plain": make(chan error, 1), "secured": make(chan error, 1)}
	for kind, link := range map[string]*Link{"plain": nil, "secured": securedLink(ring)} {
		caller := NewCaller(CallerConfig{Link: link})
		defer caller.Close()
		go func() { ended[kind] <- caller.Call(t.Context(), addr, http.MethodGet, "/", nil, nil) }()
		receive(t, kind, entered)
	}
	server.ClosePlain()
	if err := receive(t, "end of the plain call", ended["plain"]); !errors.Is(err, model.ErrUnknownFate) {
		t.Errorf("plain: %v", err)
	}
	close(hold)
	if err := receive(t, "answer of the secured call", ended["secured"]); err != nil {
		t.Errorf("secured: %v", err)
	}
}

func TestStreamOfASecuredCluster(t *testing.T) {
	ring := newRing(t)
	logs := &logBuffer{}
	layer := func(link *Link) *StreamLayer {
		return newLayer(t, func(c *StreamConfig) { c.Link, c.Logger = link, slogTo(logs) })
	}
	secured, keyed := layer(securedLink(ring)), layer(NewLink(ring, nil))
	echoOnce(t, secured, layer(securedLink(ring)))
	echoOnce(t, keyed, layer(nil))
	select {
	case <-keyed.cfg.Link.Called():
		t.Error("a plain call counted as one with TLS")
	default:
	}
	echoOnce(t, keyed, secured)
	receive(t, "notice of a call with TLS", keyed.cfg.Link.Called())

	if c, err := layer(securedLink(newRing(t))).Dial(raft.ServerAddress(secured.Addr().String()), testTimeout); err == nil {
		c.Close()
		t.Error("another key was taken")
	} else if other, ok := errors.AsType[*clusterkey.OtherKeyError](err); !ok || other.Theirs != ring.ID() {
		t.Errorf("another key: %v", err)
	}
	if _, err := secured.Dial(raft.ServerAddress(layer(nil).Addr().String()), testTimeout); err == nil || !strings.Contains(err.Error(), "or no key file: copy the key file there") {
		t.Errorf("a node without a key: %v", err)
	}
	wantRefused(t, layer(nil), secured)
	if !strings.Contains(logs.String(), "copy the key file there and reload its agent") {
		t.Error("the log does not say what to do about a plain caller")
	}
}

// The credential of a person must not leave a node in plain.
func TestForwarderKeepsCredentialsOffPlainConnections(t *testing.T) {
	ring := newRing(t)
	_, addr := serveHTTP(t, HTTPConfig{Link: NewLink(ring, nil), Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		io.WriteString(w, "<"+r.Header.Get("Authorization")+">")
	})})
	for want, link := range map[string]*Link{"<>": NewLink(ring, nil), "<Bearer x>": securedLink(ring)} {
		f := NewForwarder(ForwarderConfig{
			Link: link, Logger: testLogger(), Resolve: func(*http.Request) (string, bool) { return addr, true },
			OnError: func(_ http.ResponseWriter, _ *http.Request, err error) { t.Error(err) },
		})
		defer f.Close()
		_, front := serveHTTP(t, HTTPConfig{Handler: f})
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+front, nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer x")
		resp, err := plainClient(t).Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		if got, err := io.ReadAll(resp.Body); string(got) != want {
			t.Errorf("%q, %v; want %q", got, err, want)
		}
	}
}
