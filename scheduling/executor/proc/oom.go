package proc

import (
	"slices"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
)

const (
	// oomWindow is the longest time between an OOM kill and the end of the attempt that it is attributed to. Freeing much
	// memory and stopping the attempt's other processes both take time.
	oomWindow = 30 * time.Second
	// ExitKilled is the exit code with which a shell reports that its command got SIGKILL.
	ExitKilled = 128 + int(unix.SIGKILL)
)

// oomKills matches OOM kills with attempts that have no limits. Those attempts share one memory cgroup, which keeps
// their starts cheap, so the kernel does not say which of them it chose. Each kill is attributed to the first attempt
// that then fails by a SIGKILL which rota did not send. It is safe for concurrent use.
type oomKills struct {
	count func() int64

	mu        sync.Mutex
	counted   int64
	unmatched []int64 // when each OOM kill without a known attempt was noticed, in Mono nanoseconds
}

// update notices new kills, and forgets those that are older than oomWindow.
func (k *oomKills) update(now int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.unmatched = slices.DeleteFunc(k.unmatched, func(at int64) bool { return now-at > int64(oomWindow) })
	for total := k.count(); k.counted < total; k.counted++ {
		k.unmatched = append(k.unmatched, now)
	}
}

// explain marks a result as out of memory if the attempt died of SIGKILL and an unattributed OOM kill occurred meanwhile.
func (k *oomKills) explain(r *Result, limits cgroup.Limits) {
	killed := r.Outcome == model.AttemptFailed && (r.Signal == "SIGKILL" || r.ExitCode == ExitKilled)
	if !killed || r.OOM || limits.Memory != 0 {
		return
	}
	k.update(r.EndedMono)
	k.mu.Lock()
	defer k.mu.Unlock()
	if i := slices.IndexFunc(k.unmatched, func(at int64) bool { return at >= r.StartedMono }); i >= 0 {
		k.unmatched = slices.Delete(k.unmatched, i, i+1)
		r.addVerdict(cgroup.Verdict{OOM: true}, limits)
	}
}
