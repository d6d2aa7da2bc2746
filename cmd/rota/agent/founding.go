package agent

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// foundingWait is how long the first leader of a cluster holds back writes at most.
const foundingWait = 8 * time.Second

// founding describes a cluster whose leader has not finished setting it up.
type founding struct {
	until time.Time
	// withKey is true if the cluster is secured from the start.
	withKey bool
}

// isComplete reports whether the cluster has its name, which needs a raised log format, and with a key its certificate.
func (f *founding) isComplete(settings *model.Settings) bool {
	return settings.Cluster != "" && (!f.withKey || settings.Secured && settings.Pin != "")
}

// noteFounding makes writes wait if this node has become the leader of a new cluster.
func (a *Agent) noteFounding() {
	f := &founding{until: time.Now().Add(foundingWait * a.pace), withKey: a.security.Link().RefusesPlain()}
	if a.startedEmpty && a.hold.Announced() >= model.MinFormat && !f.isComplete(a.store.Settings()) {
		a.founding.Store(f)
	}
}

// AwaitFounded returns when a new cluster has been set up, or after a while. A script that creates a cluster, and then a
// token or a job, would otherwise be told that the cluster has no key or is too old.
func (c *cluster) AwaitFounded(ctx context.Context) {
	f := c.founding.Load()
	if f == nil {
		return
	}
	wait, cancel := context.WithDeadline(ctx, f.until)
	defer cancel()
	for v := c.store.Watch(); !f.isComplete(v.Settings()); v = c.store.Watch() {
		if v.Wait(wait) != nil {
			break
		}
	}
	if ctx.Err() == nil {
		c.founding.CompareAndSwap(f, nil)
	}
}
