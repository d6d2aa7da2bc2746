package schedule

import (
	"fmt"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// releaseBatch is the largest number of jobs in one command.
const releaseBatch = 200

// ReleaseTimes serves POST /v1/clock/release.
func (a *API) ReleaseTimes(w http.ResponseWriter, r *http.Request) error {
	var body api.ReleaseTimes
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	v := a.Store.Read()
	if err := checkNotBehind(v, a.Lookup.Cluster.Loads(r.Context())); err != nil {
		return err
	}
	jobs, summary := a.Lookup.State(v).PlanRelease()
	summary.DryRun = body.DryRun
	for first := true; len(jobs) > 0 && !body.DryRun; first = false {
		cmd := fsm.ReleaseTimes{At: a.Clock(), Jobs: jobs[:min(len(jobs), releaseBatch)], Seen: v.Index(), First: first, Last: len(jobs) <= releaseBatch}
		value, index, err := a.Propose(r, model.OpReleaseTimes, &cmd)
		if err != nil {
			return fmt.Errorf("the spent times were not all released; repeat the request: %w", err)
		}
		respond.SetIndex(w, index)
		finished, _ := value.(int)
		jobs = jobs[finished:]
	}
	return respond.JSON(w, http.StatusOK, summary)
}

// checkNotBehind refuses a release while cluster time may be behind, because times that have really passed then look spent.
func checkNotBehind(v *fsm.View, loads map[string]api.NodeLoad) error {
	if len(loads) == 0 {
		return fmt.Errorf("%w: the servers have not reported their clocks yet: try again in a few seconds", model.ErrConflict)
	}
	for node := range v.Nodes() {
		if ahead := loads[node.ID].ClockOffset; !node.Worker && ahead > model.ClockWrong {
			return fmt.Errorf("%w: cluster time is %s behind the clock of server %s, so a release could repeat times that have really passed: "+
				"see rota clock, and correct the wrong time first", model.ErrConflict, time.Duration(ahead).Round(time.Second), node.Name)
		}
	}
	return nil
}
