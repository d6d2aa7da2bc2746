package check

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Make makes the call through client, which is that of its Node, and notes its times, its
// fate, and what the answer says.
func (c *Call) Make(ctx context.Context, client *api.Client) error {
	c.Begin = time.Now()
	c.Err = c.send(ctx, client)
	if c.Fate = FateOf(c.Op, c.Err); c.Fate != Unknown {
		c.End = time.Now()
	}
	return c.Err
}

func (c *Call) send(ctx context.Context, client *api.Client) error {
	var err error
	switch c.Op {
	case Apply:
		var list api.PutAnswer
		if list, err = client.PutJobs(ctx, []model.JobSpec{*c.Spec}, false); err == nil {
			c.Version = list.Items[0].Version
		}
	case Delete:
		err = client.DeleteJob(ctx, c.Job, c.Wait)
	case Pause:
		_, err = client.PauseJob(ctx, c.Job, c.Wait)
	case Resume:
		_, err = client.ResumeJob(ctx, c.Job)
	case Run:
		var run api.Run
		run, err = client.RunJob(ctx, c.Job, c.Mark)
		c.RunID = run.ID
	case Cancel:
		_, err = client.CancelRun(ctx, c.RunID)
	case Retry:
		_, err = client.RetryRun(ctx, c.RunID)
	case Heal, Backfill:
		err = c.sendMakeUp(ctx, client)
	case Drain:
		_, err = client.SetNodeStatus(ctx, c.Subject, api.NodeStatus{Status: model.NodeDraining})
	case Ready:
		_, err = client.SetNodeStatus(ctx, c.Subject, api.NodeStatus{Status: model.NodeReady})
	case Transfer:
		_, err = client.TransferLeader(ctx)
	default:
		err = fmt.Errorf("the API has no call %q", c.Op)
	}
	return err
}

// FateOf returns what an answer means for the change that was asked for. Some changes are made
// first, and then wait to settle: a node that is busy or shuts down meanwhile gives an answer
// that leaves their fate open.
func FateOf(op Op, err error) Fate {
	settles := op == Pause || op == Delete || op == Run || op == Retry
	switch code := api.ErrorCode(err); {
	case err == nil:
		return Done
	case Refused(err), errors.Is(err, api.ErrNoServer), code == api.CodeNoLeader:
		return NotDone
	case !settles && (code == api.CodeUnreachable || code == "busy"):
		return NotDone
	}
	return Unknown
}

// Refused reports whether a change was understood and cannot be made, so that it is of no
// use to repeat it. An earlier one whose fate was unknown may be why.
func Refused(err error) bool {
	return slices.Contains([]string{
		api.CodeBadRequest, api.CodeInvalid, api.CodeTooLarge, api.CodeNotFound, api.CodeConflict,
		api.CodeOverlap, api.CodeEnded, api.CodeDeleting, api.CodeUpgrading,
	}, api.ErrorCode(err))
}
