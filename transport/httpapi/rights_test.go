package httpapi

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// requestAs returns a request for a job that runs as a user, with a check of a token's rights.
func requestAs(user, token string) api.PutJobs {
	s := spec("a")
	s.Tasks[0] = model.Task{Name: "main", Driver: model.DriverExec, Command: "true", User: user}
	return api.PutJobs{Jobs: []model.JobSpec{s}, RightsOf: &api.RightsCheck{Token: token}}
}

func TestADryRunForATokenAgreesWithItsApply(t *testing.T) {
	for name, change := range map[string]func(*api.PutJobs){
		"allowed":         func(*api.PutJobs) {},
		"other user":      func(p *api.PutJobs) { p.Jobs[0].Tasks[0].User = "root" },
		"other namespace": func(p *api.PutJobs) { p.Jobs[0].Namespace = "ops" },
		"unchanged pool":  func(p *api.PutJobs) { p.Pools = []model.PutPool{{Name: "db", Limit: 1}} },
		"changed pool":    func(p *api.PutJobs) { p.Pools = []model.PutPool{{Name: "db", Limit: 2}} },
	} {
		w, _ := secured(t)
		w.put("admin", "", api.PutJobs{Pools: []model.PutPool{{Name: "db", Limit: 1}}})
		put := requestAs("www", "applier")
		change(&put)
		byViewer, byAdmin := w.as("viewer", "POST", "/v1/dry-run", put).Code, w.as("admin", "POST", "/v1/dry-run", put).Code
		wantError(t, w.as("admin", "PUT", "/v1/jobs", put), 400, api.CodeBadRequest, "only for a dry run")
		put.RightsOf = nil
		applied := w.as("applier", "PUT", "/v1/jobs", put).Code
		if allowed := name == "allowed" || name == "unchanged pool"; byViewer != applied || byAdmin != applied || (applied == 200) != allowed {
			t.Errorf("%s: the dry runs have status %d and %d, and the apply has %d", name, byViewer, byAdmin, applied)
		}
	}
}

func TestADryRunChecksTheRightToDelete(t *testing.T) {
	w, _ := secured(t)
	w.applyText("receiver \"webhook\" \"own\" { url = \"http://127.0.0.1:1\" }\n" +
		"receiver \"webhook\" \"all\" {\n url = \"http://127.0.0.1:1\"\n all_namespaces = true\n}\n")
	put := requestAs("www", "applier")
	put.RightsOf.DeletingReceivers = []model.JobKey{key("own")}
	answer[api.PutAnswer](t, w.as("viewer", "POST", "/v1/dry-run", put), 200)
	put.RightsOf.NeedsAdmin = true
	wantError(t, w.as("viewer", "POST", "/v1/dry-run", put), 403, api.CodeForbidden, "require an admin")
	put.RightsOf.DeletingReceivers = []model.JobKey{key("all")}
	wantError(t, w.as("viewer", "POST", "/v1/dry-run", put), 403, api.CodeForbidden, "deletion of receiver all")
}

func TestADryRunRevealsTokensOnlyToAdmins(t *testing.T) {
	w, _ := secured(t)
	w.token(model.Token{Name: "revoked", Role: model.RoleOperator, Namespaces: []string{"default"}, Users: []string{"root"}})
	w.must(model.OpDeleteToken, &fsm.DeleteToken{At: start, Name: "revoked"})
	responses := map[string]bool{}
	for token, reason := range map[string]string{
		"applier": "run as www", "operator": "cannot apply jobs", "viewer": "cannot apply jobs", "revoked": "no valid token", "missing": "no valid token", "admin": "",
	} {
		put := requestAs("root", token)
		response := w.as("viewer", "POST", "/v1/dry-run", put)
		wantError(t, response, 403, api.CodeForbidden, "could not apply job a")
		responses[strings.Replace(response.Body.String(), `\"`+token+`\"`, "", 1)] = true
		if response = w.as("admin", "POST", "/v1/dry-run", put); reason == "" {
			answer[api.PutAnswer](t, response, 200)
		} else {
			wantError(t, response, 403, api.CodeForbidden, reason)
		}
	}
	if len(responses) != 1 {
		t.Errorf("a viewer can tell tokens apart: %v", responses)
	}

	w.token(model.Token{Name: "isolated", Role: model.RoleViewer, Namespaces: []string{"ops"}, Isolated: true})
	wantError(t, w.as("isolated", "POST", "/v1/dry-run", requestAs("www", "applier")), 403, api.CodeForbidden, "cannot plan changes")
}
