package jobfiles

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"os/user"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/machine"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// importFlags are the flags of "rota import".
type importFlags struct {
	draft.Options
	machine                 machine.Machine
	host, systemd, anywhere bool
	apply, partial, shadow  bool
	out                     string
}

func importCommand(a *app.App) *cobra.Command {
	var f importFlags
	cmd := &cobra.Command{
		Use:   "import FORMAT [FILE...]",
		Short: "Convert crontabs, timers or jobs of other schedulers to a job file",
		Long: `Print a job file with one job for each entry in the input files. FORMAT is crontab, systemd,
dkron, nomad, xxl-job, cronicle or kubernetes. For a directory, the command reads the files in
it. "-" reads standard input.

Each setting that cannot be converted produces a comment in its job and a line on standard
error, and the exit code is then 1. A job that might behave differently from its entry is
paused. An entry that cannot become a job is written as a comment. The original entries are not
changed and keep running.

Jobs from crontabs and timers are named after their machine, and run on that node in its time
zone. For files from another machine, set --node and --timezone.`,
		Example: `  sudo rota import crontab --host --systemd > web1.hcl
  crontab -l | rota import crontab - --apply --shadow
  rota import xxl-job dump.sql --timezone Asia/Shanghai`,
		Args:      cobra.MinimumNArgs(1),
		ValidArgs: importer.Formats(),
		PreRunE:   func(cmd *cobra.Command, args []string) error { return f.check(cmd, strings.ToLower(args[0]), args[1:]) },
		RunE: func(cmd *cobra.Command, args []string) error {
			result, err := f.convertWithProgress(cmd, strings.ToLower(args[0]), args[1:])
			if err != nil {
				return err
			}
			return imported(a, cmd, &f, result)
		},
	}
	f.add(cmd)
	return cmd
}

func (f *importFlags) add(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.BoolVar(&f.host, "host", false, "read all crontabs of this machine, or its enabled timers if FORMAT is systemd")
	flags.BoolVar(&f.systemd, "systemd", false, "with crontab --host, also read the enabled timers")
	flags.StringVar(&f.machine.Root, "root", "", "with --host, the `DIR` that holds another machine's file system")
	flags.StringVar(&f.Node, "node", "", "`NAME` of the node that crontabs and timers run on (default the host name)")
	flags.BoolVar(&f.anywhere, "anywhere", false, "let crontabs and timers run on any node")
	flags.StringVar(&f.Timezone, "timezone", "", "time `ZONE` of entries that specify none (default: the machine's zone, for crontabs and timers)")
	flags.StringVar(&f.User, "user", "", "`USER` of entries that specify none (default: you, for a user's crontab)")
	flags.StringVar(&f.Kind, "kind", "", "`KIND` of crontab: user, system or anacron (default: detected from its path and contents)")
	flags.StringVar(&f.Cron, "cron", "", "cron `PROGRAM` that ran the crontabs: debian or cronie (default: detected with --host)")
	flags.StringVar(&f.SMTP, "smtp", "", "`HOST:PORT` of the server for jobs that send mail (default localhost:25)")
	flags.StringVar(&f.out, "out", "", "write files of at most 1 MiB to `DIR`, which must be new or empty")
	flags.BoolVar(&f.apply, "apply", false, "apply the jobs if all entries were converted completely")
	flags.BoolVar(&f.partial, "partial", false, "with --apply, apply the jobs even if the conversion is incomplete")
	flags.BoolVar(&f.shadow, "shadow", false, "with --apply: "+shadowUsage)
}

func (f *importFlags) check(cmd *cobra.Command, format string, paths []string) error {
	if err := importer.CheckFormat(format); err != nil {
		return app.Usage(cmd, err)
	}
	for _, rule := range []struct {
		broken bool
		text   string
	}{
		{(f.host || f.anywhere || f.Node != "") && !importer.OfMachine(format), "--host, --node and --anywhere are for the formats crontab and systemd"},
		{(f.Kind != "" || f.Cron != "") && format != importer.Crontab, "--kind and --cron are for the format crontab"},
		{f.host && (len(paths) > 0 || f.Kind != "" || f.User != ""), "--host detects the files, their kinds and their users, so it cannot be combined with FILE, --kind or --user"},
		{!f.host && (f.systemd || f.machine.Root != ""), "--systemd and --root require --host"},
		{!f.host && len(paths) == 0, "specify the files to import, or - for standard input"},
		{f.anywhere && f.Node != "", "--node cannot be combined with --anywhere"},
		{(f.partial || f.shadow) && !f.apply, "--partial and --shadow require --apply"},
	} {
		if rule.broken {
			return app.Usagef(cmd, "%s", rule.text)
		}
	}
	return nil
}

func (f *importFlags) convertWithProgress(cmd *cobra.Command, format string, paths []string) (*model.Imported, error) {
	// The line of progress would overwrite entries that the user types.
	if stdin, ok := cmd.InOrStdin().(*os.File); !ok || !render.IsTerminal(stdin) || !slices.Contains(paths, cliflag.Stdio) {
		_, stop := app.StartProgress(cmd, "Reading and converting the entries")
		defer stop()
	}
	return jobfile.Await(cmd.Context(), func() (*model.Imported, error) { return f.convert(format, paths, cmd.InOrStdin()) })
}

