package bench

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/cmd/rota/agent"
	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// A simulated worker is the real agent, with its executor, lease, TLS and wire protocol, inside the test process. Only
// its process manager is a fake.

// fleet is a set of simulated workers.
type fleet struct {
	t       *testing.T
	cluster *cluster.Cluster
	dir     string
	timing  leader.Timing
	workers []*simWorker
	// registrations is the total that recordRegistrations has seen.
	registrations int

	mu     sync.Mutex
	starts []simStart
}

// simStart records that a fake process was started.
type simStart struct {
	job, attempt  string
	scheduled, at time.Time
}

type simWorker struct {
	fleet       *fleet
	name, token string
	// address is the source of its connections, which servers limit for each host.
	address   net.IP
	agent     *agent.Worker
	processes *simProcesses
	// cut drops everything that the worker sends and receives.
	cut atomic.Bool
}

func newFleet(t *testing.T, c *cluster.Cluster) *fleet {
	// Thousands of machines would not share one disk.
	dir, err := os.MkdirTemp("/dev/shm", "rota-bench-")
	if err != nil {
		dir = t.TempDir()
	}
	f := &fleet{t: t, cluster: c, dir: dir, timing: leader.DefaultTiming()}
	// Real workers do not share a garbage collector, which would delay them all at once.
	gcPercent := debug.SetGCPercent(800)
	t.Cleanup(func() {
		debug.SetGCPercent(gcPercent)
		f.each(f.workers, (*simWorker).crash)
		os.RemoveAll(dir)
	})
	return f
}

// each calls do for the workers concurrently.
func (f *fleet) each(workers []*simWorker, do func(*simWorker) error) {
	var g errgroup.Group
	g.SetLimit(256)
	for _, w := range workers {
		g.Go(func() error { return do(w) })
	}
	if err := g.Wait(); err != nil {
		f.t.Fatal(err)
	}
}

// grow starts workers until there are so many. token returns the token file of each.
func (f *fleet) grow(size int, token func(i int) string) {
	old := len(f.workers)
	for i := old; i < size; i++ {
		w := &simWorker{fleet: f, name: fmt.Sprintf("sim-%04d", i), token: token(i), address: net.IPv4(127, 200, byte(i/250), byte(1+i%250))}
		w.processes = &simProcesses{fleet: f, known: map[string]*simProcess{}}
		f.workers = append(f.workers, w)
	}
	f.each(f.workers[old:], (*simWorker).start)
}

func (w *simWorker) start() (err error) {
	cfg := config.Config{Name: w.name, DataDir: filepath.Join(w.fleet.dir, w.name), TokenFile: w.token, Join: w.fleet.cluster.HTTPAddrs()}
	w.agent, err = agent.StartWorker(context.Background(), cfg, agent.Seams{
		Build: api.Version{Version: "simulated"}, Logger: slog.New(slog.DiscardHandler), Dial: w.dial, ItemsDir: cfg.DataDir,
		KeepProcesses: true, NoDiskWatch: true, Processes: w.processes.open, Load: simLoad, Timing: &w.fleet.timing,
	})
	return err
}

// simLoad is the load of a simulated worker. Thousands of them would otherwise measure the same machine.
func simLoad(int64) model.NodeLoad {
	return model.NodeLoad{Cores: 8, Average: 0.25, MemoryTotal: 32 << 30, MemoryAvailable: 24 << 30}
}

// crash ends the agent without giving it time to notify anyone.
func (w *simWorker) crash() error {
	if w.agent != nil {
		ctx, cancel := context.WithCancel(context.Background())
		cancel()
		_ = w.agent.Stop(ctx) // every step gives up at once
	}
	return nil
}

func (w *simWorker) dial(ctx context.Context, network, addr string) (net.Conn, error) {
	if w.cut.Load() {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	conn, err := (&net.Dialer{LocalAddr: &net.TCPAddr{IP: w.address}}).DialContext(ctx, network, addr)
	if err != nil {
		return nil, err
	}
	return &cuttableConn{conn, &w.cut}, nil
}

// cuttableConn loses its data in both directions while cut is set. TLS then breaks, as the connection would after a
// long partition.
type cuttableConn struct {
	net.Conn
	cut *atomic.Bool
}

func (c *cuttableConn) Write(p []byte) (int, error) {
	if c.cut.Load() {
		return len(p), nil
	}
	return c.Conn.Write(p)
}

func (c *cuttableConn) Read(p []byte) (int, error) {
	for {
		if n, err := c.Conn.Read(p); err != nil || !c.cut.Load() {
			return n, err
		}
	}
}

// startsOf returns the starts of the jobs whose names have a prefix.
func (f *fleet) startsOf(prefix string) []simStart {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(f.starts), func(s simStart) bool { return !strings.HasPrefix(s.job, prefix) })
}

