package operations

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/internal/backupfile"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func backupCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "backup",
		Short: "Save, inspect or restore a backup of the cluster",
		Example: `  rota backup save cluster.backup
  rota backup inspect cluster.backup`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(backupSaveCommand(a), backupInspectCommand(a), backupRestoreCommand(a))
	return cmd
}

func backupSaveCommand(a *app.App) *cobra.Command {
	var stale bool
	cmd := &cobra.Command{
		Use:   "save FILE",
		Short: "Save the state and the archive of the cluster to a file",
		Long: `Save the state of the cluster and its archive of past runs to a file, or to standard output if
FILE is "-". The backup includes every change that was acknowledged before the command started.
The cluster keeps running. The file gets its final name only when it is complete and flushed to
disk, and replaces any existing file.

--stale saves the state of the agent at --addr, and works without a leader. Use it to save the
state of a surviving node after most nodes have been lost.`,
		Example: `  rota backup save cluster.backup
  rota backup save cluster.backup --stale --addr 192.0.2.11`,
		Args: cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if args[0] == cliflag.Stdio && render.ScreenOf(cmd.OutOrStdout()).Terminal() {
				return app.Usagef(cmd, "a backup is binary and cannot be written to a terminal: specify a file, or redirect the output")
			}
			stream, err := client.Backup(cmd.Context(), stale)
			if err != nil {
				return err
			}
			defer stream.Close()
			if args[0] == cliflag.Stdio {
				info, err := fsm.VerifyBackup(io.TeeReader(stream, cmd.OutOrStdout()))
				if err != nil {
					return fmt.Errorf("the backup on standard output is incomplete: %w", err)
				}
				app.Warn(cmd.ErrOrStderr(), gapWarnings(a, info))
				_, err = fmt.Fprintln(cmd.ErrOrStderr(), savedLine("standard output", info))
				return err
			}
			info, err := backupfile.Write(args[0], func(w io.Writer) error {
				progress, stop := app.StartProgress(cmd, "Receiving the backup")
				defer stop()
				_, err := io.Copy(w, &progressReader{Reader: stream, report: func(n int64, _ bool) {
					progress.Set("Receiving the backup: %s", input.RoundedSize(n))
				}})
				return err
			})
			if err != nil {
				return err
			}
			app.Warn(cmd.ErrOrStderr(), gapWarnings(a, info))
			return a.Say(cmd, info, "%s", savedLine(args[0], info))
		}),
	}
	cmd.Flags().BoolVar(&stale, "stale", false, "save the agent's own state, which works without a leader")
	return cmd
}

func savedLine(to string, info *fsm.BackupInfo) string {
	if info.Newer {
		return fmt.Sprintf("Saved the backup to %s: %s, as of log index %d. Its checksum is correct; inspecting or restoring it requires rota %s or later.",
			to, input.RoundedSize(info.Size), info.Index, render.Clean(info.RotaVersion))
	}
	runs := info.Runs
	if info.Archive != nil {
		runs += info.Archive.Runs
	}
	return fmt.Sprintf("Saved %s and %s to %s: %s, as of log index %d.", render.Count(info.Jobs, "job"), render.Count(runs, "run"), to, input.RoundedSize(info.Size), info.Index)
}

// gapWarnings returns a warning if a saved backup lacks archived records.
func gapWarnings(a *app.App, info *fsm.BackupInfo) []string {
	if info.Archive == nil || info.Archive.GapUntil == 0 {
		return nil
	}
	return []string{fmt.Sprintf(`the backup may lack runs that ended before %s, because the archive of server %s has a gap: see "rota health", or save it from another server`,
		a.FormatTime(info.Archive.GapUntil), render.Clean(info.Node))}
}

// progressReader reports how many bytes have been read, and whether the reading has ended.
type progressReader struct {
	io.Reader
	report func(n int64, ended bool)
	n      int64
}

func (r *progressReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	r.n += int64(n)
	r.report(r.n, err != nil)
	return n, err
}

// badBackup is a file that is no backup to be used: nothing was changed.
type badBackup struct{ error }

// ExitStatus is that of a bad job file.
func (badBackup) ExitStatus() int { return app.ExitUsage }

func (b badBackup) Unwrap() error { return b.error }

