package operations

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func autoscaleCommand(a *app.App) *cobra.Command {
	var dryRun bool
	cmd := &cobra.Command{
		Use:   "autoscale",
		Short: "Show the autoscaler's settings and recent decisions",
		Example: `  rota autoscale
  rota autoscale --dry-run`,
		Args: cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			if dryRun {
				return planScale(a, cmd, client, nil)
			}
			s, err := client.Autoscale(cmd.Context())
			if err != nil {
				return err
			}
			if slices.ContainsFunc(s.Events, func(e model.ScaleEvent) bool { return len(e.Missing()) > 0 }) {
				defer noteWorkerTokens(cmd, client, s.Settings.WorkerTokens)
			}
			defer a.NoteIncomplete(cmd.ErrOrStderr(), "decisions", s.Incomplete)
			return a.Show(cmd, s, func(w *app.Output) { writeScaling(a, w, &s) })
		}),
	}
	cmd.Flags().BoolVar(&dryRun, "dry-run", false, "show what the autoscaler would do at the current load")
	cmd.AddCommand(autoscaleSetCommand(a), autoscaleResumeCommand(a), &cobra.Command{
		Use:     "off",
		Short:   "Turn off the autoscaler and remove its settings",
		Long:    `Turn off the autoscaler and remove its settings. The cluster keeps its current size.`,
		Example: `  rota autoscale off`,
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			var removed model.Autoscale
			err := changeSettings(a, cmd, client, func(s *model.ClusterSettings) { removed, s.Autoscale = s.Autoscale, model.Autoscale{} })
			if err == nil && removed.On() {
				fmt.Fprintln(cmd.ErrOrStderr(), "These settings were removed: "+describeScaling(new(removed.WithDefaults())))
			}
			return err
		}),
	})
	return cmd
}

func autoscaleResumeCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "resume",
		Short: "Stop waiting for missing machines and resume scaling",
		Long: `Stop counting the machines that were requested but have not joined, so that the autoscaler can
add others. rota cannot shut those machines down, so first delete them at the provider, and fix
the problem that kept them from joining.`,
		Example: `  rota autoscale resume`,
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			s, err := client.ResumeAutoscale(cmd.Context())
			if err != nil {
				return err
			}
			if !s.Settings.On() {
				return a.Say(cmd, s, "No machines are missing. The autoscaler is off; turn it on with \"rota autoscale set\".")
			}
			return a.Say(cmd, s, "The autoscaler no longer waits for missing machines.")
		}),
	}
}

const autoscaleSetHelp = `Scale the cluster automatically between --min and --max nodes in use. Settings that you omit
keep their values. --hours sets different bounds for a part of the day, as "[DAYS] FROM-TO
MIN-MAX". You can repeat it, and the first matching entry applies. --hours none removes all
entries.

The load is the weight of the work that is running or waiting for capacity, divided by the
capacity of the ready nodes and averaged over --window. It excludes work that waits for a pool,
another run or a specific node, and work that an additional node could not take. The additional
node is assumed to be a standby node, or else to resemble the nodes that the provider has
created before, or else the nodes in use. A new leader starts a new window.

When the load reaches --scale-up-at, the autoscaler adds the fraction --step of the nodes: at
least one node, and at most --max-per-hour in any hour. It creates no machine while --max
machines exist. Nodes that are down, faulty or drained count until they are removed. It also
creates no machine while a requested machine has not joined. After --join-within, that machine
is reported as missing in an alert, until it joins or you run "rota autoscale resume".

When the load falls below --scale-down-at, the autoscaler removes the same fraction of the
nodes, but never so many that the load would exceed the midpoint of the two thresholds. It
removes the least loaded nodes first, and non-voters before voters. It never removes the leader
or the last node of a region. It removes at most one voter at a time, and only if the remaining
voters are a majority of all voters. Each node is drained for --drain-for, checked again, passed
to the provider, and marked as left once it stops responding. To keep a node, run "rota node
ready"; no node is then removed for --down-cooldown.

The autoscaler manages the servers that run jobs, and the workers that enrolled with a join
token in --worker-tokens. Other workers are not counted and are never removed.

A provider adds and removes the machines. The standby provider activates nodes whose status is
standby, and returns nodes to that status.

The exec provider runs COMMAND once for each node, on the leader, as the agent's user and
without a shell. Install the command on every node that can become the leader. Its environment
has ROTA_SCALE_ACTION (add or remove) and ROTA_SCALE_REQUEST, and for remove also
ROTA_SCALE_NODE, ROTA_SCALE_NODE_ID and ROTA_SCALE_NODE_HTTP. Exit code 0 means success; an add
does not have to wait for the node to join. After --timeout, the command's process group is
killed.

The webhook provider posts {"action", "request", "node": {"id", "name", "http"}} to --url, with
an Idempotency-Key header. Any 2xx status means success.

A provider can receive a request more than once, even from a different leader. The request
always has the same name, so act only once on each name. A step is abandoned after ten failures.
If an add times out, its machine is still expected to join. An add that fails must not leave a
machine behind, because only --max-per-hour limits the number of such machines.`

