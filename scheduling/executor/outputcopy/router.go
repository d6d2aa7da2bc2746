package outputcopy

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

const (
	// holderTimeout limits a request to one holder, and maxHolders how many are tried.
	holderTimeout = 5 * time.Second
	maxHolders    = 4
	// gapPatience is how long the offers of an unknown run wait for this server to fill a gap in its archive.
	gapPatience = 10 * time.Minute
	// maxTimes is more than the files with the times of one attempt can hold.
	maxTimes = 8 << 20
)

var (
	errBehind     = errors.New("this server has not caught up with the log yet")
	errArchiveGap = errors.New("this server is still fetching a part of its archive")
)

// Router runs on every server. It checks the requests of that server and of its workers against the replicated state,
// and delivers them to a holder. It is safe for concurrent use.
type Router struct {
	// Self is the ID of this server.
	Self  string
	Store *fsm.Store
	// CaughtUp reports whether the replica has everything that was committed before this agent started.
	CaughtUp func() bool
	// Reachable reports whether another server is believed to be up.
	Reachable func(server string) bool
	// Archives is true if this server moves its copies to an object store. It can then hold its own output as well.
	Archives bool
	// Archived returns the run with the given ID that has left the memory of a state, and otherwise nil and the time
	// up to which this server may lack such runs, or 0.
	Archived func(v *fsm.View, runID string) (record *fsm.Record, gapUntil model.Time)
	// Now returns cluster time.
	Now func() model.Time
	// Deliver passes a request to the holder of a server, which may be this one.
	Deliver func(ctx context.Context, server *model.Node, r *Request) (Response, error)
}

// Route handles a request from the node with the given ID, which is this server or one of its workers. A worker may offer
// only the attempts that it ran.
func (r *Router) Route(ctx context.Context, from string, request *Request) (Response, error) {
	if err := request.check(); err != nil {
		return Response{}, err
	}
	v := r.Store.Read()
	if !r.CaughtUp() || v.Index() < request.Applied {
		return Response{}, errBehind
	}
	response := Response{Receipts: make([]Receipt, len(request.Offers))}
	// The offers of one sender have the same holders, except in a handover.
	type group struct {
		holders []*model.Node
		offers  []int
	}
	byOrigin, byHolder := map[string][]*model.Node{}, map[string]*group{}
	archived := map[string]*fsm.Record{}
	for i := range request.Offers {
		origin, err := r.originOf(v, &request.Offers[i], archived)
		if err != nil {
			return Response{}, err
		}
		if _, known := byOrigin[origin]; !known && origin != "" && (from == origin || from == r.Self) {
			byOrigin[origin] = r.holders(v, origin, from != origin)
		}
		holders := byOrigin[origin]
		if len(holders) == 0 {
			if node := v.Node(origin); origin == from || origin != "" && from == r.Self && (node == nil || node.Gone()) {
				response.WithoutHolder++
			}
			response.Receipts[i].Done = true
			continue
		}
		key := holders[0].ID
		if node := v.Node(origin); node != nil && !node.Worker {
			key = origin + " " + key // a server must not become the holder of its own output if the first choice fails
		}
		if byHolder[key] == nil {
			byHolder[key] = &group{holders: holders}
		}
		byHolder[key].offers = append(byHolder[key].offers, i)
	}
	for _, g := range byHolder {
		if err := r.deliver(ctx, g.holders, request, g.offers, &response); err != nil {
			return Response{}, err
		}
	}
	return response, nil
}

// originOf returns the ID of the node that ran an attempt, or "" if no copy is wanted: the run has left the history, the
// task opts out, the output is larger than the task can keep, or every server has it already. archived caches the runs that
// were looked up in the archive.
func (r *Router) originOf(v *fsm.View, o *Offer, archived map[string]*fsm.Record) (string, error) {
	var shard *model.Shard
	var task *model.Task
	var limit int64 = model.MaxOutputLimit // the archive does not have a task's own limit
	if run := v.Run(o.Name.RunID); run == nil {
		record, err := r.findArchived(v, o.Name.RunID, archived)
		if err != nil {
			return "", err
		}
		shard, task = archivedShard(record, o.Name)
	} else if run.CreateIndex == o.Name.RunIndex {
		shard, task = v.Shard(run.ID, o.Name.Task, o.Name.Shard), v.TaskSpec(run, o.Name.Task)
		limit = cmp.Or(cmp.Or(task, &model.Task{}).OutputLimit, model.DefaultOutputLimit)
	}
	if shard == nil || task == nil || task.NoOutputCopy || o.size() > limit+maxTimes {
		return "", nil
	}
	attempt := shard.Attempt(o.Name.Attempt)
	if attempt == nil || !r.Archives && isReplicated(o, attempt) {
		return "", nil
	}
	return attempt.Node, nil
}

