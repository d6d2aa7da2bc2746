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
	blocked      string
}

// waitForQueue waits until all times of a backfill or a heal have run. It returns an error if the latest run of any time
// in the range did not succeed.
func waitForQueue(cmd *cobra.Command, client *api.Client, request *api.Backfilled) error {
	progress, stop := startProgress(cmd, "Waiting for the queued times")
	defer stop()
	ctx, finished, failed := cmd.Context(), 0, 0
	for i := range request.Jobs {
		job := &request.Jobs[i]
		for {
			state, err := readQueue(ctx, client, job)
			if err != nil {
				fmt.Fprintf(cmd.ErrOrStderr(), "The times stay queued. \"rota backfill %s\" lists them.\n", job.JobKey)
				return fmt.Errorf("waiting for job %s: %w", job.JobKey, err)
			}
			done := finished + max(job.Queued-state.left, 0)
			progress.Set("%s", joined(fmt.Sprintf("%d of %d times finished, %d failed; waiting for job %s", done, request.Queued, failed+state.failed, job.JobKey), state.blocked))
			if state.left == 0 {
				finished, failed = done, failed+state.failed
				break
			}
			tick.Sleep(ctx, queuePoll) // the next read reports a cancellation
		}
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
	for i := range list.Items {
		switch t := &list.Items[i]; {
		case t.Time < job.First || t.Time > job.Last:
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