func autoscaleSetCommand(a *app.App) *cobra.Command {
	var given model.Autoscale
	var hours hoursFlags
	var dryRun bool
	cmd := &cobra.Command{
		Use:   "set [-- COMMAND [ARG…]]",
		Short: "Turn on the autoscaler, or change its settings",
		Long:  autoscaleSetHelp,
		Example: `  rota autoscale set --provider standby --min 3 --max 9 --dry-run
  rota autoscale set --provider exec --min 3 --max 9 -- /usr/local/bin/machines --zone a
  rota autoscale set --hours "mon-fri 08:00-19:00 6-20" --timezone Europe/Berlin`,
		Args: cobra.ArbitraryArgs,
	}
	f := cmd.Flags()
	f.StringVar(&given.Provider, "provider", "", "provider that adds and removes machines: standby, exec or webhook")
	f.IntVar(&given.Min, "min", 0, "minimum number of nodes in use")
	f.IntVar(&given.Max, "max", 0, "maximum number of nodes in use")
	f.Var((*shareFlag)(&given.UpAt), "scale-up-at", "load at which nodes are added (default 0.8, or 80%)")
	f.Var((*shareFlag)(&given.DownAt), "scale-down-at", "load below which nodes are removed (default 0.3, or 30%)")
	f.Var((*shareFlag)(&given.Step), "step", "fraction of the nodes to add or remove at a time (default 0.25)")
	f.IntVar(&given.MaxPerHour, "max-per-hour", 0, "maximum number of nodes to add in any hour (default --max, for newly created machines)")
	f.StringArrayVar(&hours.texts, "hours", nil, "different bounds for a part of the day, such as \"mon-fri 08:00-19:00 6-20\"")
	f.StringVar(&hours.zone, "timezone", "", "IANA time zone of all --hours (default UTC)")
	for name, field := range map[string]struct {
		to    *model.Duration
		usage string
	}{
		"window":        {&given.Window, "period over which the load is averaged (default 2m)"},
		"up-cooldown":   {&given.UpCooldown, "minimum time after a change before nodes are added (default 3m)"},
		"down-cooldown": {&given.DownCooldown, "minimum time after a change before nodes are removed (default 10m)"},
		"drain-for":     {&given.DrainFor, "how long work may keep running on a node that is being removed (default 10m)"},
		"join-within":   {&given.JoinWithin, "how long a requested machine may take to join (default 15m)"},
		"timeout":       {&given.Timeout, "timeout of each call to the provider (default 1m)"},
	} {
		f.Var((*input.DurationFlag)(field.to), name, field.usage)
	}
	f.StringSliceVar(&given.WorkerTokens, "worker-tokens", nil, `names of the join tokens whose workers are managed, or "" for none`)
	f.StringVar(&given.URL, "url", "", "URL to which the webhook provider posts")
	f.BoolVar(&dryRun, "dry-run", false, "show what these settings would do at the current load, and change nothing")
	cmd.PreRunE = func(cmd *cobra.Command, _ []string) error { return hours.parse(cmd) }
	cmd.RunE = a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
		change := func(s *model.Autoscale) {
			mergeScaling(cmd, s, &given, args)
			hours.merge(s)
		}
		if dryRun {
			return planScale(a, cmd, client, change)
		}
		return setScaling(a, cmd, client, change)
	})
	return cmd
}

