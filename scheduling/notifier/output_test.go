package notifier

import (
	"strings"
	"testing"
	"testing/synctest"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestOutputLeavesWithoutSecrets(t *testing.T) {
	bubble(t, func(r *rig) {
		chat := r.service("chat", model.ReceiverSlack, nil)
		silent := r.service("silent", model.ReceiverWebhook, func(spec *model.ReceiverSpec) { spec.NoOutput = true })
		r.apply(model.OpPutSecret, fsm.PutSecret{Namespace: model.DefaultNamespace, Name: "pw", Sealed: []byte("other line\r\nfull\r\n")})
		r.apply(model.OpPutJobs, model.PutJobs{At: r.now(), Jobs: []model.PutJob{{Spec: model.JobSpec{Namespace: model.DefaultNamespace, Name: "a", Tasks: []model.Task{
			{Name: "t", Driver: model.DriverExec, Command: "/bin/a", Env: map[string]string{"P": "${secrets.pw}"}},
		}}}}})
		defer r.lead()()
		r.end("a") // its output is "disk full"
		r.wantTexts(chat, "disk (redacted)")
		if r.wantTexts(silent, "failure"); strings.Contains(silent.Texts()[0], "disk") {
			t.Errorf("with no_output: %s", silent.Texts()[0])
		}
	})
}

func TestAlertsShowTheStoredErrorLine(t *testing.T) {
	bubble(t, func(r *rig) {
		chat := r.service("chat", model.ReceiverSlack, nil)
		silent := r.service("silent", model.ReceiverWebhook, func(spec *model.ReceiverSpec) { spec.NoOutput = true })
		r.job("a")
		defer r.lead()()
		r.errorLine = "java.io.IOException: certificate expired"
		r.end("a")
		r.wantTexts(chat, "Reason: exit code 7: "+r.errorLine)
		if r.wantTexts(silent, "failure"); strings.Contains(silent.Texts()[0], "certificate") {
			t.Errorf("with no_output: %s", silent.Texts()[0])
		}
	})
}

func TestSecretSavedWithAByteOrderMark(t *testing.T) {
	bubble(t, func(r *rig) {
		chat := r.service("chat", model.ReceiverSlack, func(spec *model.ReceiverSpec) {
			r.apply(model.OpPutSecret, fsm.PutSecret{Namespace: model.DefaultNamespace, Name: "url", Sealed: []byte("\uFEFF" + spec.URL.Reveal() + "\r\n")})
			spec.URL = "${secrets.url}"
		})
		if err := r.notifier().Test(r.t.Context(), &chat.spec); err != nil {
			t.Error(err)
		}
	})
}

func TestStoredAlertsLeaveWithoutAdminText(t *testing.T) {
	bubble(t, func(r *rig) {
		chat := r.service("chat", model.ReceiverSlack, nil)
		r.apply(model.OpNoteConditions, fsm.NoteConditions{At: r.now(), Raised: []model.Condition{{
			Event: model.EventProblem, Subject: "n1", Text: "the latest backup on node n1 failed: Pa55word",
			Problem: &model.ProblemDetails{Kind: model.ProblemBackup, Severity: model.SeverityDegraded},
		}}})
		defer r.lead()()
		synctest.Wait()
		r.wantTexts(chat, "the latest backup on node n1 failed: the details are shown only to admins")
	})
}
