package operations

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/internal/backupfile"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm"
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
		Short: "Save the state of the cluster to a file",
		Long: `Save the state of the cluster to a file, or to standard output if FILE is "-". The backup
includes every change that was acknowledged before the command started. The cluster keeps
running. The file gets its final name only when it is complete and flushed to disk, and replaces
any existing file.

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
				_, err = fmt.Fprintln(cmd.ErrOrStderr(), savedLine("standard output", info))
				return err
			}
			info, err := backupfile.Write(args[0], func(w io.Writer) error {
				_, err := io.Copy(w, stream)
				return err
			})
			if err != nil {
				return err
			}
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
	return fmt.Sprintf("Saved %d jobs and %d runs to %s: %s, as of log index %d.", info.Jobs, info.Runs, to, input.RoundedSize(info.Size), info.Index)
}

// badBackup is a file that is no backup to be used: nothing was changed.
type badBackup struct{ error }

// ExitStatus is that of a bad job file.
func (badBackup) ExitStatus() int { return app.ExitUsage }

func (b badBackup) Unwrap() error { return b.error }

// inspect looks into the backup of that name, and leaves a file at its beginning.
func inspect(name string, r io.Reader) (*fsm.BackupInfo, error) {
	info, err := fsm.InspectBackup(r)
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
by which node and version, which nodes the cluster had, and the number of jobs and runs. It does
not need a cluster.

The exit code is 2 if the file is damaged, truncated, from a newer version, or not a backup.`,
		Example: `  rota backup inspect cluster.backup`,
		Args:    cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			f, err := opened(cmd, args[0])
			if err != nil {
				return err
			}
			defer f.Close()
			info, err := inspect(args[0], f)
			if err != nil {
				return err
			}
			return a.ShowTable(cmd, info, func() *render.Table { return backupTable(info, a.Now()) })
		},
	}
}

func backupTable(info *fsm.BackupInfo, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "BACKUP"}, {Title: "VALUE", Flexible: true}}}
	add := func(name, format string, args ...any) {
		t.Add(render.Text(name), render.Text(fmt.Sprintf(format, args...)))
	}
	add("made", "%s", render.TimeWithAge(info.CreatedAt, now))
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
	add("log", "index %d, format %d", info.Index, info.Format)
	add("size", "%s, %s uncompressed", input.RoundedSize(info.Size), input.RoundedSize(info.StateSize))
	add("sha256", "%s", info.Checksum)
	return t
}

const restoreHelp = `Restore a backup, or standard input if FILE is "-", into a new cluster. This restores jobs,
pauses, pools, settings, runs and their history. The new cluster keeps its own nodes and bulk
pauses, so "rota pause --all" beforehand keeps the restored jobs from running. It also keeps its
own secrets and tokens, and gets only those from the backup that it does not know.

Runs that were active when the backup was made end as cancelled, and pending notifications are
not sent. Scheduled times since the backup are skipped with the reason "restored", because
they may have run. With --catch-up, each job's misfire policy decides instead. Times that
backfill or heal had queued are cancelled. "rota backfill --again" requests them again,
together with the finished times of its period.

The restore is refused if the cluster has jobs. --force replaces those jobs and all their
history. Drain the cluster's nodes first, so that nothing is running on them. Both the
refusal and the result name the jobs that are paused or deleted now and would run again.`

func backupRestoreCommand(a *app.App) *cobra.Command {
	var opt model.RestoreOptions
	cmd := &cobra.Command{
		Use:   "restore FILE",
		Short: "Restore a backup into a new cluster",
		Long:  restoreHelp,
		Example: `  rota backup restore cluster.backup
  rota backup restore cluster.backup --catch-up`,
		Args: cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			f, err := opened(cmd, args[0])
			if err != nil {
				return err
			}
			defer f.Close()
			r, info, err := restore(cmd, client, args[0], f, opt)
			if err != nil {
				return err
			}
			text := pausesNote(&r) + fmt.Sprintf("Restored %s and %s as of %s.", render.Count(r.Jobs, "job"), render.Count(r.Runs, "run"), a.FormatTime(r.CreatedAt))
			if r.Ended > 0 {
				text += fmt.Sprintf(" The restore has cancelled %s that had not ended: see rota runs --state cancelled.", render.Count(r.Ended, "run"))
			}
			if r.Jobs > 0 {
				text += " " + queuedTimesNote(opt)
			}
			if r.RestoredTokens > 0 {
				text += fmt.Sprintf(" This cluster accepts %s from the backup, including any that were revoked after the backup: see rota token list.", render.Count(r.RestoredTokens, "token"))
			}
			if r.Tokens > 0 {
				text += fmt.Sprintf(" This cluster does not accept %s from the backup, because it has a different key file or already had tokens: create new tokens with rota token create.",
					render.Count(r.Tokens, "token"))
			}
			if info != nil && info.Workers > 0 && !madeByCluster(cmd.Context(), client, info) {
				text += fmt.Sprintf(" The backup's cluster had workers (%d). A new cluster refuses them until you empty their data directories and they enroll again with a join token.", info.Workers)
			}
			app.Warn(cmd.ErrOrStderr(), missingKeyWarnings(cmd.Context(), client))
			return a.Say(cmd, r, "%s", text)
		}),
	}
	flags := cmd.Flags()
	flags.BoolVar(&opt.NoHistory, "no-history", false, "omit runs and their idempotency keys, notifications, and the outcomes of past scheduled times")
	flags.BoolVar(&opt.CatchUp, "catch-up", false, "apply each job's misfire policy to the scheduled times since the backup")
	flags.BoolVar(&opt.Force, "force", false, "replace the cluster's existing jobs and all their history")
	return cmd
}

