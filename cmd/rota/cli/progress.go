package cli

import (
	"io"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/render"
)

// startProgress shows a line of progress on standard error, if that is a terminal. The command may go on writing to its
// streams. The caller must call stop.
func startProgress(cmd *cobra.Command, text string) (progress *render.Progress, stop func()) {
	stdout, stderr := cmd.OutOrStdout(), cmd.ErrOrStderr()
	progress = render.StartProgress(stderr, text)
	cmd.SetOut(progress.Around(stdout))
	cmd.SetErr(progress.Around(stderr))
	return progress, func() {
		progress.Stop()
		cmd.SetOut(stdout)
		cmd.SetErr(stderr)
	}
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
	switch u.sent += int64(n); {
	case err != nil:
		u.progress.Set("Sent %s; waiting for the cluster to restore the backup", sizeOf(u.sent))
	case u.size > 0:
		u.progress.Set("Sending the backup: %s of %s", sizeOf(u.sent), sizeOf(u.size))
	default:
		u.progress.Set("Sending the backup: %s", sizeOf(u.sent))
	}
	return n, err
}
