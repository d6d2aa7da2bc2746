package executor

import (
	"cmp"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// sequence is what "seq -s, 1 n" prints.
func sequence(n int) string {
	var numbers []string
	for i := range n {
		numbers = append(numbers, strconv.Itoa(i+1))
	}
	return strings.Join(numbers, ",") + "\n"
}

// TestOutputIsHandedOverWhole or the attempt fails and says why, and no task runs on a part
// of it: neither one that needs the success nor one that runs after a failure as well.
func TestOutputIsHandedOverWhole(t *testing.T) {
	full := strings.Repeat("x", model.MaxOutput)
	for name, c := range map[string]struct {
		output, stored string // stored: why it could not be
		format         int
		want, error    string
	}{
		"more than the tail":      {output: sequence(1200), want: strings.TrimSpace(sequence(1200))},
		"more than two tails":     {output: sequence(3000), want: strings.TrimSpace(sequence(3000))},
		"behind much else":        {output: strings.Repeat("log\n", 1<<18) + "last\n\n", want: "last"},
		"up to the limit":         {output: full + "\n", want: full},
		"past the limit":          {output: full + "x\n", error: `has 131072 bytes, but at most 131071 can be passed to another task: write it to a file`},
		"far past the limit":      {output: strings.Repeat(full, 3), error: "exceeds the 131071 bytes that can be passed to another task: write it to a file"},
		"not UTF-8":               {output: "K\xf6ln\n", error: "is not UTF-8: byte 2 is 0xf6"},
		"another script":          {output: "Köln 科隆\n", want: "Köln 科隆"},
		"on a full disk":          {output: "1,2,", stored: "no space left", error: "not all of it could be stored: no space left"},
		"before older nodes went": {output: sequence(1200), format: 2, error: "at most 4096 can be passed"},
	} {
		t.Run(name, func(t *testing.T) {
			bubbleOf(t, cmp.Or(c.format, model.Format), func(r *rig) {
				r.runHere(model.JobSpec{Name: "j", Tasks: []model.Task{
					{Name: "list", Command: "x"},
					{Name: "use", Command: "x", DependsOn: []string{"list"}, RunIf: model.RunIfAllDone, Env: map[string]string{"LIST": "${tasks.list.output}"}},
				}}, nil)
				ref := model.AttemptRef{RunID: "run", Task: "list", Attempt: 1}
				r.print(r.outputDir(ref), c.output)
				r.procs.endWith(ref, proc.Result{ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded, OutputError: c.stored}})
				r.after(step)
				list := r.store.Read().Task("run", "list")
				if list.Output != c.want || !strings.Contains(list.Reason, c.error) || (list.State == model.TaskSucceeded) != (c.error == "") {
					t.Fatalf("%s with %d bytes, want %d: %s", list.State, len(list.Output), len(c.want), list.Reason)
				}
				r.armPending()
				if use := r.store.Read().Task("run", "use"); c.error != "" && c.format == 0 && !strings.Contains(use.Reason, c.error) {
					t.Errorf("the task that reads it is %s: %s", use.State, use.Reason)
				}
			})
		})
	}
}

// TestTailBeginsWithACharacter: the process manager cuts between bytes.
func TestTailBeginsWithACharacter(t *testing.T) {
	bubble(t, func(r *rig) {
		end := []byte("科隆")[1:]
		for printed, want := range map[int64]string{int64(len(end)): string(end), 5000: "隆"} {
			if rep := r.endReport(model.AttemptRef{}, &proc.Result{Tail: end, OutputBytes: printed}); string(rep.Tail) != want {
				t.Errorf("the end of %d bytes is %q, want %q", printed, rep.Tail, want)
			}
		}
	})
}

// TestAnOutputIsReadOnceTheLogIsThere: an agent that has just started knows of an
// end before it knows of the run.
func TestAnOutputIsReadOnceTheLogIsThere(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		ref := model.AttemptRef{RunID: "run", Task: "a", Attempt: 1}
		dir := r.outputDir(ref)
		if err := os.MkdirAll(dir, 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, "stdout.00000000000000000000"), []byte("hello\n"), 0o644); err != nil {
			t.Fatal(err)
		}
		// the supervisor holds a result of the agent's earlier life; the log is not replayed yet
		res := &proc.Result{ID: ref.String(), ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, StartedMono: r.clock.Mono(), EndedMono: r.clock.Mono()}
		r.procs.known[ref.String()] = &proc.Status{ID: ref.String(), State: proc.Ended, Result: res}
		r.listen(true, false)
		r.run()
		defer r.end()
		// replay
		r.runHere(model.JobSpec{Name: "j", Tasks: []model.Task{
			{Name: "a", Command: "x"}, {Name: "b", Command: "y", Args: []string{"${tasks.a.output}"}, DependsOn: []string{"a"}},
		}}, nil)
		r.listen(false, false)
		r.after(3 * time.Second)
		rt := r.store.Read().Task("run", "a")
		if rt.State != model.TaskSucceeded || rt.Output != "hello" {
			t.Errorf("task a is %s with output %q", rt.State, rt.Output)
		}
	})
}

func TestAResultOfAnEarlierBootIsNotOfTheFuture(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		old := r.clock.Mono() + int64(1000*time.Hour)
		rep := r.endReport(model.AttemptRef{RunID: "x", Task: "a", Attempt: 1}, &proc.Result{ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, StartedMono: old, EndedMono: old + 5})
		if rep.StartedAt > r.clock.Now() {
			t.Errorf("started %s, ended %s in the future, now %s", rep.StartedAt, rep.EndedAt, r.clock.Now())
		}
	})
}
