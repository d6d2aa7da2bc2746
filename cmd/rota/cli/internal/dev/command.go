package dev

import (
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxNodes keeps a typing error from filling the machine.
const maxNodes = 9

//go:embed demo.hcl
var demoJobs string

// options are what the user asked for.
type options struct {
	nodes int
	keep  bool
	demo  bool
	until time.Duration
	jobs  api.PutJobs
	// program is the binary that has the agent command.
	program        string
	stdout, stderr io.Writer
}

// Command makes the dev command. Jobs that state no namespace go to the one that
// namespace points to when the command runs.
func Command(namespace *string) *cobra.Command {
	var o options
	cmd := &cobra.Command{
		Use:   "dev [FILE...]",
		Short: "Run a temporary cluster on this machine and watch it",
		Long: `Start a cluster of agents on the loopback interface, apply the job files, and show where each
run executes. To see a failover, kill a node such as the leader by the PID that is shown. The
work on that node dies with it and runs again, other runs continue, and the node is restarted.
Ctrl-C stops everything and removes all data.

The cluster needs no login. It has a throwaway key, so "rota secret put" works.`,
		Example: `  rota dev --demo
  rota dev docs/examples/hello.hcl
  rota dev --nodes 5 --for 30s jobs/ | tee runs.txt`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			var err error
			if o.jobs, err = o.loadJobs(cmd, args, *namespace); err != nil {
				return err
			}
			if o.program, err = os.Executable(); err != nil {
				return fmt.Errorf("locating the rota executable to start the agents: %w", err)
			}
			o.stdout, o.stderr = cmd.OutOrStdout(), cmd.ErrOrStderr()
			cgroup.Share()
			return run(cmd.Context(), o)
		},
	}
	cmd.PreRunE = func(_ *cobra.Command, args []string) error { return o.check(args) }
	flags := cmd.Flags()
	flags.IntVar(&o.nodes, "nodes", 3, "number of nodes")
	flags.Var((*input.DurationFlag)(&o.until), "for", "stop after this duration (default: run until Ctrl-C)")
	flags.BoolVar(&o.demo, "demo", false, "apply example jobs, with pipelines, retries, failures and skipped runs")
	flags.BoolVar(&o.keep, "keep", false, "keep the directory with the nodes' data and logs")
	jobfile.AddRecursiveFlag(cmd)
	return cmd
}

// loadJobs returns the jobs to apply: those of the demo, those in the files, or none.
func (o *options) loadJobs(cmd *cobra.Command, files []string, namespace string) (api.PutJobs, error) {
	var file *jobfile.File
	var err error
	switch {
	case o.demo:
		file, err = jobfile.Decode([]jobspec.Source{{Name: "demo.hcl", Bytes: []byte(demoJobs)}}, nil, namespace, cmd.ErrOrStderr())
	case len(files) > 0:
		file, err = jobfile.Load(cmd.Context(), &jobfile.Variables{}, files, namespace, cmd.InOrStdin(), cmd.ErrOrStderr())
	default:
		return api.PutJobs{}, nil
	}
	if err != nil {
		return api.PutJobs{}, err
	}
	return file.BodyWithSources(), file.CheckPools(nil) // the cluster will have no other pools
}

// ErrUsage is a mistake in the arguments.
var ErrUsage = errors.New("bad usage of rota dev")

func (o *options) check(files []string) error {
	if o.demo && len(files) > 0 {
		return fmt.Errorf("%w: --demo cannot be combined with job files; add your jobs with rota apply when the cluster is running", ErrUsage)
	}
	if o.nodes < 1 || o.nodes > maxNodes {
		return fmt.Errorf("%w: --nodes %d: must be between 1 and %d", ErrUsage, o.nodes, maxNodes)
	}
	if o.until < 0 {
		return fmt.Errorf("%w: --for %s is negative", ErrUsage, o.until)
	}
	return nil
}
