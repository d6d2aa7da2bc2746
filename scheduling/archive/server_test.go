package archive

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/raft"
	"go.uber.org/goleak"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const (
	cluster = "c1"
	// since is the index at which the archive of a server begins.
	since  = 2
	minute = model.Time(time.Minute)
	epoch  = 20_000 * model.Time(model.Day)
)

var jobs = []model.JobKey{{Namespace: "default", Name: "a"}, {Namespace: "default", Name: "b"}, {Namespace: "team", Name: "a"}}

// server is an archive with a store that has no rows. The test makes up the records.
type server struct {
	*Archive
	t   *testing.T
	cfg Config
	// mu guards now against the writer, which starts by itself for a large batch.
	mu  sync.Mutex
	now model.Time
}

// noArchiver keeps the store from passing its empty entries to the archive.
type noArchiver struct{}

func (noArchiver) Add(model.LogRange, []fsm.Record) {}
func (noArchiver) Sync()                            {}

func newServer(t *testing.T, edit func(*Config)) *server {
	s := &server{t: t, now: epoch}
	s.cfg = Config{
		Dir: t.TempDir(), Store: fsm.NewStore(func(err error) { t.Error(err) }), Now: s.clock, Logger: slog.New(slog.DiscardHandler), NoSync: true,
	}
	if edit != nil {
		edit(&s.cfg)
	}
	s.apply(1, model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
	s.apply(since, model.OpNameCluster, fsm.NameCluster{Cluster: cluster})
	s.open()
	t.Cleanup(func() { s.close(context.Background()) })
	return s
}

func (s *server) clock() model.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.now
}

func (s *server) open() {
	s.Archive = Open(s.cfg)
	s.cfg.Store.SetArchiver(noArchiver{})
}

func (s *server) close(ctx context.Context) {
	_ = s.Close(ctx)
	<-s.stopped
}

// crash ends the archive without writing its queue.
func (s *server) crash() {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	s.close(ctx)
}

func (s *server) apply(index uint64, op model.Opcode, command any) {
	s.t.Helper()
	if result := s.cfg.Store.Apply(&raft.Log{Index: index, Type: raft.LogCommand, Data: fsm.Encode(op, command)}).(fsm.Result); result.Err != nil {
		s.t.Fatal(result.Err)
	}
}

// skipTo advances the state without the archive, as an installed snapshot does.
func (s *server) skipTo(index uint64) {
	s.apply(index, model.OpNameCluster, fsm.NameCluster{})
	s.mu.Lock()
	defer s.mu.Unlock()
	s.now = max(s.now, timeOf(index)+minute)
}

// add applies the entries up to that of the last record.
func (s *server) add(records ...fsm.Record) {
	last := records[len(records)-1].Index
	s.Add(model.LogRange{Cluster: cluster, After: s.cfg.Store.Index(), Last: last}, records)
	s.skipTo(last)
}

// write adds records, and writes them.
func (s *server) write(records ...fsm.Record) {
	s.t.Helper()
	s.add(records...)
	s.Sync()
	if err := s.Err(); err != nil {
		s.t.Fatal(err)
	}
}

func (s *server) erase(job model.JobKey, run string) {
	index := s.cfg.Store.Index() + 1
	s.Add(model.LogRange{Cluster: cluster, After: index - 1, Last: index}, nil)
	s.apply(index, model.OpEraseHistory, fsm.EraseHistory{At: s.now, Job: job, RunID: run})
}

func (s *server) reader() *Reader { return s.Read(s.cfg.Store.Read(), s.now) }

func (s *server) peer(id string) Peer {
	return Peer{ID: id, Export: s.Export, Holdings: func(context.Context) (Holdings, error) { return s.Holdings(), nil }}
}

func (s *server) fillFrom(peers ...Peer) {
	s.Archive.cfg.Peers = func() []Peer { return peers }
	s.fill(s.t.Context(), rangesOfGaps(s.wanted()))
}

// runs returns the IDs of all runs, newest first, and what the reader lacks.
func (s *server) runs() ([]string, Loss) {
	r := s.reader()
	runs, _ := r.Runs(jobs, &catalog.RunQuery{}, 0, 100_000)
	return idsOf(runs), r.Loss()
}

