package proc

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/scheduling/executor/internal/outputfs"
)

// SweepOptions say what stored output may stay.
type SweepOptions struct {
	// Root is the folder below which all output directories lie.
	Root string
	// OlderThan is the age, since the last byte, from which output goes; 0
	// means that age does not matter.
	OlderThan time.Duration
	// Exempt is called with the directories that are too old, in batches if there are very many, and returns those that
	// may stay within the limits on size. It may be nil.
	Exempt func(dirs []string) []string
	// MaxBytes limits the space that is allocated to all output. The oldest is removed first. 0 means no limit.
	MaxBytes int64
	// FreeBytes and FreeInodes are how much is to go in any case, the oldest first: the
	// disk wants room. What is removed is counted, since some file systems show it later.
	FreeBytes, FreeInodes int64
	// Live reports whether an output directory belongs to an attempt that may
	// still write to it; it is asked right before a removal. Nil: none is.
	Live func(dir string) bool
	// Now is the time against which age counts.
	Now time.Time
}

// SweepReport is the result of a sweep. Its sizes are allocated disk space, including directories.
type SweepReport struct {
	Removed      int   `json:"removed"` // attempts
	RemovedBytes int64 `json:"removed_bytes"`
	KeptBytes    int64 `json:"kept_bytes"`
}

// Sweep removes output by age, then by size and for want of room, oldest first, and the directories that this leaves
// empty. Each pack, and each directory below the root that holds segments, counts as one attempt; other files are left
// alone. It reads the whole tree, and must not run twice at the same time on one root. It continues after an error, and
// returns the errors joined; only the end of ctx stops it.
//
// The root may be a mount point. A mount point below it is not entered, and is returned as a dirtree.MountError.
func Sweep(ctx context.Context, o SweepOptions) (SweepReport, error) {
	limits := outputfs.Limits{MaxAge: o.OlderThan, MaxBytes: o.MaxBytes, FreeBytes: o.FreeBytes, FreeInodes: o.FreeInodes, Live: o.Live, Now: o.Now}
	if o.Exempt != nil {
		limits.Exempt = func(dirs []string) ([]string, bool) { return o.Exempt(dirs), true }
	}
	report, err := outputfs.NewSweeper(o.Root).Sweep(ctx, limits)
	return SweepReport(report), err
}