// setScaling changes the settings, and notes what they come to.
func setScaling(a *app.App, cmd *cobra.Command, client *api.Client, change func(*model.Autoscale)) error {
	var now model.Autoscale
	var earlierTokens []string
	err := changeSettings(a, cmd, client, func(s *model.ClusterSettings) {
		earlierTokens = slices.Clone(s.Autoscale.WorkerTokens)
		change(&s.Autoscale)
		now = s.Autoscale.WithDefaults()
	})
	if err != nil {
		return err
	}
	notes := cmd.ErrOrStderr()
	if fmt.Fprintln(notes, describeScaling(&now)); !now.On() {
		fmt.Fprintln(notes, "To turn it on, set --provider to standby, exec or webhook.")
	}
	if len(now.Command) > 0 {
		if _, err := exec.LookPath(now.Command[0]); err != nil || strings.HasPrefix(now.Command[0], ".") {
			fmt.Fprintf(notes, "Warning: %q was not found on this machine, or is a relative path. It must be installed on every node that can become the leader.\n", now.Command[0])
		}
	}
	if now.On() {
		noteDroppedTokens(notes, earlierTokens, now.WorkerTokens)
		noteWorkerTokens(cmd, client, now.WorkerTokens)
	}
	return nil
}

// noteDroppedTokens warns about the workers that the autoscaler has stopped managing.
func noteDroppedTokens(w io.Writer, before, after []string) {
	if dropped := slices.DeleteFunc(before, func(name string) bool { return slices.Contains(after, name) }); len(dropped) > 0 {
		fmt.Fprintf(w, "Any remaining workers of %s no longer count for --min and --max, so the autoscaler may add nodes to replace them.\n", render.Clean(describe.Few(dropped)))
	}
}

// noteWorkerTokens warns if the autoscaler would ignore workers by mistake. It prints nothing if it cannot list the tokens.
func noteWorkerTokens(cmd *cobra.Command, client *api.Client, names []string) {
	list, err := app.Collect(0, app.Pages(cmd.Context(), client.Tokens, api.Read{}))
	if err != nil {
		return
	}
	tokens := slices.DeleteFunc(list.Items, func(t model.Token) bool { return t.Role != model.RoleWorker })
	if len(names) == 0 && len(tokens) > 0 {
		fmt.Fprintln(cmd.ErrOrStderr(), "The autoscaler ignores all workers. To let it manage workers, name their join tokens with --worker-tokens.")
	}
	for _, name := range names {
		if !slices.ContainsFunc(tokens, func(t model.Token) bool { return t.Name == name }) {
			fmt.Fprintf(cmd.ErrOrStderr(), "Warning: there is no join token %q. \"rota token list\" shows the names.\n", name)
		}
	}
}

// shareFlag is a number that may be written in percent.
type shareFlag float64

func (f *shareFlag) Type() string { return "float" }

func (f *shareFlag) String() string { return strconv.FormatFloat(float64(*f), 'g', -1, 64) }

func (f *shareFlag) Set(text string) error {
	number, percent := strings.CutSuffix(text, "%")
	n, err := strconv.ParseFloat(number, 64)
	if percent {
		n /= 100
	}
	if err != nil || !(n >= 0 && n <= 10) {
		return errors.New("must be a fraction such as 0.8, or a percentage such as 80%")
	}
	*f = shareFlag(n)
	return nil
}

// mergeScaling changes what was given.
func mergeScaling(cmd *cobra.Command, s, given *model.Autoscale, command []string) {
	if has := cmd.Flags().Changed; has("provider") && given.Provider != s.Provider {
		s.Provider, s.Command, s.URL = given.Provider, nil, ""
	}
	take := func(name string, copy func()) {
		if cmd.Flags().Changed(name) {
			copy()
		}
	}
	take("min", func() { s.Min = given.Min })
	take("max", func() { s.Max = given.Max })
	take("scale-up-at", func() { s.UpAt = given.UpAt })
	take("scale-down-at", func() { s.DownAt = given.DownAt })
	take("step", func() { s.Step = given.Step })
	take("window", func() { s.Window = given.Window })
	take("up-cooldown", func() { s.UpCooldown = given.UpCooldown })
	take("down-cooldown", func() { s.DownCooldown = given.DownCooldown })
	take("drain-for", func() { s.DrainFor = given.DrainFor })
	take("timeout", func() { s.Timeout = given.Timeout })
	take("max-per-hour", func() { s.MaxPerHour = given.MaxPerHour })
	take("join-within", func() { s.JoinWithin = given.JoinWithin })
	take("worker-tokens", func() { s.WorkerTokens = strings.Fields(strings.Join(given.WorkerTokens, " ")) })
	take("url", func() { s.URL = given.URL })
	if len(command) > 0 {
		s.Command = command
	}
}

