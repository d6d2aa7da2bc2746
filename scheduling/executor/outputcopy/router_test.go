package outputcopy

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// routing is a cluster of the servers eu1, eu2 and us1, as the router of eu1 sees it.
type routing struct {
	*fsmtest.State
	Router
	t *testing.T
	// down are the servers that gossip has lost, failing those that return errors, and tried those that got a request.
	down, failing, tried []string
	records              []fsm.Record
	gapUntil, now        model.Time
}

func newRouting(t *testing.T) *routing {
	t.Helper()
	r := &routing{State: fsmtest.New(t), t: t}
	for _, id := range []string{"eu1", "eu2", "us1"} {
		r.Do(model.OpRegisterNode, fsm.RegisterNode{At: 1, Node: model.Node{ID: id, Name: id, HTTPAddr: id + ":1", Incarnation: 1, Capacity: 10, Region: id[:2], Format: model.Format}})
	}
	r.Router = Router{
		Self: "eu1", Store: r.State.Store, CaughtUp: func() bool { return true }, Reachable: func(id string) bool { return !slices.Contains(r.down, id) },
		Deliver: func(_ context.Context, server *model.Node, request *Request) (Response, error) {
			if r.tried = append(r.tried, server.ID); slices.Contains(r.failing, server.ID) {
				return Response{}, errors.New("disk full")
			}
			return Response{Receipts: make([]Receipt, len(request.Offers))}, nil
		},
	}
	r.Now = func() model.Time { return r.now }
	r.Archived = func(_ *fsm.View, id string) (*fsm.Record, model.Time) {
		if i := slices.IndexFunc(r.records, func(record fsm.Record) bool { return record.Run != nil && record.Run.ID == id }); i >= 0 {
			return &r.records[i], 0
		}
		return nil, r.gapUntil
	}
	return r
}

// Add and Sync implement fsm.Archiver.
func (r *routing) Add(_ model.LogRange, records []fsm.Record) {
	r.records = append(r.records, records...)
}
func (r *routing) Sync() {}

// place starts a run on a node, and returns an offer of its output.
func (r *routing) place(job, node string, optOut bool) Offer {
	spec := fsmtest.Spec(job)
	spec.Tasks = []model.Task{{Name: "main", Command: "/bin/true", NoOutputCopy: optOut}}
	r.Put(3, spec)
	r.Do(model.OpStartRun, fsm.StartRun{At: 3, ID: job, Job: spec.Key()})
	ref := model.AttemptRef{RunID: job, Task: "main"}
	r.Do(model.OpArmShards, fsm.ArmShards{At: 3, Placements: []fsm.Placement{{AttemptRef: ref, Node: node, Incarnation: 1}}})
	ref.Attempt = 1
	return Offer{Name: Name{ref, r.State.Store.Read().Run(job).CreateIndex}, Files: []File{{Name: segment("stdout", 0), Size: 1}}}
}

// want checks which servers get an offer, in order.
func (r *routing) want(what, from string, offer Offer, servers ...string) {
	r.t.Helper()
	r.tried = nil
	response, err := r.Route(r.t.Context(), from, &Request{Offers: []Offer{offer}})
	if err != nil || !slices.Equal(r.tried, servers) || response.Receipts[0].Done != (len(servers) == 0) {
		r.t.Errorf("%s: tried %v, want %v; %+v, %v", what, r.tried, servers, response, err)
	}
}

