package operations

import (
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const restoreHelp = `Restore a backup, or standard input if FILE is "-", into a new cluster. This restores jobs,
pauses, pools, settings, runs and the archive. The new cluster keeps its own nodes and bulk
pauses, so "rota pause --all" beforehand keeps the restored jobs from running. It also keeps its
own secrets and tokens, and gets only those from the backup that it does not know.

Those tokens may have been revoked after the backup. If there are any, the restore lists them and
is refused until you choose --revoke-tokens or --keep-tokens. Workers are never restored, but a
join token that you keep lets them enroll again.

A scheduled backup needs the archive directory next to it. The restore is refused if a file in
that directory is missing or damaged, unless you use --partial. --archive-only fills the gaps in
the archive of a running cluster from one of its backups, and changes nothing else.

Runs that were active when the backup was made end as cancelled, and pending notifications are
not sent. Scheduled times since the backup are skipped with the reason "restored", because
they may have run. With --catch-up, each job's misfire policy decides instead. Times that
backfill or heal had queued are cancelled. "rota heal --undone --since TIME" lists all these times.

The restore is refused if the cluster has jobs. --force replaces those jobs, and moves their
runs to the archive, where those that had not ended are cancelled. Drain the cluster's nodes
first, so that nothing is running on them. Both the refusal and the result name the jobs that are
paused or deleted now and would run again.`

func backupRestoreCommand(a *app.App) *cobra.Command {
	var opt model.RestoreOptions
	cmd := &cobra.Command{
		Use:   "restore FILE",
		Short: "Restore a backup into a new cluster",
		Long:  restoreHelp,
		Example: `  rota backup restore cluster.backup
  rota backup restore cluster.backup --revoke-tokens
  rota backup restore cluster.backup --keep-tokens --catch-up
  rota backup restore cluster.backup --archive-only`,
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
			app.Warn(cmd.ErrOrStderr(), archiveWarnings(cmd.Context(), client, &r, info, opt))
			if opt.ArchiveOnly {
				return a.Say(cmd, r, "Added %s to the archive of the leader, from which any other servers fetch them.", render.Count(r.ArchivedRuns, "run"))
			}
			text := pausesNote(&r) + fmt.Sprintf("Restored %s and %s as of %s.", render.Count(r.Jobs, "job"), render.Count(r.Runs+r.ArchivedRuns, "run"), a.FormatTime(r.CreatedAt))
			text += undoneNote(&r, opt) + tokensNote(&r)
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
	flags.BoolVar(&opt.Force, "force", false, "replace the cluster's existing jobs, and move their runs to the archive")
	flags.BoolVar(&opt.Partial, "partial", false, "restore a scheduled backup although some of its archive files are missing or damaged")
	flags.BoolVar(&opt.ArchiveOnly, "archive-only", false, "add only the archived runs that the cluster lacks")
	flags.BoolVar(&opt.KeepTokens, "keep-tokens", false, "make the backup's tokens valid, even if they were revoked after the backup")
	flags.BoolVar(&opt.RevokeTokens, "revoke-tokens", false, "revoke the backup's tokens that this cluster does not know")
	cmd.MarkFlagsMutuallyExclusive("keep-tokens", "revoke-tokens")
	for _, name := range []string{"force", "no-history", "catch-up", "keep-tokens", "revoke-tokens"} {
		cmd.MarkFlagsMutuallyExclusive("archive-only", name)
	}
	return cmd
}

// archiveWarnings returns a warning if a restore has not brought all archived runs. info may be nil.
func archiveWarnings(ctx context.Context, client *api.Client, r *model.RestoreResult, info *fsm.BackupInfo, opt model.RestoreOptions) []string {
	switch {
	case r.ArchiveIncomplete:
		return []string{`some archived runs are missing, because the backup lacks them: if another backup has them, restore it with --archive-only`}
	case info != nil && info.Archive == nil && info.Settings.Archive != nil && !opt.NoHistory && !madeByCluster(ctx, client, info):
		return []string{"the backup does not include the archive, so older runs are missing: " +
			"restore another backup with --archive-only, or copy the files of history/ from an old server into that directory on a new one"}
	}
	return nil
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

// tokensNote describes what the restore did with the backup's tokens.
func tokensNote(r *model.RestoreResult) (text string) {
	if r.RestoredTokens > 0 {
		text += fmt.Sprintf(" This cluster accepts %s from the backup, including any that were revoked after the backup: see rota token list.", render.Count(r.RestoredTokens, "token"))
	}
	if r.RevokedTokens > 0 {
		text += fmt.Sprintf(" The restore has revoked %s from the backup: create new tokens with rota token create.", render.Count(r.RevokedTokens, "token"))
	}
	if r.Tokens > 0 {
		text += fmt.Sprintf(" This cluster does not accept %s from the backup, because it has a different key file or already had tokens: create new tokens with rota token create.",
			render.Count(r.Tokens, "token"))
	}
	return text
}

// undoneNote describes the work that a restore has stopped, and names the command that lists what is not done.
func undoneNote(r *model.RestoreResult, opt model.RestoreOptions) (text string) {
	if r.Ended > 0 {
		text += fmt.Sprintf(" The restore has cancelled %s that had not ended: see rota runs --state cancelled.", render.Count(r.Ended, "run"))
	}
	if r.Cancelled > 0 {
		text += fmt.Sprintf(" It has cancelled and archived %s that this cluster had accepted after the backup: see rota runs --state cancelled.", render.Count(r.Cancelled, "run"))
	}
	if r.Unqueued > 0 {
		text += fmt.Sprintf(" It has removed %s from the queues of backfill and heal.", render.Count(r.Unqueued, "time"))
	}
	switch {
	case r.Jobs == 0:
		return text
	case opt.NoHistory && r.Unqueued > 0:
		text += " First check whether they ran after the backup was made, then request them again with rota backfill JOB --again --from TIME --to TIME."
	}
	from := model.Earliest(r.UndoneFrom, r.CreatedAt) // a server of the previous release does not report it
	return text + " To list the work that may not be done: " + (&model.Undone{From: from}).Command("--namespace '*'")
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
func restore(cmd *cobra.Command, client *api.Client, name string, r io.Reader, opt model.RestoreOptions) (model.RestoreResult, *fsm.BackupInfo, error) {
	progress, stop := app.StartProgress(cmd, "Reading the backup")
	defer stop()
	if name == cliflag.Stdio {
		return restoreStream(cmd.Context(), client, withUploadProgress(r, progress, 0), opt)
	}
	parts := partsBeside(name, opt.Partial)
	if opt.NoHistory {
		parts = backup.Parts{Optional: true}
	}
	info, err := inspect(name, r, parts)
	if err != nil {
		return model.RestoreResult{}, nil, err
	}
	size := info.Size
	if info.Archive != nil && len(info.Archive.Files) > 0 {
		joined := join(r, parts)
		defer joined.Close()
		r, size = joined, size+info.Archive.FileBytes
	}
	result, err := client.Restore(cmd.Context(), withUploadProgress(r, progress, size), opt)
	return result, info, err
}

// restoreStream is like restore for a backup that can be read only once.
func restoreStream(ctx context.Context, client *api.Client, r io.Reader, opt model.RestoreOptions) (model.RestoreResult, *fsm.BackupInfo, error) {
	copied, sent := io.Pipe()
	summary := make(chan *fsm.BackupInfo)
	go func() {
		info, _ := fsm.InspectBackup(copied, backup.Parts{Optional: true})
		_, _ = io.Copy(io.Discard, copied) // the upload must not block
		summary <- info
	}()
	result, err := client.Restore(ctx, io.TeeReader(r, sent), opt)
	sent.Close()
	return result, <-summary, err
}

// join returns a scheduled backup and its archive files as one backup. The caller must close the result.
func join(r io.Reader, parts backup.Parts) io.ReadCloser {
	joined, w := io.Pipe()
	go func() {
		scheduled, err := backup.NewReader(r, parts)
		if err == nil {
			err = backup.Join(w, scheduled)
		}
		w.CloseWithError(err)
	}()
	return joined
}

// withUploadProgress reports how much of a backup has been read for sending. size is 0 if it is not known.
func withUploadProgress(r io.Reader, progress *render.Progress, size int64) io.Reader {
	return &progressReader{Reader: r, report: func(sent int64, ended bool) {
		switch {
		case ended:
			progress.Set("Sent %s; waiting for the cluster to restore the backup", input.RoundedSize(sent))
		case size > 0:
			progress.Set("Sending the backup: %s of %s", input.RoundedSize(sent), input.RoundedSize(size))
		default:
			progress.Set("Sending the backup: %s", input.RoundedSize(sent))
		}
	}}
}
