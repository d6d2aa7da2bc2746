package health

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestFailuresThatNoReceiverCoversAlertTheCluster(t *testing.T) {
	c := newClinic(t)
	c.job("ledger", func(spec *model.JobSpec, _ *model.Task) { spec.Namespace = "billing" })
	c.Do(model.OpStartRun, fsm.StartRun{At: c.now, ID: "r", Job: model.JobKey{Namespace: "billing", Name: "ledger"}})
	c.start("r", "main", 0)(model.AttemptFailed, "")
	for _, step := range []struct {
		namespace     string
		all           bool
		alerts, names bool
	}{{}, {namespace: "web", alerts: true}, {namespace: "default", alerts: true, names: true}, {namespace: "default", all: true}} {
		r := model.ReceiverSpec{Name: "ops", Kind: model.ReceiverWebhook, URL: "http://localhost", AllNamespaces: step.all}
		if step.namespace != "" {
			r.Complete(step.namespace)
			c.Do(model.OpApplyReceivers, model.ApplyReceivers{Receivers: []model.ReceiverSpec{r}})
		}
		h := c.health()
		h.Cache = nil
		found, _ := h.Conditions()
		alerts, names := false, false
		for _, cond := range found {
			if cond.Key().Kind == model.ProblemNoReceiver {
				alerts, names = r.Watches(&cond), strings.Contains(cond.Text+cond.Subject, "billing")
			}
		}
		if alerts != step.alerts || names != step.names {
			t.Errorf("%+v: the conditions are %+v", step, found)
		}
	}
}
