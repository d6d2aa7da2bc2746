package xxladmin

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"path"
	"strings"
	"time"

	"golang.org/x/net/netutil"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/xxljob"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/tick"
)

// Limits of the listener.
const (
	maxConnections   = 4096
	maxRegistration  = 16 << 10
	maxCallbackBytes = 8 << 20
	maxCallbacks     = 10_000

	readTimeout = 15 * time.Second
	idleTimeout = 10 * time.Second
	// registerTimeout and callbackTimeout are how long a request waits for a leader. Some executors never repeat a
	// callback.
	registerTimeout = 10 * time.Second
	callbackTimeout = 5 * time.Minute
	// afterHangUp is how long a request is still tried after its sender has given up. Java executors wait only 3 s, and
	// would repeat a callback 30 s later.
	afterHangUp = 10 * time.Second
	// tryTimeout bounds one request to the leader, and retryPause separates two.
	tryTimeout = 5 * time.Second
	retryPause = 100 * time.Millisecond
	// stopTimeout is how long a stopping agent waits for the requests under way.
	stopTimeout = time.Second
)

// ListenerConfig holds the dependencies of a listener. All fields are required.
type ListenerConfig struct {
	Store *fsm.Store
	// Token returns the access token of an app.
	Token func(v *fsm.View, app *model.ExecutorApp) (string, error)
	// ToLeader passes a request to the leader's Registry.Take.
	ToLeader func(ctx context.Context, req *Request) (Response, error)
	// Ready reports whether the store has caught up with the log since the agent started.
	Ready  func() bool
	Logger *slog.Logger
}

// Listener serves executors. It is an http.Handler.
type Listener struct {
	cfg     ListenerConfig
	refused transport.Repeats
	// life ends the requests that have outlived their connection. Serve sets it.
	life context.Context //nolint:containedctx // it belongs to the listener, not to a request
}

// NewListener returns a listener that is not serving yet.
func NewListener(cfg ListenerConfig) *Listener {
	return &Listener{cfg: cfg, life: context.Background()}
}

// Serve accepts connections until ctx ends, and then closes the socket and returns nil.
func (l *Listener) Serve(ctx context.Context, socket net.Listener) error {
	l.life = ctx
	server := &http.Server{
		Handler: l, ReadHeaderTimeout: readTimeout, IdleTimeout: idleTimeout, MaxHeaderBytes: maxRegistration,
		ErrorLog: slog.NewLogLogger(l.cfg.Logger.Handler(), slog.LevelDebug),
	}
	failed := make(chan error, 1)
	go func() { failed <- server.Serve(netutil.LimitListener(socket, maxConnections)) }()
	select {
	case err := <-failed:
		return err
	case <-ctx.Done():
	}
	stopping, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
	defer cancel()
	if server.Shutdown(stopping) != nil {
		_ = server.Close() // the connections are gone either way
	}
	if err := <-failed; !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// ServeHTTP responds as XXL-JOB's admin does: with HTTP status 200, and the outcome in the body.
func (l *Listener) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// The deadline also bounds the body of a refused request, which the server reads before it reuses the connection.
	_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(readTimeout))
	message, err := l.handle(w, r)
	code := xxljob.CodeSuccess
	if err != nil {
		code, message = xxljob.CodeFailure, "rota: "+err.Error()
		l.logRefusal(r, err)
	}
	w.Header().Set("Content-Type", "application/json;charset=UTF-8")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	_ = json.NewEncoder(w).Encode(struct { // the sender may be gone
		Code    int    `json:"code"`
		Message string `json:"msg,omitempty"`
	}{code, message})
}

// logRefusal logs a refused request once in a while for each sender and reason.
func (l *Listener) logRefusal(r *http.Request, err error) {
	source, reason := sourceOf(r).String(), err.Error()
	if denial, ok := errors.AsType[*deniedError](err); ok {
		reason = denial.reason
	}
	if held, fresh := l.refused.Pass(source+reason, time.Now()); fresh {
		l.cfg.Logger.Warn("refused a request of an XXL-JOB executor", "remote", source, "route", model.Clip(path.Base(r.URL.Path), 32), "reason", reason, "not_logged", held)
	}
}

func sourceOf(r *http.Request) netip.Addr {
	source, _ := netip.ParseAddrPort(r.RemoteAddr) // no app allows the zero address
	return source.Addr().Unmap()
}

