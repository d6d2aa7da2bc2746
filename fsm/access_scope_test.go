package fsm

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Every table must be shown or hidden on purpose. This fails for a new table whose rows Visible does not know.
func TestVisibleKnowsEveryTable(t *testing.T) {
	ofCluster := []table{tableSettings, tableNodes, tablePools, tableScaling, tableNotifyStats, tableAudit}
	forAdmins := []table{tableTokens, tableStaged, tableSignOuts, tableEventCursor, tableKeyPages}
	l := newLab(t)
	for _, rt := range rowTypes {
		row := filled(rt.fresh())
		if task, ok := row.(*model.RunTask); ok {
			l.putRow(tableRuns, &model.Run{ID: task.RunID, Namespace: task.RunID, State: model.RunSucceeded})
		}
		if silence, ok := row.(*model.Silence); ok {
			silence.Node = "" // the silence of a node is visible to all
		}
		everyString := model.Scope(stringsIn(row))
		inside, outside := l.view().Within(everyString).Visible(row) != nil, l.view().Within(model.Scope{"none"}).Visible(row) != nil
		if inside == slices.Contains(forAdmins, rt.table) || outside != slices.Contains(ofCluster, rt.table) {
			t.Errorf("a row of %s is visible within its namespace: %v, and outside: %v", rt.table, inside, outside)
		}
	}
}

// stringsIn returns the strings of a row and of its nested structs.
func stringsIn(row any) (found []string) {
	var walk func(v reflect.Value)
	walk = func(v reflect.Value) {
		if v.Kind() == reflect.String {
			found = append(found, v.String())
		}
		for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
			walk(v.Field(i))
		}
	}
	walk(reflect.ValueOf(row).Elem())
	return append(found, "some namespace")
}

func TestFaultAlertsDoNotQuoteOtherNamespaces(t *testing.T) {
	l := newLab(t)
	l.putRow(tableNodes, &model.Node{ID: "n1", Name: "n1", Status: model.NodeFaulty, Fault: &model.NodeFault{
		Reason: "cannot start /srv/payroll", ProbeError: "too many processes", Failed: []model.StartRecord{{Namespace: "payroll"}},
	}})
	cond := &model.Condition{Event: model.EventNodeFaulty, Subject: "n1", Text: "node n1 is faulty: cannot start /srv/payroll"}
	for namespace, want := range map[string]string{"payroll": cond.Text, "web": "node n1 is faulty: too many processes"} {
		if got := l.view().conditionFor(namespace, cond).Text; got != want {
			t.Errorf("for %s: %s", namespace, got)
		}
	}
	for _, cond.Subject = range []string{"n1", "forgotten"} {
		cond.Text = "node n1 is faulty: cannot start /srv/pay" // cut off
		if got := l.view().conditionFor("web", cond).Text; strings.Contains(got, "/srv") {
			t.Errorf("for node %s: %s", cond.Subject, got)
		}
	}
	cond.Subject, cond.Text = model.WorkersSubject+"eu", "9 of 10 workers in region eu cannot start work"
	if got := l.view().conditionFor("web", cond).Text; got != cond.Text {
		t.Errorf("for a group of workers: %s", got)
	}
}
