package fsm

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestValidate: one broken rule each, found under the path of its field.
func TestValidate(t *testing.T) {
	for _, c := range []struct {
		name  string
		spoil func(*model.JobSpec)
		want  string // the beginning of the only message; "" means valid
	}{
		{"valid", func(*model.JobSpec) {}, ""},
		{"no namespace", func(s *model.JobSpec) { s.Namespace = "" }, "namespace: name \"\""},
		{"name of a path", func(s *model.JobSpec) { s.Name = "../x" }, "name: name \"../x\""},
		{"no task", func(s *model.JobSpec) { s.Tasks = nil }, "task: a job needs"},
		{"too many tasks", func(s *model.JobSpec) { s.Tasks = make([]model.Task, model.MaxTasks+1) }, "task: at most"},
		{"two of one name", func(s *model.JobSpec) { s.Tasks[1].Name = "a"; s.Tasks[2].DependsOn = nil }, `task "a": there is already`},
		{"unknown dependency", func(s *model.JobSpec) { s.Tasks[1].DependsOn = []string{"x"} }, `task "b" depends_on: there is no task "x"`},
		{"dependency named twice", func(s *model.JobSpec) { s.Tasks[1].DependsOn = []string{"a", "a"} }, `task "b" depends_on: the list names task "a" twice`},
		{"waits for itself", func(s *model.JobSpec) { s.Tasks[0].DependsOn = []string{"a"} }, `task "a" depends_on: the tasks wait for each other: a -> a`},
		{"cycle", func(s *model.JobSpec) { s.Tasks[0].DependsOn = []string{"c"} }, `task "a" depends_on: the tasks wait for each other: a -> c -> b -> a`},
		{"unknown driver", func(s *model.JobSpec) { s.Tasks[0].Driver, s.Tasks[0].Command = "magic", "x" }, `task "a" driver: "magic"`},
		{"no command", func(s *model.JobSpec) { s.Tasks[0].Driver = "" }, `task "a" command: the exec driver needs`},
		{"shell with args", func(s *model.JobSpec) {
			s.Tasks[0].Driver, s.Tasks[0].Command, s.Tasks[0].Args = model.DriverShell, "x", []string{"y"}
		}, `task "a" args: the shell`},
		{"negative weight", func(s *model.JobSpec) { s.Tasks[0].Weight = -1 }, `task "a" weight: -1 is outside`},
		{"negative timeout", func(s *model.JobSpec) { s.Tasks[0].Timeout = -1 }, `task "a" timeout: `},
		{"a timeout of an age", func(s *model.JobSpec) { s.Tasks[0].Timeout = model.MaxDuration + 1 }, `task "a" timeout: `},
		{"env without a name", func(s *model.JobSpec) { s.Tasks[0].Env = map[string]string{"": "x"} }, `task "a" env: `},
		{"env with a zero byte", func(s *model.JobSpec) { s.Tasks[0].Env = map[string]string{"A\x00": "x"} }, `task "a" env: `},
		{"history of millions", func(s *model.JobSpec) { s.History.Runs = model.MaxHistoryRuns + 1 }, "history runs: "},
		{"negative history", func(s *model.JobSpec) { s.History.Age = -1 }, "history age: "},
		{"empty schedule", func(s *model.JobSpec) { s.Schedules[0].Every = 0 }, "schedule[0]: set exactly one of"},
		{"two forms", func(s *model.JobSpec) { s.Schedules[0].Cron = "* * * * *" }, "schedule[0]: set exactly one of"},
		{"negative interval", func(s *model.JobSpec) { s.Schedules[0].Every = -1 }, "schedule[0] every: "},
		{"unknown overlap", func(s *model.JobSpec) { s.Schedules[0].Overlap = "maybe" }, `schedule[0] overlap: "maybe"`},
		{"too many schedules", func(s *model.JobSpec) { s.Schedules = many(s.Schedules[0], model.MaxSchedules+1) }, "schedule: at most"},
		{"unknown run_if", func(s *model.JobSpec) { s.Tasks[1].RunIf = "never" }, `task "b" run_if: "never"`},
		{"any_failed of nothing", func(s *model.JobSpec) { s.Tasks[0].RunIf = model.RunIfAnyFailed }, `task "a" run_if: "any_failed" needs depends_on`},
		{"shards of nothing", func(s *model.JobSpec) { s.Tasks[0].Shards = &model.Shards{} }, `task "a" shards: set count`},
		{"count and nodes", func(s *model.JobSpec) { s.Tasks[0].Shards = &model.Shards{Count: 2, PerNode: true} }, `task "a" shards: count and per_node`},
		{"a range alone", func(s *model.JobSpec) { s.Tasks[0].Shards = &model.Shards{Range: &[2]int64{0, 9}} }, `task "a" shards range: a range needs`},
		{"a range that goes back", func(s *model.JobSpec) { s.Tasks[0].Shards = &model.Shards{Count: 2, Range: &[2]int64{9, 8}} }, `task "a" shards range: [9, 8]`},
		{"a range that overflows", func(s *model.JobSpec) {
			s.Tasks[0].Shards = &model.Shards{Count: 2, Range: &[2]int64{-1 << 62, 1 << 62}}
		}, `task "a" shards range: [-46`},
		{"two sources", func(s *model.JobSpec) {
			s.Tasks[0].Shards = &model.Shards{Count: 2, Range: &[2]int64{0, 9}, Items: []string{"x"}}
		}, `task "a" shards: set at most one of`},
		{"too many shards", func(s *model.JobSpec) { s.Tasks[0].Shards = &model.Shards{Count: model.MaxShards + 1} }, `task "a" shards count: 10001 is outside`},
		{"items of a stranger", func(s *model.JobSpec) { s.Tasks[1].Shards = &model.Shards{ItemsFrom: "c"} }, `task "b" shards items_from: depends_on does not name task "c"`},
		{"items of a noop", func(s *model.JobSpec) { s.Tasks[2].Shards = &model.Shards{ItemsFrom: "b"} }, `task "c" shards items_from: task "b" has the noop driver`},
		{"unknown reference", func(s *model.JobSpec) { s.Tasks[0].Command = "${run.what}" }, `task "a" command: ${run.what}: there is no such value`},
		{"an open reference", func(s *model.JobSpec) { s.Tasks[0].Args = []string{"x ${run.id"} }, `task "a" args: "${run.id": want a reference`},
		{"an escaped reference", func(s *model.JobSpec) { s.Tasks[0].Args = []string{"$${run.what} $HOME $"} }, ""},
		{"a reference to no param", func(s *model.JobSpec) { s.Tasks[0].Env = map[string]string{"A": "${params.x}"} }, `task "a" env: ${params.x}: the job has no param "x"`},
		{"output of an ancestor", func(s *model.JobSpec) { s.Tasks[2].Dir = "/${tasks.a.output}" }, ""},
		{"output of a descendant", func(s *model.JobSpec) { s.Tasks[0].Dir = "/${tasks.c.output}" }, `task "a" dir: ${tasks.c.output}: task "c" may not have ended`},
		{"output of an ancestor", func(s *model.JobSpec) {
			s.Tasks[2].Dir, s.Tasks[2].RunIf = "/${tasks.a.output}", model.RunIfAllDone
		}, ""},
		{"a slow nobody can know", func(s *model.JobSpec) { s.Notify = hooks(model.Notify{On: []string{model.EventSlow}}) }, `notify[0] on: "slow" needs the job's expected_duration`},
		{"no event", func(s *model.JobSpec) { s.Notify = hooks(model.Notify{On: []string{}}) }, `notify[0] on: list at least one event`},
		{"an unknown event", func(s *model.JobSpec) { s.Notify = hooks(model.Notify{On: []string{"end"}}) }, `notify[0] on: there is no event "end"`},
		{"an event twice", func(s *model.JobSpec) {
			s.Notify = hooks(model.Notify{On: []string{model.EventRetry, model.EventRetry}})
		}, `notify[0] on: the list names "retry" twice`},
		{"an unknown kind", func(s *model.JobSpec) { s.Notify = hooks(model.Notify{Kind: "mail"}) }, `notify[0] kind: there is no notify "mail": use notify "webhook"`},
		{"a webhook to nowhere", func(s *model.JobSpec) { s.Notify = hooks(model.Notify{Kind: model.NotifyWebhook}) }, `notify[0] url: a webhook needs a url`},
		{"a webhook to a file", func(s *model.JobSpec) { s.Notify = hooks(model.Notify{URL: "file:///etc"}) }, `notify[0] url: use a form`},
		{"two secrets", func(s *model.JobSpec) { s.Notify = hooks(model.Notify{Secret: "a", SecretFile: "/b"}) }, `notify[0] secret_file: secret and`},
		{"a secret somewhere", func(s *model.JobSpec) { s.Notify = hooks(model.Notify{SecretFile: "b"}) }, `notify[0] secret_file: "b": use an absolute`},
		{"a webhook that runs", func(s *model.JobSpec) { s.Notify = hooks(model.Notify{Command: "a"}) }, `notify[0] command: `},
		{"an exec of nothing", func(s *model.JobSpec) { s.Notify = hooks(model.Notify{Kind: model.NotifyExec}) }, `notify[0] command: notify`},
		{"an exec that posts", func(s *model.JobSpec) {
			s.Notify = hooks(model.Notify{Kind: model.NotifyExec, Command: "a", Secret: "b"})
		}, `notify[0] secret: `},
		{"a zero byte in a command", func(s *model.JobSpec) { s.Notify = hooks(model.Notify{Kind: model.NotifyExec, Command: "a\x00"}) }, `notify[0] args: a command line`},
		{"an exec's env", func(s *model.JobSpec) {
			s.Notify = hooks(model.Notify{Kind: model.NotifyExec, Command: "a", Env: map[string]string{"=": ""}})
		}, `notify[0] env: "="`},
		{"an exec's user", func(s *model.JobSpec) {
			s.Notify = hooks(model.Notify{Kind: model.NotifyExec, Command: "a", User: "a b"})
		}, `notify[0] user: "a b"`},
		{"an endless try", func(s *model.JobSpec) { s.Notify = hooks(model.Notify{Timeout: model.MaxNotifyTimeout + 1}) }, `notify[0] timeout: 1m0.000000001s`},
		{"a huge block", func(s *model.JobSpec) {
			s.Notify = hooks(model.Notify{Secret: model.Secret(strings.Repeat("x", model.MaxNotifyBytes))})
		}, `notify[0]: the block takes`},
		{"too many receivers", func(s *model.JobSpec) { s.Notify = many(hooks(model.Notify{})[0], model.MaxNotifyBlocks+1) }, `notify: at most 16`},
		{"a negative expectation", func(s *model.JobSpec) { s.ExpectedDuration = -1 }, `expected_duration: `},
		{"a hundredth of a core", func(s *model.JobSpec) { s.Tasks[0].CPU = 0.01 }, ""},
		{"less than the kernel deals out", func(s *model.JobSpec) { s.Tasks[0].CPU = 0.005 }, `task "a" cpu: 0.005 is outside 0.01 to 4096 cores`},
		{"a user with a group", func(s *model.JobSpec) { s.Tasks[0].User = "www-data:33" }, ""},
		{"a user with two groups", func(s *model.JobSpec) { s.Tasks[0].User = "0:0:0" }, `task "a" user: "0:0:0": use a name`},
		{"a user with the name of a group", func(s *model.JobSpec) { s.Tasks[0].User = "www:www" }, `task "a" user: "www:www": use a name`},
		{"statuses upside down", func(s *model.JobSpec) { call(&s.Tasks[0], "299-200") }, `task "a" expected_status: "299-200": the range is empty`},
		{"a range of one status", func(s *model.JobSpec) { call(&s.Tasks[0], "200-200") }, ""},
		{"output of shards", func(s *model.JobSpec) {
			s.Tasks[0].Shards, s.Tasks[1].Dir = &model.Shards{Count: 2}, "/${tasks.a.output}"
		}, `task "b" dir: ${tasks.a.output}: task "a" has shards`},
		{"as many shards as a run may have", func(s *model.JobSpec) { s.Tasks = shardedTasks(5, model.MaxShards) }, ""},
		{"more shards than a run may have", func(s *model.JobSpec) { s.Tasks = shardedTasks(6, model.MaxShards) }, `task: all tasks together have 60000 shards`},
		{"output of a dependency", func(s *model.JobSpec) { s.Tasks[2].Dir = "/${tasks.b.output}" }, ""},
		{"param without a default", func(s *model.JobSpec) { s.Params = []model.Param{{Name: "x"}} }, `param "x" default: a job that starts by itself`},
		{"params that differ by case", func(s *model.JobSpec) {
			s.Params = []model.Param{{Name: "x", Default: new("")}, {Name: "X", Default: new("")}}
		}, `param "X": there is already`},
		{"a default of another type", func(s *model.JobSpec) {
			s.Params = []model.Param{{Name: "x", Type: model.ParamBool, Default: new("1")}}
		}, `param "x" default: "1": want true or false`},
		{"a default off the pattern", func(s *model.JobSpec) { s.Params = []model.Param{{Name: "x", Pattern: "a|b", Default: new("ab")}} }, `param "x" default: "ab" does not match`},
		{"a pattern that is none", func(s *model.JobSpec) { s.Params = []model.Param{{Name: "x", Pattern: "(", Default: new("ab")}} }, `param "x" pattern: "("`},
		{"follows itself", func(s *model.JobSpec) { s.After = []string{s.Name} }, `after: the job cannot follow itself`},
		{"follows a path", func(s *model.JobSpec) { s.After = []string{"../x"} }, `after: "../x"`},
		{"a negative run timeout", func(s *model.JobSpec) { s.Timeout = -1 }, `timeout: `},
		{"a megabyte of description", func(s *model.JobSpec) { s.Description = strings.Repeat("x", model.MaxSpecBytes) }, "job: a job may take at most"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := spec("j", 1, task("a"), task("b", "a"), task("c", "b"))
			c.spoil(&s)
			errs := s.Validate()
			if c.want == "" {
				if len(errs) != 0 {
					t.Errorf("found %v", errs)
				}
				return
			}
			if len(errs) != 1 || !strings.HasPrefix(errs[0].Error(), c.want) || !errors.Is(errs[0], model.ErrInvalid) {
				t.Errorf("found %v, want one that begins %q", errs, c.want)
			}
		})
	}
}

