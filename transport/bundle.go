package transport

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httputil"
	"strconv"
	"sync"
	"time"
)

// BundlePath is the endpoint that accepts several forwarded requests in one HTTP request. See [BundleServer].
const BundlePath = "/v1/internal/bundle"

const (
	// These constants limit the number of requests in a bundle, its size, and the body size of each request.
	maxBundled     = 128
	maxBundleBytes = 1 << 20
	maxBundledBody = 64 << 10
	// bundleDelay is the longest time that a bundle waits for more requests.
	bundleDelay = 2 * time.Millisecond
)

// errUnbundled means that the receiving node refused a bundle and served none of its requests.
var errUnbundled = errors.New("the bundle was refused")

// Bundled returns a handler that forwards requests like f, but combines small, concurrent requests into bundles,
// because an HTTP exchange costs both nodes more than most writes do. Each response is returned as soon as it is
// complete and is not streamed, so use the handler only for POST and PUT requests with short responses.
func (f *Forwarder) Bundled() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.ContentLength < 0 || r.ContentLength > maxBundledBody {
			f.ServeHTTP(w, r)
			return
		}
		body, err := io.ReadAll(r.Body)
		if err != nil {
			f.cfg.OnError(w, r, fmt.Errorf("%w: client's body: %w", ErrUnreachable, err))
			return
		}
		f.forward(w, r, func(r *http.Request, t *try) {
			if t.err = f.attemptBundled(w, r, t, body); errors.Is(t.err, errUnbundled) {
				t.err = nil
				f.attempt(w, r, t, io.NopCloser(bytes.NewReader(body)))
			}
		})
	})
}

// attemptBundled forwards a request in a bundle. It returns an error only if no response has been written.
func (f *Forwarder) attemptBundled(w http.ResponseWriter, r *http.Request, t *try, body []byte) error {
	out, target := *r, *r.URL
	out.URL, out.Header = &target, r.Header.Clone()
	for _, name := range []string{"Forwarded", "X-Forwarded-For"} { // httputil.ReverseProxy strips these headers too
		out.Header.Del(name)
	}
	f.redirect(&httputil.ProxyRequest{In: r, Out: &out}, t)
	request := message{head: []string{r.Method, r.URL.RequestURI(), r.Host}, header: out.Header, body: body}
	b, answered := f.bundles.add(f, route{target.Scheme, t.addr}, request.encode(nil))
	t.started.Store(true) // the bundle may be sent even if this request is cancelled
	var answer *message
	select {
	case answer = <-answered:
		f.bundles.leave(b)
	case <-r.Context().Done():
		f.bundles.leave(b)
		return r.Context().Err()
	}
	if answer == nil && errors.Is(b.err, errUnbundled) {
		t.started.Store(false)
		return b.err
	}
	f.tries.Add(1)
	t.started.Store(b.started.Load())
	if answer == nil {
		return b.err
	}
	return passBack(w, answer)
}

// passBack writes a response from a bundle to the client.
func passBack(w http.ResponseWriter, answer *message) error {
	status, err := strconv.Atoi(answer.head[1])
	if err != nil || status < http.StatusOK || status > 999 {
		return errors.New("the other node aborted its response")
	}
	if status == http.StatusMisdirectedRequest {
		return ErrMisdirected
	}
	h := w.Header()
	for name, values := range answer.header {
		h[name] = append(h[name], values...)
	}
	w.WriteHeader(status)
	_, _ = w.Write(answer.body) // a failure means that the client has disconnected
	return nil
}

// route is the destination of a bundle: a URL scheme and a node's IdentifiedAddr.
type route struct{ scheme, addr string }

// bundle is a group of requests that are forwarded in one HTTP request.
type bundle struct {
	to     route
	cancel context.CancelFunc
	full   chan struct{} // closed when the bundle accepts no more requests
	delivery
	// err is the reason why some requests got no response. It is set before the channels in answers are closed.
	err error

	// bundler.mu guards the following fields. No request is added after the bundle has been sent.
	requests []byte
	answers  []chan *message // one channel per request, for its response; each has capacity 1
	callers  int             // the number of callers that are still waiting
}

// bundler collects a Forwarder's requests into bundles. Only one bundle accepts requests at a time.
type bundler struct {
	mu      sync.Mutex
	open    *bundle // the bundle that accepts requests, or nil
	waiting int     // the number of waiting callers in all bundles
	crowd   Crowd
}

// add puts a request into a bundle and returns the channel for its response. The caller must call leave afterwards.
// The bundle is sent as soon as the expected number of callers are waiting, so a single caller is not delayed.
func (s *bundler) add(f *Forwarder, to route, request []byte) (*bundle, <-chan *message) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waiting++
	s.crowd.Note(s.waiting)
	if s.open != nil && s.open.to != to {
		s.sealLocked(s.open)
	}
	if s.open == nil {
		ctx, cancel := context.WithCancel(context.Background())
		s.open = &bundle{to: to, cancel: cancel, full: make(chan struct{})}
		go f.deliver(ctx, s.open)
	}
	b, answer := s.open, make(chan *message, 1)
	b.requests, b.answers = append(b.requests, request...), append(b.answers, answer)
	b.callers++
	if s.waiting >= s.crowd.Size() || len(b.answers) == maxBundled || len(b.requests) >= maxBundleBytes {
		s.sealLocked(b)
	}
	return b, answer
}

// sealLocked closes a bundle to further requests.
func (s *bundler) sealLocked(b *bundle) {
	if s.open == b {
		s.open = nil
		close(b.full)
	}
}

// leave records that a caller has stopped waiting. The bundle's HTTP request is cancelled when its last caller leaves.
func (s *bundler) leave(b *bundle) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waiting--
	if b.callers--; b.callers == 0 {
		s.sealLocked(b)
		b.cancel()
	}
}

// deliver sends a bundle when it is full or bundleDelay has passed, and distributes the responses. It returns early if
// all callers leave.
func (f *Forwarder) deliver(ctx context.Context, b *bundle) {
	s := &f.bundles
	select {
	case <-b.full:
	case <-time.After(bundleDelay):
	}
	s.mu.Lock()
	s.sealLocked(b)
	s.mu.Unlock()
	b.err = f.exchange(ctx, b)
	for _, answer := range b.answers {
		if answer != nil {
			close(answer)
		}
	}
}

func (f *Forwarder) exchange(ctx context.Context, b *bundle) error {
	node, host := splitAddr(b.to.addr)
	req, err := http.NewRequestWithContext(b.watch(ctx), http.MethodPost, b.to.scheme+"://"+host+BundlePath, bytes.NewReader(b.requests))
	if err != nil {
		return err
	}
	address(req.Header, node, f.cfg.Cluster)
	resp, err := f.transport.RoundTrip(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return errUnbundled // the requests are then sent separately, and each gets its own response
	}
	in := bufio.NewReader(resp.Body)
	for left := len(b.answers); left > 0; left-- {
		answer, err := readMessage(in, answerHead, maxBundledAnswer)
		if err != nil {
			return err
		}
		i, err := strconv.Atoi(answer.head[0])
		if err != nil || i < 0 || i >= len(b.answers) || b.answers[i] == nil {
			return fmt.Errorf("%w: unexpected response for request %.16q", errBadMessage, answer.head[0])
		}
		if left == 1 {
			_, _ = in.Peek(1) // reach EOF so that the connection is reused; cancelling would close it
		}
		b.answers[i] <- answer
		b.answers[i] = nil
	}
	return nil
}
