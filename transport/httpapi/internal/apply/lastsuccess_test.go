package apply

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

func TestJobsThatWouldShareALastSuccessAreRefused(t *testing.T) {
	const (
		table = `param "table" { default = "a" };`
		daily = `schedule { cron = "0 1 * * *" };`
		other = `schedule {; cron = "0 2 * * *"; params = { table = "b" };};`
		last  = `args = [run.last_success];`
		own   = `args = [run.task_last_success];`
		both  = `args = [params.table, run.last_success];`
	)
	caller := func(name, more string) string {
		return `job "` + name + `" {; task "t" {; driver = "job"; job = "j";` + more + `;};};`
	}
	for name, c := range map[string]struct{ job, task, others, want string }{
		"a schedule":             {job: table + daily, task: both},
		"only by hand":           {job: table, task: both, want: `param "table"`},
		"a param for a script":   {job: `param "table" {};`, task: last, want: `param "table"`},
		"schedules with params":  {job: table + daily + other, task: last, want: `param "table"`},
		"a full load":            {job: table + daily + other, task: `args = [params.table == "b" ? "" : run.last_success];`},
		"overlap_by":             {job: table + daily + `overlap_by = ["table"];`, task: last, want: `param "table"`},
		"each node":              {task: last + `shards { per_node = true };`, want: "the nodes"},
		"each node and its task": {task: own + `shards { per_node = true };`, want: "host = node.name"},
		"the task's value":       {job: table + daily + other, task: own},
		"equal calls":            {job: table, task: both, others: caller("x", "") + caller("y", `params = { table = "a" }`)},
		"different calls":        {job: table, task: both, others: caller("x", "") + caller("y", `params = { table = "b" }`), want: `param "table"`},
		"a call for each shard":  {task: last, others: caller("x", `shards { count = 2 }`), want: "the shards"},
		"shards with one value":  {job: table, task: own, others: caller("x", `shards { count = 2 }`), want: "pass shard.name"},
		"shards with their own":  {job: table, task: own, others: caller("x", `params = { table = shard.name }; shards { count = 2 }`)},
	} {
		source := strings.ReplaceAll(`job "j" {;`+c.job+`task "load" {; command = "load";`+c.task+`};};`+c.others, ";", "\n")
		content, diags := jobspec.Decode([]jobspec.Source{{Name: "j.hcl", Bytes: []byte(source)}}, jobspec.Options{})
		if diags.HasErrors() {
			t.Fatalf("%s: %v", name, diags)
		}
		err := checkSharedLastSuccess(fsm.NewStore(nil).Read(), content.Jobs)
		if (err == nil) != (c.want == "") || !strings.Contains(fmt.Sprintf("%+v", err), c.want) {
			t.Errorf("%s: got %v, want %q", name, err, c.want)
		}
	}
}