// planScale shows what settings would do; change may be nil.
func planScale(a *app.App, cmd *cobra.Command, client *api.Client, change func(*model.Autoscale)) error {
	var settings *model.Autoscale
	var earlierTokens []string
	if change != nil {
		s, err := client.Settings(cmd.Context(), api.Read{Consistent: true})
		if err != nil {
			return err
		}
		settings, earlierTokens = &s.Autoscale, slices.Clone(s.Autoscale.WorkerTokens)
		change(settings)
	}
	p, err := client.PlanAutoscale(cmd.Context(), settings)
	if err != nil {
		return err
	}
	if settings != nil {
		noteDroppedTokens(cmd.ErrOrStderr(), earlierTokens, settings.WorkerTokens)
		noteWorkerTokens(cmd, client, settings.WorkerTokens)
	}
	text := planned(&p)
	for i, step := range p.Steps {
		text += fmt.Sprintf("\n%2d. %s", i+1, render.Clean(describe.Sentence(step)))
	}
	return a.Say(cmd, p, "%s", text)
}

func planned(p *api.ScalePlan) string {
	names := strings.Join(p.Names, ", ")
	switch {
	case p.Delta > 0 && len(slices.Compact(slices.Clone(p.Names))) < len(p.Names): // they have no names yet
		return fmt.Sprintf("Would add %d new nodes.", p.Delta)
	case p.Delta > 0:
		return fmt.Sprintf("Would add %d: %s.", p.Delta, names)
	case p.Delta < 0:
		return fmt.Sprintf("Would remove %d: %s.", -p.Delta, names)
	}
	return "Would change nothing."
}

func writeScaling(a *app.App, w *app.Output, s *api.Autoscale) {
	fmt.Fprintln(w, describeScaling(&s.Settings))
	if len(s.Events) == 0 {
		return
	}
	var missing []string
	for i := range s.Events {
		missing = append(missing, s.Events[i].Missing()...)
	}
	note := ""
	if len(missing) > 0 {
		note = fmt.Sprintf("No machines are being added, because the machines of %s have not joined. Delete them at the provider, then run: rota autoscale resume\n", describe.Few(missing))
	}
	fmt.Fprintln(w, note)
	t := &render.Table{Columns: []render.Column{
		{Title: "TIME"}, {Title: "NODES"}, {Title: "LOAD", Right: true}, {Title: "RUN+WAIT/CAPACITY"},
		{Title: "STEPS", Flexible: true}, {Title: "REASON", Flexible: true},
	}}
	for i := range s.Events {
		e := &s.Events[i]
		t.Add(
			render.TimeCell(e.At, a.Now()), render.Text(fmt.Sprintf("%d to %d", e.Nodes, e.Want)),
			render.Text(fmt.Sprintf("%.2f", e.Load)), render.Text(fmt.Sprintf("%d+%d/%d", e.Running, e.Waiting, e.Capacity)),
			render.Text(describeSteps(e)), render.Text(e.Reason),
		)
	}
	w.Table(t)
}

func describeScaling(s *model.Autoscale) string {
	if !s.On() {
		return "The autoscaler is off."
	}
	by := s.Provider
	switch {
	case len(s.Command) > 0:
		by += " " + strings.Join(s.Command, " ")
	case s.URL != "":
		by += " " + s.URL
	}
	text := render.Clean(fmt.Sprintf("Scales between %d and %d nodes with provider %s. Adds nodes at a load of %g and removes nodes below %g, averaged over %s, in steps of %g of the nodes.",
		s.Min, s.Max, by, s.UpAt, s.DownAt, render.Span(time.Duration(s.Window)), s.Step))
	if s.MaxPerHour > 0 {
		text += fmt.Sprintf("\nAdds at most %d nodes per hour.", s.MaxPerHour)
	}
	if len(s.WorkerTokens) > 0 {
		text += "\nIt manages the workers of these join tokens: " + render.Clean(strings.Join(s.WorkerTokens, ", ")) + "."
	}
	for _, h := range s.Hours {
		text += "\nOther bounds: " + render.Clean(fmt.Sprintf("%s (%s)", h, cmp.Or(h.Timezone, "UTC")))
	}
	return text
}

// describeSteps says how far a change has come.
func describeSteps(e *model.ScaleEvent) string {
	var parts []string
	for i := range e.Steps {
		s := &e.Steps[i]
		text := cmp.Or(s.Name, s.Request) + " " + s.State
		if s.Error != "" {
			text += ": " + s.Error
		}
		parts = append(parts, text)
	}
	return strings.Join(parts, "; ")
}
