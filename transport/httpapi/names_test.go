package httpapi

import (
	"net/http"
	"net/url"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

// Müller as most keyboards write it, and as some editors and file systems do.
const (
	composed   = "M\u00fcller"
	decomposed = "Mu\u0308ller"
)

// TestNamesInEitherForm: a name is found however a path, a query or a body writes it.
func TestNamesInEitherForm(t *testing.T) {
	w := newWorld(t)
	w.api.cfg.NodeName = composed
	w.api.rewire()
	job := spec(decomposed)
	job.Namespace, job.Params = decomposed, []model.Param{{Name: decomposed}}
	put := api.PutJobs{Jobs: []model.JobSpec{job}, Pools: []model.PutPool{{Name: decomposed, Limit: 1}}}
	wantError(t, w.call("PUT", "/v1/jobs", put), http.StatusConflict, api.CodeUpgrading, "log format 3")
	wantError(t, w.call("PUT", "/v1/jobs", api.PutJobs{Pools: put.Pools}), http.StatusConflict, api.CodeUpgrading, "log format 3")

	w.must(model.OpRaiseFormat, fsm.RaiseFormat{Format: 3})
	rec := w.call("PUT", "/v1/jobs", put)
	result := answer[api.PutAnswer](t, rec, http.StatusOK)
	if got := result.Items[0].Job; got != (model.JobKey{Namespace: composed, Name: composed}) || result.Pools[0].Name != composed {
		t.Errorf("put %+v, pools %+v", got, result.Pools)
	}
	if got := rec.Header().Get(transport.NodeHeader); got != "M%C3%BCller" {
		t.Errorf("node header %q", got)
	}
	for _, name := range []string{composed, decomposed} {
		path, query := "/v1/jobs/"+url.PathEscape(name), "?namespace="+url.QueryEscape(name)
		answer[api.Job](t, w.call("GET", path+query, nil), http.StatusOK)
		answer[api.Job](t, w.call("GET", path+"?namespace="+name, nil), http.StatusOK)
		answer[api.Run](t, w.call("POST", path+"/run"+query, `{"params": {"`+name+`": 1}}`), http.StatusCreated)
		if runs := answer[api.List[model.Run]](t, w.call("GET", "/v1/runs"+query+"&job="+url.QueryEscape(name), nil), http.StatusOK); len(runs.Items) == 0 {
			t.Errorf("no runs of %+q", name)
		}
	}
	latency := model.RegionLatency{Regions: [2]string{"a", decomposed}, RTT: 1}
	settings := api.PutSettings{ClusterSettings: model.ClusterSettings{RegionLatency: []model.RegionLatency{latency}}}
	if got := answer[model.Settings](t, w.call("PUT", "/v1/settings", settings), http.StatusOK).RegionLatency[0].Regions[0]; got != composed {
		t.Errorf("region %+q", got)
	}
}

// TestPoolNamesAreChecked: Apply looks at bytes alone.
func TestPoolNamesAreChecked(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, fsm.RaiseFormat{Format: 3})
	put := api.PutJobs{Pools: []model.PutPool{{Name: "a\u202eb", Limit: 1}}}
	wantError(t, w.call("PUT", "/v1/jobs", put), http.StatusUnprocessableEntity, api.CodeInvalid, "any script")
}

// TestPagesOfWideNames: listings go by the bytes of the names, so that those of ASCII letters
// stay where they were, and come first.
func TestPagesOfWideNames(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, fsm.RaiseFormat{Format: 3})
	want := []string{"B", "a", "z", "ä", "я", "数"}
	for _, name := range want {
		answer[api.PutAnswer](t, w.call("PUT", "/v1/jobs", api.PutJobs{Jobs: []model.JobSpec{spec(name)}}), http.StatusOK)
	}
	var got []string
	for token := ""; len(got) < len(want); {
		list := answer[api.List[api.Job]](t, w.call("GET", "/v1/jobs?per_page=1&page_token="+token, nil), http.StatusOK)
		got, token = append(got, list.Items[0].Name), list.NextPageToken
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