// awaitContact returns when each of the workers has had a grant after a monotonic time.
func (f *fleet) awaitContact(workers []*simWorker, after int64) {
	f.t.Helper()
	cluster.Eventually(f.t, 3*time.Minute, "a lease for every worker", func() error {
		if i := slices.IndexFunc(workers, func(w *simWorker) bool { return w.processes.contact.Load() <= after }); i >= 0 {
			return fmt.Errorf("%s has none", workers[i].name)
		}
		return nil
	})
}

// simProcesses is a process manager whose processes are timers. A process runs for as many milliseconds as its first
// argument says.
type simProcesses struct {
	fleet *fleet
	// contact is the latest base of contact, and longestGap the longest time that the node has been without a newer one.
	contact, longestGap atomic.Int64
	kills               atomic.Int32

	mu    sync.Mutex
	onEnd func(proc.Result)
	known map[string]*simProcess
}

type simProcess struct {
	proc.Status
	timer *time.Timer
}

func (p *simProcesses) open(onEnd func(proc.Result)) (agent.Processes, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.onEnd = onEnd
	return p, nil
}

func (p *simProcesses) Start(_ context.Context, r proc.StartRequest) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.known[r.ID] != nil:
		return proc.ErrRepeated
	case proc.Mono() >= r.Expiry:
		return proc.ErrExpired
	}
	start := simStart{attempt: r.ID, at: time.Now()}
	for _, variable := range r.Env {
		switch name, value, _ := strings.Cut(variable, "="); name {
		case "ROTA_JOB":
			start.job = value
		case "ROTA_SCHEDULED_AT":
			start.scheduled, _ = time.Parse(time.RFC3339Nano, value) // a manual run has none
		}
	}
	p.fleet.mu.Lock()
	p.fleet.starts = append(p.fleet.starts, start)
	p.fleet.mu.Unlock()
	millis, err := strconv.Atoi(r.Argv[1])
	p.known[r.ID] = &simProcess{
		Status: proc.Status{ID: r.ID, State: proc.Running, StartedMono: proc.Mono()},
		timer:  time.AfterFunc(time.Duration(millis)*time.Millisecond, func() { p.end(r.ID, model.AttemptSucceeded) }),
	}
	return err
}

// simOutput is what every simulated process prints.
const simOutput = "up 12 days, load average: 0.10\n"

func (p *simProcesses) end(id, outcome string) {
	p.mu.Lock()
	process, onEnd := p.known[id], p.onEnd
	if process == nil || process.State != proc.Running {
		p.mu.Unlock()
		return
	}
	process.timer.Stop()
	result := proc.Result{ID: id, ExitResult: model.ExitResult{Outcome: outcome}, StartedMono: process.StartedMono, EndedMono: proc.Mono()}
	result.Tail, result.OutputBytes = []byte(simOutput), int64(len(simOutput))
	process.State, process.Result = proc.Ended, &result
	p.mu.Unlock()
	onEnd(result)
}

func (p *simProcesses) Kill(_ context.Context, id, reason string) error {
	outcome := model.AttemptCancelled
	if reason != proc.ReasonCancelled {
		outcome = model.AttemptKilled
		p.kills.Add(1)
	}
	go p.end(id, outcome)
	return nil
}

func (p *simProcesses) Contact(_ context.Context, base int64) error {
	if old := p.contact.Load(); base > old {
		if old != 0 {
			p.longestGap.Store(max(p.longestGap.Load(), proc.Mono()-old))
		}
		p.contact.Store(base)
	}
	return nil
}

func (p *simProcesses) Tombstone(_ context.Context, id string, note []byte) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.known[id] != nil {
		return proc.ErrRepeated
	}
	p.known[id] = &simProcess{Status: proc.Status{ID: id, State: proc.Tombstoned, Note: note}}
	return nil
}

func (p *simProcesses) List(context.Context) (list []proc.Status, _ error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, process := range p.known {
		list = append(list, process.Status)
	}
	return list, nil
}

func (p *simProcesses) Forget(_ context.Context, ids ...string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, id := range ids {
		delete(p.known, id)
	}
	return nil
}

func (*simProcesses) Close(context.Context) error { return nil }

// Activity is part of proc.Processes. No output is observed.
func (*simProcesses) Activity(context.Context, string) (model.Activity, error) {
	return model.Activity{}, proc.ErrUnknown
}

// Updates is part of proc.Processes. No attempt reports progress.
func (*simProcesses) Updates(context.Context) ([]proc.Update, error) { return nil, nil }
