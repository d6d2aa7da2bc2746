package jobfiles

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/shadow"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/transport/api"
)

// decidedWithin is how long after a time its row is taken to be in the ledger.
const decidedWithin = 2 * time.Second

var errDisagree = app.SilentError{Code: app.ExitFailed, Text: "the jobs differ from the logs"}

// comparison is the flags of "rota shadow compare".
type comparison struct {
	journal  bool
	timezone string
	jobs     []string
	hosts    []string
	log      shadow.Log
}

func compareCommand(a *app.App) *cobra.Command {
	var c comparison
	cmd := &cobra.Command{
		Use:   "compare FILE...|--journal",
		Short: "Compare jobs in shadow mode with the logs of cron, systemd or XXL-JOB",
		Long: `Compare the ledger of the jobs in shadow mode with the logs of cron and systemd, for the period
that both cover. FILE is a syslog file, optionally compressed with gzip, or the output of
journalctl. "-" reads standard input. A file can contain lines from several machines.

For jobs from XXL-JOB, FILE is an SQL dump or a CSV export of the table xxl_job_log. Jobs are
matched by their label xxl_job_id.

The exit code is 0 if every job agrees with the logs and the old scheduler ran nothing else.`,
		Example: `  sudo rota shadow compare --journal
  rota shadow compare /var/log/syslog*
  ssh web1 journalctl -o json --since -7d | rota shadow compare --job 'web1-*' -
  rota shadow compare xxl_job_log.sql --timezone Asia/Shanghai`,
		Args:    cobra.ArbitraryArgs,
		PreRunE: c.check,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, files []string) error {
			return compare(a, cmd, client, &c, files)
		}),
	}
	flags := cmd.Flags()
	flags.BoolVar(&c.journal, "journal", false, "read the journal of this machine")
	flags.StringVar(&c.timezone, "timezone", "", "time `ZONE` of log lines that specify none (default: this machine's zone)")
	flags.StringArrayVar(&c.jobs, "job", nil, "compare only jobs whose name matches `PATTERN`, and ignore other commands; may be repeated")
	flags.StringArrayVar(&c.hosts, "host", nil, "map a host name in the logs to a node, as `HOST=NODE`; may be repeated")
	return cmd
}

func (c *comparison) check(cmd *cobra.Command, files []string) (err error) {
	if !c.journal && len(files) == 0 {
		return app.Usagef(cmd, "specify the log files, or use --journal")
	}
	c.log.Zone, c.log.Nodes = time.Local, map[string]string{}
	if c.timezone != "" {
		if c.log.Zone, err = cron.LoadZone(c.timezone); err != nil {
			return app.Usagef(cmd, "--timezone: %w", err)
		}
	}
	for _, pattern := range c.jobs {
		if _, err := path.Match(pattern, ""); err != nil {
			return app.Usagef(cmd, "--job %q: %w", pattern, err)
		}
	}
	for _, pair := range c.hosts {
		host, node, _ := strings.Cut(strings.ToLower(pair), "=")
		if host == "" || node == "" {
			return app.Usagef(cmd, "--host %q: must have the form HOST=NODE", pair)
		}
		c.log.Nodes[host] = node
	}
	return nil
}

func (c *comparison) wants(job model.JobKey) bool {
	return len(c.jobs) == 0 || slices.ContainsFunc(c.jobs, func(pattern string) bool {
		fits, _ := path.Match(pattern, job.Name) // check has seen the error
		return fits
	})
}

func compare(a *app.App, cmd *cobra.Command, client *api.Client, c *comparison, files []string) error {
	c.log.Now = a.Now()
	jobs, err := shadowJobs(cmd.Context(), client, a.Namespace, c.log.Now.Add(-decidedWithin))
	if err != nil {
		return err
	}
	for _, job := range jobs {
		if job.Shadow && c.wants(job.Key()) && (c.log.Since.IsZero() || job.Since.Before(c.log.Since)) {
			c.log.Since = job.Since
		}
	}
	if c.log.Since.IsZero() {
		return fmt.Errorf(`no matching job is in shadow mode in namespace %s: "rota jobs --state shadow" lists the jobs in shadow mode`, a.Namespace)
	}
	if err := c.read(cmd, files); err != nil {
		return err
	}
	report, err := shadow.Compare(jobs, &c.log)
	if err != nil {
		return err
	}
	if len(c.jobs) > 0 {
		report.Only(c.wants)
	}
	if err := a.Show(cmd, report, compared{report, a.Zone()}.write); err != nil || report.Agree {
		return err
	}
	return errDisagree
}

