package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/errorline"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// commandPrefix distinguishes the IDs of commands from those of attempts.
const commandPrefix = "command:"

// commandGrace is what lies between TERM and KILL.
const commandGrace = 2 * time.Second

// RunCommand runs a command and waits for its end, or for that of ctx. The process
// manager ends it after its timeout, also if this process is gone. An error means
// that it did not exit with 0, or that its outcome is unknown. Any goroutine may call it.
func (e *Engine) RunCommand(ctx context.Context, c model.Program) error {
	id := commandPrefix + c.ID
	env := maps.Clone(e.inherited)
	for _, variable := range c.Env {
		name, value, _ := strings.Cut(variable, "=")
		env[name] = value
	}
	variables := environ(env)
	if err := errors.Join(checkExecStrings("variable", variables), checkExecStrings("argument", c.Argv)); err != nil {
		return err
	}
	r, err := e.runToEnd(ctx, proc.StartRequest{
		ID: id, Argv: c.Argv, Env: variables, User: cmp.Or(c.User, e.cfg.JobUser), Umask: umask(""), Timeout: c.Timeout, Grace: commandGrace,
		Secrets: c.Secrets,
	})
	if err != nil {
		return err
	}
	set := mask.New(c.Secrets)
	return set.Error(commandError(&r, set))
}

// runToEnd starts a process that is no attempt, and waits for its result. Its ID begins with commandPrefix.
func (e *Engine) runToEnd(ctx context.Context, req proc.StartRequest) (proc.Result, error) {
	id, ended := req.ID, make(chan proc.Result, 1)
	e.mu.Lock()
	if e.commands[id] != nil {
		e.mu.Unlock()
		return proc.Result{}, fmt.Errorf("command %s is already being waited for", strings.TrimPrefix(id, commandPrefix))
	}
	e.commands[id] = ended
	e.mu.Unlock()
	defer e.endCommand(id)
	switch err := e.cfg.Processes.Start(ctx, req); {
	case errors.Is(err, proc.ErrRepeated): // an earlier life of this agent has started it
		if err := e.findCommand(ctx, id, ended); err != nil {
			return proc.Result{}, err
		}
	case err != nil:
		return proc.Result{}, fmt.Errorf("could not be started: %w", err)
	}
	select {
	case <-ctx.Done():
		return proc.Result{}, ctx.Err()
	case r := <-ended:
		e.forgetCommand(ctx, id)
		return r, nil
	}
}

// findCommand looks for the end of a command that was started before.
func (e *Engine) findCommand(ctx context.Context, id string, ended chan<- proc.Result) error {
	list, err := e.cfg.Processes.List(ctx)
	if err != nil {
		return fmt.Errorf("listing what the process manager knows: %w", err)
	}
	for i := range list {
		if list[i].ID == id && list[i].Result != nil {
			select {
			case ended <- *list[i].Result:
			default: // its end was delivered meanwhile
			}
		}
	}
	return nil
}

func (e *Engine) endCommand(id string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	delete(e.commands, id)
}

// commandEnded takes the end of a command, and reports whether it was one.
func (e *Engine) commandEnded(r proc.Result) bool {
	if !strings.HasPrefix(r.ID, commandPrefix) {
		return false
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if ended := e.commands[r.ID]; ended != nil {
		select {
		case ended <- r:
		default: // it was found meanwhile
		}
		return true
	}
	e.stale = append(e.stale, r.ID) // RunCommand has returned
	return true
}

// forgetCommand drops a command that has ended, and those whose RunCommand has
// returned. Where that fails, the next one does it.
func (e *Engine) forgetCommand(ctx context.Context, id string) {
	e.mu.Lock()
	ids := append(e.stale, id)
	e.stale = nil
	e.mu.Unlock()
	if err := e.cfg.Processes.Forget(ctx, ids...); err != nil {
		e.mu.Lock()
		e.stale = append(e.stale, ids...)
		e.mu.Unlock()
	}
}

// commandError says why a command did not succeed; nil if it did. secrets may be nil.
func commandError(r *proc.Result, secrets *mask.Set) error {
	var what string
	exited := false
	switch {
	case r.Outcome == model.AttemptSucceeded:
		return nil
	case r.Outcome == model.AttemptStartFailed:
		what = "could not be started: " + r.Error
	case r.Outcome == model.AttemptTimeout:
		what = "killed at its timeout"
	case r.Signal != "":
		what = "killed by " + r.Signal
	default:
		what, exited = fmt.Sprintf("exit code %d", r.ExitCode), true
	}
	line := secrets.Tail([]byte(errorline.Choose(r.ExitResult, *printedBy(r))), proc.TailBytes)
	what = errorline.Join(what, model.ActivityText(string(line)))
	if exited {
		return &model.ExitError{Code: r.ExitCode, Message: what}
	}
	return errors.New(what)
}