// partsBeside returns where the archive files of the backup with the given name are.
func partsBeside(name string, optional bool) backup.Parts {
	if name == cliflag.Stdio {
		return backup.Parts{Optional: optional}
	}
	if target, err := filepath.EvalSymlinks(name); err == nil {
		name = target
	}
	return backup.Parts{Dir: os.DirFS(filepath.Dir(name)), Optional: optional}
}

// inspect verifies the backup with the given name, and rewinds it if it is a file.
func inspect(name string, r io.Reader, parts backup.Parts) (*fsm.BackupInfo, error) {
	info, err := fsm.InspectBackup(r, parts)
	switch {
	case errors.Is(err, model.ErrInvalid):
		return nil, badBackup{fmt.Errorf("%s: %s", name, model.ProblemOf(err))}
	case err != nil:
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if f, ok := r.(*os.File); ok && name != cliflag.Stdio {
		_, err = f.Seek(0, io.SeekStart)
	}
	return info, err
}

// opened returns the file of that name, or standard input. The caller closes it.
func opened(cmd *cobra.Command, name string) (io.ReadCloser, error) {
	if name == cliflag.Stdio {
		return io.NopCloser(cmd.InOrStdin()), nil
	}
	return os.Open(name)
}

func backupInspectCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "inspect FILE",
		Short: "Verify a backup and summarize its contents",
		Long: `Verify a backup, or standard input if FILE is "-". The command shows when the backup was made,
by which node and version, which nodes the cluster had, what its state holds, and which period
its archive covers. It also verifies the archive files of a scheduled backup. It does not need a
cluster.

The exit code is 2 if the file is damaged, truncated, from a newer version, or not a backup, or
if one of its archive files is missing or damaged.`,
		Example: `  rota backup inspect cluster.backup`,
		Args:    cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			f, err := opened(cmd, args[0])
			if err != nil {
				return err
			}
			defer f.Close()
			info, err := inspect(args[0], f, partsBeside(args[0], false))
			if err != nil {
				return err
			}
			return a.ShowTable(cmd, info, func() *render.Table { return backupTable(a, info) })
		},
	}
}

func backupTable(a *app.App, info *fsm.BackupInfo) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "BACKUP"}, {Title: "VALUE", Flexible: true}}}
	add := func(name, format string, args ...any) {
		t.Add(render.Text(name), render.Text(fmt.Sprintf(format, args...)))
	}
	add("made", "%s", render.TimeWithAge(info.CreatedAt, a.Now()))
	add("by", "%s, rota %s", info.Node, info.RotaVersion)
	add("cluster of", "%s", strings.Join(info.Nodes, ", "))
	if info.Workers > 0 {
		add("workers", "%d", info.Workers)
	}
	add("jobs", "%d, %d paused", info.Jobs, info.Paused)
	add("runs", "%d, %d active", info.Runs, info.ActiveRuns)
	add("fires", "%d", info.Fires)
	add("pools", "%d", info.Pools)
	add("notifications", "%d", info.Notifications)
	add("secrets", "%d", info.Secrets)
	add("tokens", "%d", info.Tokens)
	addArchiveRows(a, info.Archive, add)
	add("log", "index %d, format %d", info.Index, info.Format)
	add("size", "%s; the state has %s uncompressed", input.RoundedSize(info.Size), input.RoundedSize(info.StateSize))
	add("sha256", "%s", info.Checksum)
	return t
}

// addArchiveRows describes which archived records a backup has. archive may be nil.
func addArchiveRows(a *app.App, archive *backup.Summary, add func(name, format string, args ...any)) {
	if archive == nil {
		add("archive", "not included")
		return
	}
	add("archive", "%s, %s, %s", render.Count(archive.Runs, "run"), render.Count(archive.Outcomes, "outcome"), render.Count(archive.AuditRows, "audit row"))
	if archive.Newest != 0 {
		add("archive period", "%s to %s", a.FormatTime(archive.Oldest), a.FormatTime(archive.Newest))
	}
	if archive.ExpiredUntil != 0 {
		add("archive expired", "records up to %s", a.FormatTime(archive.ExpiredUntil))
	}
	if archive.GapUntil != 0 {
		add("archive gap", "records before %s may be missing", a.FormatTime(archive.GapUntil))
	}
	if len(archive.Files) > 0 {
		add("archive files", "%d in %s, %s", len(archive.Files), path.Dir(archive.Files[0]), input.RoundedSize(archive.FileBytes))
	}
}