// findArchived returns a run from the archive, or nil. It fails if the run may be in a gap that is still being filled.
func (r *Router) findArchived(v *fsm.View, id string, cache map[string]*fsm.Record) (*fsm.Record, error) {
	if record, known := cache[id]; known {
		return record, nil
	}
	record, gapUntil := r.Archived(v, id)
	if record == nil && gapUntil != 0 && r.Now() < gapUntil.Add(model.Duration(gapPatience)) {
		return nil, errArchiveGap
	}
	cache[id] = record
	return record, nil
}

// archivedShard returns the shard and the task of an attempt. Both are nil unless record is the attempt's run.
func archivedShard(record *fsm.Record, name Name) (shard *model.Shard, task *model.Task) {
	if record == nil || record.Run.CreateIndex != name.RunIndex || record.Version == nil {
		return nil, nil
	}
	if i := slices.IndexFunc(record.Shards, func(s *model.Shard) bool { return s.Task == name.Task && s.Index == name.Shard }); i >= 0 {
		shard = record.Shards[i]
	}
	return shard, record.Version.Spec().Task(name.Task)
}

// isReplicated reports whether the replicated end of an attempt's output is all of that output. This holds for most runs,
// and the files of a copy would add a seventh to the cost of such a run.
func isReplicated(o *Offer, attempt *model.Attempt) bool {
	var printed int64
	for _, offered := range o.Files {
		if f, _ := proc.ParseOutputFile(offered.Name); !f.Times {
			printed += f.Start + offered.Size
		}
	}
	return o.Complete && printed <= smallCopy && printed == int64(len(attempt.Tail))
}

// holders returns the servers that may hold the output of a node, the best first. The order is stable, so that one
// holder gets all parts of an attempt, and it spreads nodes evenly over the servers.
func (r *Router) holders(v *fsm.View, origin string, handover bool) []*model.Node {
	var region string
	if n := v.Node(origin); n != nil {
		region = n.Region
	}
	type candidate struct {
		node    *model.Node
		penalty int
		hash    uint64
	}
	var all []candidate
	for n := range v.Servers() {
		leaving := n.Status == model.NodeDraining || n.Status == model.NodeStandby
		switch {
		case n.Status == model.NodeLeft:
			continue
		case handover && (leaving || n.ID == r.Self):
			continue
		case n.ID == origin && (handover || !r.Archives):
			continue
		}
		c := candidate{node: n}
		for _, drawback := range []bool{n.ID != r.Self && !r.Reachable(n.ID), n.ID == origin, leaving, n.Region != region} {
			if c.penalty *= 2; drawback {
				c.penalty++
			}
		}
		sum := sha256.Sum256([]byte(origin + " " + n.ID))
		c.hash = binary.BigEndian.Uint64(sum[:])
		all = append(all, c)
	}
	slices.SortFunc(all, func(a, b candidate) int { return cmp.Or(a.penalty-b.penalty, cmp.Compare(a.hash, b.hash)) })
	var best []*model.Node
	for _, c := range all[:min(len(all), maxHolders)] {
		best = append(best, c.node)
	}
	return best
}

// deliver passes the offers at the given positions of a request to the first holder that accepts them.
func (r *Router) deliver(ctx context.Context, holders []*model.Node, request *Request, positions []int, response *Response) error {
	var part Request
	for _, i := range positions {
		part.Offers = append(part.Offers, request.Offers[i])
	}
	var first error
	for _, holder := range holders {
		call, cancel := context.WithTimeout(ctx, holderTimeout)
		got, err := r.Deliver(call, holder, &part)
		cancel()
		if err == nil && len(got.Receipts) != len(positions) {
			err = errors.New("its response does not match the request")
		}
		if err != nil {
			first = cmp.Or(first, fmt.Errorf("server %s: %w", holder.Name, err))
			continue
		}
		for j, i := range positions {
			response.Receipts[i] = got.Receipts[j]
		}
		response.Pause, response.TooLarge = max(response.Pause, got.Pause), response.TooLarge+got.TooLarge
		return nil
	}
	return first
}
