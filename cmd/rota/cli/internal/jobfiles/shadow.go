package jobfiles

import (
	"context"
	"fmt"
	"path"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const shadowUsage = `create new jobs in shadow mode, in which they start nothing until "rota shadow release"`

func shadowCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "shadow",
		Short: "Test jobs alongside your old scheduler, then activate them",
		Long: `Jobs that "rota apply --shadow" creates start no runs automatically. Instead, they record each
scheduled time as skipped, with the reason shadow. "rota jobs --state shadow" lists these jobs.`,
		Example: `  rota apply --shadow web1.hcl
  sudo rota shadow compare --journal
  rota shadow release --all`,
	}
	cmd.AddCommand(compareCommand(a), releaseCommand(a))
	return cmd
}

func releaseCommand(a *app.App) *cobra.Command {
	var all bool
	cmd := &cobra.Command{
		Use:   "release JOB...|--all",
		Short: "Take jobs out of shadow mode so that they run",
		Long: `Take jobs out of shadow mode. Their past scheduled times stay skipped, and their future times
run. Remove the jobs from the old scheduler first, or both schedulers will start them. JOB can
be a pattern, such as 'web1-*'.`,
		Example: `  rota shadow release backup 'web1-*'
  rota shadow release --all`,
		Args: cobra.ArbitraryArgs,
		PreRunE: func(cmd *cobra.Command, args []string) error {
			if all == (len(args) > 0) {
				return app.Usagef(cmd, "specify the jobs, or use --all for all jobs of the namespace")
			}
			return nil
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if all {
				args = []string{"*"}
			}
			keys, err := toRelease(cmd.Context(), a, client, args)
			if err != nil {
				return fmt.Errorf("nothing was released: %w", err)
			}
			done := released{Items: []api.Job{}}
			for _, key := range keys {
				job, err := client.ReleaseJob(cmd.Context(), key)
				if err != nil {
					return fmt.Errorf("%d of %d jobs are released; releasing %s: %w", len(done.Items), len(keys), key, err)
				}
				done.Items = append(done.Items, job)
			}
			return a.Show(cmd, done, func(w *app.Output) { writeReleased(a, w, done) })
		}),
	}
	cmd.Flags().BoolVar(&all, "all", false, "release every job of the namespace that is in shadow mode")
	return cmd
}

// toRelease returns the jobs that are named, and those in shadow mode that fit a pattern. Each name must find one.
func toRelease(ctx context.Context, a *app.App, client *api.Client, names []string) (keys []model.JobKey, err error) {
	for _, name := range names {
		key := a.JobKey(name)
		if !strings.ContainsAny(key.Name, "*?[") {
			if _, err := client.Job(ctx, key, 0); err != nil {
				return nil, err
			}
			keys = append(keys, key)
			continue
		}
		found, err := shadowJobsLike(ctx, client, key)
		if err == nil && len(found) == 0 && key.Name != "*" {
			err = fmt.Errorf("no job in shadow mode matches %q", name)
		}
		if err != nil {
			return nil, err
		}
		keys = append(keys, found...)
	}
	return keys, nil
}

func shadowJobsLike(ctx context.Context, client *api.Client, pattern model.JobKey) (keys []model.JobKey, _ error) {
	list, err := app.Collect(0, app.PagesOf(ctx, client.Jobs, pattern.Namespace, api.Read{Consistent: true}))
	for i := range list.Items {
		job := &list.Items[i]
		if fits, _ := path.Match(pattern.Name, job.Name); fits && job.Shadow && !job.Deleting { // a bad pattern fits none
			keys = append(keys, job.Key())
		}
	}
	return keys, err
}

// released is the JSON of a release.
type released struct {
	Items []api.Job `json:"items"`
}

func writeReleased(a *app.App, w *app.Output, r released) {
	if len(r.Items) == 0 {
		fmt.Fprintln(w, "No job is in shadow mode.")
	}
	for i := range r.Items {
		job, state := &r.Items[i], describe.NextTime(&r.Items[i], a.Zone())
		if job.Paused {
			state = ` It is paused until "rota resume".`
		}
		fmt.Fprintf(w, "Released job %s from shadow mode.%s\n", render.Clean(job.Key().String()), state)
	}
}
