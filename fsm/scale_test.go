package fsm

import (
	"fmt"
	"runtime"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
)

// scaleCase is one command at the largest state and input that the limits allow, or at a fraction of them. The table
// scaleCases serves both BenchmarkApply, which measures time, and TestApplyIsBounded, which counts rows.
type scaleCase struct {
	op   model.Opcode
	name string
	// state builds the state before the command.
	state *scaleState
	// command returns the command. If repeat is set, it is applied until it returns nil, as the leader would.
	command func(s *scaledLab) any
	repeat  bool
	// indivisible explains why one entry may write more than its budget. The cost must still be linear.
	indivisible string
}

// scaleState builds a state that several cases may share.
type scaleState struct{ build func(s *scaledLab) }

// scaledLab is a lab whose sizes are the limits divided by a number.
type scaledLab struct {
	*lab
	divisor int
}

// of returns the lab's share of a limit.
func (s *scaledLab) of(limit int) int { return max(limit/s.divisor, 1) }

// scaledLabs builds each state once for each divisor, and keeps its snapshot.
type scaledLabs map[scaledKey][]byte

type scaledKey struct {
	state   *scaleState
	divisor int
}

// open returns a state as after a restart, in which no job is decoded or indexed yet.
func (all scaledLabs) open(tb testing.TB, state *scaleState, divisor int) *scaledLab {
	k := scaledKey{state, divisor}
	if all[k] == nil {
		s := &scaledLab{newLab(tb), divisor}
		s.node("n1", 1)
		state.build(s)
		s.finishBacklog()
		snap, err := s.store.Snapshot()
		if err != nil {
			tb.Fatal(err)
		}
		all[k] = snapshotBytes(tb, snap)
	}
	s := &scaledLab{restored(tb, all[k]), divisor}
	s.now += 3600 * second
	return s
}

// cost is what the entries of a case took.
type cost struct {
	entries int
	// longest and total are processor time.
	longest, total time.Duration
	// mostWrites is that of one entry. rows counts the reads and writes of all entries.
	mostWrites, rows int
}

// maxCaseEntries stops a case that makes no progress.
const maxCaseEntries = 20_000

// measure applies the command of a case, and continues the backlog until it is empty.
func (s *scaledLab) measure(c *scaleCase) (total cost) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	for command := c.command(s); command != nil; command = c.command(s) {
		s.measureEntry(&total, c.op, command)
		for First(s.store.Read().Backlog()) != nil {
			s.measureEntry(&total, model.OpContinueBacklog, ContinueBacklog{At: s.now})
		}
		if !c.repeat {
			break
		}
	}
	if total.entries == 0 {
		s.t.Fatal("the state gives the command nothing to do")
	}
	return total
}

func (s *scaledLab) measureEntry(total *cost, op model.Opcode, command any) {
	entry := s.encode(op, command)
	if total.entries++; len(entry) > model.MaxCommandBytes || total.entries > maxCaseEntries {
		s.t.Fatalf("entry %d has %d bytes", total.entries, len(entry))
	}
	s.store.Read() // a view makes the commit copy what it changes, as on a leader
	st, before, began := s.store.state.Load(), s.work(), threadTime(s.t)
	answer := s.entry(entry)
	took, after := threadTime(s.t)-began, s.work()
	if st != s.store.state.Load() { // a restore counts from zero
		before.Reads, before.Writes = 0, 0
	}
	total.longest, total.total = max(total.longest, took), total.total+took
	total.mostWrites = max(total.mostWrites, after.Writes-before.Writes)
	total.rows += after.Reads + after.Writes - before.Reads - before.Writes
	if batch, ok := answer.(BatchResult); ok {
		answer = batch[0]
	}
	result := answer.(Result)
	if items, ok := result.Value.([]error); ok {
		result.Err = items[0]
	}
	s.took(result.Err)
}

// threadTime returns the processor time of the calling thread, which other programs affect less than wall time.
func threadTime(tb testing.TB) time.Duration {
	var ts unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_THREAD_CPUTIME_ID, &ts); err != nil {
		tb.Fatal(err)
	}
	return time.Duration(ts.Nano())
}

func (c *scaleCase) String() string {
	if c.op == model.OpBatch {
		return "batch/" + c.name
	}
	return dispatch[c.op].name + "/" + c.name
}

// BenchmarkApply measures every command at the limits and at a tenth of them. It reports the processor time of the
// longest entry and of all entries together, each as the best of its rounds.
func BenchmarkApply(b *testing.B) {
	all := scaledLabs{}
	for _, c := range scaleCases() {
		for _, divisor := range []int{10, 1} {
			b.Run(fmt.Sprintf("%s/%d%%", &c, 100/divisor), func(b *testing.B) {
				all.open(b, c.state, divisor)
				best := cost{longest: time.Hour, total: time.Hour}
				for b.Loop() {
					s := all.open(b, c.state, divisor)
					runtime.GC()
					round := s.measure(&c)
					best = cost{entries: round.entries, longest: min(best.longest, round.longest), total: min(best.total, round.total)}
				}
				b.ReportMetric(0, "ns/op") // it would include the preparation
				b.ReportMetric(best.longest.Seconds()*1000, "longest-ms")
				b.ReportMetric(best.total.Seconds()*1000, "total-ms")
				b.ReportMetric(float64(best.entries), "entries")
			})
		}
	}
}

func TestEveryCommandHasAScaleCase(t *testing.T) {
	covered := map[model.Opcode]bool{}
	for _, c := range scaleCases() {
		covered[c.op] = true
	}
	for op, d := range dispatch {
		if !covered[op] {
			t.Errorf("command %s has no row in scaleCases: add one with the largest state and input that the limits allow", d.name)
		}
	}
	if !covered[model.OpBatch] {
		t.Error("batches have no row in scaleCases")
	}
}

// TestApplyIsBounded checks that no log entry can stall a node.
// It runs every case at two small fractions of the limits and of the budget. Doubling the size
// may not much more than double the rows that are read and written, and no entry may write much more than its budget.
//
//rota:suite long
func TestApplyIsBounded(t *testing.T) {
	const divisor, budget = 200, maxWrites / 200
	all := scaledLabs{}
	for _, c := range scaleCases() {
		t.Run(c.String(), func(t *testing.T) {
			var costs [2]cost
			for i, d := range []int{2 * divisor, divisor} {
				s := all.open(t, c.state, d)
				s.setBudget(maxWrites / d)
				costs[i] = s.measure(&c)
			}
			if small, large := costs[0].rows, costs[1].rows; large > small*5/2+budget {
				t.Errorf("%d rows were read or written, and %d at twice the size", small, large)
			}
			// One step that is never divided writes each task of one run.
			if most := 2*budget + model.MaxTasks/divisor; costs[1].mostWrites > most && c.indivisible == "" {
				t.Errorf("one entry wrote %d rows, want at most %d", costs[1].mostWrites, most)
			}
		})
	}
}
