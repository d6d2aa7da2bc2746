package executor

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

const (
	// refusalTimeout is how long the process manager may refuse every start before attempts are given back: what a
	// burst lacks is often there a moment later.
	refusalTimeout = 150 * time.Millisecond
	// The pause between two probes doubles from firstProbePause to maxProbePause.
	firstProbePause = time.Second
	maxProbePause   = 30 * time.Second
	probeTimeout    = 10 * time.Second
	// The limits of a probe, which any machine can keep.
	probeCPU, probeMemory, probePids = 0.1, 64 << 20, 64
)

// ProbeShell is the program that trial starts run.
const ProbeShell = "/bin/sh"

// isNodeRefusal reports whether a start was refused for want of something that every start needs.
func isNodeRefusal(err error) bool {
	return errors.Is(err, proc.ErrJournal) || errors.Is(err, proc.ErrExhausted)
}

// giveBack takes a refusal of that kind. Once they have lasted it ends the attempt, which surely has not started
// (rule 11), and reports true: the leader places the work anew.
func (e *Engine) giveBack(ref model.AttemptRef, err error) bool {
	now := e.cfg.Clock.Mono()
	e.refusedSince.CompareAndSwap(0, now)
	if since := e.refusedSince.Load(); since == 0 || now-since < int64(refusalTimeout) {
		return false
	}
	e.endUnstarted(ref, refusalText(ref.String(), err), model.FaultOfNode)
	return true
}

// refusalText returns a refusal without the ID that the process manager puts before it.
func refusalText(id string, err error) string {
	if _, text, found := strings.Cut(err.Error(), id+": "); found {
		return text
	}
	return err.Error()
}

// faultOf classifies a result of the process manager. Whatever keeps that from starting a program may be otherwise on
// another node.
func (e *Engine) faultOf(ref model.AttemptRef, r *proc.Result) model.Fault {
	switch {
	case r.LacksGroup():
		return model.FaultOfNode
	case r.Outcome == model.AttemptStartFailed:
		return model.FaultOfTask
	case r.Outcome == model.AttemptFailed && isShellFault(r.ExitCode):
		if d := e.definitionOf(ref); d != nil && d.Task.DriverKind().Shell {
			return model.FaultOfTask
		}
	}
	return ""
}

// isShellFault reports whether an exit code means that a shell could not run a program.
func isShellFault(code int) bool {
	return code == model.ExitNotFound || code == model.ExitNotExecutable
}

// exitCodeDecides reports whether the exit code of a task without a memory limit keeps its meaning after an OOM kill.
// It does if it forbids a retry, or if it is the code that stands for the kill. No other code may hide the kill.
func (e *Engine) exitCodeDecides(ref model.AttemptRef, result model.ExitResult) bool {
	result.OOM = false
	d := e.definitionOf(ref)
	if d == nil || d.Task.Memory != 0 {
		return false
	}
	meaning := d.Task.MeaningOf(&result)
	return meaning == model.CodeFailsForGood || meaning != model.CodeFails && result.ExitCode == proc.ExitKilled
}

// useOf returns what a process has used, or nil if that was not measured.
func useOf(r *proc.Result) *model.Use {
	ran := r.EndedMono - r.StartedMono
	if r.PeakMemory == 0 || ran <= 0 {
		return nil
	}
	return &model.Use{MilliCores: int64(1000 * float64(r.CPUTime) / float64(ran)), Memory: r.PeakMemory}
}

// Probe returns the result of the latest probe; nil while the log shows no fault of this node. Any goroutine may
// call it.
func (e *Engine) Probe() *model.Probe { return e.probed.Load() }

// probeLoop makes trial starts for as long as the log shows a fault of this node.
func (e *Engine) probeLoop(ctx context.Context) error {
	var pause time.Duration
	var due int64 // mono
	for number := 1; ctx.Err() == nil; {
		v := e.cfg.State.Watch()
		n, last := v.Self(), e.probed.Load()
		switch now := e.cfg.Clock.Mono(); {
		case n == nil || n.Fault == nil:
			e.probed.Store(nil)
			e.wait(ctx, v, 0)
		case last != nil && last.Fault == n.Fault.Index && now < due:
			e.wait(ctx, v, e.cfg.Clock.Now().Add(model.Duration(due-now)))
		default:
			if pause = min(2*pause, maxProbePause); last == nil || last.Fault != n.Fault.Index {
				pause = firstProbePause
			}
			problem := e.probe(ctx, fmt.Sprintf("%sprobe:%d:%d", commandPrefix, e.cfg.Incarnation, number), n.Fault.Kind)
			e.probed.Store(&model.Probe{Fault: n.Fault.Index, At: e.cfg.Clock.Now().Add(correctionIn(v)), Error: model.ClipWhole(problem, model.MaxErrorText)})
			due = e.cfg.Clock.Mono() + int64(pause)
			number++
		}
	}
	return nil
}

// probe makes a trial start, and returns the fault of this node that made it fail, or "".
func (e *Engine) probe(ctx context.Context, id string, kind model.StartKind) string {
	r, err := e.trial(ctx, id, kind)
	// A missing shell or user is no fault of the node, because tasks may have their own.
	if err == nil || r.Outcome == model.AttemptStartFailed && !r.LacksGroup() {
		return ""
	}
	return err.Error()
}

// TryStart makes a trial start without limits and another with limits, as the user of tasks that name no user. It
// returns the first failure, and does not change the node's status. It is safe for concurrent use.
func (e *Engine) TryStart(ctx context.Context) error {
	for _, kind := range []model.StartKind{{}, {CPU: true, Memory: true, Pids: true}} {
		if _, err := e.trial(ctx, commandPrefix+"trial:"+rand.Text(), kind); err != nil {
			return err
		}
	}
	return nil
}

// trial runs a shell that does nothing, and returns an error unless it succeeds. If this node does not offer the kind
// of start, trial makes a plain start instead.
func (e *Engine) trial(ctx context.Context, id string, kind model.StartKind) (proc.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*probeTimeout)
	defer cancel()
	r, err := e.runToEnd(ctx, e.probeRequest(id, kind))
	switch {
	case err == nil && r.Outcome == model.AttemptSucceeded:
		return r, nil
	case kind != (model.StartKind{}) && (errors.Is(err, proc.ErrInvalid) || err == nil && !r.LacksGroup()):
		return e.trial(ctx, id+":plain", model.StartKind{})
	case err != nil:
		return r, errors.New(refusalText(id, err))
	}
	return r, commandError(&r, nil)
}

func (e *Engine) probeRequest(id string, kind model.StartKind) proc.StartRequest {
	req := proc.StartRequest{
		ID: id, Argv: []string{ProbeShell, "-c", ":"}, User: e.cfg.JobUser, Umask: umask(""), Isolation: kind.Isolation,
		Timeout: probeTimeout, Grace: commandGrace, Expiry: e.cfg.Clock.Mono() + int64(probeTimeout),
	}
	if kind.CPU {
		req.CPU = probeCPU
	}
	if kind.Memory {
		req.Memory = probeMemory
	}
	if kind.Pids {
		req.Pids = probePids
	}
	return req
}
