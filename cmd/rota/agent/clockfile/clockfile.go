package clockfile

import (
	"encoding/json"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// fileName keeps cluster time over a restart of the agent (rule 0). An agent that
// leads right after its start has heard no leader yet: without the file it would
// make its wall clock the cluster's. Asking the other nodes first would delay every election
// by a round trip.
const fileName = "clock.json"

const (
	// tolerance is how far a restored clock may be ahead of cluster time, and by how much it may underestimate the latest
	// possible time. It is a fifth of the skew that is allowed between nodes, and above the noise of a busy node's samples.
	tolerance = int64(10 * time.Millisecond)
	// Other changes are written once per refreshInterval, unless they are smaller than negligible.
	refreshInterval = int64(time.Minute)
	negligible      = int64(time.Millisecond)
)

// savedClock is what the file holds. An offset from the monotonic clock is good
// for as long as the machine is up.
type savedClock struct {
	Boot   string `json:"boot"`
	Offset int64  `json:"offset"`          // cluster time less mono, in nanoseconds
	Doubt  int64  `json:"doubt,omitempty"` // how much later it may be, in nanoseconds
	At     int64  `json:"at,omitempty"`    // mono when the file was written
	// Restarts is the result of Clock.Restarts.
	Restarts uint32 `json:"restarts,omitempty"`
}

// needsUpdate reports whether the file must be replaced with next. A file that is late, but whose doubt covers the
// difference, can neither start a job early nor miss a deadline, so its update is not urgent.
func (s savedClock) needsUpdate(next savedClock) bool {
	ahead := s.Offset - next.Offset
	underestimated := next.Offset + next.Doubt - (s.Offset + s.Doubt)
	if ahead >= tolerance || underestimated >= tolerance || s.Restarts != next.Restarts {
		return true
	}
	changed := max(ahead, -ahead, underestimated, -underestimated) >= negligible
	return changed && next.At-s.At >= refreshInterval
}

// Keeper keeps cluster time in the data dir.
type Keeper struct {
	clock  *clustertime.Clock
	path   string
	logger *slog.Logger
	saved  savedClock
}

// NewKeeper returns a Keeper that stores the offset of clock in dataDir.
func NewKeeper(clock *clustertime.Clock, dataDir string, logger *slog.Logger) *Keeper {
	return &Keeper{clock: clock, path: filepath.Join(dataDir, fileName), logger: logger}
}

// Restore takes up cluster time where an earlier life of the agent had it.
func (k *Keeper) Restore() {
	boot, err := proc.BootID()
	if err != nil {
		k.logger.Warn("cannot read the machine's boot ID, so cluster time is not saved; after a restart, this node gets it from the leader", "error", err)
		return
	}
	k.saved.Boot = boot
	data, err := os.ReadFile(k.path)
	var saved savedClock
	if err == nil {
		err = json.Unmarshal(data, &saved)
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		k.logger.Warn("cannot read the saved cluster time; this node will get it from the leader", "file", k.path, "error", err)
	case saved.Boot == boot:
		k.clock.SetRestarts(saved.Restarts)
		k.clock.Restore(saved.Offset, saved.Doubt, saved.At)
		k.saved = saved
	}
}

// Save writes cluster time to the file if the stored time is no longer accurate enough. It does not sync the file, which
// is valid only until the machine restarts. It is not safe for concurrent use.
func (k *Keeper) Save() {
	restarts, sampled := k.clock.Restarts(), k.clock.Sampled() // first, so that an old time never gets a new count
	offset, doubt := k.clock.Offset()
	next := savedClock{k.saved.Boot, offset, doubt, k.clock.Mono(), restarts}
	if k.saved.Boot == "" || !sampled || !k.saved.needsUpdate(next) {
		return
	}
	data, err := json.Marshal(next)
	if err == nil {
		err = atomicfile.Write(k.path, data, atomicfile.Options{Perm: 0o600, NoSync: true, SingleWriter: true})
	}
	if err != nil {
		k.logger.Warn("cannot save cluster time; after a restart, this node gets it from the leader", "file", k.path, "error", err)
	}
	k.saved = next // a disk that fails is not tried at every heartbeat
}
