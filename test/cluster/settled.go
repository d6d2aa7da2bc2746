package cluster

import (
	"context"
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// everything is more than a test makes of anything.
var everything = api.Page{PerPage: 10_000}

// Settled returns the fires and the runs of a job. The error names a time of due that has
// no outcome, or a run that was due by then and has not ended. Both are nil if the API did
// not answer.
func (c *Cluster) Settled(ctx context.Context, job model.JobKey, due []model.Time, by model.Time) ([]model.Fire, []model.Run, error) {
	return Settled(ctx, c.Up()[0].Client(), job, due, by)
}

// Settled is like [Cluster.Settled], for any cluster that a client can reach.
func Settled(ctx context.Context, client *api.Client, job model.JobKey, due []model.Time, by model.Time) ([]model.Fire, []model.Run, error) {
	fires, err := client.Fires(ctx, job, everything, api.Read{Consistent: true})
	if err != nil {
		return nil, nil, err
	}
	runs, err := client.Runs(ctx, api.RunFilter{Job: job.Name}, everything, api.Read{Consistent: true})
	if err != nil {
		return nil, nil, err
	}
	if err := decided(fires.Items, due); err != nil {
		return fires.Items, runs.Items, err
	}
	for _, r := range runs.Items {
		if r.ScheduledAt <= by && !r.State.Ended() {
			return fires.Items, runs.Items, fmt.Errorf("run %s, due at %s, is %s", r.ID, r.ScheduledAt, r.State)
		}
	}
	return fires.Items, runs.Items, nil
}

func decided(fires []model.Fire, due []model.Time) error {
	outcomes := map[model.Time]string{}
	for _, f := range fires {
		outcomes[f.ScheduledAt] = f.Outcome
		if f.Until == 0 {
			continue
		}
		for _, at := range due {
			if at > f.ScheduledAt && at <= f.Until {
				outcomes[at] = f.Outcome
			}
		}
	}
	for _, at := range due {
		if outcomes[at] == "" {
			return fmt.Errorf("the fire of %s has no outcome", at)
		}
	}
	return nil
}

// DescribeRun returns what the API says of a run and its attempts, for people.
func (c *Cluster) DescribeRun(id string) string {
	run, _, err := c.Up()[0].Client().Run(c.t.Context(), id, api.Read{})
	if err != nil {
		return "    " + err.Error() + "\n"
	}
	var b strings.Builder
	fmt.Fprintf(&b, "    %s %s, due %s, not before %s, created %s\n", run.State, run.Reason, run.ScheduledAt, run.NotBefore, run.CreatedAt)
	for _, task := range run.Tasks {
		for _, shard := range task.Items {
			for _, a := range append(shard.Past, shard.Current) {
				fmt.Fprintf(&b, "    %s/%d attempt %d on %s incarnation %d: armed %s, started %s, ended %s, %s %d %s\n",
					task.Name, shard.Index, a.Number, a.Node, a.Incarnation, a.ArmedAt, a.StartedAt, a.EndedAt, a.Outcome, a.ExitCode, a.Error)
			}
			fmt.Fprintf(&b, "    %s/%d is %s, waits: %s\n", task.Name, shard.Index, shard.State, shard.Waiting)
		}
	}
	return b.String()
}
