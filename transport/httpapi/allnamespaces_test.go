package httpapi

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestOnlyAdminsChangeAReceiverForAllNamespaces(t *testing.T) {
	w, _ := secured(t)
	w.token(model.Token{Name: "team", Role: model.RoleOperator, Namespaces: []string{"default"}, Users: []string{"www"}, Isolated: true})
	w.must(model.OpPutSecret, &fsm.PutSecret{At: start, Namespace: "default", Name: "url", Sealed: []byte("x")})
	all := model.ReceiverSpec{Name: "ops", Kind: model.ReceiverSlack, URL: "${secrets.url}", AllNamespaces: true}
	put := func(r model.ReceiverSpec) api.PutJobs {
		return api.PutJobs{Jobs: []model.JobSpec{}, Receivers: []model.ReceiverSpec{r}}
	}
	wantError(t, w.as("team", "PUT", "/v1/jobs", put(all)), 403, api.CodeForbidden, "covers all namespaces")
	answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", put(all)), 200)

	narrowed := all
	narrowed.AllNamespaces = false
	edit := answer[api.ReceiverRevision](t, w.as("admin", "GET", "/v1/receivers/ops", nil), 200)
	edit.Spec.AllNamespaces = false
	for _, c := range []struct {
		method, path string
		body         any
	}{
		{"PUT", "/v1/jobs", put(narrowed)}, {"PUT", "/v1/receivers/ops", edit}, {"DELETE", "/v1/receivers/ops", nil},
		{"POST", "/v1/receivers/ops/test", nil}, {"DELETE", "/v1/secrets/url?force", nil},
	} {
		wantError(t, w.as("team", c.method, c.path, c.body), 403, api.CodeForbidden, "all namespaces")
	}
	if err := w.store.Read().CheckSecretUsers("default", "url", []string{"www"}); err == nil {
		t.Error("an operator may set the receiver's secret")
	}
}
