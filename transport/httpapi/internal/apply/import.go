package apply

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// maxImportTokens bounds the memory that the files of one import take, as jobFileLimits does for job files.
const maxImportTokens = 600_000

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
	if busy := a.Parsing(r, func() { imported, err = convert(&of) }); busy != nil {
		return busy
	}
	if err != nil {
		return respond.BadRequest("%s", err)
	}
	return respond.JSON(w, http.StatusOK, imported)
}

// convert turns the files of another scheduler into a job file. An error describes what is wrong with the request.
func convert(of *api.ImportRequest) (*model.Imported, error) {
	if importer.OfMachine(of.Format) && of.Anywhere == (of.Node != "") {
		return nil, fmt.Errorf(`for the format %s, set either "node", the machine that the files come from, or "anywhere": true`, of.Format)
	}
	in := importer.Input{Format: of.Format}
	tokens := 0
	for _, f := range of.Files {
		src := jobspec.NewSource(f.Name, []byte(f.Text))
		tokens += 1 + jobspec.CountTokens(src)
		if tokens > maxImportTokens {
			return nil, fmt.Errorf(`the files have more than %d words and symbols: send fewer at once, or use "rota import", which converts them on your machine`, maxImportTokens)
		}
		if of.Format == "nomad" {
			src.Bytes = []byte(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(f.Text)) // as the importer reads it
			if problem := jobspec.CheckStrings(src); problem != nil {
				return nil, problem
			}
		}
		in.Files = append(in.Files, draft.File{Name: f.Name, Text: f.Text})
	}
	return importer.Convert(draft.Options{Node: of.Node, Timezone: of.Timezone, User: of.User, Kind: of.Kind, Cron: of.Cron, SMTP: of.SMTP}, in)
}
