package httpapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// editable has a job file for an object of each kind. Its verb takes a number, which is the only thing that changes.
var editable = map[string]string{
	model.KindJob:      "job \"x\" {\n  description = \"%d\"\n  task \"main\" { driver = \"noop\" }\n}",
	model.KindReceiver: `receiver "slack" "x" { url = "https://host/%d" }`,
	model.KindPool:     `pool "x" { limit = %d }`,
	model.KindCalendar: `calendar "x" { holidays = ["2030-01-0%d"] }`,
}

func (w *world) planEdit(who, text string, edits ...model.Revision) api.Plan {
	w.t.Helper()
	return answer[api.Plan](w.t, w.as(who, "POST", "/v1/plan?with_body", api.PlanRequest{Files: []api.JobFile{{Name: "x", Text: text}}, Edits: edits}), 200)
}

func (w *world) applyText(text string) {
	w.t.Helper()
	w.put("admin", "", *w.planEdit("admin", text).Apply)
}

func (w *world) definition(kind string) api.Definition {
	w.t.Helper()
	return answer[api.Definition](w.t, w.as("viewer", "GET", "/v1/"+kind+"s/x/definition", nil), 200)
}

func TestOutdatedEditsAreRefused(t *testing.T) {
	for kind, text := range editable {
		t.Run(kind, func(t *testing.T) {
			w, _ := secured(t)
			w.applyText(fmt.Sprintf(text, 1))
			opened := w.definition(kind).Revision
			mine := w.planEdit("admin", fmt.Sprintf(text, 2), opened).Apply
			theirs := w.planEdit("admin", fmt.Sprintf(text, 3)).Apply
			w.beforePropose = func() { // the other change is committed after the leader has checked the revision
				w.beforePropose = nil
				w.put("admin", "", *theirs)
			}
			wantError(t, w.as("admin", "PUT", "/v1/jobs", mine), 409, api.CodeConflict)
			wantError(t, w.as("admin", "PUT", "/v1/jobs", mine), 409, api.CodeConflict, "has changed since you read it")
			mine.Edits[0].Revision = ""
			wantError(t, w.as("admin", "PUT", "/v1/jobs", mine), 409, api.CodeConflict, "already exists")
			mine.Edits[0] = w.definition(kind).Revision
			w.put("admin", "", *mine)
			mine.Edits[0] = w.definition(kind).Revision
			w.as("admin", "DELETE", "/v1/"+kind+"s/x", nil)
			wantError(t, w.as("admin", "PUT", "/v1/jobs", mine), 409, api.CodeConflict, "has been deleted")
		})
	}
}

func TestPlanListsTheChangesOfEveryKind(t *testing.T) {
	for kind, want := range map[string]string{
		model.KindReceiver: "[{url (redacted) (redacted)}]",
		model.KindPool:     "[{limit 1 2}]",
		model.KindCalendar: "[{holidays 2030-01-01 map[from:2030-01-01] <nil>} {holidays 2030-01-02 <nil> map[from:2030-01-02]}]",
	} {
		w, _ := secured(t)
		w.applyText(fmt.Sprintf(editable[kind], 1))
		opened := w.definition(kind)
		if plan := w.planEdit("admin", opened.File.Text, opened.Revision); len(plan.Changes) > 0 || len(plan.Receivers) > 0 && plan.Receivers[0].Changed {
			t.Errorf("the file of the %s changes it: %+v", kind, plan)
		}
		if got := w.planEdit("admin", fmt.Sprintf(editable[kind], 2)).Changes; len(got) != 1 || fmt.Sprint(got[0].Changes) != want {
			t.Errorf("%s: got %v, want %s", kind, got, want)
		}
		if got := w.planEdit("viewer", fmt.Sprintf(editable[kind], 2), opened.Revision).Changes; kind == model.KindReceiver && len(got) > 0 {
			t.Errorf("a viewer learns that its guess of a secret is wrong: %v", got)
		}
	}
}

func TestEditedJobGetsNoNewerDefaults(t *testing.T) {
	const job = "job \"x\" {\n  # nightly\n  schedule { cron = \"@daily\" }\n  task \"main\" { command = \"/bin/true\" }\n}"
	w, _ := secured(t)
	w.applyText("namespace \"default\" {\n  defaults { user = \"www\" }\n}")
	w.applyText(job)
	w.applyText("namespace \"default\" {\n  defaults {\n    user = \"www\"\n    timezone = \"Asia/Tokyo\"\n    timeout = \"1m\"\n  }\n}")
	opened := w.definition(model.KindJob)
	if !strings.Contains(opened.File.Text, "# nightly") {
		t.Errorf("the comment is missing from:\n%s", opened.File.Text)
	}
	edited := strings.Replace(opened.File.Text, "/bin/true", "/bin/false", 1)
	if got := w.planEdit("admin", edited, opened.Revision).Jobs[0].Changes; len(got) != 1 {
		t.Errorf("the edit changes %v", got)
	}
	if got := w.planEdit("admin", edited).Jobs[0].Changes; len(got) != 3 {
		t.Errorf("applying the file changes %v", got)
	}

	w.applyText("namespace \"default\" {\n  defaults { user = \"other\" }\n}")
	outdated := api.PlanRequest{Files: []api.JobFile{opened.File}, Edits: []model.Revision{opened.Revision}}
	wantError(t, w.as("admin", "POST", "/v1/plan", outdated), 409, api.CodeConflict) // the file would get the new user
	opened = w.definition(model.KindJob)
	if got := w.planEdit("admin", opened.File.Text, opened.Revision).Jobs[0]; got.Action != api.PlanNone {
		t.Errorf("after its default has changed, the job's file changes %v", got.Changes)
	}
}

func TestEditsOfOtherObjectsRevealNothing(t *testing.T) {
	w, _ := secured(t)
	w.applyText(fmt.Sprintf(editable[model.KindPool], 1))
	guess := model.Revision{ObjectKey: model.ObjectKey{Kind: model.KindPool, Name: "x"}, Revision: "wrong"}
	w.put("applier", "", *w.planEdit("applier", fmt.Sprintf(editable[model.KindCalendar], 1), guess).Apply)
}

func TestReceiversAreReadWithAllTheirEvents(t *testing.T) {
	w, _ := secured(t)
	edit := w.openReceiver(t, model.ReceiverSpec{Kind: "slack", URL: "https://host/"})
	listed := answer[api.List[api.Receiver]](t, w.as("viewer", "GET", "/v1/receivers", nil), 200).Items[0].Spec
	for _, spec := range []model.ReceiverSpec{edit.Spec, listed} {
		if got := fmt.Sprint(spec.On); !strings.HasSuffix(got, "approval problem node_faulty scaling_stuck]") {
			t.Errorf("on is %s", got)
		}
	}
	if got := w.put("admin", "", receivers(listed)).Receivers[0]; got.Changed {
		t.Errorf("writing the receiver back changes %v", got.Attributes)
	}
}
