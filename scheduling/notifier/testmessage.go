package notifier

import (
	"context"
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxTests is how many test messages are under way at a time.
const maxTests = 4

// Test sends a test message now, whatever the receiver's queue and hours, and returns why it was not taken. A
// success is logged, which ends the receiver's failing. It is for the leader, and may be called concurrently.
func (n *Notifier) Test(ctx context.Context, spec *model.ReceiverSpec) error {
	select {
	case n.tests <- struct{}{}:
		defer func() { <-n.tests }()
	default:
		return fmt.Errorf("nothing was sent: %d tests are under way; try again when they have ended", maxTests)
	}
	text := fmt.Sprintf("this is a test of the receiver %s, sent by node %s; nothing is wrong", spec.Key(), n.cfg.Node)
	item := notice(spec, model.EventTest, text, n.cfg.Now())
	item.Incident = model.IncidentOf(model.EventTest, item.ID)
	if err := n.sender.Send(ctx, n.batch(spec, item)); err != nil {
		return err
	}
	cmd := &fsm.RecordMessages{At: n.cfg.Now(), Messages: []fsm.Message{{Receiver: spec.Key()}}}
	if _, _, err := n.cfg.Propose(ctx, model.OpRecordMessages, cmd); err != nil && ctx.Err() == nil {
		n.cfg.Logger.Warn("a test message was delivered, but the delivery cannot be recorded; the receiver's status stays as it was", "receiver", spec.Key(), "error", err)
	}
	return nil
}
