package send

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestErrorOfANotifyBlockHidesPartsOfASecret(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.Error(w, "unknown key "+r.URL.Query().Get("key")+" in the query", http.StatusForbidden)
	}))
	defer server.Close()
	r := newRig(t, "webhook")
	r.secrets["key"] = "HUSH-first&second-half"
	target := &model.Notify{Kind: model.NotifyWebhook, URL: server.URL + "/?key=${secrets.key}"}
	err := r.sender.Notify(t.Context(), &model.Notification{Kind: model.NotifyWebhook, Target: target})
	if err == nil || !strings.Contains(err.Error(), "unknown key") || strings.Contains(err.Error(), "HUSH") {
		t.Errorf("got %v, want the server's answer without the secret", err)
	}
}

func TestErrorOfAReceiverHidesPartsOfASecret(t *testing.T) {
	for path, secret := range map[string]string{"/hook/${secrets.k}": "HUSHabc#rest-of-it", "/?key=${secrets.k}": "first&HUSHname=x"} {
		r := newRig(t, "webhook")
		r.secrets["k"] = secret
		r.serve(path, func(w http.ResponseWriter, _ *http.Request) {
			part := secret[strings.Index(secret, "HUSH"):]
			http.Error(w, "unknown "+part[:strings.IndexAny(part, "#=")]+" in the request", http.StatusForbidden)
		})
		fails(t, r.send(failure("a")), "unknown (redacted) in the request")
	}
}