func TestChoiceOfHolder(t *testing.T) {
	r := newRouting(t)
	own, held := r.place("own", "eu1", false), r.place("held", "eu2", false)
	r.want("the same region", "eu1", own, "eu2")
	r.want("a handover spares the origin", "eu1", held, "us1")
	r.failing = []string{"eu2"}
	r.want("a failing holder", "eu1", own, "eu2", "us1")
	r.failing, r.down = nil, []string{"eu2"}
	r.want("an unreachable holder", "eu1", own, "us1")
	r.down = nil
	r.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: 4, ID: "eu2", Status: model.NodeDraining})
	r.want("a draining holder", "eu1", own, "us1")
	for _, id := range []string{"eu2", "us1"} {
		r.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: 5, ID: id, Status: model.NodeLeft})
	}
	r.want("no other server", "eu1", own)
	if response, _ := r.Route(t.Context(), "eu1", &Request{Offers: []Offer{own, held}}); response.WithoutHolder != 2 {
		t.Errorf("no other server: %+v", response)
	}
	r.Archives = true
	r.want("no other server, but a store", "eu1", own, "eu1")
}

func TestUnwantedOffers(t *testing.T) {
	r := newRouting(t)
	own := r.place("own", "eu1", false)
	r.want("a job that opts out", "eu1", r.place("private", "eu1", true))
	r.want("a worker that offers another node's attempt", "worker", own)
	reused, large := own, own
	reused.Name.RunIndex++
	r.want("an earlier run with the same ID", "eu1", reused)
	large.Files = []File{{Name: segment("stdout", 0), Size: 100 << 20}}
	r.want("more than output_limit", "eu1", large)
	if _, err := r.Route(t.Context(), "eu1", &Request{Applied: 1 << 40, Offers: []Offer{own}}); !errors.Is(err, errBehind) {
		t.Errorf("a replica that is behind: %v", err)
	}
}

func TestOutputThatEveryServerHasIsNotCopied(t *testing.T) {
	r := newRouting(t)
	offer := r.place("small", "eu1", false)
	offer.Complete = true
	r.want("before the result is replicated", "eu1", offer, "eu2")
	r.Do(model.OpReportAttempts, fsm.ReportAttempts{At: 4, Node: "eu1", Incarnation: 1, Reports: []fsm.AttemptReport{
		{AttemptRef: offer.Name.AttemptRef, Kind: fsm.ReportEnded, StartedAt: 3, EndedAt: 4, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, Tail: []byte("x")},
	}})
	r.want("all of it is replicated", "eu1", offer)
	longer := offer
	longer.Files = append(slices.Clone(offer.Files), File{Name: segment("stderr", 0), Size: 1})
	r.want("more than is replicated", "eu1", longer, "eu2")
	r.Archives = true
	r.want("with a store", "eu1", offer, "eu2")
}

func TestTheOutputOfAnArchivedRunIsCopied(t *testing.T) {
	r := newRouting(t)
	r.Do(model.OpNameCluster, fsm.NameCluster{Cluster: "c"})
	r.State.Store.SetArchiver(r)
	own, private := r.place("own", "eu1", false), r.place("private", "eu1", true)
	for _, o := range []Offer{own, private} {
		r.Do(model.OpReportAttempts, fsm.ReportAttempts{At: 4, Node: "eu1", Incarnation: 1, Reports: []fsm.AttemptReport{
			{AttemptRef: o.Name.AttemptRef, Kind: fsm.ReportEnded, StartedAt: 3, EndedAt: 4, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}},
		}})
		r.Do(model.OpDeleteJob, fsm.DeleteJob{At: 5, Job: fsmtest.Key(o.Name.RunID)})
	}
	if r.State.Store.Read().Run("own") != nil {
		t.Fatal("the run is still in memory")
	}
	r.want("an archived run", "eu1", own, "eu2")
	r.want("a job that opts out", "eu1", private)
	r.want("a worker that offers another node's attempt", "worker", own)
	reused := own
	reused.Name.RunIndex++
	r.want("an earlier run with the same ID", "eu1", reused)

	r.records, r.gapUntil, r.now = nil, 5, 6
	if _, err := r.Route(t.Context(), "eu1", &Request{Offers: []Offer{own}}); !errors.Is(err, errArchiveGap) {
		t.Errorf("a run that may be in a new gap: %v", err)
	}
	r.now = r.now.Add(model.Duration(gapPatience))
	r.want("a gap that has lasted", "eu1", own)
}
