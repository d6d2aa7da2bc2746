package disk

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
)

// An agent whose disk is full ends, as the content of the store of Raft is uncertain then, and
// the next one waits here. There is no ballast file to give up in such a case: the program
// that fills the disk would fill that room as well, and output of jobs stops at the reserve.
const (
	// StartFiles and StartBytes are what must fit before an agent starts. It takes less,
	// and would soon be back with less.
	StartFiles = 8
	StartBytes = 1 << 20
	// fullPause lies between two looks, fullAgain between two lines of the log.
	fullPause = 500 * time.Millisecond
	fullAgain = time.Minute

	probeName = "room.probe"
)

// AwaitRoom returns when there is room in the data dir, or with the order that ends the
// wait. Jobs go on meanwhile, until contact lapses.
func AwaitRoom(ctx context.Context, dir string, client *supervisor.Client, logger *slog.Logger) supervisor.Order {
	tick := time.NewTicker(fullPause)
	defer tick.Stop()
	var said, swept time.Time
	for {
		err := tryRoom(dir)
		switch now := time.Now(); {
		case !proc.IsFull(err) && !said.IsZero():
			logger.Info("there is room again in the data directory; starting the agent", "dir", dir)
			return 0
		case !proc.IsFull(err):
			return 0 // the start says more of another error
		case now.Sub(said) >= fullAgain:
			said = now
			logger.Error("no space left in the data directory; this node starts automatically once you free some space", "dir", dir, "error", err)
		}
		if now := time.Now(); now.Sub(swept) >= roomEvery {
			swept = now
			sweepOutput(ctx, filepath.Join(dir, "copies"), client, logger) // a copy has the same layout, and its original may still exist
			sweepOutput(ctx, filepath.Join(dir, "output"), client, logger)
		}
		select {
		case <-ctx.Done():
			return supervisor.Handover
		case order := <-client.Orders():
			return order
		case <-tick.C:
		}
	}
}

// tryRoom writes as much as a start may. The free room alone does not show whether that will
// do: a quota may be used up.
func tryRoom(dir string) error {
	probe := filepath.Join(dir, probeName)
	defer dirtree.Remove(probe)                   //nolint:errcheck // the next probe reports the failure
	if err := dirtree.Remove(probe); err != nil { // of an agent that was killed here
		return err
	}
	if err := os.Mkdir(probe, 0o700); err != nil {
		return err
	}
	for i := range StartFiles {
		if err := os.WriteFile(filepath.Join(probe, fmt.Sprint(i)), make([]byte, StartBytes/StartFiles), 0o600); err != nil {
			return err
		}
	}
	return nil
}

// sweepOutput removes old output, except that of the attempts which the supervisor still lists.
func sweepOutput(ctx context.Context, root string, client proc.Processes, logger *slog.Logger) {
	disk, err := proc.ReadDisk(root)
	if err != nil {
		return
	}
	bytes, inodes := disk.Wanted()
	if bytes == 0 && inodes == 0 {
		return // a quota is used up, or the output is on another disk
	}
	list, err := client.List(ctx)
	if err != nil {
		return // without the list nothing is known to be old
	}
	listed := map[string]bool{}
	for _, st := range list {
		listed[st.OutputDir] = true
	}
	removed, err := outputfs.NewSweeper(root).Sweep(ctx, outputfs.Limits{
		FreeBytes: bytes, FreeInodes: inodes, Now: time.Now(),
		Live: func(dir string) bool { return listed[dir] },
	})
	if removed.Removed > 0 || err != nil {
		logger.Warn("removed old job output because the disk is full", "dir", root, "attempts", removed.Removed, "bytes", removed.RemovedBytes, "error", err)
	}
}