// missingKeyWarnings returns a warning for each key that restored secrets need, and that the cluster lacks.
func missingKeyWarnings(ctx context.Context, client *api.Client) (warnings []string) {
	security, _ := client.Security(ctx) // the restore has succeeded anyway, and health reports a missing key too
	for _, use := range security.Keys {
		if use.Missing {
			warnings = append(warnings, "some restored secrets cannot be decrypted without key "+use.Key+
				": append that line of the backup's key file to the key file on all servers, and reload them")
		}
	}
	return warnings
}

// pausesNote returns lines that name the jobs which a restore has resumed, and the bulk pauses that it has kept.
func pausesNote(r *model.RestoreResult) (text string) {
	if r.ResumedTotal > 0 {
		text = fmt.Sprintf("These jobs were paused, deleted or in shadow mode, and run again unless a bulk pause includes them: %s. To stop one: rota pause JOB.\n",
			r.ResumedNames(model.MaxNamedResumed))
	}
	for _, p := range r.KeptPauses {
		kind := "pause"
		if p.Binding {
			kind = "binding pause"
		}
		if p.Reason != "" {
			kind += fmt.Sprintf(" for %q", render.Clean(p.Reason))
		}
		text += fmt.Sprintf("The %s (%s) applies to the restored jobs. To end it: rota resume %[2]s\n", kind, p.PauseScope)
	}
	return text
}

// queuedTimesNote explains what a restore has done to the queues of backfill and heal. The response does not say
// whether the backup had any queued times.
func queuedTimesNote(opt model.RestoreOptions) string {
	const again = "rota backfill JOB --again --from TIME --to TIME, which also repeats the finished times of that period. " +
		"First check whether they ran after the backup was made"
	if opt.NoHistory {
		return "Any times that backfill or heal had queued are dropped: request them again with " + again + "."
	}
	return "Any times that backfill or heal had queued are cancelled: list them with rota backfill JOB, and request them again with " + again + "."
}

// madeByCluster reports whether a backup is known to come from the cluster that the client talks to.
func madeByCluster(ctx context.Context, client *api.Client, info *fsm.BackupInfo) bool {
	if info.Settings.Cluster == "" {
		return false
	}
	settings, err := client.Settings(ctx, api.Read{})
	return err == nil && settings.Cluster == info.Settings.Cluster
}

// restore sends a backup to the cluster, and also returns a summary of it. A file is checked before it is sent. Standard
// input can be read only once, so only the leader rejects it, and its summary is nil if this program cannot read it.
func restore(cmd *cobra.Command, client *api.Client, name string, backup io.Reader, opt model.RestoreOptions) (model.RestoreResult, *fsm.BackupInfo, error) {
	ctx := cmd.Context()
	progress, stop := app.StartProgress(cmd, "Reading the backup")
	defer stop()
	if name != cliflag.Stdio {
		info, err := inspect(name, backup)
		if err != nil {
			return model.RestoreResult{}, nil, err
		}
		result, err := client.Restore(ctx, &uploadProgress{Reader: backup, progress: progress, size: info.Size}, opt)
		return result, info, err
	}
	copied, sent := io.Pipe()
	summary := make(chan *fsm.BackupInfo)
	go func() {
		info, _ := fsm.InspectBackup(copied)
		_, _ = io.Copy(io.Discard, copied) // the upload must not block
		summary <- info
	}()
	result, err := client.Restore(ctx, &uploadProgress{Reader: io.TeeReader(backup, sent), progress: progress}, opt)
	sent.Close()
	return result, <-summary, err
}

// uploadProgress reports how much of a backup has been read for sending.
type uploadProgress struct {
	io.Reader
	progress *render.Progress
	// size is 0 if it is not known.
	sent, size int64
}

func (u *uploadProgress) Read(p []byte) (int, error) {
	n, err := u.Reader.Read(p)
	u.sent += int64(n)
	switch {
	case err != nil:
		u.progress.Set("Sent %s; waiting for the cluster to restore the backup", input.RoundedSize(u.sent))
	case u.size > 0:
		u.progress.Set("Sending the backup: %s of %s", input.RoundedSize(u.sent), input.RoundedSize(u.size))
	default:
		u.progress.Set("Sending the backup: %s", input.RoundedSize(u.sent))
	}
	return n, err
}
