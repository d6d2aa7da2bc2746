package fsm

import (
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of the queue.
const (
	// MaxNotifications are pending in the cluster, MaxJobNotifications of them of
	// one job. With one more, the oldest is dropped.
	MaxNotifications    = 5000
	MaxJobNotifications = 200
	// MaxKeptNotifications have failed or were dropped, and are kept to be seen.
	MaxKeptNotifications = 500
)

// NotifyStats counts notifications. The counts only grow, except for Pending and
// Kept.
type NotifyStats struct {
	// Seq is the number of the latest notification.
	Seq uint64 `codec:"q" json:"seq"`
	// Pending and Kept are how many there are now that wait, and that have failed
	// or were dropped.
	Pending int `codec:"p" json:"pending"`
	Kept    int `codec:"k" json:"kept"`
	// Delivered, Failed and Dropped count what became of those before; Retried
	// counts tries that failed and were followed by another.
	Delivered uint64 `codec:"d" json:"delivered"`
	Failed    uint64 `codec:"f" json:"failed"`
	Dropped   uint64 `codec:"x" json:"dropped"`
	Retried   uint64 `codec:"r" json:"retried"`
	// Merged counts those that a later one has taken the place of.
	Merged uint64 `codec:"m,omitempty" json:"merged,omitempty"`
	// Withdrawn counts the notifications that a silence has removed from the queue.
	Withdrawn uint64 `codec:"wd,omitempty" json:"withdrawn,omitempty"`
	// Receivers is how many there are now, ForReceivers how many of Pending wait for them.
	Receivers    int `codec:"rc,omitempty" json:"receivers,omitempty"`
	ForReceivers int `codec:"fr,omitempty" json:"for_receivers,omitempty"`
}

// RecordDeliveries says what became of tries to deliver notifications; each
// answer stands at its delivery's place.
type RecordDeliveries struct {
	At         model.Time `codec:"at"`
	Deliveries []Delivery `codec:"d"`
}

// Delivery is the outcome of one try.
type Delivery struct {
	Seq uint64 `codec:"q"`
	// Try counts from 1. A try that was recorded already changes nothing.
	Try int `codec:"n"`
	// Error says why it failed; empty means that it was delivered.
	Error string `codec:"e,omitempty"`
	// Next is when to try again; unset: never.
	Next model.Time `codec:"t,omitempty"`
}

// addNotification puts a notification at the end of the queue, and drops the
// oldest ones that are too many: of its job, then of the cluster.
func addNotification(c *change, n *model.Notification) {
	putPending(c, n)
	waiting, oldest := 0, (*model.Notification)(nil)
	for other := range c.notificationsOf(n.JobKey()) {
		if waiting++; oldest == nil {
			oldest = other
		}
	}
	c.chargeReads(waiting)
	if waiting > MaxJobNotifications {
		dropNotification(c, oldest, fmt.Sprintf("more than %d notifications of its job waited", MaxJobNotifications))
		return
	}
	if stats := c.notifyStats(); stats.Pending-stats.ForReceivers > MaxNotifications {
		for first := range scan[model.Notification](&c.View, tableNotifications, byPending, nil) {
			dropNotification(c, first, fmt.Sprintf("more than %d notifications waited", MaxNotifications))
			break
		}
	}
}

// putPending numbers a new notification, puts it and counts it.
func putPending(c *change, n *model.Notification) {
	n.Seq = c.notifyStats().Seq + 1
	c.putNotification(n)
	countPending(c, n, +1)
	c.countNotifications(func(s *NotifyStats) { s.Seq++ })
}

// leaveQueue counts a notification that no longer waits. outcome counts why.
func leaveQueue(c *change, n *model.Notification, outcome func(*NotifyStats)) {
	countPending(c, n, -1)
	c.countNotifications(outcome)
}

func countPending(c *change, n *model.Notification, by int) {
	c.countNotifications(func(s *NotifyStats) {
		if s.Pending += by; n.Receiver != "" {
			s.ForReceivers += by
		}
	})
	if n.Receiver != "" {
		c.changeReceiver(n.ReceiverKey(), func(r *model.Receiver) { r.Pending += by })
	}
}

func dropNotification(c *change, n *model.Notification, why string) {
	giveUp(c, n, model.NotificationDropped, why)
}

// giveUp keeps a pending notification to be seen, less what is only needed to
// deliver it. The oldest that are kept make room.
func giveUp(c *change, old *model.Notification, status model.NotificationStatus, why string) {
	n := *old
	n.Status, n.LastError, n.NextAt = status, model.Clip(why, model.MaxErrorText), 0
	n.Target, n.Tail, n.Start = nil, nil, nil
	c.putNotification(&n)
	countPending(c, old, -1)
	stats := *c.notifyStats()
	if stats.Kept++; status == model.NotificationDropped {
		stats.Dropped++
	} else {
		stats.Failed++
	}
	for first := range scan[model.Notification](&c.View, tableNotifications, byKept, nil) {
		if stats.Kept <= MaxKeptNotifications {
			break
		}
		c.remove(tableNotifications, first)
		stats.Kept--
	}
	c.putNotifyStats(&stats)
}

func applyRecordDeliveries(c *change, cmd *RecordDeliveries) (any, error) {
	results := make([]error, len(cmd.Deliveries))
	for i := range cmd.Deliveries {
		results[i] = recordDelivery(c, &cmd.Deliveries[i], cmd.At)
	}
	return results, nil
}

func recordDelivery(c *change, d *Delivery, at model.Time) error {
	old := get[model.Notification](&c.View, tableNotifications, rowkey.Number(d.Seq))
	if old == nil || old.Status != model.NotificationPending || old.Receiver != "" || d.Try != old.Tries+1 {
		return model.ErrStale
	}
	n := *old
	if n.Tries == 0 && c.supports(model.FeatureFirstDeliveryTime) {
		n.FirstTryAt = at
	}
	n.Tries++
	switch {
	case d.Error == "":
		c.remove(tableNotifications, old)
		leaveQueue(c, old, func(s *NotifyStats) { s.Delivered++ })
	case d.Next == 0:
		giveUp(c, &n, model.NotificationFailed, d.Error)
	default:
		n.NextAt, n.LastError = d.Next, model.Clip(d.Error, model.MaxErrorText)
		c.putNotification(&n)
		c.countNotifications(func(s *NotifyStats) { s.Retried++ })
	}
	return nil
}

func (c *change) putNotification(n *model.Notification) {
	n.ModifyIndex = c.index
	c.put(tableNotifications, n)
}

func (c *change) putNotifyStats(s *NotifyStats) { c.put(tableNotifyStats, s) }

// countNotifications puts a changed copy of the counts.
func (c *change) countNotifications(count func(*NotifyStats)) {
	stats := *c.notifyStats()
	count(&stats)
	c.putNotifyStats(&stats)
}

// pendingNotifications returns all that wait, for notify blocks and for receivers.
func (v *View) pendingNotifications() []*model.Notification {
	return slices.AppendSeq(slices.Collect(v.DueNotifications()), scan[model.Notification](v, tableNotifications, byReceiver, nil))
}

// notificationsOf yields a job's pending notifications, the oldest first.
func (v *View) notificationsOf(k model.JobKey) iter.Seq[*model.Notification] {
	return scan[model.Notification](v, tableNotifications, byJob, rowkey.Job(k))
}

// notifyStats returns the cluster's counts; it is never nil.
func (v *View) notifyStats() *NotifyStats {
	if s := get[NotifyStats](v, tableNotifyStats, rowkey.Text("notifications")); s != nil {
		return s
	}
	return &noNotifyStats
}

// noNotifyStats stands in for the row until the first notification or receiver. Like a row, it must not be changed.
var noNotifyStats NotifyStats

// Notifications yields the notifications that wait, have failed or were dropped,
// the oldest first, beginning after the given number.
func (v *View) Notifications(after uint64) iter.Seq[*model.Notification] {
	return from[model.Notification](v, tableNotifications, indexID, rowkey.Number(after+1))
}

// DueNotifications yields the notifications that wait for notify blocks, the first one due first.
func (v *View) DueNotifications() iter.Seq[*model.Notification] {
	return scan[model.Notification](v, tableNotifications, byDue, nil)
}

// NotifyStats returns the counts of the cluster's notifications; never nil.
func (v *View) NotifyStats() *NotifyStats { return v.notifyStats() }
