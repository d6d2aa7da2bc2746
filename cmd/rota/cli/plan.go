package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/jobfile"
	"github.com/rota-scheduler/rota/cmd/rota/cli/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
)

// errWouldApply: the plan has changes. It is an answer and no failure, and has an
// exit code of its own.
type errWouldApply struct{}

func (errWouldApply) Error() string { return "there are changes" }

// ExitStatus is the exit code of a plan with changes.
func (errWouldApply) ExitStatus() int { return exitChanges }

type plan api.Plan

func (a *app) planCommand() *cobra.Command {
	var prune, shadow bool
	var vars jobfile.Variables
	cmd := &cobra.Command{
		Use:   "plan FILE...",
		Short: "Show what applying job files would change",
		Long: `Show what "rota apply" would do with these files: which jobs it would create, which it
would change, attribute by attribute, and the next five times of each. With --prune also
which it would delete. Nothing is changed.

The exit code is 0 if apply would change nothing, and 3 if it would change something.`,
		Example: `  rota plan jobs/
  rota plan --prune --var-file prod.hcl jobs/`,
		Args:    cobra.MinimumNArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error { return a.checkPrune(cmd, prune) },
		RunE: a.withFiles(&vars, &prune, func(cmd *cobra.Command, client *api.Client, file *jobfile.File) error {
			file.Shadow = shadow
			p, err := a.plan(cmd.Context(), client, file, prune)
			if err != nil {
				return err
			}
			warn(cmd.ErrOrStderr(), p.Warnings)
			if err := a.show(cmd, p, p.write); err != nil {
				return err
			}
			if p.changes() {
				return errWouldApply{}
			}
			return nil
		}),
	}
	cmd.Flags().BoolVar(&prune, "prune", false, "also show the jobs of the namespace that are in no file, which apply --prune deletes")
	cmd.Flags().BoolVar(&shadow, "shadow", false, shadowUsage)
	vars.AddFlags(cmd)
	jobfile.AddRecursiveFlag(cmd)
	return cmd
}

// plan asks the cluster what an apply would change, and compares what would.
func (a *app) plan(ctx context.Context, client *api.Client, file *jobfile.File, prune bool) (plan, error) {
	jobs := file.Jobs
	results, err := client.Put(ctx, file.Body(), true)
	if err != nil {
		return plan{}, explainWaitRefusal(err)
	}
	planner := jobdiff.Planner{Now: a.now(), NextTimes: jobspec.Upcoming, Current: func(key model.JobKey) (*model.JobSpec, error) {
		return currentSpec(ctx, client, key)
	}}
	made, err := planner.Plan(jobs, results)
	if err != nil {
		return plan{}, err
	}
	p := plan(made)
	if !prune {
		return p, nil
	}
	unwanted, err := a.jobsToPrune(ctx, client, file)
	for _, key := range unwanted {
		p.Jobs = append(p.Jobs, api.PlannedJob{Job: key, Action: api.PlanDelete})
	}
	return p, err
}

// currentSpec returns the content of a job; nil if it was deleted a moment ago.
func currentSpec(ctx context.Context, client *api.Client, key model.JobKey) (*model.JobSpec, error) {
	job, err := client.Job(ctx, key, 0)
	switch {
	case api.ErrorCode(err) == api.CodeNotFound:
		return nil, nil
	case err == nil && job.Spec == nil:
		return nil, errors.New("the agent did not send the content of job " + key.String())
	}
	return job.Spec, err
}

func (p plan) changes() bool {
	for _, j := range p.Jobs {
		if j.Action != api.PlanNone {
			return true
		}
	}
	return slices.ContainsFunc(p.Declared, func(r model.DeclaredResult) bool { return r.Changed }) ||
		slices.ContainsFunc(p.Pools, func(r model.PoolResult) bool { return r.Changed }) ||
		slices.ContainsFunc(p.Receivers, func(r model.ReceiverResult) bool { return r.Changed })
}

// signs stand before what a plan does.
var signs = map[string]struct {
	sign  string
	style render.Style
}{
	api.PlanCreate: {"+", render.Good}, api.PlanUpdate: {"~", render.Busy}, api.PlanDelete: {"-", render.Bad}, api.PlanNone: {"=", render.Dim},
}

func actionOf(created, changed bool) string {
	switch {
	case created:
		return api.PlanCreate
	case changed:
		return api.PlanUpdate
	}
	return api.PlanNone
}

// declarations returns the lines of what is no job. All but pools are counted as jobs are.
func (p plan) declarations(screen render.Screen, counts map[string]int) string {
	var lines strings.Builder
	add := func(action, text string) {
		lines.WriteString(render.Paint(signs[action].sign+" "+render.Clean(text), signs[action].style, screen.Color) + "\n")
	}
	for _, pool := range p.Pools {
		add(actionOf(pool.Created, pool.Changed), fmt.Sprintf("pool %s: limit %d", pool.Name, pool.Limit))
	}
	for _, r := range p.Declared {
		add(actionOf(r.Created, r.Changed), r.String())
		counts[actionOf(r.Created, r.Changed)]++
	}
	for _, r := range p.Receivers {
		text := receiverTitle(&r) + " (" + r.Kind + ")"
		if len(r.Attributes) > 0 {
			text += ": changes " + strings.Join(r.Attributes, ", ")
		}
		add(actionOf(r.Created, r.Changed), text)
		counts[actionOf(r.Created, r.Changed)]++
	}
	return lines.String()
}

// write prints the plan for a person.
func (p plan) write(w io.Writer, screen render.Screen) error {
	counts := map[string]int{}
	if _, err := io.WriteString(w, p.declarations(screen, counts)); err != nil {
		return err
	}
	for _, j := range p.Jobs {
		counts[j.Action]++
		s := signs[j.Action]
		line := s.sign + " " + render.Clean(j.Job.String())
		if j.Paused {
			line += " (paused: its times are skipped until it is resumed)"
		} else if j.Shadow {
			line += " (shadow mode: its times are skipped until it is released)"
		}
		if _, err := fmt.Fprintln(w, render.Paint(line, s.style, screen.Color)); err != nil {
			return err
		}
		for _, c := range j.Changes {
			if _, err := fmt.Fprintf(w, "    %s\n", render.Clean(jobdiff.Line(c))); err != nil {
				return err
			}
		}
		for i, t := range j.Next {
			label := "    "
			if i == 0 {
				label = "next"
			}
			if _, err := fmt.Fprintf(w, "    %s %s\n", label, t.Format(time.RFC3339)); err != nil {
				return err
			}
		}
	}
	_, err := fmt.Fprintf(w, "%d to create, %d to change, %d to delete, %d unchanged.\n",
		counts[api.PlanCreate], counts[api.PlanUpdate], counts[api.PlanDelete], counts[api.PlanNone])
	return err
}
