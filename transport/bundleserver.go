package transport

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"runtime"
	"strconv"
	"sync/atomic"
	"time"
)

const (
	maxBundledRequest = maxBundledBody + 2*maxHeaderBytes
	// maxBundledAnswer limits the size of one response in a bundle. Even a run with the maximum number of tasks is far smaller.
	maxBundledAnswer = 64 << 20
	// maxServedBundled limits the number of bundled requests in progress, which the connection limit does not bound.
	maxServedBundled = 1024
)

// errBundlesBusy rejects a bundle. The sender then forwards the requests separately.
var errBundlesBusy = errors.New("too many bundled requests are being served")

// BundleServer serves bundles. The zero value is ready, and may be used concurrently.
type BundleServer struct{ serving atomic.Int64 }

// Serve handles a request for BundlePath. It passes each request in the bundle to next as if it had arrived separately
// on the same connection, so next checks every credential. The requests are served concurrently, so a slow request
// does not delay the others. If Serve returns an error, it has served no request and written no response.
func (s *BundleServer) Serve(w http.ResponseWriter, r *http.Request, next http.Handler) error {
	requests, err := unbundle(r)
	if err != nil {
		return err
	}
	defer s.serving.Add(-int64(len(requests)))
	if s.serving.Add(int64(len(requests))) > maxServedBundled {
		return errBundlesBusy
	}
	answers := make(chan []byte, len(requests))
	for i, req := range requests {
		go func() { answers <- serveBundled(next, req, i) }()
	}
	w.Header().Set("Content-Type", "application/octet-stream")
	for left := len(requests); left > 0; {
		ready := [][]byte{<-answers}
		runtime.Gosched() // one log entry completes many requests; yield so that their responses share a write
		for len(answers) > 0 {
			ready = append(ready, <-answers)
		}
		_, _ = w.Write(bytes.Join(ready, nil)) // if the caller has disconnected, the requests' context is cancelled
		if left -= len(ready); left > 0 {
			_ = http.NewResponseController(w).Flush() // a flush fails only if the caller has disconnected
		}
	}
	return nil
}

// unbundle reads all requests of a bundle.
func unbundle(outer *http.Request) (requests []*http.Request, err error) {
	in := bufio.NewReader(outer.Body)
	for {
		m, err := readMessage(in, requestHead, maxBundledRequest)
		if errors.Is(err, io.EOF) {
			return requests, nil
		}
		if err != nil {
			return nil, err
		}
		if len(requests) == maxBundled {
			return nil, fmt.Errorf("%w: more than %d requests", errBadMessage, maxBundled)
		}
		r := *outer
		r.Method, r.RequestURI, r.Host, r.Header = m.head[0], m.head[1], m.head[2], m.header
		r.Body, r.ContentLength, r.TransferEncoding = io.NopCloser(bytes.NewReader(m.body)), int64(len(m.body)), nil
		r.URL, err = url.ParseRequestURI(r.RequestURI)
		if err != nil || r.URL.Path == BundlePath || r.Method != http.MethodPost && r.Method != http.MethodPut {
			return nil, fmt.Errorf("%w: the request %.16q %.100q is not allowed in a bundle", errBadMessage, r.Method, r.RequestURI)
		}
		requests = append(requests, &r)
	}
}

// serveBundled serves one request and returns the encoded response. As in net/http, a panic aborts only that response.
func serveBundled(next http.Handler, r *http.Request, number int) (encoded []byte) {
	growStack(number)
	w := &bundledWriter{header: http.Header{}}
	defer func() {
		if recover() != nil || w.overflow {
			w = &bundledWriter{}
		}
		answer := message{head: []string{strconv.Itoa(number), strconv.Itoa(w.status)}, header: w.header, body: w.body}
		encoded = answer.encode(make([]byte, 0, len(w.body)+512))
	}()
	next.ServeHTTP(w, r)
	w.WriteHeader(http.StatusOK)
	return nil
}

// growStack grows the stack of a new goroutine to the size that a handler needs, while the stack is nearly empty.
// Otherwise the runtime would double it several times in deep calls, and copy every frame each time. The argument and
// the result prevent the compiler from eliminating the array.
//
//go:noinline
func growStack(i int) byte {
	var room [12 << 10]byte
	room[i%len(room)] = 1
	return room[0]
}

// bundledWriter is an http.ResponseWriter that buffers the response in memory.
type bundledWriter struct {
	status   int
	header   http.Header
	body     []byte
	overflow bool
}

func (w *bundledWriter) Header() http.Header { return w.header }

// SetWriteDeadline supports http.ResponseController. It does nothing, because writes never block.
func (*bundledWriter) SetWriteDeadline(time.Time) error { return nil }

func (w *bundledWriter) WriteHeader(status int) {
	if w.status == 0 && status >= http.StatusOK {
		w.status = status
	}
}

func (w *bundledWriter) Write(b []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	if w.overflow = w.overflow || len(w.body)+len(b) > maxBundledAnswer-maxHeaderBytes; w.overflow {
		return 0, errors.New("the response is too large for a bundle")
	}
	w.body = append(w.body, b...)
	return len(b), nil
}
