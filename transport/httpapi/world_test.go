package httpapi

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/goleak"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// start is the cluster time at which tests begin.
var start = model.At(time.Date(2026, 3, 1, 2, 0, 0, 0, time.UTC))

// world is a node: a real store, driven by real commands, and fakes around it.
type world struct {
	t      testing.TB
	store  *fsm.Store
	api    *API
	mu     sync.Mutex // of index
	index  uint64
	leader atomic.Bool
	// proposeErr, if set, is what every proposal fails with.
	proposeErr atomic.Pointer[error]
	proposed   atomic.Int64
	waited     atomic.Uint64
	caughtUp   atomic.Bool
	replaying  atomic.Bool
	leaderless atomic.Bool
	outside    atomic.Value // string
	voters     atomic.Int32
	logs       fakeLogs
	log        fakeLog
	// loads, if set, replaces the measurements that the leader has received.
	loads map[string]api.NodeLoad
	// beforePropose, if set, is called before each proposal of the API.
	beforePropose func()
	// lenient: requests may be accepted that the OpenAPI document does not allow.
	lenient bool
}

func newWorld(t testing.TB) *world {
	w := &world{t: t}
	w.store = fsm.NewStore(func(err error) { t.Errorf("the store stopped: %v", err) })
	w.leader.Store(true)
	w.caughtUp.Store(true)
	w.api = New(Config{
		Store: w.store, Cluster: fakeCluster{w}, Proposer: w, Logs: &w.logs, Log: &w.log,
		Forward: nowhere{}, ForwardNode: nowhere{},
		Clock:  func() model.Time { return start },
		NodeID: "id-1", NodeName: "n1", Version: api.Version{Version: "1.2.3", Go: "go1"},
		Logger: slog.New(slog.DiscardHandler), Monitor: &health.Monitor{},
	})
	w.api.rewire()
	w.api.limits.Pace = time.Millisecond
	w.api.limits.EventPause = time.Millisecond
	return w
}

// nowhere fails every test that forwards without meaning to.
type nowhere struct{}

// apply commits a command and returns what it answered.
func (w *world) apply(op model.Opcode, command any) (any, uint64, error) {
	return w.applyBy(nil, op, command)
}

func (w *world) applyBy(actor *model.Actor, op model.Opcode, command any) (any, uint64, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.index++
	entry := &raft.Log{Index: w.index, Type: raft.LogCommand, Data: fsm.EncodeBy(actor, op, command)}
	result := w.store.Apply(entry).(fsm.Result)
	return result.Value, w.index, result.Err
}

func (w *world) Propose(ctx context.Context, op model.Opcode, command any) (any, uint64, error) {
	w.proposed.Add(1)
	if err := w.proposeErr.Load(); err != nil {
		return nil, 0, *err
	}
	if w.beforePropose != nil {
		w.beforePropose()
	}
	return w.applyBy(ActorOf(ctx), op, command)
}

func (w *world) Try(op model.Opcode, command any) (any, uint64, error) {
	result, index := w.store.Try(fsm.Encode(op, command))
	return result.Value, index, result.Err
}

// must applies a command that is not refused.
func (w *world) must(op model.Opcode, command any) {
	w.t.Helper()
	value, _, err := w.apply(op, command)
	if err != nil {
		w.t.Fatalf("opcode %d: %v", op, err)
	}
	if errs, ok := value.([]error); ok {
		if err := errors.Join(errs...); err != nil {
			w.t.Fatalf("opcode %d: %v", op, err)
		}
	}
}

func key(name string) model.JobKey { return model.JobKey{Namespace: "default", Name: name} }

func spec(name string, tasks ...string) model.JobSpec {
	s := model.JobSpec{Namespace: "default", Name: name}
	for _, t := range append(tasks, "main")[:max(1, len(tasks))] {
		s.Tasks = append(s.Tasks, model.Task{Name: t, Driver: model.DriverNoop})
	}
	return s
}

// jobFile returns a job file that declares the named jobs in three lines each.
func jobFile(names ...string) (text string) {
	for _, name := range names {
		text += fmt.Sprintf("job %q {\n  task \"main\" { driver = \"noop\" }\n}\n", name)
	}
	return text
}

// putJob applies a job; every gives it a schedule.
func (w *world) putJob(s model.JobSpec, every time.Duration) {
	w.t.Helper()
	p := model.PutJob{Spec: s}
	if every > 0 {
		p.Spec.Schedules = []model.Schedule{{Every: model.Duration(every)}}
		p.Next = []model.Time{start.Add(model.Duration(every))}
	}
	w.must(model.OpPutJobs, &model.PutJobs{At: start, Jobs: []model.PutJob{p}})
}

func (w *world) node(n int) {
	w.t.Helper()
	w.must(model.OpRegisterNode, &fsm.RegisterNode{At: start, Node: model.Node{
		ID: fmt.Sprintf("id-%d", n), Name: fmt.Sprintf("n%d", n), Incarnation: 1,
		HTTPAddr: fmt.Sprintf("127.0.0.1:%d", 7700+n), Capacity: 100,
	}})
}

// fire decides the next instant of a job, armed on the node or, for 0, skipped.
func (w *world) fire(job string, node int) string {
	w.t.Helper()
	var cursor *model.Cursor
	for c := range w.store.Read().Cursors(key(job)) {
		cursor = c
	}
	row := w.store.Read().Job(key(job))
	d := fsm.FireDecision{
		Job: key(job), Version: row.Version, Instant: cursor.Next, Next: cursor.Next.Add(model.Duration(time.Minute)),
	}
	if node == 0 {
		d.Skip = model.ReasonMissed
	} else {
		d.Arm = &fsm.Placement{Node: fmt.Sprintf("id-%d", node), Incarnation: 1}
	}
	w.must(model.OpDecideFires, &fsm.DecideFires{At: start, Decisions: []fsm.FireDecision{d}})
	return w.store.Read().Fire(key(job), d.Instant).RunID
}

