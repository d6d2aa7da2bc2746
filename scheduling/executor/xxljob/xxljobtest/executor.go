// Package xxljobtest provides stand-ins for XXL-JOB executors. They respond as the Java executor does, but run nothing and
// send no callbacks: a test decides when a handler ends.
package xxljobtest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync"

	"github.com/rota-scheduler/rota/scheduling/executor/xxljob"
)

// Token is the access token that every stand-in requires.
const Token = "stand-in-token"

// Behavior selects how a stand-in differs from a healthy executor of XXL-JOB 2.2 to 3.2.
type Behavior struct {
	// UsesData puts the payload into data, as XXL-JOB 3.3 does. CountsFromZero reads fromLineNum as the Node.js executor does.
	UsesData, CountsFromZero bool
	// Down refuses connections, and Hangs accepts them and never responds. Only a Network can refuse connections.
	Down, Hangs bool
	// LosesResponse starts a handler without responding to the request.
	LosesResponse bool
	// LosesKillResponse stops a handler without responding to the request.
	LosesKillResponse bool
	// IgnoresKill keeps a handler running after a kill.
	IgnoresKill bool
	// NeverIdle always responds to idleBeat that it is busy, as DotXxlJob does once it has run a job.
	NeverIdle bool
	// PageSize, if set, is the most lines of the log in one response, as in pyxxl.
	PageSize int
	// HidesEnd responds with toLineNum 0 to a request beyond the end of the log, as XXL-JOB 3.3 does.
	HidesEnd bool
	// HeapLines, if set, is the number of lines in one response above which the executor runs out of memory.
	HeapLines int
	// RefusesLog refuses every request for the log.
	RefusesLog bool
}

// Request is the body of any request to an executor.
type Request struct {
	xxljob.Trigger
	Block    string `json:"executorBlockStrategy"`
	GlueType string `json:"glueType"`
	Timeout  int    `json:"executorTimeout"`
	FromLine int    `json:"fromLineNum"`
}

// FakeExecutor is a stand-in whose only handler is named "h". Its zero value is ready to use, and safe for concurrent use.
type FakeExecutor struct {
	mu        sync.Mutex
	behavior  Behavior
	runs      []Request
	running   map[int32]bool
	kills     int
	log       []string
	exhausted int
}

// Exhausted returns how many requests have exceeded HeapLines.
func (e *FakeExecutor) Exhausted() int {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.exhausted
}

// Behave changes the behavior from now on.
func (e *FakeExecutor) Behave(b Behavior) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.behavior = b
}

// Runs returns the requests that have started a handler, and the number of kills.
func (e *FakeExecutor) Runs() (runs []Request, kills int) {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.runs, e.kills
}

// SetBusy sets whether a handler is running for a jobId.
func (e *FakeExecutor) SetBusy(jobID int32, busy bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.setBusy(jobID, busy)
}

func (e *FakeExecutor) setBusy(jobID int32, busy bool) {
	if e.running == nil {
		e.running = map[int32]bool{}
	}
	e.running[jobID] = busy
}

// Print adds lines to the log, which is the same for every logId.
func (e *FakeExecutor) Print(lines ...string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.log = append(e.log, lines...)
}

func (e *FakeExecutor) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var req Request
	if err := json.NewDecoder(r.Body).Decode(&req); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	response := e.respond(path.Base(r.URL.Path), r.Header.Get(xxljob.TokenHeader), &req)
	if response == nil {
		<-r.Context().Done()
		return
	}
	_ = json.NewEncoder(w).Encode(response) // the client may be gone
}

// respond returns nil if the executor does not respond.
func (e *FakeExecutor) respond(route, token string, req *Request) map[string]any {
	e.mu.Lock()
	defer e.mu.Unlock()
	fail := func(message string) map[string]any { return map[string]any{"code": xxljob.CodeFailure, "msg": message} }
	ok := map[string]any{"code": xxljob.CodeSuccess, "msg": nil, "content": nil}
	switch {
	case e.behavior.Hangs:
		return nil
	case token != Token:
		return fail("wrong token " + token)
	case (route == "idleBeat" || route == "run") && e.running[req.JobID], route == "idleBeat" && e.behavior.NeverIdle:
		return fail("busy")
	case route == "run" && req.Handler != "h":
		return fail("no handler " + req.Handler)
	case route == "run":
		e.setBusy(req.JobID, true)
		if e.runs = append(e.runs, *req); e.behavior.LosesResponse {
			return nil
		}
	case route == "kill":
		e.kills++
		if e.setBusy(req.JobID, e.running[req.JobID] && e.behavior.IgnoresKill); e.behavior.LosesKillResponse {
			return nil
		}
	case route == "log" && e.behavior.RefusesLog:
		return fail("no log")
	case route == "log" && e.behavior.HeapLines > 0 && len(e.log)-req.FromLine >= e.behavior.HeapLines:
		e.exhausted++
		return fail("java.lang.OutOfMemoryError: Java heap space")
	case route == "log" && e.behavior.UsesData:
		ok["data"] = e.page(req.FromLine)
	case route == "log":
		ok["content"] = e.page(req.FromLine)
	}
	return ok
}

func (e *FakeExecutor) page(from int) map[string]any {
	skip := from
	if !e.behavior.CountsFromZero {
		skip--
	}
	var text strings.Builder
	skip = min(max(skip, 0), len(e.log))
	end := min(skip+cmp.Or(e.behavior.PageSize, len(e.log)), len(e.log))
	for _, line := range e.log[skip:end] {
		text.WriteString(line + "\n")
	}
	if e.behavior.HidesEnd && skip == end {
		end = 0
	}
	return map[string]any{"fromLineNum": from, "toLineNum": end, "logContent": text.String(), "isEnd": false}
}

// Network maps base URLs without a path to executors. It is an http.RoundTripper that uses no sockets, so it works in
// virtual time.
type Network map[string]*FakeExecutor

// RoundTrip implements http.RoundTripper.
func (n Network) RoundTrip(r *http.Request) (*http.Response, error) {
	e := n["http://"+r.URL.Host]
	if e == nil || e.isDown() {
		return nil, fmt.Errorf("%w: connection refused", xxljob.ErrNotSent)
	}
	w := httptest.NewRecorder()
	if e.ServeHTTP(w, r); r.Context().Err() != nil {
		return nil, r.Context().Err()
	}
	return w.Result(), nil
}

func (e *FakeExecutor) isDown() bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.behavior.Down
}