// shadowJobs returns the jobs in shadow mode, and the real ones that came from cron, a timer or XXL-JOB.
func shadowJobs(ctx context.Context, client *api.Client, namespace string, until time.Time) (jobs []shadow.Job, err error) {
	list, err := app.Collect(0, app.PagesOf(ctx, client.Jobs, namespace, api.Read{Consistent: true}))
	if err != nil {
		return nil, err
	}
	for _, listed := range list.Items {
		if listed.Deleting || !listed.Shadow && !shadow.IsComparable(listed.Labels) {
			continue
		}
		job := shadow.Job{Job: listed.Job, Until: until}
		if err := loadShadowJob(ctx, client, &job); err != nil {
			return nil, fmt.Errorf("reading job %s: %w", job.Key(), err)
		}
		jobs = append(jobs, job)
	}
	return jobs, nil
}

// loadShadowJob fetches the spec and ledger of a job, and finds since when it has its times and command.
func loadShadowJob(ctx context.Context, client *api.Client, job *shadow.Job) error {
	versions, err := client.JobVersions(ctx, job.Key(), api.Read{})
	if err != nil {
		return err
	}
	slices.SortFunc(versions.Items, func(a, b api.JobVersion) int { return cmp.Compare(b.Version, a.Version) })
	for _, v := range versions.Items {
		answer, err := client.Job(ctx, job.Key(), v.Version)
		if err != nil {
			return err
		}
		if job.Spec = cmp.Or(job.Spec, answer.Spec); answer.Spec == nil || !shadow.Alike(job.Spec, answer.Spec) {
			break
		}
		if job.Since = max(v.CreatedAt, job.CreatedAt).Time(); v.CreatedAt <= job.CreatedAt {
			break
		}
	}
	if job.Spec == nil {
		return errors.New("it has no version")
	}
	fires, err := app.Collect(0, app.PagesOf(ctx, client.Fires, job.Key(), api.Read{}))
	job.Fires = fires.Items
	return err
}

func (c *comparison) read(cmd *cobra.Command, files []string) error {
	for _, name := range files {
		if err := c.readFile(cmd, name); err != nil {
			return fmt.Errorf("reading %s: %w", name, err)
		}
	}
	if c.journal {
		if err := c.readJournal(cmd); err != nil {
			return fmt.Errorf("reading the journal: %w; specify the syslog files if this machine has no journal", err)
		}
	}
	return nil
}

func (c *comparison) readFile(cmd *cobra.Command, name string) error {
	if name == "-" {
		return c.log.Read(cmd.InOrStdin())
	}
	file, err := os.Open(name)
	if err != nil {
		return errors.Unwrap(err) // without the name
	}
	defer file.Close()
	return c.log.Read(file)
}

// readJournal reads the lines of all programs, from some time before the jobs: they show what the journal covers.
func (c *comparison) readJournal(cmd *cobra.Command) error {
	ctx, cancel := context.WithCancel(cmd.Context())
	defer cancel()
	journal := exec.CommandContext(ctx, "journalctl", "--no-pager", "--all", "--output=json",
		fmt.Sprintf("--since=@%d", c.log.Since.Add(-time.Hour).Unix()))
	var remarks bytes.Buffer // such as that only root sees all lines
	journal.Stderr = &remarks
	out, err := journal.StdoutPipe()
	if err == nil {
		err = journal.Start()
	}
	if err != nil {
		return err
	}
	if err = c.log.Read(out); err != nil {
		cancel()
	}
	if err = cmp.Or(err, journal.Wait()); remarks.Len() > 0 {
		app.Warn(cmd.ErrOrStderr(), []string{"journalctl: " + render.Clean(strings.Join(strings.Fields(remarks.String()), " "))})
	}
	return err
}
