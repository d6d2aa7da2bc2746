package send

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestApprovalSaysHowToDecide(t *testing.T) {
	ask := func(run string) *model.Notification {
		return &model.Notification{Event: model.Event{
			Name: model.EventApproval, Namespace: "default", Job: "deploy", RunID: run, Reason: "ship it?", Until: model.At(noon),
			EventAttempt: &model.EventAttempt{Task: "gate"},
		}}
	}
	one := (&Batch{Receiver: &model.ReceiverSpec{}, Items: []*model.Notification{ask("R1")}}).note()
	contains(t, one.title+"\n"+one.text(), "deploy waits for approval", "ship it?", "rota approve R1 gate", "rota reject R1 gate", "Times out")
	two := (&Batch{Receiver: &model.ReceiverSpec{}, Items: []*model.Notification{ask("R1"), ask("R2")}}).note()
	contains(t, two.title+"\n"+two.text(), "2 tasks wait for approval", "rota approve R1 gate", "rota approve R2 gate")
}
