// Package browserlogin obtains a session for the command line by sending the user's browser through the cluster's OIDC
// sign-in.
//
// The browser returns a code, either to a listener on loopback or through the clipboard. The code can be exchanged
// only together with a secret that never leaves this process before the exchange, as in PKCE.
package browserlogin

import (
	"bufio"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// timeout is how long the user has to sign in.
	timeout = 10 * time.Minute
	maxCode = 16 << 10
)

// errFailed means that the cluster has confirmed that this sign-in has failed.
var errFailed = errors.New("the sign-in failed")

// outcome is the end of a sign-in.
type outcome struct {
	session api.NewSession
	err     error
}

// Login is one sign-in.
type Login struct {
	client   *api.Client
	start    *url.URL
	verifier string
}

// Start asks the cluster where the browser must go.
func Start(ctx context.Context, client *api.Client) (*Login, error) {
	start, err := client.StartLogin(ctx)
	if err != nil {
		return nil, err
	}
	u, err := url.Parse(start.URL)
	if err != nil || u.Scheme != "https" { // the address is passed to a program that opens any kind of URL
		return nil, fmt.Errorf("the agent names %.200q for signing in, which is not an https URL: check redirect_url in its configuration", start.URL)
	}
	return &Login{client: client, start: u, verifier: rand.Text() + rand.Text()}, nil
}

// address returns the URL for the browser. Port 0 makes the last page show the code.
func (l *Login) address(port int) string {
	challenge := sha256.Sum256([]byte(l.verifier))
	u := *l.start
	u.RawQuery = url.Values{"challenge": {base64.RawURLEncoding.EncodeToString(challenge[:])}, "port": {strconv.Itoa(port)}}.Encode()
	return u.String()
}

func (l *Login) finish(ctx context.Context, code string) (api.NewSession, error) {
	session, err := l.client.FinishLogin(ctx, api.LoginCode{Code: code, Verifier: l.verifier})
	if api.ErrorCode(err) == api.CodeForbidden {
		return session, fmt.Errorf("%w: %s", errFailed, err.Error()) // not wrapped, because no credential was refused
	}
	return session, err
}

// ByPaste calls show with the URL for the browser, and reads the code as one line from in.
func (l *Login) ByPaste(ctx context.Context, show func(address string), in io.Reader) (api.NewSession, error) {
	show(l.address(0))
	line, err := bufio.NewReader(io.LimitReader(in, maxCode)).ReadString('\n')
	if line = strings.TrimSpace(line); line == "" {
		return api.NewSession{}, errors.Join(errors.New("no code was entered: run \"rota login\" again"), ignoreEOF(err))
	}
	return l.finish(ctx, line)
}

func ignoreEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

// ByLoopback calls show with the URL for the browser, and waits for the browser to deliver the code. A request with a
// wrong code does not end the wait, because any local program or web page can send one. The code of a failed
// sign-in does.
func (l *Login) ByLoopback(ctx context.Context, show func(address string)) (api.NewSession, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, timeout, fmt.Errorf("the browser did not finish signing in within %s: run \"rota login\" again, "+
		"with --no-browser if the browser runs on another machine", timeout))
	defer cancel()
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return api.NewSession{}, fmt.Errorf("listening for the browser: %w; use --no-browser", err)
	}
	outcomes := make(chan outcome, 1)
	server := &http.Server{Handler: l.receiver(ctx, outcomes), ReadHeaderTimeout: 5 * time.Second, MaxHeaderBytes: maxCode}
	var serving sync.WaitGroup
	serving.Go(func() { _ = server.Serve(listener) }) // it returns when the server is closed
	defer serving.Wait()
	defer server.Close()
	show(l.address(listener.Addr().(*net.TCPAddr).Port))
	select {
	case o := <-outcomes:
		return o.session, o.err
	case <-ctx.Done():
		return api.NewSession{}, context.Cause(ctx)
	}
}

// receiver exchanges the codes that arrive, and sends the first outcome after the browser has its whole response.
func (l *Login) receiver(ctx context.Context, outcomes chan<- outcome) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		code := r.URL.Query().Get("code")
		if code == "" {
			http.NotFound(w, r)
			return
		}
		session, err := l.finish(ctx, code)
		done := "The rota command is signed in. You can close this tab.\n"
		if errors.Is(err, errFailed) {
			done = "The rota command has stopped, because " + err.Error() + ".\n"
		} else if err != nil {
			http.Error(w, "Sign-in failed: "+err.Error(), http.StatusForbidden)
			return
		}
		w.Header().Set("X-Content-Type-Options", "nosniff")
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		w.Header().Set("Content-Length", strconv.Itoa(len(done)))
		_, _ = io.WriteString(w, done) // the outcome is valid even if the browser is gone
		_ = http.NewResponseController(w).Flush()
		select {
		case outcomes <- outcome{session, err}:
		default:
		}
	})
}