// arm places the pending shards of a run on a node.
func (w *world) arm(run string, node int) {
	w.t.Helper()
	cmd := &fsm.ArmShards{At: start}
	for s := range w.store.Read().Shards(run) {
		cmd.Placements = append(cmd.Placements, fsm.Placement{
			AttemptRef: s.Ref(), Node: fmt.Sprintf("id-%d", node), Incarnation: 1,
		})
	}
	w.must(model.OpArmShards, cmd)
}

// report has the node that holds a run's shards say something of all of them.
func (w *world) report(run string, r fsm.AttemptReport) {
	w.t.Helper()
	for s := range w.store.Read().Shards(run) {
		r.AttemptRef = s.Ref()
		w.must(model.OpReportAttempts, &fsm.ReportAttempts{
			At: start, Node: s.Current.Node, Incarnation: 1, Reports: []fsm.AttemptReport{r},
		})
	}
}

func (w *world) started(run string) {
	w.t.Helper()
	w.report(run, fsm.AttemptReport{Kind: fsm.ReportStarted, StartedAt: start})
}

func (w *world) ended(run string) {
	w.t.Helper()
	w.report(run, fsm.AttemptReport{
		Kind: fsm.ReportEnded, StartedAt: start, EndedAt: start + 1,
		ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, Tail: []byte("the end\n"),
	})
}

func (w *world) failed(run string) {
	w.t.Helper()
	w.report(run, fsm.AttemptReport{Kind: fsm.ReportEnded, StartedAt: start, EndedAt: start + 1, ExitResult: model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 1}})
}

// manual makes a run of a job without going through the API.
func (w *world) manual(job string, n int) string {
	w.t.Helper()
	id := fmt.Sprintf("01JN0000000000000000000%03d", n)
	w.must(model.OpStartRun, &fsm.StartRun{At: start, ID: id, Job: key(job)})
	return id
}

// call makes a request. The body is sent as it is if it is a string, otherwise
// as JSON; header is pairs of names and values.
func (w *world) call(method, path string, body any, header ...string) *httptest.ResponseRecorder {
	w.t.Helper()
	return w.callWith(w.t.Context(), method, path, body, header...)
}

func (w *world) callWith(ctx context.Context, method, path string, body any, header ...string) *httptest.ResponseRecorder {
	w.t.Helper()
	return w.serve(request(w.t, method, path, body, header...).WithContext(ctx))
}

func (w *world) serve(r *http.Request) *httptest.ResponseRecorder {
	w.t.Helper()
	return w.checked(r)
}

func request(t testing.TB, method, path string, body any, header ...string) *http.Request {
	t.Helper()
	var reader io.Reader
	switch b := body.(type) {
	case nil:
	case string:
		reader = strings.NewReader(b)
	default:
		data, err := json.Marshal(body)
		if err != nil {
			t.Fatal(err)
		}
		reader = bytes.NewReader(data)
		header = append(header, "Content-Type", "application/json")
	}
	r := httptest.NewRequest(method, path, reader)
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	return r
}

// get answers a GET that must succeed.
func get[T any](w *world, path string) T {
	w.t.Helper()
	return answer[T](w.t, w.call("GET", path, nil), http.StatusOK)
}

func answer[T any](t testing.TB, rec *httptest.ResponseRecorder, status int) T {
	t.Helper()
	if rec.Code != status {
		t.Fatalf("status %d, want %d: %s", rec.Code, status, rec.Body)
	}
	var v T
	if err := json.Unmarshal(rec.Body.Bytes(), &v); err != nil {
		t.Fatalf("%v in %s", err, rec.Body)
	}
	return v
}

// wantError checks status, code and that the text says something.
func wantError(t testing.TB, rec *httptest.ResponseRecorder, status int, code string, texts ...string) {
	t.Helper()
	e := answer[api.Error](t, rec, status).Error
	if e.Code != code {
		t.Errorf("code %q, want %q: %s", e.Code, code, e.Message)
	}
	for _, text := range texts {
		if !strings.Contains(e.Message, text) {
			t.Errorf("message %q does not contain %q", e.Message, text)
		}
	}
}

// until waits for a condition.
func until(t testing.TB, what string, ok func() bool) {
	t.Helper()
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	deadline := time.After(testTimeout)
	for !ok() {
		select {
		case <-tick.C:
		case <-deadline:
			t.Fatalf("not in time: %s", what)
		}
	}
}

// within waits for a value.
func within[T any](t testing.TB, what string, c <-chan T) T {
	t.Helper()
	select {
	case v := <-c:
		return v
	case <-time.After(testTimeout):
		t.Fatalf("not in time: %s", what)
		panic("unreachable")
	}
}

// background makes a request that is expected to block.
func (w *world) background(method, path string, header ...string) <-chan *httptest.ResponseRecorder {
	c := make(chan *httptest.ResponseRecorder, 1)
	go func() { c <- w.call(method, path, nil, header...) }()
	return c
}

// blocked waits until n requests wait.
func (w *world) blocked(n int) {
	w.t.Helper()
	until(w.t, fmt.Sprintf("%d requests wait", n), func() bool { return len(w.api.limits.Blocked) == n })
}

// rewire applies the changes that a test has made to the configuration.
func (a *API) rewire() {
	c := &a.cfg
	c.Monitor = &health.Monitor{Store: c.Store, Cluster: c.Cluster, Clock: c.Clock, NodeName: c.NodeName, Waiting: c.Monitor.Waiting}
	a.wire()
}
