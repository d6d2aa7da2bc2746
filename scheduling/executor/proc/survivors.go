package proc

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
)

// survivorPause is the time between two scans for the processes that the previous Manager left behind.
const survivorPause = 5 * time.Millisecond

// survivors finds the processes that the previous Manager's attempts left behind. Each attempt is identified by its
// mark, the value of ROTA_MARK. A process belongs to an attempt if it is in one of the attempt's cgroups, shares a
// session with a process that has the attempt's mark, or descends from such a process.
type survivors struct {
	marks  map[string]bool
	first  int64 // when the earliest of the attempts started, in Mono nanoseconds
	groups map[cgroup.Ref]string
	// known maps the processes found so far to their ROTA_MARK, which can no longer be read once a process is exiting.
	known map[procKey]string
	// timeout is how long killAll waits for the processes to end.
	timeout time.Duration
}

func newSurvivors(boot string, open map[string]record, records []record, timeout time.Duration) *survivors {
	s := &survivors{timeout: timeout, groups: make(map[cgroup.Ref]string), known: make(map[procKey]string)}
	s.marks, s.first = marksOf(boot, open)
	for _, rec := range records { // later records win, so a reused cgroup belongs to its latest attempt
		if s.marks[rec.Mark] && rec.Group.Exists() {
			s.groups[rec.Group] = rec.Mark
		}
	}
	return s
}

// killAll kills the previous Manager's processes. It returns the PIDs that remain after the timeout, keyed by ROTA_MARK.
func (s *survivors) killAll(ctx context.Context) (map[string][]int, error) {
	if len(s.marks) == 0 {
		return nil, nil
	}
	t := time.NewTicker(survivorPause)
	defer t.Stop()
	deadline := time.Now().Add(s.timeout)
	var unsureSince time.Time
	for {
		left, unsure, err := s.kill()
		if err != nil || len(left) > 0 && time.Now().After(deadline) {
			return left, err
		}
		if unsureSince.IsZero() || len(left) > 0 {
			unsureSince = time.Now()
		}
		if len(left) == 0 && (!unsure || time.Since(unsureSince) >= blankTimeout) {
			return nil, nil
		}
		select {
		case <-ctx.Done():
			return nil, fmt.Errorf("processes of %d earlier attempts are still alive: %w", len(left), ctx.Err())
		case <-t.C:
		}
	}
}

// marksOf returns the ROTA_MARK values of the unfinished attempts, and their earliest start time. It ignores attempts from
// before a reboot, which have no processes, and damaged records with an empty value, which would match unrelated ones.
func marksOf(boot string, open map[string]record) (marks map[string]bool, first int64) {
	marks, first = make(map[string]bool), math.MaxInt64
	for _, rec := range open {
		if rec.Boot == boot && rec.Mark != "" {
			marks[rec.Mark], first = true, min(first, rec.Mono)
		}
	}
	return marks, first
}

// ticksPerSecond is the unit of start times in /proc, the same on every
// architecture that Go runs on.
const ticksPerSecond = 100

// kill sends SIGKILL once to the previous Manager's processes, and returns their PIDs keyed by ROTA_MARK. unsure means
// that a recently started process could not be attributed, because its environment is empty as during an exec.
func (s *survivors) kill() (left map[string][]int, unsure bool, err error) {
	all, err := processes()
	if err != nil {
		return nil, false, err
	}
	own, err := unix.Getsid(0)
	if err != nil {
		return nil, false, fmt.Errorf("read own session: %w", err)
	}
	owners := make(map[int]string)
	for group, mark := range s.groups {
		for _, pid := range group.Members() {
			owners[pid] = mark
		}
	}
	// A cgroup lists a zombie only while another of its threads is alive.
	all = slices.DeleteFunc(all, func(p procStat) bool { return p.session == own || p.dead() && owners[p.pid] == "" })
	oldest := uint64(s.first / int64(time.Second/ticksPerSecond)) //nolint:gosec // Mono is not negative
	env := make([]byte, maxEnvironBytes)
	sessions := make(map[int]string)
	for _, p := range all {
		owners[p.pid] = cmp.Or(owners[p.pid], s.known[p.key()])
		if owners[p.pid] != "" {
			continue
		}
		mark, blank := markerOf(p.pid, env)
		if s.marks[mark] {
			sessions[p.session] = mark
		}
		unsure = unsure || blank && p.start >= oldest
	}
	left = make(map[string][]int)
	for _, p := range closure(all, func(p procStat) bool { return owners[p.pid] != "" || sessions[p.session] != "" }) {
		mark := cmp.Or(owners[p.pid], sessions[p.session], owners[p.ppid])
		owners[p.pid], s.known[p.key()] = mark, mark
		left[mark] = append(left[mark], p.pid)
		signalProcess(p, unix.SIGKILL)
	}
	return left, unsure, nil
}