func call(t *model.Task, status string) {
	t.Driver, t.HTTP = model.DriverHTTP, &model.HTTPCall{URL: "http://127.0.0.1/", ExpectedStatus: []string{status}}
}

func shardedTasks(tasks, shards int) []model.Task {
	all := make([]model.Task, tasks)
	for i := range all {
		all[i] = sharded(fmt.Sprint("t", i), model.Shards{Count: shards})
	}
	return all
}

func many[T any](v T, n int) []T {
	out := make([]T, n)
	for i := range out {
		out[i] = v
	}
	return out
}

// TestValidateNamesEnvInOrder: the messages do not follow the order of a map.
func TestValidateNamesEnvInOrder(t *testing.T) {
	s := spec("j", 0)
	s.Tasks[0].Env = map[string]string{}
	for _, c := range "ABCDEFGH" {
		s.Tasks[0].Env[string(c)+"="] = ""
	}
	for range 50 {
		errs := s.Validate()
		if len(errs) != 8 || !strings.Contains(errs[0].Message, "A=") || !strings.Contains(errs[7].Message, "H=") {
			t.Fatalf("found %v", errs)
		}
	}
}

// hooks completes a notify block with what is needed of a valid one.
func hooks(n model.Notify) []model.Notify {
	if n.Kind == "" {
		n.Kind = model.NotifyWebhook
		if n.URL == "" {
			n.URL = "http://127.0.0.1/"
		}
	}
	if n.On == nil {
		n.On = []string{model.EventFailure}
	}
	return []model.Notify{n}
}
