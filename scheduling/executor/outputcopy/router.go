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
	// maxTimes is more than the files with the times of one attempt can hold.
	maxTimes = 8 << 20
)

var errBehind = errors.New("this server has not caught up with the log yet")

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
	for i := range request.Offers {
		origin := r.originOf(v, &request.Offers[i])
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
// task opts out, the output is larger than the task can keep, or every server has it already.
func (r *Router) originOf(v *fsm.View, o *Offer) string {
	run, shard := v.Run(o.Name.RunID), v.Shard(o.Name.RunID, o.Name.Task, o.Name.Shard)
	if run == nil || shard == nil || run.CreateIndex != o.Name.RunIndex {
		return ""
	}
	attempt, task := shard.Attempt(o.Name.Attempt), v.TaskSpec(run, o.Name.Task)
	if attempt == nil || task == nil || task.NoOutputCopy || o.size() > cmp.Or(task.OutputLimit, model.DefaultOutputLimit)+maxTimes {
		return ""
	}
	if !r.Archives && isReplicated(o, attempt) {
		return ""
	}
	return attempt.Node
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