// handle serves one request. Any path before /api is accepted, because admin addresses usually end in /xxl-job-admin.
func (l *Listener) handle(w http.ResponseWriter, r *http.Request) (message string, err error) {
	dir, route := path.Split(path.Clean(r.URL.Path))
	switch {
	case r.Header.Get("Xxl-Job-Appname") != "":
		return "", errors.New("this executor uses the protocol of XXL-JOB 3.5 or later, but rota supports 2.2 to 3.4: use an older executor library")
	case r.Header.Get("Xxl-Rpc-Access-Token") != "":
		return "", errors.New("this executor uses the protocol of XXL-JOB 2.1, but rota supports 2.2 to 3.4: upgrade the executor library")
	case r.Method != http.MethodPost || !strings.HasSuffix(dir, "/api/") || route != "registry" && route != "registryRemove" && route != "callback":
		return "", errors.New("this port serves only POST /api/registry, /api/registryRemove and /api/callback for XXL-JOB executors")
	}
	apps, err := l.authenticate(r)
	if err != nil {
		return "", err
	}
	if route == "callback" {
		var callbacks []xxljob.Callback
		if err := decode(w, r, maxCallbackBytes, &callbacks); err != nil {
			return "", err
		}
		return l.callBack(r.Context(), apps, callbacks)
	}
	var reg registration
	if err := decode(w, r, maxRegistration, &reg); err != nil {
		return "", err
	}
	return "", l.register(r.Context(), apps, &reg, route == "registryRemove")
}

// deniedError refuses a request without revealing to its sender which apps exist. reason is for the agent's log.
type deniedError struct {
	source netip.Addr
	reason string
}

func (e *deniedError) Error() string {
	return fmt.Sprintf("the access token is wrong, or no executor app with this token allows the address %s; the log of this rota server has the reason", e.source)
}

// authenticate returns the apps that allow the sender's address and have the request's token.
func (l *Listener) authenticate(r *http.Request) (apps []*model.ExecutorApp, err error) {
	for began := time.Now(); !l.cfg.Ready(); { // an old state could lack the app, or have a token that was replaced
		if time.Since(began) >= registerTimeout || !tick.Sleep(r.Context(), retryPause) {
			return nil, errors.New("this server is starting, and has not reached the leader yet; try again")
		}
	}
	v, source := l.cfg.Store.Read(), sourceOf(r)
	given := sha256.Sum256([]byte(strings.TrimSpace(r.Header.Get(xxljob.TokenHeader))))
	var elsewhere *model.ExecutorApp
	var unusable error
	for app := range v.ExecutorApps() {
		token, err := l.cfg.Token(v, app)
		switch want := sha256.Sum256([]byte(token)); {
		case err != nil && app.Allows(source):
			unusable = err
		case err != nil || subtle.ConstantTimeCompare(given[:], want[:]) != 1:
		case app.Allows(source):
			apps = append(apps, app)
		default:
			elsewhere = app
		}
	}
	switch {
	case len(apps) > 0:
		return apps, nil
	case elsewhere != nil:
		return nil, &deniedError{source, fmt.Sprintf("the access token is that of executor app %s, but its networks do not contain this address", elsewhere.Key())}
	case unusable != nil:
		return nil, &deniedError{source, "the access token is not that of any executor app; " + unusable.Error()}
	}
	return nil, &deniedError{source, "the access token is not that of any executor app"}
}

func decode(w http.ResponseWriter, r *http.Request, limit int64, into any) error {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	if _, tooLarge := errors.AsType[*http.MaxBytesError](err); tooLarge {
		return fmt.Errorf("the request is larger than %d bytes, and nothing of it was recorded", limit)
	} else if err != nil {
		return fmt.Errorf("reading the request: %w", err)
	}
	_ = http.NewResponseController(w).SetReadDeadline(time.Time{}) // the request may now wait for a leader
	if err := json.Unmarshal(body, into); err != nil {
		return fmt.Errorf("the request is not in the form of XXL-JOB 2.2 to 3.4: %.200s", err.Error())
	}
	return nil
}

// submit passes a request to the leader, and repeats it until a leader has responded or the time is over.
func (l *Listener) submit(request context.Context, req *Request, timeout time.Duration) (Response, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(request), timeout)
	defer cancel()
	defer context.AfterFunc(l.life, cancel)()
	defer context.AfterFunc(request, func() {
		tick.Sleep(ctx, afterHangUp)
		cancel()
	})()
	for {
		try, end := context.WithTimeout(ctx, tryTimeout)
		resp, err := l.cfg.ToLeader(try, req)
		end()
		if err == nil {
			return resp, nil
		}
		if !tick.Sleep(ctx, retryPause) {
			l.cfg.Logger.Debug("a request of an XXL-JOB executor did not reach a leader", "error", err)
			return Response{}, errors.New("the cluster has no leader, or this server is stopping; try again")
		}
	}
}
