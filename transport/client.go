package transport

import (
	"cmp"
	"context"
	"net"
	"net/http"
	"net/http/httptrace"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	dialTimeout         = 2 * time.Second
	clientIdleTimeout   = 60 * time.Second
	defaultConnsPerHost = 64
	maxIdleConns        = 128
)

// DialFunc connects to an address like net.Dialer.DialContext. A nil DialFunc uses TCP; simulations supply their own
// network. The error for a refused connection must wrap ECONNREFUSED.
type DialFunc func(ctx context.Context, network, addr string) (net.Conn, error)

// or returns f, or a TCP dialer with the given timeout if f is nil.
func (f DialFunc) or(timeout time.Duration) DialFunc {
	if f != nil {
		return f
	}
	return (&net.Dialer{Timeout: timeout, KeepAlive: 15 * time.Second}).DialContext
}

// newHTTPTransport returns an HTTP transport with connection limits. Responses may be streams, so only the request's
// context limits their duration.
func newHTTPTransport(link *Link, dial DialFunc, connsPerHost int) *http.Transport {
	connsPerHost = cmp.Or(connsPerHost, defaultConnsPerHost)
	return &http.Transport{
		DialContext:            dial.or(dialTimeout),
		DialTLSContext:         link.dialTLS(dial.or(dialTimeout)),
		MaxIdleConns:           maxIdleConns,
		MaxIdleConnsPerHost:    connsPerHost,
		MaxConnsPerHost:        connsPerHost,
		IdleConnTimeout:        clientIdleTimeout,
		MaxResponseHeaderBytes: maxHeaderBytes,
		DisableCompression:     true,
	}
}

// delivery records whether a request has obtained a connection. Until then, the request has certainly not been
// delivered. Afterwards, it may have been.
type delivery struct{ started atomic.Bool }

func (d *delivery) watch(ctx context.Context) context.Context {
	return httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		GotConn: func(httptrace.GotConnInfo) { d.started.Store(true) },
	})
}

// fate returns ErrUnreachable if a failed request was certainly not delivered, and otherwise model.ErrUnknownFate.
func (d *delivery) fate() error {
	if d.started.Load() {
		return model.ErrUnknownFate
	}
	return ErrUnreachable
}
