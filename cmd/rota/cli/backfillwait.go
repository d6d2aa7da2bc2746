package cli

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/jobfile"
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
	// queued has an entry for every time in the range, which is true while the time has no run.
	queued  map[model.Time]bool
	blocked string
}

// droppedSince counts the times that have left the queue without a run. Before the first read, only the number of
// requested times is known.
func (s *queueState) droppedSince(before *queueState, requested int) (dropped int) {
	if before.queued == nil {
		return max(requested-len(s.queued), 0)
	}
	for t, queued := range before.queued {
		if _, known := s.queued[t]; queued && !known {
			dropped++
		}
	}
	return dropped
}

// waitForQueue waits until all times of a backfill or a heal have run. It returns an error if the latest run of any time
// in the range did not succeed, or if times left the queue without a run.
func waitForQueue(cmd *cobra.Command, client *api.Client, request *api.Backfilled) error {
	progress, stop := startProgress(cmd, "Waiting for the queued times")
	defer stop()
	ctx, finished, failed, dropped := cmd.Context(), 0, 0, 0
	for i := range request.Jobs {
		job := &request.Jobs[i]
		var before queueState
		for {
			state, err := readQueue(ctx, client, job)
			if err != nil {
				fmt.Fprintf(cmd.ErrOrStderr(), "The times stay queued. \"rota backfill %s\" lists them.\n", job.JobKey)
				return fmt.Errorf("waiting for job %s: %w", job.JobKey, err)
			}
			dropped, before = dropped+state.droppedSince(&before, job.Queued), state
			done := finished + max(job.Queued-state.left, 0)
			progress.Set("%s", joined(fmt.Sprintf("%d of %d times finished, %d failed; waiting for job %s", done, request.Queued, failed+state.failed, job.JobKey), state.blocked))
			if state.left == 0 {
				finished, failed = done, failed+state.failed
				break
			}
			tick.Sleep(ctx, queuePoll) // the next read reports a cancellation
		}
	}
	if dropped > 0 {
		return fmt.Errorf(`%s did not run, because the queue was cancelled or the job was deleted; "rota backfill JOB" lists the results`, jobfile.Count(dropped, "time"))
	}
	if failed > 0 {
		return fmt.Errorf(`%s failed or ended as cancelled; "rota backfill JOB" lists the results`, jobfile.Count(failed, "run"))
	}
	return nil
}

// readQueue reads the state of a job's times. While no agent can respond, it tries again for up to retryTimeout.
func readQueue(ctx context.Context, client *api.Client, job *api.BackfilledJob) (state queueState, _ error) {
	fetch := func(page api.Page) (api.List[api.BackfillState], error) {
		return client.BackfillStates(ctx, job.JobKey, page)
	}
	list, err := collect(0, fetch)
	for deadline := time.Now().Add(retryTimeout); err != nil && api.Temporary(err) && time.Now().Before(deadline); {
		if !tick.Sleep(ctx, pollInterval) {
			return state, ctx.Err()
		}
		list, err = collect(0, fetch)
	}
	state.queued = map[model.Time]bool{}
	for i := range list.Items {
		t := &list.Items[i]
		if t.Time < job.First || t.Time > job.Last {
			continue
		}
		switch state.queued[t.Time] = t.Queued; {
		case t.Queued || t.Result == "":
			if state.left++; t.Blocked != "" {
				state.blocked = t.Blocked
			}
		case t.Result != model.RunSucceeded:
			state.failed++
		}
	}
	return state, err
}
