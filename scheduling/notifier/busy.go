package notifier

import (
	"github.com/rota-scheduler/rota/fsm/model"
)

// receiver is where notifications go: a URL, the commands of a job, or a job that is started.
type receiver struct {
	busy   int
	failed bool // the last try
	// rests is until when it has asked to be left alone.
	rests model.Time
}

func (c *courier) hasRoom(n *model.Notification) bool {
	r := c.receivers[receiverOf(n)]
	switch {
	case n.Kind == model.NotifyExec:
		return c.running < commands && (r == nil || r.busy == 0)
	case c.hosts[n.To] >= perHost:
		return false
	case r == nil:
		return true
	case r.failed:
		return r.busy == 0
	}
	return r.busy < perReceiver
}

// take books a try of a notification, or with -1 gives its place back.
func (c *courier) take(n *model.Notification, d int) {
	key := receiverOf(n)
	r := c.receivers[key]
	if r == nil {
		r = &receiver{}
		c.receivers[key] = r
	}
	r.busy += d
	if n.Kind == model.NotifyExec {
		c.running += d
		return
	}
	if c.hosts[n.To] += d; c.hosts[n.To] == 0 {
		delete(c.hosts, n.To)
	}
}

func receiverOf(n *model.Notification) string {
	if n.Kind == model.NotifyExec {
		return "exec " + n.Namespace + "/" + n.Job
	}
	if n.Kind == model.NotifyJob {
		return "job " + n.Namespace + "/" + n.To
	}
	if len(n.Target.Secrets()) > 0 { // another namespace's of that name is another receiver
		return n.Namespace + " " + n.Target.URL
	}
	return n.Target.URL
}

// maxReceivers is past how many receivers those that rest are forgotten.
const maxReceivers = 1000

func (c *courier) forget() {
	if len(c.receivers) <= maxReceivers {
		return
	}
	for key, r := range c.receivers {
		if r.busy == 0 {
			delete(c.receivers, key)
		}
	}
}
