package health

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// copiesOverdue is how long output may wait for its copy, or a copy for the output store, before that is a problem.
const copiesOverdue = time.Minute

// checkCopies finds the nodes whose output is not being copied, and the servers that cannot use the output store.
func (h *Health) checkCopies() api.Finding {
	return wording{
		kind: model.ProblemOutputCopies,
		ok:   h.text("job output is being copied"), many: h.format("%d nodes have problems with copies of output; %s"),
		advice: h.text("jobs are not affected, and copying is retried; check the servers' disks and their copies_max_size, copies_rate and output_store settings"),
	}.ofNodes(h.measured(), func(n *api.Node) string {
		c := n.Measured.Copies
		if c == nil {
			return ""
		}
		delay, storeDelay := time.Duration(c.Delay).Round(time.Second), time.Duration(c.StoreDelay).Round(time.Second)
		switch {
		case c.StoreError != "":
			return h.text("server %s cannot use the output store, and keeps its copies on its own disk: %s", n.Name, c.StoreError)
		case storeDelay >= copiesOverdue:
			return h.text("the output store is slow: server %s has been uploading for %s", n.Name, storeDelay)
		case delay >= copiesOverdue && c.Error != "":
			return h.text("node %s has been unable to copy output for %s (attempts waiting: %d): %s", n.Name, delay, c.Waiting, c.Error)
		case delay >= copiesOverdue:
			return h.text("the copies of node %s are %s behind (attempts waiting: %d): its jobs print faster than the servers accept", n.Name, delay, c.Waiting)
		case c.TooLarge:
			return h.text("some output of node %s was not copied in the last hour, because it is larger than half of a server's copies_max_size", n.Name)
		}
		return ""
	})
}
