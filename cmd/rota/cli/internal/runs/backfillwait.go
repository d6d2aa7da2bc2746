package runs

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/tick"
)

// queuePoll is the interval at which --wait reads a job's queue.
const queuePoll = time.Second

// queueState counts the times of one job in the range of a backfill or a heal.
type queueState struct {
	// left counts the times that are queued or running, and failed those whose latest run did not succeed.
	left, failed int
	// times holds every time in the range.
	times   map[model.Time]*model.Backfill
	blocked string
	// requestedAt is the time of the newest request among the times.
	requestedAt model.Time
}

// droppedSince counts the times that have left the queue without a new run. A time that had run before keeps its row,
// with the earlier run. If that run is resumed or retried, its end changes.
func (s *queueState) droppedSince(before *queueState) (dropped int) {
	for t, was := range before.times {
		now := s.times[t]
		if !was.Queued {
			continue
		}
		if now == nil || !now.Queued && now.RunID == was.RunID && now.Result == was.Result && now.EndedAt == was.EndedAt {
			dropped++
		}
	}
	return dropped
}

// droppedAtOnce counts the times that had left the queue when it was first read: their latest run is older than their request.
func (s *queueState) droppedAtOnce() (dropped int) {
	for _, b := range s.times {
		if !b.Queued && b.EndedAt != 0 && b.EndedAt < b.RequestedAt && b.RequestedAt >= s.requestedAt {
			dropped++
		}
	}
	return dropped
}

// waitForQueue waits until all times of a backfill or a heal have run. It counts the times in the range whose latest run
// did not succeed, and those that have left the queue without a run.
func waitForQueue(cmd *cobra.Command, client *api.Client, request *api.Backfilled) (failed, dropped int, err error) {
	progress, stop := app.StartProgress(cmd, "Waiting for the queued times")
	defer stop()
	ctx, finished := cmd.Context(), 0
	first := make([]queueState, len(request.Jobs)) // all queues are read at once, so that no later change is missed
	for i := range request.Jobs {
		if first[i], err = readQueue(ctx, client, &request.Jobs[i]); err != nil {
			return 0, 0, waitFailed(cmd, request.Jobs[i].JobKey, err)
		}
		dropped += max(request.Jobs[i].Queued-len(first[i].times), 0)
		if request.Jobs[i].Queued > 0 {
			dropped += first[i].droppedAtOnce()
		}
	}
	for i := range request.Jobs {
		job, before := &request.Jobs[i], first[i]
		for {
			state, err := readQueue(ctx, client, job)
			if err != nil {
				return 0, 0, waitFailed(cmd, job.JobKey, err)
			}
			dropped, before = dropped+state.droppedSince(&before), state
			done := finished + max(job.Queued-state.left, 0)
			progress.Set("%s", describe.Joined(fmt.Sprintf("%d of %d times finished, %d failed; waiting for job %s", done, request.Queued, failed+state.failed, job.JobKey), state.blocked))
			if state.left == 0 {
				finished, failed = done, failed+state.failed
				break
			}
			tick.Sleep(ctx, queuePoll) // the next read reports a cancellation
		}
	}
	return failed, dropped, nil
}

func waitFailed(cmd *cobra.Command, job model.JobKey, err error) error {
	fmt.Fprintf(cmd.ErrOrStderr(), "The times stay queued. \"rota backfill %s\" lists them.\n", job)
	return fmt.Errorf("waiting for job %s: %w", job, err)
}

// readQueue reads the state of a job's times. While no agent can respond, it tries again for up to app.RetryTimeout.
func readQueue(ctx context.Context, client *api.Client, job *api.BackfilledJob) (state queueState, _ error) {
	fetch := func(page api.Page) (api.List[api.BackfillState], error) {
		return client.BackfillStates(ctx, job.JobKey, page)
	}
	list, err := app.Collect(0, fetch)
	for deadline := time.Now().Add(app.RetryTimeout); err != nil && api.Temporary(err) && time.Now().Before(deadline); {
		if !tick.Sleep(ctx, app.PollInterval) {
			return state, ctx.Err()
		}
		list, err = app.Collect(0, fetch)
	}
	state.times = map[model.Time]*model.Backfill{}
	for i := range list.Items {
		t := &list.Items[i]
		if t.Time < job.First || t.Time > job.Last {
			continue
		}
		state.requestedAt = max(state.requestedAt, t.RequestedAt)
		switch state.times[t.Time] = &t.Backfill; {
		case t.Queued || t.Result == "":
			if state.left++; t.Blocked != "" {
				state.blocked = t.Blocked
			}
		case t.Result != model.RunSucceeded && !t.Covered:
			state.failed++
		}
	}
	return state, err
}
