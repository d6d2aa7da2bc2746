package draft

import (
	"maps"
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/hclwriter"
)

// writer writes the blocks of imported jobs.
type writer struct{ hclwriter.Writer }

// job writes the block of a job whose names are final.
func (w *writer) job(j *Job, mail []subscription) {
	w.Block("job "+quote(j.Name), func() {
		w.Text("namespace", j.Namespace)
		w.Text("description", j.Description)
		hclwriter.WriteMap(&w.Writer, "labels", j.Labels, quote)
		w.Flag("paused", j.Paused)
		w.Flag("workspace", j.Workspace)
		w.Text("overlap", j.Overlap)
		w.Number("priority", j.Priority)
		w.Duration("timeout", j.Timeout)
		w.List("after", j.After)
		if len(j.After) > 1 || len(j.After) == 1 && len(j.Schedules) > 0 {
			w.Text("after_when", "any")
		}
		for _, p := range j.Params {
			w.param(p)
		}
		for i := range j.Schedules {
			w.Block("schedule", func() { w.schedule(&j.Schedules[i]) })
		}
		for _, t := range j.Triggers {
			w.Block("trigger "+quote(t.Kind), func() {
				w.Text("path", t.Path)
				w.Duration("delay", t.Delay)
			})
		}
		w.constraints(j.Constraints)
		for i := range j.Tasks {
			w.Block("task "+quote(j.Tasks[i].Name), func() { w.task(&j.Tasks[i]) })
		}
		for _, s := range mail {
			w.Block("receiver "+quote(s.name), func() { w.List("add", s.events) })
		}
		for _, n := range j.Notify {
			w.notify(n)
		}
	})
}

func (w *writer) param(p Param) {
	w.Block("param "+quote(p.Name), func() {
		w.Flag("required", p.Required)
		if !p.Required {
			w.Set("default", quote(p.Default))
		}
	})
}

func (w *writer) schedule(s *Schedule) {
	w.Text("cron", unambiguous(s.Cron))
	w.Text("day_match", s.DayMatch)
	w.Duration("every", s.Every)
	if !s.From.IsZero() {
		w.Text("from", s.From.Format("2006-01-02T15:04:05"))
	}
	w.Time("at", s.At)
	w.Text("timezone", s.Timezone)
	w.Text("misfire", s.Misfire)
	w.Number("misfire_limit", s.MisfireLimit)
	w.Duration("start_deadline", s.StartDeadline)
	w.Duration("jitter", s.Jitter)
	w.Time("not_before", s.NotBefore)
	w.Time("not_after", s.NotAfter)
	w.Text("dst_gap", s.DSTGap)
	w.Text("dst_repeat", s.DSTRepeat)
}

func (w *writer) constraints(list []Constraint) {
	for _, c := range list {
		w.Block("constraint", func() {
			w.Text("attribute", c.Attribute)
			if len(c.Values) > 0 {
				w.Text("operator", "in")
				w.List("values", c.Values)
				return
			}
			w.Text("operator", c.Operator)
			w.Set("value", quote(c.Value))
		})
	}
}

func (w *writer) task(t *Task) {
	refused := t.refusedAttributes()
	w.List("depends_on", t.DependsOn)
	w.Text("run_if", t.RunIf)
	w.Flag("run_if_stopped", t.RunIfStopped)
	w.Text("driver", t.Driver)
	if t.Driver == model.DriverShell { // the other schedulers set none of the options of rota's default shell
		w.Text("shell", "/bin/sh")
	}
	w.Text("app", t.App)
	w.Text("handler", t.Handler)
	w.Text("params", t.Params)
	w.Text("routing", t.Routing)
	w.container(&t.Container)
	if refused["command"] && t.Driver != model.DriverShell {
		w.Set("command", literal(t.Command))
	} else if t.Command != "" {
		w.Set("command", hclwriter.Script(t.Command))
	}
	hclwriter.WriteList(&w.Writer, "args", t.Args, textWriter(refused["args"] || refused["command"]))
	w.Text("method", t.Method)
	w.Text("url", t.URL)
	hclwriter.WriteMap(&w.Writer, "headers", t.Headers, Text.expression)
	w.Text("body", t.Body)
	w.List("expected_status", t.ExpectedStatus)
	w.Text("expected_body", t.ExpectedBody)
	w.Text("user", t.User)
	if refused["dir"] {
		w.Set("dir", literal(t.Dir))
	} else {
		w.Text("dir", t.Dir)
	}
	if t.NoWorkspace {
		w.Set("workspace", "false")
	}
	w.Text("umask", t.Umask)
	w.Duration("timeout", t.Timeout)
	w.Duration("kill_grace", t.KillGrace)
	w.Flag("idempotent", t.Idempotent)
	w.Text("on_node_loss", t.OnNodeLoss)
	w.limits(t)
	hclwriter.WriteMap(&w.Writer, "env", t.Env, textWriter(refused["env"]))
	w.taskBlocks(t)
}

// taskBlocks writes the blocks that are nested in a task.
func (w *writer) taskBlocks(t *Task) {
	if t.Attempts > 1 {
		w.Block("retry", func() {
			w.Number("attempts", t.Attempts)
			w.Duration("backoff", t.Backoff)
			w.Duration("max_backoff", t.MaxBackoff)
		})
	}
	if len(t.NoRetry) > 0 || len(t.SkipCodes) > 0 {
		w.Block("exit_codes", func() {
			hclwriter.WriteList(&w.Writer, "skip", t.SkipCodes, strconv.Itoa)
			hclwriter.WriteList(&w.Writer, "no_retry", t.NoRetry, strconv.Itoa)
		})
	}
	if t.Shards > 1 || t.PerNode {
		w.Block("shards", func() {
			w.Number("count", t.Shards)
			w.Flag("per_node", t.PerNode)
			if t.PerNode { // the other schedulers leave out a machine that is down
				w.Text("absent_nodes", model.AbsentSkip)
			}
			w.Number("max_parallel", t.MaxParallel)
		})
	}
	w.constraints(t.Constraints)
	for _, name := range slices.Sorted(maps.Keys(t.Files)) {
		w.Block("file "+quote(name), func() { w.Set("content", hclwriter.Script(t.Files[name])) })
	}
}

func (w *writer) limits(t *Task) {
	if t.CPU != 0 {
		w.Set("cpu", strconv.FormatFloat(t.CPU, 'f', -1, 64))
	}
	w.Size("memory", t.Memory)
	w.Number("pids", t.Pids)
	w.Number("max_per_node", t.MaxPerNode)
	w.Flag("no_new_privs", t.NoNewPrivs)
	w.Flag("private_tmp", t.PrivateTmp)
}

func (w *writer) notify(n Notify) {
	if n.URL != "" {
		w.Block(`notify "webhook"`, func() {
			w.List("on", n.On)
			w.Text("url", n.URL)
		})
		return
	}
	w.Block(`notify "exec"`, func() {
		w.List("on", n.On)
		w.Text("command", n.Program[0])
		w.List("args", n.Program[1:])
		w.Text("user", "root")
	})
}
