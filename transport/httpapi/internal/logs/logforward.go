package logs

import (
	"errors"
	"fmt"
	"math"
	"net/http"
	"net/url"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// HeldLogPath is where a node serves the logs that it holds itself. The calling node has already looked up the attempt.
const HeldLogPath = "/v1/internal/logs/{run}/{task}/{shard}/{attempt}"

// forwardLog asks the node that holds the log. The error is ErrNodeGone or
// model.ErrNotFound if nothing was answered yet.
func (a *API) forwardLog(w http.ResponseWriter, r *http.Request, ref model.AttemptRef, l logQuery, nodeID string) error {
	node := a.Store.Read().Node(nodeID)
	if node == nil || node.Status == model.NodeDown || node.Status == model.NodeLeft {
		return pipeline.ErrNodeGone
	}
	if node.Worker {
		return a.forwardToWorker(w, r, ref, l, node.ID)
	}
	return a.PassTo(w, r, a.Limits.Logs, node, &url.URL{
		Path: heldLogPath(ref),
		// Only what was understood here is passed on.
		RawQuery: l.values().Encode(),
	})
}

func heldLogPath(ref model.AttemptRef) string {
	return fmt.Sprintf("/v1/internal/logs/%s/%s/%d/%d", ref.RunID, ref.Task, ref.Shard, ref.Attempt)
}

// HeldLogs serves HeldLogPath.
func (a *API) HeldLogs(w http.ResponseWriter, r *http.Request) error {
	l, err := logQueryOf(r, a.Clock())
	if err != nil {
		return err
	}
	ref := model.AttemptRef{RunID: r.PathValue("run"), Task: r.PathValue("task")}
	// They become parts of a file's path.
	if err := model.CheckID(ref.RunID); err != nil {
		return respond.BadRequest("run: %s", err)
	}
	if err := model.CheckName(ref.Task); err != nil {
		return respond.BadRequest("task: %s", err)
	}
	for name, n := range map[string]*int{"shard": &ref.Shard, "attempt": &ref.Attempt} {
		v, err := strconv.ParseUint(r.PathValue(name), 10, 31)
		if err != nil || v > math.MaxInt32 {
			return respond.BadRequest("%s %q: use a number", name, r.PathValue(name))
		}
		*n = int(v)
	}
	if r.URL.Query().Has(workerParameter) {
		return a.relayWorkerLog(w, r, ref, l)
	}
	if text := r.URL.Query().Get(copyParameter); text != "" {
		runIndex, err := strconv.ParseUint(text, 10, 64)
		if err != nil {
			return respond.BadRequest("%s: want a number", copyParameter)
		}
		if err = a.serveCopy(w, r, ref, l, runIndex); errors.Is(err, ErrStoreUnavailable) {
			err = pipeline.ErrNodeGone
		}
		return pipeline.ReportGone(w, err)
	}
	if l.follow { // an agent that has just started does not know yet that the attempt is running, and would end the response
		if err := a.Replayed(r.Context()); err != nil {
			return err
		}
	}
	return a.serveLog(w, r, ref, l)
}
