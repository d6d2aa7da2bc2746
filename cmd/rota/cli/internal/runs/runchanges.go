package runs

import (
	"context"
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/tick"
)

// Bounds of waiting for a run.
const (
	// blockFor is how long one read waits for news.
	blockFor = 30 * time.Second
	// restartGrace is how long a command waits for an agent that may only be restarting. After that, a command that
	// follows a run says what it waits for, and any other command gives up.
	restartGrace = 2 * time.Second
)

// readRun reads a run once there is something newer than read.After, or read.Wait has passed. While the agent cannot be
// reached or throttles the request, it tries again, up to app.RetryTimeout.
func readRun(ctx context.Context, client *api.Client, id string, part api.RunPart, read api.Read) (api.Run, uint64, error) {
	deadline := time.Now().Add(app.RetryTimeout)
	for {
		run, index, err := client.RunPart(ctx, id, part, read)
		if err == nil && index <= read.After && !run.State.Ended() && !tick.Sleep(ctx, app.PollInterval) {
			err = ctx.Err()
		}
		if read.After > 0 && api.ErrorCode(err) == api.CodeNotFound {
			return run, index, runIsGone(id)
		}
		if err == nil || (!api.Temporary(err) && !app.IsThrottled(err)) || ctx.Err() != nil || time.Now().After(deadline) {
			return run, index, err
		}
		if !tick.Sleep(ctx, app.PollInterval) {
			return run, index, ctx.Err()
		}
	}
}

func runIsGone(id string) error {
	return &api.StatusError{Code: api.CodeNotFound, Message: fmt.Sprintf("run %s no longer exists: its job was deleted, or it was removed from the history", id)}
}

// waitRun returns the run once it has ended.
func waitRun(ctx context.Context, client *api.Client, id string) (api.Run, error) {
	var after uint64
	for {
		run, index, err := readRun(ctx, client, id, api.RunPart{UntilEnd: true}, api.Read{After: after, Wait: blockFor, Brief: true})
		if err != nil {
			return run, err
		}
		if run.State.Ended() {
			run, _, err = readRun(ctx, client, id, api.RunPart{}, api.Read{Wait: blockFor})
			return run, err
		}
		after = index
	}
}

// pausePerRow is the time between two reads of a followed run, for each of its tasks or shards. The server examines all
// of them to find the changes, so this limits the share of its time that a follower takes.
const pausePerRow = 100 * time.Microsecond

// runChanges reads a run repeatedly. The first result is whole, and the others have only what
// [api.RunPart.ChangedSince] selects. A copy continues independently from the same point.
type runChanges struct {
	client *api.Client
	id     string
	// task, if it is set, is the only task that is read after the first result.
	task string

	index     uint64
	notBefore time.Time
}

// next returns the run when it has changed, or when wait has passed.
func (c *runChanges) next(ctx context.Context, wait time.Duration) (api.Run, error) {
	if pause := time.Until(c.notBefore); pause > 0 && !tick.Sleep(ctx, pause) {
		return api.Run{}, ctx.Err()
	}
	var part api.RunPart
	if c.index != 0 {
		part = api.RunPart{Task: c.task, ChangedSince: c.index}
	}
	run, index, err := readRun(ctx, c.client, c.id, part, api.Read{After: c.index, Wait: wait})
	shards := 0
	for i := range run.Tasks {
		shards += run.Tasks[i].Shards
	}
	c.index, c.notBefore = index, time.Now().Add(time.Duration(max(run.TasksTotal, shards))*pausePerRow)
	return run, err
}