// wantRuns checks that the server has exactly the runs of some records.
func (s *server) wantRuns(records []fsm.Record) {
	s.t.Helper()
	got, loss := s.runs()
	if diff := cmp.Diff(newestIDs(records), got); diff != "" || loss != (Loss{}) {
		s.t.Fatalf("loss %+v, runs (-want +got):\n%s", loss, diff)
	}
}

func idsOf(runs []*model.Run) (ids []string) {
	for _, r := range runs {
		ids = append(ids, r.ID)
	}
	return ids
}

func newestIDs(records []fsm.Record) []string { return idsOf(newestRuns(records)) }

// timeOf gives each log index its own minute.
func timeOf(index uint64) model.Time { return epoch + model.Time(index)*minute }

// runAt returns a run that was created shortly before the entry that removes it.
func runAt(index uint64, job model.JobKey, state model.RunState) fsm.Record {
	at := timeOf(index - 1)
	run := &model.Run{
		ID: fmt.Sprintf("R%07d", index), Namespace: job.Namespace, Job: job.Name, Version: 1, State: state, Trigger: model.TriggerManual,
		CreatedAt: at, StartedAt: at + 1, EndedAt: at + minute/2, CreateIndex: index - 1, ModifyIndex: index - 1, Nodes: []string{"n1"},
	}
	version := &model.JobVersion{Namespace: job.Namespace, Name: job.Name, Version: 1, CreatedAt: epoch}
	version.SetSpec(&model.JobSpec{Namespace: job.Namespace, Name: job.Name, Tasks: []model.Task{{Name: "main", Driver: model.DriverExec, Command: "/bin/true"}}})
	return fsm.Record{
		Index: index, Run: run, Version: version,
		Tasks:  []*model.RunTask{{RunID: run.ID, Name: "main", State: model.TaskState(state), StartedAt: run.StartedAt, EndedAt: run.EndedAt}},
		Shards: []*model.Shard{{RunID: run.ID, Task: "main", Namespace: job.Namespace, Job: job.Name, Current: model.Attempt{Number: 1, Tail: []byte("output of " + run.ID)}}},
	}
}

// randomRecords returns n records of all types with consecutive indexes that follow after. Many runs leave memory long
// after younger ones.
func randomRecords(rng *rand.Rand, after uint64, n int) (records []fsm.Record) {
	for index := after + 1; len(records) < n; index++ {
		job := jobs[rng.IntN(len(jobs))]
		switch rng.IntN(4) {
		case 0:
			f := &model.Fire{Namespace: job.Namespace, Job: job.Name, ScheduledAt: timeOf(index - 1), Outcome: model.OutcomeRan, Result: model.RunSucceeded}
			if rng.IntN(3) == 0 {
				f.Outcome, f.Result, f.Reason = model.OutcomeSkipped, "", model.ReasonMissed
				f.ScheduledAt, f.Until, f.Count = f.ScheduledAt-90*minute+model.Time(index), f.ScheduledAt, 90
			}
			records = append(records, fsm.Record{Index: index, Fire: f})
		case 1:
			records = append(records, fsm.Record{Index: index, Audit: &model.AuditRow{Seq: index, Actor: model.Actor{At: timeOf(index - 1)}, Namespaces: job.Namespace}})
		default:
			r := runAt(index, job, []model.RunState{model.RunSucceeded, model.RunSucceeded, model.RunFailed, model.RunCancelled}[rng.IntN(4)])
			r.Run.CreateIndex -= rng.Uint64N(index - 1)
			r.Run.CreatedAt, r.Run.Trigger = timeOf(r.Run.CreateIndex), model.Triggers()[rng.IntN(3)]
			r.Run.StartedBy, r.Run.Nodes = fmt.Sprint("user", rng.IntN(3)), []string{fmt.Sprint("n", rng.IntN(3))}
			r.Run.Params, r.Run.Reason = map[string]string{"customer": fmt.Sprint(rng.IntN(5))}, []string{"", "exit code 3"}[rng.IntN(2)]
			records = append(records, r)
		}
	}
	return records
}

func newRNG(seed uint64) *rand.Rand { return rand.New(rand.NewPCG(seed, seed)) }
