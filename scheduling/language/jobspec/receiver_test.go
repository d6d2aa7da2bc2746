package jobspec

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestReceivers: defaults, secrets and names are those of the manual, and the same after a way through JSON.
func TestReceivers(t *testing.T) {
	src := Source{Name: "alerts.hcl", Bytes: []byte(`
receiver "email" "usual" {
  server   = "mail.example.com:587"
  from     = "rota@example.com"
  to       = "ops@example.com"
  username = "rota"
  password = secret("mail")
  quiet {
    from = "7:00"
    to   = "24:00"
    days = ["Sunday", "SAT"]
  }
}
receiver "webhook" "none" {
  namespace = "other"
  url       = "https://host/${secret("path")}"
  headers   = { Authorization = "Bearer ${secret("token")}", Literal = "$${secrets.x}" }
  on        = []
}
heartbeat "healthchecks" { url = "https://host/ping" }
`)}
	want := []model.ReceiverSpec{{
		Namespace: "team", Name: "usual", Kind: "email", On: model.ReceiverKindOf("email").Default,
		Server: "mail.example.com:587", From: "rota@example.com", To: []string{"ops@example.com"}, Username: "rota", Password: "${secrets.mail}",
		Quiet: []model.QuietHours{{From: "7:00", To: "24:00", Days: []string{"sun", "sat"}}},
	}, {
		Namespace: "other", Name: "none", Kind: "webhook", On: []string{}, URL: "https://host/${secrets.path}",
		Headers: map[string]string{"Authorization": "Bearer ${secrets.token}", "Literal": "$${secrets.x}"},
	}, {
		Namespace: model.DefaultNamespace, Name: model.HeartbeatName, Kind: "healthchecks", URL: "https://host/ping", Every: model.DefaultHeartbeatEvery,
	}}
	for range 2 {
		content, diags := Decode([]Source{src}, Options{Namespace: "team"})
		if diff := cmp.Diff(want, content.Receivers); diff != "" {
			t.Fatalf("%s: %s%s", src.Name, printed(t, diags, src), diff)
		}
		text, err := json.Marshal(jsonFile{Receivers: content.Receivers})
		if err != nil {
			t.Fatal(err)
		}
		src = Source{Name: "alerts.json", Bytes: text}
	}
}
