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
	// maxBundledAnswer is far above the answer for a run of the most tasks.
	maxBundledAnswer = 64 << 20
	// maxServedBundled bounds the requests of all bundles that are being served. Others are bounded by their connections.
	maxServedBundled = 1024
)

// errBundlesBusy refuses a bundle. The node that has sent it then sends its requests one by one.
var errBundlesBusy = errors.New("too many bundled requests are being served")

// BundleServer serves bundles. The zero value is ready, and may be used concurrently.
type BundleServer struct{ serving atomic.Int64 }

// Serve answers a request for BundlePath. It gives each request of the bundle to next as if that had come by
// itself over the same connection, so next checks each one's credential. They are served side by side, and a slow one
// holds up no other. If there is an error, nothing was served and nothing written.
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
		runtime.Gosched() // one entry of the log answers many: a write costs more than to let them finish
		for len(answers) > 0 {
			ready = append(ready, <-answers)
		}
		_, _ = w.Write(bytes.Join(ready, nil)) // the caller is gone if this fails, and the requests' context ends
		if left -= len(ready); left > 0 {
			_ = http.NewResponseController(w).Flush() // as above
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
			return nil, fmt.Errorf("%w: %.16q %.100q cannot be in one", errBadMessage, r.Method, r.RequestURI)
		}
		requests = append(requests, &r)
	}
}

// serveBundled returns the encoded answer to a request. A panic breaks that one off, as under net/http.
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

// growStack gives a new goroutine the stack that a handler needs, in one step and while there is next to nothing on it.
// Otherwise it is doubled several times deep in the calls, and each time every frame is moved. Argument and result
// keep the compiler from dropping the array.
//
//go:noinline
func growStack(i int) byte {
	var room [12 << 10]byte
	room[i%len(room)] = 1
	return room[0]
}

// bundledWriter keeps an answer.
type bundledWriter struct {
	status   int
	header   http.Header
	body     []byte
	overflow bool
}

func (w *bundledWriter) Header() http.Header { return w.header }

// SetWriteDeadline serves http.ResponseController: no write here waits.
func (*bundledWriter) SetWriteDeadline(time.Time) error { return nil }

func (w *bundledWriter) WriteHeader(status int) {
	if w.status == 0 && status >= http.StatusOK {
		w.status = status
	}
}

func (w *bundledWriter) Write(b []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	if w.overflow = w.overflow || len(w.body)+len(b) > maxBundledAnswer-maxHeaderBytes; w.overflow {
		return 0, errors.New("the answer is too large for a bundle")
	}
	w.body = append(w.body, b...)
	return len(b), nil
}