// convert reads the files, and completes the options with what the machine knows.
func (f *importFlags) convert(format string, paths []string, stdin io.Reader) (*model.Imported, error) {
	opt, m := f.Options, &f.machine
	if _, err := os.Stat(cmp.Or(m.Root, "/")); err != nil {
		return nil, fmt.Errorf("--root: %w", err)
	}
	if f.host && m.Root == "" && runtime.GOOS != "linux" {
		return nil, errors.New("--host reads the crontabs and timers of a Linux machine: run the command there, or name copies of its files")
	}
	if importer.OfMachine(format) {
		if opt.Timezone = cmp.Or(opt.Timezone, m.Timezone()); !f.anywhere {
			if opt.Node = cmp.Or(opt.Node, m.Name()); opt.Node == "" {
				return nil, errors.New("the machine's host name is unknown: use --node NAME or --anywhere")
			}
		}
	}
	if !f.host {
		if me, err := user.Current(); err == nil && format == importer.Crontab {
			opt.User = cmp.Or(opt.User, me.Username)
		}
		files, err := m.Files(format, paths, stdin)
		if err != nil {
			return nil, err
		}
		return importer.Convert(opt, importer.Input{Format: format, Files: files})
	}
	crontabs, timers := importer.Input{Format: importer.Crontab}, importer.Input{Format: importer.Systemd}
	var errCrontabs, errTimers error
	if format == importer.Crontab {
		opt.Cron = cmp.Or(opt.Cron, m.Cron())
		crontabs.Files, errCrontabs = m.Crontabs()
	}
	if format == importer.Systemd || f.systemd {
		timers.Files, errTimers = m.Timers()
	}
	if err := cmp.Or(errCrontabs, errTimers); err != nil {
		return nil, err
	}
	return importer.Convert(opt, crontabs, timers)
}

// imported lists the notes, and prints, writes or applies the job file.
func imported(a *app.App, cmd *cobra.Command, f *importFlags, result *model.Imported) error {
	for _, note := range result.Notes {
		fmt.Fprintln(cmd.ErrOrStderr(), render.Clean(note.Place()+": "+note.Text()))
	}
	if f.out != "" {
		if err := writeParts(f.out, result.Parts); err != nil {
			return err
		}
	}
	var err error
	switch {
	case f.apply && (result.Jobs == 0 || !result.Complete && !f.partial):
		return fmt.Errorf("nothing was applied, because the conversion is incomplete: import to a file and edit it, or apply the %s as they are with --partial", render.Count(result.Jobs, "job"))
	case f.apply:
		err = applyImported(a, cmd, result, f.shadow)
	case f.out != "":
		err = a.Say(cmd, result, "Wrote %s to %s.", render.Count(result.Jobs, "job"), render.Clean(f.out))
	default:
		err = printImported(a, cmd, result)
	}
	if err == nil && !result.Complete {
		return fmt.Errorf("the conversion is incomplete: see the %s above, and the comments in the jobs", render.Count(len(result.Notes), "line"))
	}
	return err
}

func printImported(a *app.App, cmd *cobra.Command, result *model.Imported) error {
	if len(result.Parts) > 1 {
		app.Warn(cmd.ErrOrStderr(), []string{"the output exceeds the 1 MiB limit of a job file: use --out DIR to write several files, or --apply to apply the jobs directly"})
	}
	return a.Show(cmd, result, func(w *app.Output) {
		w.WriteString(strings.Join(result.Parts, "\n"))
	})
}

func partName(i int) string { return fmt.Sprintf("imported-%02d.hcl", i+1) }

// writeParts writes files that only their owner may read: commands and variables may hold credentials.
func writeParts(dir string, parts []string) error {
	if entries, _ := os.ReadDir(dir); len(entries) > 0 { // any other trouble shows below
		return jobfile.Bad(fmt.Errorf("--out: %s is not empty: use a new or empty directory", dir))
	}
	err := os.MkdirAll(dir, 0o700)
	for i := 0; err == nil && i < len(parts); i++ {
		err = os.WriteFile(filepath.Join(dir, partName(i)), []byte(parts[i]), 0o600)
	}
	return err
}

func applyImported(a *app.App, cmd *cobra.Command, result *model.Imported, shadow bool) error {
	if err := a.UseContext(cmd); err != nil { // for the namespace
		return err
	}
	progress, stop := app.StartProgress(cmd, "Checking "+render.Count(result.Jobs, "job"))
	defer stop()
	var sources []jobspec.Source
	for i, part := range result.Parts {
		sources = append(sources, jobspec.Source{Name: partName(i), Bytes: []byte(part)})
	}
	file, err := jobfile.Decode(sources, nil, a.Namespace, cmd.ErrOrStderr())
	if err != nil {
		return err
	}
	file.Shadow = shadow
	progress.Set("Applying %s", render.Count(result.Jobs, "job"))
	return a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
		return apply(a, cmd, client, file, &applyFlags{})
	})(cmd, nil)
}
