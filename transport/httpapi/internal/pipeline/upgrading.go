package pipeline

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// explainUpgrading extends the error for a feature that needs a newer log format, if an operator's hold or a failed
// backup blocks the upgrade. The usual advice, to upgrade the remaining nodes, would not help then.
func (a *Pipeline) explainUpgrading(r *http.Request, err error) error {
	if !errors.Is(err, model.ErrFormat) {
		return err
	}
	v := a.View(r)
	if v.Settings().BelowFloor() { // the error already states the cause and the remedy
		return respond.NewError(http.StatusConflict, api.CodeUpgrading, err.Error())
	}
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

// agentFormat is the newest log format that this program supports, as sent in the header api.HeaderAgentFormat.
var agentFormat = strconv.Itoa(model.Format)

// checkClient refuses requests from a rota program older than model.MinVersion, except for /v1/version. Such a program
// would drop unknown fields from the jobs and settings that it reads and writes back.
func (a *Pipeline) checkClient(r *http.Request) error {
	format, isRota := decode.ClientFormat(r)
	if !isRota || format >= model.MinFormat || r.URL.Path == "/v1/version" {
		return nil
	}
	return respond.NewError(http.StatusConflict, api.CodeUpgrading, fmt.Sprintf(
		"this rota program is older than version %s, and the cluster runs version %s: install the cluster's version on this machine; nothing was done",
		model.MinVersion, a.cfg.Version))
}
