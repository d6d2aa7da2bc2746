package relay

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"log/slog"
	"math"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

const (
	interval = 500 * time.Millisecond
	// now is the cluster time of every scene.
	now = model.Time(time.Hour)
)

// scene is a relay in virtual time. The test writes its log, and plays the leader and the workers.
type scene struct {
	Leader // the methods that no test expects
	*fsmtest.State
	t     *testing.T
	relay *Relay
	key   *clusterkey.PublicKey
	began time.Time

	mu       sync.Mutex
	log      bytes.Buffer
	floor    uint64
	leading  bool
	received []Heartbeat
	reports  []fsm.ReportAttempts
	claims   [][]fsm.Claim
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func play(t *testing.T, test func(s *scene)) {
	synctest.Test(t, func(t *testing.T) {
		s := &scene{State: fsmtest.New(t), t: t, key: must(clusterkey.NewPublicKey()), began: time.Now(), leading: true}
		s.Do(model.OpSecureCluster, fsm.SecureCluster{At: 1})
		s.Do(model.OpPutToken, fsm.PutToken{At: 1, Token: model.Token{ID: "t", Name: "t", Role: model.RoleWorker, Namespaces: []string{"*"}, Digest: model.TokenDigest("")}})
		s.relay = New(Config{
			Store: s.Store, Leader: s, Ready: func(context.Context) error { return nil }, Interval: interval, Logger: slog.New(slog.NewTextHandler(s, nil)),
			Now:    func() model.Time { return now },
			Mono:   func() int64 { return int64(time.Since(s.began)) },
			Source: nodestate.Source{OpenSecret: func(_ *fsm.View, _, name string) (string, error) { return "value-of-" + name, nil }},
		})
		go func() { _ = s.relay.Run(t.Context()) }()
		test(s)
	})
}

func (s *scene) Write(line []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.log.Write(line)
}

func (s *scene) locked(do func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	do()
}

func (s *scene) Register(_ context.Context, r Registration) (Registered, error) {
	result, index := s.Entry(model.OpRegisterWorker, fsm.RegisterWorker{At: 2, ID: r.ID, Worker: r.Worker, Token: "t"})
	if result.Err != nil {
		return Registered{Refusal: RefusalOf(result.Err)}, nil
	}
	return Registered{Index: index}, nil
}

func (s *scene) Heartbeats(_ context.Context, batch []Heartbeat) (Grants, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.leading {
		return Grants{}, transport.ErrNoLeader
	}
	s.received = append(s.received, batch...)
	return Grants{Index: s.floor, Leases: slices.Repeat([]model.Grant{{OK: true, Floor: s.floor}}, len(batch))}, nil
}

func (s *scene) Report(_ context.Context, batch fsm.ReportAttempts) error {
	s.locked(func() { s.reports = append(s.reports, batch) })
	return nil
}

// client is the worker's end of a session. It records what it receives.
type client struct {
	*wire.Conn
	id string

	mu       sync.Mutex
	messages map[wire.Kind][]any
}

func (s *scene) connect(name string) *client {
	key := must(clusterkey.NewWorkerKey())
	return s.connectAs(key, model.WorkerDescription{Name: name, Incarnation: 1, Host: "host", Capacity: 100, Format: model.Format})
}

func (s *scene) connectAs(key *clusterkey.WorkerKey, d model.WorkerDescription) *client {
	near, far := net.Pipe()
	go func() {
		if conn := tls.Server(far, s.key.ForWorkers()); conn.Handshake() == nil {
			s.relay.ServeWorker(conn, func() {})
		}
	}()
	c := &client{Conn: wire.NewConn(tls.Client(near, key.Client(s.key.Pin())), time.Hour), id: key.ID(), messages: map[wire.Kind][]any{}}
	c.Send(wire.KindHello, wire.Hello{MinVersion: wire.MinVersion, Version: wire.Version, Worker: d})
	go func() {
		defer c.Close()
		for m, err := c.Receive(1 << 20); err == nil; m, err = c.Receive(1 << 20) {
			into := map[wire.Kind]any{
				wire.KindUpdate: new(nodestate.Update), wire.KindGrant: new(wire.Grant), wire.KindResponse: new(wire.Response), wire.KindRefusal: new(wire.Refusal),
				wire.KindServers: new(wire.Servers),
			}[m.Kind]
			if into != nil && m.Decode(into) == nil {
				c.mu.Lock()
				c.messages[m.Kind] = append(c.messages[m.Kind], into)
				c.mu.Unlock()
			}
		}
	}()
	pass(interval)
	return c
}

// pass lets virtual time go by.
func pass(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

// take returns the messages of a kind that arrive within an interval, or have arrived before.
func take[T any](c *client, kind wire.Kind) (found []*T) {
	pass(interval)
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range c.messages[kind] {
		found = append(found, m.(*T))
	}
	delete(c.messages, kind)
	return found
}

// arm starts a job that uses a secret of the same name, on a worker.
func (s *scene) arm(job string, c *client) model.AttemptRef {
	spec := fsmtest.Spec(job)
	spec.Tasks = []model.Task{{Name: "main", Command: "/bin/" + job, Args: []string{"${secrets." + job + "}"}}}
	s.Put(3, spec)
	s.Do(model.OpStartRun, fsm.StartRun{At: 3, ID: "run-" + job, Job: spec.Key()})
	ref := model.AttemptRef{RunID: "run-" + job, Task: "main"}
	s.Do(model.OpArmShards, fsm.ArmShards{At: 3, Placements: []fsm.Placement{{AttemptRef: ref, Node: c.id, Incarnation: 1}}})
	ref.Attempt = 1
	return ref
}

func TestAWorkerReceivesOnlyItsOwnWork(t *testing.T) {
	play(t, func(s *scene) {
		a, b := s.connect("a"), s.connect("b")
		s.arm("early", b)
		a.Send(wire.KindSubscribe, wire.Subscribe{})
		s.arm("mine", a)
		pass(interval)
		s.arm("late", b)
		got := string(model.Marshal(take[nodestate.Update](a, wire.KindUpdate)))
		if !strings.Contains(got, "value-of-mine") || strings.Contains(got, "early") || strings.Contains(got, "late") {
			t.Errorf("the worker has received %q", got)
		}
		if updates := take[nodestate.Update](b, wire.KindUpdate); len(updates) > 0 {
			t.Errorf("a session without a subscription has received %d updates", len(updates))
		}
	})
}

func TestALaggingRelaySendsNoOlderSlice(t *testing.T) {
	play(t, func(s *scene) {
		c := s.connect("a")
		from := s.Store.Index() + 1
		c.Send(wire.KindSubscribe, wire.Subscribe{From: from})
		if updates := take[nodestate.Update](c, wire.KindUpdate); len(updates) > 0 {
			t.Fatalf("an update for index %d, but the worker has %d", updates[0].Index, from)
		}
		s.Put(3, fsmtest.Spec("unrelated"))
		if updates := take[nodestate.Update](c, wire.KindUpdate); len(updates) != 1 || !updates[0].Whole || updates[0].Index != from {
			t.Errorf("updates = %+v, want the whole slice at %d", updates, from)
		}
	})
}

func TestTheSliceReachesTheFloorOnlyWithTheReplica(t *testing.T) {
	play(t, func(s *scene) {
		c := s.connect("a")
		c.Send(wire.KindSubscribe, wire.Subscribe{})
		take[nodestate.Update](c, wire.KindUpdate)
		floor := s.Store.Index() + 2
		s.locked(func() { s.floor = floor })
		for number := range uint64(lagIntervals + 2) {
			c.Send(wire.KindHeartbeat, wire.Heartbeat{Number: number})
			if updates := take[nodestate.Update](c, wire.KindUpdate); len(updates) > 0 {
				t.Fatalf("unchanged through %d, but the replica has applied %d", updates[0].Index, s.Store.Index())
			}
		}
		if grants := take[wire.Grant](c, wire.KindGrant); grants[0].Lagging || !grants[len(grants)-1].Lagging {
			t.Errorf("first grant %+v, last %+v; want only the last to report the lag", grants[0], grants[len(grants)-1])
		}
		s.Put(3, fsmtest.Spec("one"))
		s.Put(3, fsmtest.Spec("two"))
		if updates := take[nodestate.Update](c, wire.KindUpdate); len(updates) != 1 || !updates[0].Empty() || updates[0].Index != floor {
			t.Errorf("updates = %+v, want an empty one at %d", updates, floor)
		}
	})
}

func TestHeartbeatsWaitForTheLeader(t *testing.T) {
	play(t, func(s *scene) {
		c := s.connect("a")
		s.locked(func() { s.leading = false })
		c.Send(wire.KindHeartbeat, wire.Heartbeat{Number: 1})
		pass(3 * interval)
		c.Send(wire.KindHeartbeat, wire.Heartbeat{Number: 2, Load: &model.NodeLoad{Average: math.NaN(), StateDiffers: true, Cores: 4}})
		const election = interval * 3 / 2 // the next heartbeat has gone to the other relay
		pass(election)
		s.locked(func() { s.leading = true })
		grants := take[wire.Grant](c, wire.KindGrant)
		if len(grants) != 1 || grants[0].Number != 2 || grants[0].HeldBefore < election || grants[0].Lease.Age != 0 {
			t.Fatalf("grants = %+v, want one for the second heartbeat, held for %s", grants, election)
		}
		if hb := s.received[0]; hb.Node != c.id || *hb.Load != (model.NodeLoad{Cores: 4}) {
			t.Errorf("the leader has received %+v with the load %+v", hb, hb.Load)
		}
	})
}

func TestAReportOnAnotherNodesAttemptIsRefused(t *testing.T) {
	play(t, func(s *scene) {
		a, b := s.connect("a"), s.connect("b")
		own, foreign := s.arm("own", a), s.arm("foreign", b)
		response := a.report(fsm.AttemptReport{AttemptRef: foreign, Kind: fsm.ReportKilled}, fsm.AttemptReport{AttemptRef: own, Kind: fsm.ReportStarted})
		if !response.Refused || !strings.Contains(response.Error, foreign.String()) {
			t.Errorf("response = %+v, want a refusal that names the attempt", response)
		}
		if len(s.reports) != 1 || s.reports[0].Node != a.id || len(s.reports[0].Reports) != 1 || s.reports[0].Reports[0].AttemptRef != own {
			t.Errorf("the leader has received %+v", s.reports)
		}
		if log := s.log.String(); !strings.Contains(log, "worker=a") || !strings.Contains(log, foreign.String()) {
			t.Errorf("the server's log does not name the worker and the attempt: %s", log)
		}
	})
}

// report sends reports, and returns the response.
func (c *client) report(reports ...fsm.AttemptReport) *wire.Response {
	c.SendBulk(wire.KindRequest, wire.Request{Operation: wire.OpReport, Body: must(json.Marshal(reports))}, nil)
	return take[wire.Response](c, wire.KindResponse)[0]
}

func TestReportsAreBoundedBeforeTheyReachTheLog(t *testing.T) {
	play(t, func(s *scene) {
		c, huge := s.connect("a"), strings.Repeat("x", 200<<10)
		own := s.arm("own", c)
		response := c.report(fsm.AttemptReport{AttemptRef: model.AttemptRef{RunID: huge}}, fsm.AttemptReport{
			AttemptRef: own, Kind: fsm.ReportEnded, StartedAt: -now, EndedAt: 1000 * now, Error: huge, Tail: []byte(huge), ExitResult: model.ExitResult{Signal: huge, Note: huge},
			Output: huge, Items: []string{huge}, Listed: true, Masked: &model.MaskedOutput{Output: huge},
		})
		if size := len(model.Marshal(s.reports)); response.Error != "" || size > 2*model.MaxTail {
			t.Fatalf("response %+v; the leader has received %d bytes", response, size)
		}
		if r := s.reports[0].Reports[0]; r.StartedAt != 3 || r.EndedAt != now {
			t.Errorf("the attempt was armed at 3 and it is now %d, but it ran from %d to %d", now, r.StartedAt, r.EndedAt)
		}
	})
}

func TestAWorkerCannotFloodTheLog(t *testing.T) {
	var b budgets
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		for range (budgetBurst + 10*budgetPerSecond) / registrationCost {
			if err := b.spend(t.Context(), "a", registrationCost); err != nil {
				t.Fatal(err)
			}
		}
		if err := b.spend(t.Context(), "b", budgetBurst); err != nil || time.Since(began).Round(time.Second) != 10*time.Second {
			t.Errorf("took %s, error %v; want 10 s, all of them for the first worker", time.Since(began), err)
		}
	})
}

