package apply

import (
	"cmp"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// ImportJobs serves POST /v1/import. It converts the texts of the request, and needs no leader.
func (a *API) ImportJobs(w http.ResponseWriter, r *http.Request) error {
	var of api.ImportRequest
	if err := decode.Body(r, &of); err != nil {
		return err
	}
	if of.Format == "" || len(of.Files) == 0 {
		return respond.BadRequest(`send a body such as {"format": "crontab", "files": [{"name": "/etc/crontab", "text": "…"}], "node": "web1"}`)
	}
	for i := range of.Files {
		of.Files[i].Name = cmp.Or(of.Files[i].Name, of.Format)
	}
	var imported *model.Imported
	var err error
	if busy := a.Parsing(r, func() { imported, err = a.Parser.Import(&of) }); busy != nil {
		return busy
	}
	if err != nil {
		return respond.BadRequest("%s", err)
	}
	return respond.JSON(w, http.StatusOK, imported)
}
