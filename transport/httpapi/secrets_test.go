package httpapi

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// fakeSecurity is a node with a key file.
type fakeSecurity struct{ keys *clusterkey.Ring }

func (s fakeSecurity) Key() string         { return s.keys.ID() }
func (s fakeSecurity) Certificate() []byte { return nil }

func (s fakeSecurity) Dev() bool { return false }

func (s fakeSecurity) KeyUses(*fsm.View) []api.KeyUse { return nil }

func (s fakeSecurity) Callers(context.Context) ([]api.Caller, []string) { return nil, nil }

func (s fakeSecurity) Seal(namespace, name, value string) ([]byte, error) {
	return s.keys.Seal(model.SecretPurpose(namespace, name), []byte(value))
}

// keyed gives the world a key file.
func (w *world) keyed() *clusterkey.Ring {
	w.t.Helper()
	keys, err := clusterkey.Parse([]byte(clusterkey.NewLine()))
	if err != nil {
		w.t.Fatal(err)
	}
	w.api.cfg.Security = fakeSecurity{keys}
	w.api.rewire()
	return keys
}

// PutSecret puts one over a connection that is TLS or not.
func (w *world) putSecret(path string, body any, secured bool) *httptest.ResponseRecorder {
	w.t.Helper()
	r := request(w.t, "PUT", path, body, "Authorization", "Bearer "+tokenText("admin"))
	if secured {
		r.TLS = &tls.ConnectionState{}
	}
	return w.serve(r)
}

func TestSecrets(t *testing.T) {
	w, _ := secured(t)
	keys := w.keyed()
	if rec := w.putSecret("/v1/secrets/db?namespace=ops", api.PutSecret{Value: "s3cret"}, true); rec.Code != http.StatusOK || strings.Contains(rec.Body.String(), "s3cret") {
		t.Fatalf("%d %s", rec.Code, rec.Body)
	}
	kept := w.store.Read().Secret("ops", "db")
	if value, err := keys.Open(model.SecretPurpose("ops", "db"), kept.Sealed); err != nil || string(value) != "s3cret" || kept.SetBy != "admin" {
		t.Errorf("%q, %v, by %s", value, err, kept.SetBy)
	}
	if value, err := keys.Open(model.SecretPurpose("ops", "other"), kept.Sealed); err == nil {
		t.Errorf("under another name it is %q", value)
	}
	for ns, want := range map[string]int{"ops": 1, "*": 1, "default": 0} {
		var list api.List[api.Secret]
		rec := w.as("viewer", "GET", "/v1/secrets?namespace="+ns, nil)
		if err := json.Unmarshal(rec.Body.Bytes(), &list); err != nil || len(list.Items) != want || strings.Contains(rec.Body.String(), "ealed") {
			t.Errorf("of %s: %v %s", ns, err, rec.Body)
		} else if want > 0 && (list.Items[0].Name != "db" || list.Items[0].Key != keys.ID()) {
			t.Errorf("%+v", list.Items[0])
		}
	}
	for body, says := range map[string]string{
		`{"value":""}`: "0 bytes", `{}`: "0 bytes", `{"value":"` + strings.Repeat("s3cret", 20_000) + `"}`: "must have 1 to 65536", `{"value":["s3cret"]}`: "value",
	} {
		if rec := w.putSecret("/v1/secrets/db", body, true); rec.Code/100 != 4 || !strings.Contains(rec.Body.String(), says) || strings.Contains(rec.Body.String(), "s3cret") {
			t.Errorf("%.30s: %d %s", body, rec.Code, rec.Body)
		}
	}
}

// TestSecretsAreSentOnlyWhereNobodyReadsThem: neither to a node in plain, nor from there to the leader.
func TestSecretsAreSentOnlyWhereNobodyReadsThem(t *testing.T) {
	w, access := secured(t)
	put := func(secured bool) string {
		rec := w.putSecret("/v1/secrets/db", api.PutSecret{Value: "s3cret"}, secured)
		return strings.TrimSpace(rec.Body.String())
	}
	if got := put(true); !strings.Contains(got, "rota keygen") {
		t.Errorf("without a key file: %s", got)
	}
	w.keyed()
	access.required.Store(false)
	if got := put(false); !strings.Contains(got, api.CodeTLSRequired) {
		t.Errorf("in plain: %s", got)
	}
	w.leader.Store(false) // nowhere would fail the test
	if got := put(true); !strings.Contains(got, "--addr https://127.0.0.1:7701") || !strings.Contains(got, "rota secure --yes") {
		t.Errorf("to a follower: %s", got)
	}
	if w.store.Read().Secret("default", "db") != nil {
		t.Error("it was taken all the same")
	}
	w.leader.Store(true)
	if put(true); w.store.Read().Secret("default", "db") == nil {
		t.Error("the leader does not accept this attribute")
	}
}

func TestDeleteSecret(t *testing.T) {
	w, _ := secured(t)
	w.keyed()
	w.putSecret("/v1/secrets/db", api.PutSecret{Value: "s3cret"}, true)
	s := spec("report")
	s.Tasks[0].Env = map[string]string{"DB": "${secrets.db}"}
	w.must(model.OpPutJobs, &model.PutJobs{At: start, Jobs: []model.PutJob{{Spec: s}}})
	if rec := w.as("admin", "DELETE", "/v1/secrets/db", nil); rec.Code != http.StatusConflict || !strings.Contains(rec.Body.String(), "is used by report") {
		t.Errorf("%d %s", rec.Code, rec.Body)
	}
	if rec := w.as("admin", "DELETE", "/v1/secrets/db?force", nil); rec.Code != http.StatusNoContent {
		t.Errorf("%d %s", rec.Code, rec.Body)
	}
	if rec := w.as("admin", "DELETE", "/v1/secrets/db", nil); rec.Code != http.StatusNotFound {
		t.Errorf("%d %s", rec.Code, rec.Body)
	}
}
