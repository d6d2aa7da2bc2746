package send

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// undoneSince makes the notifications count one missed time.
func undoneSince(ago time.Duration, items ...*model.Notification) []*model.Notification {
	for _, n := range items {
		n.Undone = &model.Undone{Missed: 1, From: model.At(noon.Add(-ago)), Until: model.At(noon.Add(-ago))}
		n.Fix = n.Undone.Command(n.Job)
	}
	return items
}

func ofCustomer(name string, n *model.Notification) *model.Notification {
	n.Group = &model.ParamGroup{ID: name, Params: map[string]string{"customer": name}}
	return n
}

func TestNoMessageCallsUndoneWorkDone(t *testing.T) {
	missed := func(job string) *model.Notification { return event(model.EventMissed, job) }
	removed := recovery(condition(model.EventNodeLost, "n3"))
	removed.Closed, removed.Reason = true, "node n3 is no longer a member of the cluster"
	for name, c := range map[string]struct {
		items []*model.Notification
		want  []string
	}{
		"a recovery": {undoneSince(time.Hour, recovery(missed("a"))), []string{
			"a works again, but has not made up 1 scheduled time", "Not done: 1 scheduled time, 2026-03-01 11:00:00 UTC (1 missed)",
			"To make it up: rota heal a --undone --from 2026-03-01T11:00:00Z",
		}},
		"a miss and its recovery": {undoneSince(time.Hour, missed("a"), recovery(missed("a"))), []string{
			"a missed a run; a later run has succeeded, but that does not make up the work", "rota heal a --undone",
		}},
		"several jobs": {append(undoneSince(time.Hour, missed("a"), recovery(missed("a"))), undoneSince(2*time.Hour, missed("b"), recovery(missed("b")))...), []string{
			"To make it up: rota heal --undone --from 2026-03-01T10:00:00Z",
		}},
		"the success of the blocking run": {[]*model.Notification{missed("a"), event(model.EventSuccess, "a")}, []string{"rota: a missed a run\n"}},
		"another customer's success": {[]*model.Notification{ofCustomer("acme", failure("a")), ofCustomer("zeta", event(model.EventSuccess, "a"))}, []string{
			"rota: a (customer=acme) failed on n2\n",
		}},
		"a removed node": {[]*model.Notification{removed}, []string{"the alert about node n3 is closed", "no longer a member"}},
	} {
		t.Run(name, func(t *testing.T) {
			n := noteOf(c.items...)
			text := n.title + "\n" + n.text()
			contains(t, text, c.want...)
			if strings.Contains(text, "recovered") {
				t.Errorf("the message says that something has recovered:\n%s", text)
			}
		})
	}
}

func TestAGroupKeepsTheFixesAndHidesTheKinds(t *testing.T) {
	problem, manual := event(model.EventProblem, "train"), failure("provision")
	problem.Reason, problem.Problem = "no node meets the requirements", &model.ProblemDetails{Kind: model.ProblemNoNode, Fix: "add such a node"}
	manual.Fix = "rota retry R1"
	n := noteOf(problem, manual, condition(model.EventNodeLost, "n3"))
	contains(t, n.text(), "(next: add such a node)", "(next: rota retry R1)", "run rota doctor on its machine")
	if text := n.title + n.text(); strings.Contains(text, "_") {
		t.Errorf("the message has an internal name:\n%s", text)
	}
}

func TestAlertmanagerTellsGroupsApart(t *testing.T) {
	acme, zeta := ofCustomer("acme", failure("a")), ofCustomer("zeta", recovery(failure("a")))
	sending := &try{Batch: &Batch{Receiver: &model.ReceiverSpec{}, Items: []*model.Notification{acme, zeta, failure("b")}}, spec: &model.ReceiverSpec{}, now: noon}
	alerts := sending.alerts()
	if len(alerts) != 3 || alerts[0].Labels["rota_group"] != "acme" || alerts[1].Labels["rota_group"] != "zeta" || len(alerts[2].Labels) != len(alerts[0].Labels)-1 {
		t.Errorf("the alerts are %+v", alerts)
	}
}