func TestOnlyTheRegisteredProcessHasASession(t *testing.T) {
	play(t, func(s *scene) {
		key, d := must(clusterkey.NewWorkerKey()), model.WorkerDescription{Name: "a", Incarnation: 1, Host: "host", Capacity: 1, Format: model.Format}
		original := s.connectAs(key, d)
		original.Send(wire.KindSubscribe, wire.Subscribe{})
		d.Host = "clone"
		if refusals := take[wire.Refusal](s.connectAs(key, d), wire.KindRefusal); len(refusals) != 1 || !strings.Contains(refusals[0].Reason, "copy") {
			t.Errorf("a clone with the same incarnation: refusals = %+v", refusals)
		}
		s.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: 3, ID: key.ID(), Status: model.NodeLeft})
		if refusals := take[wire.Refusal](original, wire.KindRefusal); len(refusals) != 1 || !refusals[0].Final || !refusals[0].KillJobs || s.relay.Connected(key.ID()) {
			t.Errorf("a removed worker: refusals = %+v, connected = %t", refusals, s.relay.Connected(key.ID()))
		}
	})
}

func TestAWorkerLearnsOfAChangeOfTheServers(t *testing.T) {
	play(t, func(s *scene) {
		c := s.connect("a")
		lists := func() (addresses []string) {
			pass(interval)
			c.Send(wire.KindPing, struct{}{})
			for _, list := range take[wire.Servers](c, wire.KindServers) {
				addresses = append(addresses, strings.Join(list.Addresses, ","))
			}
			return addresses
		}
		s.Do(model.OpRegisterNode, fsm.RegisterNode{At: 3, Node: model.Node{ID: "s2", Name: "s2", HTTPAddr: "192.0.2.2:7700"}})
		if got := lists(); !slices.Equal(got, []string{"192.0.2.2:7700"}) {
			t.Errorf("after a server joined: %q", got)
		}
		if got := lists(); got != nil {
			t.Errorf("without a change: %q", got)
		}
		s.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: 4, ID: "s2", Status: model.NodeLeft})
		if got := lists(); !slices.Equal(got, []string{""}) {
			t.Errorf("after it left: %q", got)
		}
	})
}

