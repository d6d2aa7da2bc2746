package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxSplits is how often a refused message is halved to find the notification that causes the refusal. It limits the
// tries for a message to about 64, even if the service refuses every part.
const maxSplits = 5

// recordRefusal handles a message whose content the service has rejected, so that sending it unchanged is useless. The
// next try leaves out the output, and the try after that all other details. If that is refused too, a message with several
// notifications is split, and a single notification is dropped.
//
// The notifications keep their place in the queue, because a recovery must not overtake its problem. Part separates them
// from the notifications that are queued later.
func recordRefusal(c *change, m *Message, refused []*model.Notification, at model.Time) {
	why := model.Clip(m.Error, model.MaxErrorText)
	refusals := refused[0].Refusals + 1
	hasOutput := func(n *model.Notification) bool { return len(n.Tail) > 0 }
	if refusals == model.RefusalsWithoutOutput && (c.Receiver(m.Receiver).Spec.NoOutput || !slices.ContainsFunc(refused, hasOutput)) {
		refusals++ // the message would be the same
	}
	split := refusals > model.RefusalsWithoutDetails
	drop := split && (len(refused) == 1 || refusals > model.RefusalsWithoutDetails+maxSplits)
	for i, old := range refused {
		n := *old
		n.Tries, n.FirstTryAt, n.NextAt, n.LastError = n.Tries+1, cmp.Or(n.FirstTryAt, at), at.Add(m.Pause), why
		if drop {
			giveUp(c, &n, model.NotificationFailed, why)
			c.changeReceiver(m.Receiver, func(r *model.Receiver) { r.Omitted += 1 + n.Repeats })
			continue
		}
		n.Refusals, n.Part = refusals, refused[0].Seq
		if half := len(refused) / 2; split && i >= half {
			n.Part = refused[half].Seq
		}
		c.putNotification(&n)
		c.countNotifications(func(s *NotifyStats) { s.Retried++ })
	}
}
