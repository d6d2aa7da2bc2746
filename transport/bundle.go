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

// BundlePath takes several forwarded requests in one: see [BundleServer].
const BundlePath = "/v1/internal/bundle"

const (
	// Bounds of a bundle, and of the body of a request that may be in one.
	maxBundled     = 128
	maxBundleBytes = 1 << 20
	maxBundledBody = 64 << 10
	// bundleDelay is how long a bundle waits for more requests while they crowd.
	bundleDelay = 2 * time.Millisecond
)

// errUnbundled means that the node has refused a bundle, and has done nothing of what was in it.
var errUnbundled = errors.New("the bundle was refused")

// Bundled returns a handler that forwards as f does, but sends small requests together that come at about the same
// time: an exchange by HTTP costs both nodes more than most changes do. Each answer comes back when it is ready, and in
// one piece. So this is for POST and PUT with short answers.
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

// attemptBundled passes a request on in a bundle. The error is what went wrong before the answer began.
func (f *Forwarder) attemptBundled(w http.ResponseWriter, r *http.Request, t *try, body []byte) error {
	out, target := *r, *r.URL
	out.URL, out.Header = &target, r.Header.Clone()
	for _, name := range []string{"Forwarded", "X-Forwarded-For"} { // as the proxy does
		out.Header.Del(name)
	}
	f.redirect(&httputil.ProxyRequest{In: r, Out: &out}, t)
	request := message{head: []string{r.Method, r.URL.RequestURI(), r.Host}, header: out.Header, body: body}
	b, answered := f.bundles.add(f, route{target.Scheme, t.addr}, request.encode(nil))
	t.started.Store(true) // even if this request is cancelled, it may go out with the others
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

// passBack writes an answer from a bundle.
func passBack(w http.ResponseWriter, answer *message) error {
	status, err := strconv.Atoi(answer.head[1])
	if err != nil || status < http.StatusOK || status > 999 {
		return errors.New("the answer was broken off")
	}
	if status == http.StatusMisdirectedRequest {
		return ErrMisdirected
	}
	h := w.Header()
	for name, values := range answer.header {
		h[name] = append(h[name], values...)
	}
	w.WriteHeader(status)
	_, _ = w.Write(answer.body) // the client is gone if this fails
	return nil
}

// route is the way to a node: the scheme of URLs, and its IdentifiedAddr.
type route struct{ scheme, addr string }

// bundle is requests that travel together.
type bundle struct {
	to     route
	cancel context.CancelFunc
	full   chan struct{} // closed when it need not wait for more
	delivery
	// err is why answers are missing. It is set before their channels are closed.
	err error

	// The bundler's lock guards these; the first two do not change once the bundle is on its way.
	requests []byte
	answers  []chan *message // of one each
	callers  int             // that still wait
}

// bundler fills a Forwarder's bundles, one at a time.
type bundler struct {
	mu      sync.Mutex
	open    *bundle // takes requests; nil: none does
	waiting int     // callers, of all bundles
	crowd   Crowd
}

// add puts a request into a bundle, and returns the channel of its answer; leave must follow. A bundle
// leaves when all the callers of late are waiting, so a lone one loses no time.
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

// sealLocked lets a bundle take no more requests.
func (s *bundler) sealLocked(b *bundle) {
	if s.open == b {
		s.open = nil
		close(b.full)
	}
}

// leave notes that a caller waits no more. The last one ends the exchange.
func (s *bundler) leave(b *bundle) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waiting--
	if b.callers--; b.callers == 0 {
		s.sealLocked(b)
		b.cancel()
	}
}

// deliver sends a bundle once it is full or has waited, and hands out the answers. It ends with the last caller.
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
		return errUnbundled // each request then gets the refusal that is meant for it, if any
	}
	in := bufio.NewReader(resp.Body)
	for left := len(b.answers); left > 0; left-- {
		answer, err := readMessage(in, answerHead, maxBundledAnswer)
		if err != nil {
			return err
		}
		i, err := strconv.Atoi(answer.head[0])
		if err != nil || i < 0 || i >= len(b.answers) || b.answers[i] == nil {
			return fmt.Errorf("%w: an answer to request %.16q", errBadMessage, answer.head[0])
		}
		if left == 1 {
			_, _ = in.Peek(1) // the end of the body frees the connection; the last caller would close it
		}
		b.answers[i] <- answer
		b.answers[i] = nil
	}
	return nil
}
