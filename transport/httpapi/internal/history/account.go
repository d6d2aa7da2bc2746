package history

import (
	"net/http"

	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
)

// GetAccount serves GET /v1/account.
func (a *API) GetAccount(r *http.Request, s *report.State) (any, error) {
	jobs, past, err := a.Lookup.PastOf(r, s)
	if err != nil {
		return nil, err
	}
	return s.Account(jobs, past), nil
}

// ListAccounts serves GET /v1/account/jobs.
func (a *API) ListAccounts(r *http.Request, s *report.State) (any, error) {
	jobs, past, err := a.Lookup.PastOf(r, s)
	if err != nil {
		return nil, err
	}
	p, err := decode.PageOf(r.URL.Query(), 2)
	if err != nil {
		return nil, err
	}
	rows, more := s.JobAccounts(jobs, past, p.AfterJob(), p.Size)
	list := api.List[api.JobAccount]{Items: append([]api.JobAccount{}, rows...), Index: s.Index()}
	if more {
		list.NextPageToken = decode.PageToken(rows[len(rows)-1].Namespace, rows[len(rows)-1].Name)
	}
	return list, nil
}