func TestAWorkerKeepsTryingWhileTheClusterIsFull(t *testing.T) {
	if RefusalOf(model.ErrTooManyWorkers).Final || !RefusalOf(model.ErrConflict).Final {
		t.Error("want every conflict to be final, except that of a full cluster")
	}
}

func TestTheTimesOfAnEndedRunMayPrecedeItsArming(t *testing.T) {
	const armed, ended = now / 2, now / 4
	for state, want := range map[model.RunState][2]model.Time{model.RunRunning: {armed, armed}, model.RunFailed: {1, ended}} {
		r := fsm.AttemptReport{StartedAt: -1, EndedAt: ended}
		if boundTimes(&r, &model.Run{State: state}, armed, now); [2]model.Time{r.StartedAt, r.EndedAt} != want {
			t.Errorf("%s: from %d to %d, want %d", state, r.StartedAt, r.EndedAt, want)
		}
	}
}

func TestAnImpossibleHTTPStatusIsDropped(t *testing.T) {
	play(t, func(s *scene) {
		c := s.connect("a")
		own := s.arm("own", c)
		for sent, want := range map[int]int{-1: 0, 200: 200, 999: 999, 1000: 0} {
			s.locked(func() { s.reports = nil })
			response := c.report(fsm.AttemptReport{AttemptRef: own, Kind: fsm.ReportEnded, ExitResult: model.ExitResult{HTTPStatus: sent}})
			if response.Error != "" || len(s.reports) != 1 || s.reports[0].Reports[0].HTTPStatus != want {
				t.Errorf("status %d: response %+v; the leader has received %+v, want the status %d", sent, response, s.reports, want)
			}
		}
	})
}

func TestAWorkerLearnsWhichRunsKeepTheirOutput(t *testing.T) {
	play(t, func(s *scene) {
		c := s.connect("a")
		id := s.arm("own", c).RunID
		own := model.RunRef{ID: id, CreateIndex: s.Store.Read().Run(id).CreateIndex}
		ask := func(runs ...model.RunRef) *wire.Response {
			c.SendBulk(wire.KindRequest, wire.Request{Operation: wire.OpKeptRuns, Body: must(json.Marshal(runs))}, nil)
			return take[wire.Response](c, wire.KindResponse)[0]
		}
		got, want := ask(model.RunRef{ID: "gone"}, own, model.RunRef{ID: id, CreateIndex: 1}), string(must(json.Marshal([]model.RunRef{own})))
		if string(got.Body) != want {
			t.Errorf("got %s (%s), want %s", got.Body, got.Error, want)
		}
		if !ask(make([]model.RunRef, wire.MaxKeptRuns+1)...).Refused {
			t.Error("a request for too many runs was accepted")
		}
	})
}
