package cli

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestJoinTokenCommands(t *testing.T) {
	token := model.Token{Name: "farm", Role: model.RoleWorker, Namespaces: []string{"ml"}, Place: &model.WorkerPlace{Region: "eu"}}
	server := serve(t, map[string]http.HandlerFunc{
		"POST /v1/tokens": func(w http.ResponseWriter, r *http.Request) {
			var body api.CreateToken
			if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
				t.Error(err)
			}
			answer(201, api.NewToken{Token: model.Token{Name: body.Name, Role: body.Role, Namespaces: body.Namespaces, Place: body.Place}})(w, r)
		},
		"GET /v1/tokens":         answer(200, api.List[model.Token]{Items: []model.Token{token}}),
		"DELETE /v1/tokens/farm": answer(200, api.RevokedToken{Token: token, Workers: 3}),
	})
	port := server.URL[strings.LastIndex(server.URL, ":")+1:]
	const create = "token create farm --role worker --namespace ml"
	for _, c := range []struct {
		args, want string
		code       int
	}{
		{create, "rota init --worker --token-file FILE --join SERVER:" + port + "\n  systemctl enable --now rota\n", 0},
		{create + " --region eu --zone a --label k=v --label gpu=yes", "worker (region=eu zone=a labels=gpu=yes,k=v) in ml", 0},
		{create + " --zone \xff", "is not UTF-8", 2},
		{"token create ci --role viewer --region eu", "only for --role worker", 2},
		{"token list", "worker (region=eu)", 0},
		{"token revoke farm", "does not affect the workers that enrolled with it (3)", 0},
	} {
		if got := execute(t.Context(), "", strings.Fields(c.args)...); got.code != c.code || !strings.Contains(got.stdout+got.stderr, c.want) {
			t.Errorf("%q: want %q, got %v", c.args, c.want, got)
		}
	}
}
