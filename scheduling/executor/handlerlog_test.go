package executor

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/xxljob/xxljobtest"
)

func TestAdoptedLogIsNotFetchedFromItsStart(t *testing.T) {
	const lines = 60_000
	for name, c := range map[string]struct {
		removed string
		limit   int64
		skipped int
	}{
		"after a reload":        {},
		"with a truncated copy": {limit: proc.MinOutputLimit},
		"after an upgrade":      {removed: "log-position"},
		"on another server":     {removed: ".", skipped: 40_001},
	} {
		t.Run(name, func(t *testing.T) {
			withExecutor(t, func(r *handlerRig) {
				r.executor.Behave(xxljobtest.Behavior{HidesEnd: true, HeapLines: lines / 2})
				ref := r.call(model.Task{OutputLimit: c.limit})
				for range 3 {
					r.executor.Print(slices.Repeat([]string{"line"}, lines/3)...)
					r.pass(2 * maxLogPoll)
				}
				if c.removed != "" {
					if err := os.RemoveAll(filepath.Join(r.outputDir(ref), c.removed)); err != nil {
						r.t.Fatal(err)
					}
				}
				r.restartAgent()
				r.executor.Print("last")
				r.callBack(ref, 200, "")
				want := strings.Repeat("line\n", lines-c.skipped) + "last\n"
				if c.skipped > 0 {
					runs, _ := r.executor.Runs()
					want = fmt.Sprintf("[rota skipped %d lines, which are too large to fetch at once; they are in the executor's log with the ID %d]\n", c.skipped, runs[0].LogID) + want
				}
				start, end, err := proc.OpenLogs(r.outputDir(ref)).Size(proc.Stdout)
				if err != nil || end != int64(len(want)) || r.executor.Exhausted() > 0 {
					r.t.Fatalf("the output has %d bytes, want %d; %d requests exhausted the heap: %v", end, len(want), r.executor.Exhausted(), err)
				}
				r.wantOutput(ref, want[start:])
			})
		})
	}
}

func TestRefusedRestOfALogIsReported(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.call(model.Task{})
		r.executor.Print("one")
		r.pass(2 * maxLogPoll)
		r.executor.Behave(xxljobtest.Behavior{RefusesLog: true})
		r.callBack(ref, 200, "")
		r.wantOutput(ref, "one\n[rota could not fetch the rest of the log: the executor responded: no log]\n")
	})
}
