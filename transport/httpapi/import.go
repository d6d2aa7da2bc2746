package httpapi

import (
	"cmp"
	"net/http"

	"github.com/rota-scheduler/rota/transport/api"
)

// importJobs serves POST /v1/import. It converts the texts of the request, and needs no leader.
func (a *API) importJobs(w http.ResponseWriter, r *http.Request) error {
	var of api.ImportRequest
	if err := decodeBody(r, &of); err != nil {
		return err
	}
	if of.Format == "" || len(of.Files) == 0 {
		return badRequest(`want a body such as {"format": "crontab", "files": [{"name": "/etc/crontab", "text": "…"}], "node": "web1"}`)
	}
	for i := range of.Files {
		of.Files[i].Name = cmp.Or(of.Files[i].Name, of.Format)
	}
	imported, err := a.cfg.Jobs.Import(&of)
	if err != nil {
		return badRequest("%s", err)
	}
	return writeJSON(w, http.StatusOK, imported)
}
