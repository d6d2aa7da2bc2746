package httpapi

import (
	"net/http"

	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/query"
)

// getAccount serves GET /v1/account.
func (a *API) getAccount(r *http.Request, s *query.State) (any, error) {
	jobs, past, err := a.pastOf(r, s)
	if err != nil {
		return nil, err
	}
	return s.Account(jobs, past), nil
}

// listAccounts serves GET /v1/account/jobs.
func (a *API) listAccounts(r *http.Request, s *query.State) (any, error) {
	jobs, past, err := a.pastOf(r, s)
	if err != nil {
		return nil, err
	}
	p, err := pageOf(r.URL.Query(), 2)
	if err != nil {
		return nil, err
	}
	rows, more := s.JobAccounts(jobs, past, p.afterJob(), p.size)
	list := api.List[api.JobAccount]{Items: append([]api.JobAccount{}, rows...), Index: s.Index()}
	if more {
		list.NextPageToken = pageToken(rows[len(rows)-1].Namespace, rows[len(rows)-1].Name)
	}
	return list, nil
}
