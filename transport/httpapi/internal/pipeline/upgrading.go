package pipeline

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// explainUpgrading adds the cause to the refusal of a new feature, if that cause is a format hold or a failed backup.
// The usual advice, to upgrade the remaining nodes, would not help then.
func (a *Pipeline) explainUpgrading(r *http.Request, err error) error {
	if !errors.Is(err, model.ErrFormat) {
		return err
	}
	v := a.View(r)
	var holding, causes []string
	states := a.Lookup.NodeStates(r.Context())
	for _, n := range states.Members(v) {
		if n.Measured == nil {
			continue
		}
		if held := n.Measured.FormatHold; held >= v.Settings().Format && held < model.Format {
			holding = append(holding, n.Name)
		}
		if n.Measured.UpgradeError != "" {
			causes = append(causes, fmt.Sprintf("node %s cannot write the backup that precedes a new log format: %s", n.Name, n.Measured.UpgradeError))
		}
	}
	if len(holding) > 0 {
		slices.Sort(holding)
		causes = append(causes, fmt.Sprintf(`the log format is held by %s: upgrade all nodes, run "rota upgrade release" on those with a hold, then repeat the request`, strings.Join(holding, ", ")))
	}
	if len(causes) == 0 {
		return err
	}
	return respond.NewError(http.StatusConflict, api.CodeUpgrading, err.Error()+"; "+strings.Join(causes, "; "))
}

// checkOptions refuses to forward a write if the leader, which may run an older version, might ignore one of its options.
func (a *Pipeline) checkOptions(r *http.Request) error {
	query := r.URL.Query()
	if api.CheckOptions(query, a.Store.Settings()) == nil {
		return nil
	}
	if err := a.confirm(r.Context()); err != nil { // this replica may only be behind
		return err
	}
	return api.CheckOptions(query, a.Store.Settings())
}
