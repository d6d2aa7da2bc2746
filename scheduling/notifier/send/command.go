package send

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// environment returns the variables of a command, sorted. Our variables win over the
// block's. Zero bytes, which no variable can hold, are left out; the message
// spells them.
func environment(own map[string]string, e *model.Event, try int, message []byte) []string {
	env := map[string]string{}
	maps.Copy(env, own)
	maps.Copy(env, map[string]string{
		"ROTA_EVENT":            e.Name,
		"ROTA_EVENT_ID":         e.ID,
		"ROTA_EVENT_JSON":       string(message),
		"ROTA_DELIVERY_ATTEMPT": strconv.Itoa(try),
		"ROTA_NAMESPACE":        e.Namespace,
		"ROTA_JOB":              e.Job,
		"ROTA_RUN_ID":           e.RunID,
		"ROTA_SCHEDULED_AT":     e.ScheduledAt.String(),
		"ROTA_STATE":            string(e.State),
		"ROTA_REASON":           e.Reason,
	})
	if a := e.EventAttempt; a != nil {
		env["ROTA_TASK"] = a.Task
		env["ROTA_SHARD_INDEX"] = strconv.Itoa(a.Shard)
		env["ROTA_ATTEMPT"] = strconv.Itoa(a.Attempt)
		env["ROTA_NODE"] = a.Node
		env["ROTA_EXIT_CODE"] = strconv.Itoa(a.ExitCode)
	}
	list := make([]string, 0, len(env))
	for name, value := range env {
		list = append(list, name+"="+strings.ReplaceAll(value, "\x00", ""))
	}
	slices.Sort(list)
	return list
}

// commandOf is the command of an exec notification, with what happened in its
// environment.
func commandOf(n *model.Notification) (model.Program, error) {
	body, err := Encode(&n.Event)
	if err != nil {
		return model.Program{}, err
	}
	return model.Program{
		ID:   fmt.Sprintf("notify:%s:%d:%d", n.ID, n.Block, n.Tries+1),
		Argv: append([]string{n.Target.Command}, n.Target.Args...), Env: environment(n.Target.Env, &n.Event, n.Tries+1, body),
		User: n.Target.User, Timeout: time.Duration(n.Target.Limit()),
	}, nil
}

// refusedByCommand is the exit code of a command that rejects the content of a message: EX_DATAERR of sysexits.h.
const refusedByCommand = 65

// maxCommandText bounds ROTA_TEXT, in bytes.
const maxCommandText = 16 << 10

// command makes a try for a receiver of that kind. The variables of an event are those of the first.
func (t *try) command(ctx context.Context) error {
	body, err := t.message()
	if err != nil {
		return err
	}
	n := t.note()
	env := map[string]string{}
	maps.Copy(env, t.spec.Env)
	env["ROTA_RECEIVER"] = t.spec.Name
	env["ROTA_TITLE"] = n.title
	env["ROTA_TEXT"] = n.within(maxCommandText, (*note).text)
	env["ROTA_COUNT"] = strconv.Itoa(t.count())
	err = t.sender.cfg.Exec(ctx, model.Program{
		ID:   fmt.Sprintf("receiver:%s:%d", t.id(), t.Try),
		Argv: append([]string{t.spec.Command}, t.spec.Args...), Env: environment(env, &t.Items[0].Event, t.Try, body),
		User: t.spec.User, Timeout: time.Duration(t.spec.Limit()), Secrets: t.values,
	})
	if exit, ok := errors.AsType[*model.ExitError](err); ok && exit.Code == refusedByCommand {
		return &RefusedError{err}
	}
	return err
}
