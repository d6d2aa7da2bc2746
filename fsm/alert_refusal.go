package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// recordRefusal handles a message whose content the service has rejected, so that sending it unchanged is useless. The
// next try leaves out the output, and the try after that all other details. If that is refused too, a message with several
// notifications is split, and a single notification is dropped. A message with n notifications is therefore tried at most
// 2n+1 times.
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
	drop := split && len(refused) == 1
	for i, old := range refused {
		n := *old
		n.Tries, n.FirstTryAt, n.NextAt, n.LastError = n.Tries+1, cmp.Or(n.FirstTryAt, at), at.Add(m.Pause), why
		if drop {
			giveUp(c, &n, model.NotificationFailed, why)
			c.changeReceiver(m.Receiver, func(r *model.Receiver) { r.Omitted += 1 + n.Repeats })
			continue
		}
		n.Refusals, n.Part = min(refusals, model.RefusalsWithoutDetails), refused[0].Seq
		if split {
			n.Part = halfOf(refused, i)
		}
		c.putNotification(&n)
		c.countNotifications(func(s *NotifyStats) { s.Retried++ })
	}
}

// halfOf returns the Part of the notification at index i when a message is split in two.
func halfOf(message []*model.Notification, i int) uint64 {
	if half := len(message) / 2; i >= half {
		return message[half].Seq
	}
	return message[0].Seq
}

// rejoinParts makes one part, which is due at once, of the notifications that were split off without being refused. It
// stays separate from new notifications, because it may still contain one that the service rejects.
func rejoinParts(c *change, receiver model.JobKey, at model.Time) {
	var part uint64
	for old := range c.NotificationsFor(receiver) {
		if old.Part == 0 || old.Refusals > 0 {
			continue
		}
		part = cmp.Or(part, old.Seq)
		n := *old
		n.Part, n.NextAt = part, min(n.NextAt, at)
		c.putNotification(&n)
	}
}
