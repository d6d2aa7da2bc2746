package report

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// runningWorld has one running attempt of a task that alerts after an hour of silence.
func runningWorld(t *testing.T, driver string) (*world, *model.Run) {
	spec := hourly("j")
	if driver != model.DriverNoop {
		spec.Tasks[0] = model.Task{Name: "main", Command: "/bin/work", IdleTimeout: model.Duration(hour), OnIdle: model.OnIdleAlert}
	}
	w := newWorld(t, spec)
	w.skip("j", "", 1)
	ref := fsm.First(w.Store.Read().Held()).Ref()
	w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{AttemptRef: ref, Kind: fsm.ReportStarted, StartedAt: w.now}}})
	return w, w.Store.Read().Run(ref.RunID)
}

func TestWhyDescribesTheOutputOfARunningTask(t *testing.T) {
	const second = model.Duration(time.Second)
	w, run := runningWorld(t, model.DriverExec)
	for want, o := range map[string]Observation{
		"on n1 and has printed nothing in 40s.": {Activity: model.Activity{Silent: 40 * second}},
		"on n1 (42% copying) and has been silent for 3s.\nLast output of task main: row 7\n": {
			Activity: model.Activity{Printed: 1, Silent: 3 * second, LastLine: "row 7", Progress: &model.Progress{Percent: 42.9, Message: "copying"}},
		},
		"silent for 2h0m0s, which exceeds its idle_timeout of 1h0m0s.": {Activity: model.Activity{Silent: 7200 * second}},
		"flooding its output with 5.0 MiB per second; older output is being dropped to keep its output_limit of 10 MiB.": {
			Activity: model.Activity{Printed: 1, Rate: 5 << 20, DroppedAt: 10 << 20},
		},
		"silent for 0s.":                             {Activity: model.Activity{Printed: 1, Rate: 100, DroppedAt: 10 << 20}},
		"silent for 1s.":                             {Activity: model.Activity{Printed: 1, Silent: second, Rate: 5 << 20}},
		"silent for 30s.":                            {Activity: model.Activity{Printed: 1, Silent: 30 * second, Rate: 5 << 20, DroppedAt: 10 << 20}},
		"the kernel cannot end touch (pid 7).":       {Activity: model.Activity{Unkillable: "touch (pid 7)"}},
		"on n1; its output is unknown: no response.": {Err: errors.New("no response")},
	} {
		s := w.state()
		s.Observe = func([]*model.Shard) []Observation { return []Observation{o} }
		why := s.WhyRun(run, time.UTC)
		if o.LastLine != "" && (len(why.OutputLines) != 1 || !strings.HasSuffix(why.Lines[why.OutputLines[0]], o.LastLine)) {
			t.Errorf("the lines %v of %q are marked as output", why.OutputLines, why.Lines)
		}
		if text := strings.Join(why.Lines, "\n"); !strings.Contains(text, want) || (why.Cause != nil) != strings.Contains(want, "idle_timeout") {
			t.Errorf("want %q, got the cause %v and:\n%s", want, why.Cause, text)
		}
	}
}

func TestWhyAsksNoNodeAboutATaskWithoutAProcess(t *testing.T) {
	w, run := runningWorld(t, model.DriverNoop)
	s := w.state()
	s.Observe = func(shards []*model.Shard) []Observation {
		same(t, "observed shards", len(shards), 0)
		return nil
	}
	s.WhyRun(run, time.UTC)
}
