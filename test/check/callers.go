package check

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Callers are clients that apply, pause, resume, delete and read the same few jobs at
// once, through any node. What they are answered is judged by [CallHistory].
type Callers struct {
	// APIs are the nodes that they ask.
	APIs []*api.Client
	// Jobs is how many jobs they share, Calls how many calls each makes; if it is 0,
	// as many as it can until it is stopped.
	Jobs, Calls int
	// Fresh is how long they share the same jobs before they go on to others; 0: all
	// the time. It bounds what the search for an order has to try.
	Fresh time.Duration
	// Every is the mean time between two calls of one of them, Timeout how long it waits for
	// an answer.
	Every, Timeout time.Duration
}

// read reads a job from the leader. It changes nothing, so that only a CallHistory has it.
const read Op = "read"

// Run makes the calls of one client, and adds them to the history. Equal seeds ask
// the same. ctx ends it early.
func (c Callers) Run(ctx context.Context, h *CallHistory, caller int, seed uint64) {
	r, began := rand.New(rand.NewPCG(seed, uint64(caller))), time.Now()
	for i := 0; c.Calls == 0 || i < c.Calls; i++ {
		asked := jobRequest{Job: fmt.Sprintf("job-%d", r.IntN(c.Jobs)), Op: opOf(r.IntN(100))}
		if c.Fresh > 0 {
			asked.Job += fmt.Sprintf("-%d", time.Since(began)/c.Fresh)
		}
		if asked.Op == Apply {
			asked.Mark = fmt.Sprintf("client %d call %d", caller, i)
		}
		node := c.APIs[r.IntN(len(c.APIs))]
		c.call(ctx, h, caller, node, asked)
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Duration(r.Int64N(int64(2*c.Every) + 1))):
		}
	}
}

func opOf(percent int) Op {
	switch {
	case percent < 45:
		return read
	case percent < 65:
		return Apply
	case percent < 77:
		return Pause
	case percent < 89:
		return Resume
	}
	return Delete
}

// call makes one call. One that surely had no effect, and a read without an
// answer, say nothing and are left out.
func (c Callers) call(ctx context.Context, h *CallHistory, caller int, node *api.Client, asked jobRequest) {
	ctx, cancel := context.WithTimeout(ctx, c.Timeout)
	defer cancel()
	if asked.Op == Delete { // an older format of the log would begin its versions anew
		if settings, err := node.Settings(ctx, api.Read{}); err != nil || settings.Format < model.FeatureCauses.Format() {
			return
		}
	}
	began := h.begin()
	answer, err := ask(ctx, node, asked)
	switch {
	case err == nil:
	case api.ErrorCode(err) == api.CodeNotFound: // an answer like any other, which must fit as well
		answer = jobAnswer{}
	case asked.Op == read, FateOf(asked.Op, err) == NotDone:
		return
	default:
		answer = jobAnswer{Unknown: true}
	}
	h.end(caller, began, asked, answer)
}

// ask makes the request. Each job has a namespace to itself, so that a listing is
// a read of one job. It has no schedule, so that it is gone as soon as it is
// deleted.
func ask(ctx context.Context, node *api.Client, asked jobRequest) (jobAnswer, error) {
	key := model.JobKey{Namespace: asked.Job, Name: asked.Job}
	if asked.Op == read {
		list, err := node.Jobs(ctx, key.Namespace, api.Page{}, api.Read{Consistent: true})
		if err != nil || len(list.Items) == 0 {
			return jobAnswer{}, err
		}
		job := list.Items[0]
		return jobAnswer{Found: true, Version: job.Version, Mark: job.Description, Paused: job.Paused}, nil
	}
	call := Call{Op: asked.Op, Job: key, Spec: &model.JobSpec{
		Namespace: key.Namespace, Name: key.Name, Description: asked.Mark,
		Tasks: []model.Task{{Name: "t", Driver: model.DriverNoop}},
	}}
	err := call.Make(ctx, node)
	return jobAnswer{Found: true, Version: call.Version}, err
}
