package executor

import (
	"context"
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

// knowsFaults reports whether the cluster accepts faults in reports.
func (e *Executor) knowsFaults() bool {
	return e.cfg.State.Read().Settings().Supports(model.FeatureNodeFaults)
}

// isNodeRefusal reports whether a start was refused for want of something that every start needs.
func isNodeRefusal(err error) bool {
	return errors.Is(err, proc.ErrJournal) || errors.Is(err, proc.ErrExhausted)
}

// giveBack takes a refusal of that kind. Once they have lasted it ends the attempt, which surely has not started
// (rule 11), and reports true: the leader places the work anew.
func (e *Executor) giveBack(ref model.AttemptRef, err error) bool {
	now := e.cfg.Clock.Mono()
	e.refusedSince.CompareAndSwap(0, now)
	if since := e.refusedSince.Load(); since == 0 || now-since < int64(refusalTimeout) || !e.knowsFaults() {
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
func (e *Executor) faultOf(ref model.AttemptRef, r *proc.Result) model.Fault {
	switch {
	case r.LacksGroup():
		return model.FaultOfNode
	case r.Outcome == model.AttemptStartFailed:
		return model.FaultOfTask
	case r.Outcome == model.AttemptFailed && e.isShellFault(r.ExitCode):
		if d := e.definitionOf(ref); d != nil && d.Task.DriverKind().Script {
			return model.FaultOfTask
		}
	}
	return ""
}

// isShellFault reports whether an exit code means that a shell could not run a program.
func (e *Executor) isShellFault(code int) bool {
	return code == model.ExitNotFound || code == model.ExitNotExecutable && e.cfg.State.Read().Settings().Supports(model.FeatureNotExecutableFaults)
}

// useOf returns what a process has used; nil if that was not measured, as by an older supervisor.
func useOf(r *proc.Result) *model.Use {
	ran := r.EndedMono - r.StartedMono
	if r.PeakMemory == 0 || ran <= 0 {
		return nil
	}
	return &model.Use{MilliCores: int64(1000 * float64(r.CPUTime) / float64(ran)), Memory: r.PeakMemory}
}

// Probe returns the result of the latest probe; nil while the log shows no fault of this node. Any goroutine may
// call it.
func (e *Executor) Probe() *model.Probe { return e.probed.Load() }

// probeLoop makes trial starts for as long as the log shows a fault of this node.
func (e *Executor) probeLoop(ctx context.Context) error {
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

// probe starts a shell that does nothing, and returns why that failed; "" if it did not.
func (e *Executor) probe(ctx context.Context, id string, kind model.StartKind) string {
	ctx, cancel := context.WithTimeout(ctx, 2*probeTimeout)
	defer cancel()
	r, err := e.runToEnd(ctx, e.probeRequest(id, kind))
	switch {
	case err == nil && r.Outcome == model.AttemptSucceeded:
		return ""
	case kind != (model.StartKind{}) && (errors.Is(err, proc.ErrInvalid) || err == nil && !r.LacksGroup()):
		return e.probe(ctx, id+":plain", model.StartKind{}) // a kind that this node does not offer is no fault
	case err != nil:
		return refusalText(id, err)
	case r.Outcome == model.AttemptStartFailed && !r.LacksGroup():
		return "" // nor is the want of a shell, or of the user: tasks may have their own
	}
	return commandError(&r).Error()
}

func (e *Executor) probeRequest(id string, kind model.StartKind) proc.StartRequest {
	req := proc.StartRequest{
		ID: id, Argv: []string{"/bin/sh", "-c", ":"}, User: e.cfg.JobUser, Umask: umask(""), Isolation: kind.Isolation,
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
