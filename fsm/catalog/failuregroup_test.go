package catalog

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestFailureGroup(t *testing.T) {
	failed := func(job, kind, node, line string) *model.Run {
		return &model.Run{Job: job, State: model.RunFailed, Failure: &model.Cause{Kind: kind, Task: "main", Node: node}, ErrorLine: line}
	}
	exited := func(job, line string) *model.Run { return failed(job, model.CauseExit, "node-of-"+job, line) }
	for name, c := range map[string]struct {
		a, b *model.Run
		same bool
	}{
		"one line in two jobs": {exited("a", "db-2: too many clients"), exited("b", "db-2: too many clients"), true},
		"two hosts":            {exited("a", "db-2: too many clients"), exited("a", "db-3: too many clients"), false},
		"two statuses":         {exited("a", "status 503"), exited("a", "status 404"), false},
		"two ports":            {exited("a", "connect to db:5432: refused"), exited("b", "connect to db:6379: refused"), false},
		"two addresses":        {exited("a", "dial 10.20.30.41:5432"), exited("b", "dial 10.20.30.42:5432"), false},
		"two codes":            {exited("a", "ORA-00942: failed"), exited("b", "ORA-01017: failed"), false},
		"two codes of MySQL":   {exited("a", "ERROR 1045 (28000)"), exited("b", "ERROR 1205 (40001)"), false},
		"two long codes":       {exited("a", "error 0x80070005"), exited("b", "error 0x80070002"), false},
		"two exit codes":       {exited("a", "failed"), &model.Run{State: model.RunFailed, Failure: &model.Cause{Kind: model.CauseExit, ExitCode: 2}, ErrorLine: "failed"}, false},
		"one file on two days": {exited("a", "no orders_20270105.csv"), exited("a", "no orders_20270106.csv"), true},
		"durations":            {exited("a", "2027-01-05T02:10:11.5Z gave up after 2003 ms"), exited("a", "2027-01-06T02:10:12.25Z gave up after 31 ms"), true},
		"times":                {exited("a", "[2027-01-05 02:10:11] refused"), exited("b", "[2027-01-06 23:59:00] refused"), true},
		"IDs":                  {exited("a", `request="9f3a71c2-07be" failed`), exited("a", `request="1bd04e88-c5a3" failed`), true},
		"files with dates":     {exited("a", "no /in/orders-20270105.csv"), exited("a", "no /in/stock-20270105.csv"), false},
		"no line in one job":   {exited("a", ""), exited("a", ""), true},
		"no line in two jobs":  {exited("a", ""), exited("b", ""), false},
		"timeouts of one job":  {failed("a", model.CauseTimeout, "n1", "12 rows"), failed("a", model.CauseTimeout, "n2", "14 rows"), true},
		"one lost node":        {failed("a", model.CauseNodeLost, "n1", ""), failed("b", model.CauseNodeLost, "n1", ""), true},
		"two lost nodes":       {failed("a", model.CauseNodeLost, "n1", ""), failed("a", model.CauseNodeLost, "n2", ""), false},
		"no recorded cause":    {&model.Run{Job: "a", State: model.RunFailed}, &model.Run{Job: "b", State: model.RunFailed}, false},
	} {
		if same := FailureGroup(c.a) == FailureGroup(c.b); same != c.same {
			t.Errorf("%s: in the same group: %t, want %t", name, same, c.same)
		}
	}
	if id := FailureGroup(&model.Run{State: model.RunCancelled}); id != "" {
		t.Errorf("a cancelled run is in the group %q", id)
	}
}
