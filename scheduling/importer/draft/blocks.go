package draft

import "strconv"

// job writes the block of a job whose names are final.
func (w *writer) job(j *Job, mail []subscription) {
	w.block("job "+quote(j.Name), func() {
		w.text("namespace", j.Namespace)
		w.text("description", j.Description)
		writeMap(w, "labels", j.Labels, quote)
		w.flag("paused", j.Paused)
		w.text("overlap", j.Overlap)
		w.number("priority", j.Priority)
		w.duration("timeout", j.Timeout)
		w.list("after", j.After)
		if len(j.After) > 1 {
			w.text("after_when", "any")
		}
		for _, p := range j.Params {
			w.param(p)
		}
		for i := range j.Schedules {
			w.block("schedule", func() { w.schedule(&j.Schedules[i]) })
		}
		for _, t := range j.Triggers {
			w.block("trigger "+quote(t.Kind), func() {
				w.text("path", t.Path)
				w.duration("delay", t.Delay)
			})
		}
		w.constraints(j.Constraints)
		for i := range j.Tasks {
			w.block("task "+quote(j.Tasks[i].Name), func() { w.task(&j.Tasks[i]) })
		}
		for _, s := range mail {
			w.block("receiver "+quote(s.name), func() { w.list("add", s.events) })
		}
		for _, n := range j.Notify {
			w.notify(n)
		}
	})
}

func (w *writer) param(p Param) {
	w.block("param "+quote(p.Name), func() {
		w.flag("required", p.Required)
		if !p.Required {
			w.set("default", quote(p.Default))
		}
	})
}

func (w *writer) schedule(s *Schedule) {
	w.text("cron", s.Cron)
	w.text("day_match", s.DayMatch)
	w.duration("every", s.Every)
	w.time("at", s.At)
	w.text("timezone", s.Timezone)
	w.text("misfire", s.Misfire)
	w.number("misfire_limit", s.MisfireLimit)
	w.duration("start_deadline", s.StartDeadline)
	w.duration("jitter", s.Jitter)
	w.time("not_before", s.NotBefore)
	w.time("not_after", s.NotAfter)
	w.text("dst_gap", s.DSTGap)
	w.text("dst_repeat", s.DSTRepeat)
}

func (w *writer) constraints(list []Constraint) {
	for _, c := range list {
		w.block("constraint", func() {
			w.text("attribute", c.Attribute)
			if len(c.Values) > 0 {
				w.text("operator", "in")
				w.list("values", c.Values)
				return
			}
			w.text("operator", c.Operator)
			w.set("value", quote(c.Value))
		})
	}
}

func (w *writer) task(t *Task) {
	w.list("depends_on", t.DependsOn)
	w.text("run_if", t.RunIf)
	w.text("driver", t.Driver)
	w.container(&t.Container)
	if t.Command != "" {
		w.set("command", script(t.Command))
	}
	writeList(w, "args", t.Args, Text.expression)
	w.text("method", t.Method)
	w.text("url", t.URL)
	writeMap(w, "headers", t.Headers, Text.expression)
	w.text("body", t.Body)
	w.list("expected_status", t.ExpectedStatus)
	w.text("user", t.User)
	w.text("dir", t.Dir)
	w.text("umask", t.Umask)
	w.duration("timeout", t.Timeout)
	w.duration("kill_grace", t.KillGrace)
	w.text("on_node_loss", t.OnNodeLoss)
	w.limits(t)
	writeMap(w, "env", t.Env, Text.expression)
	if t.Attempts > 1 {
		w.block("retry", func() {
			w.number("attempts", t.Attempts)
			w.duration("backoff", t.Backoff)
			w.duration("max_backoff", t.MaxBackoff)
		})
	}
	if t.Shards > 1 || t.PerNode {
		w.block("shards", func() {
			w.number("count", t.Shards)
			w.flag("per_node", t.PerNode)
			w.number("max_parallel", t.MaxParallel)
		})
	}
	w.constraints(t.Constraints)
}

func (w *writer) limits(t *Task) {
	if t.CPU != 0 {
		w.set("cpu", strconv.FormatFloat(t.CPU, 'f', -1, 64))
	}
	w.size("memory", t.Memory)
	w.number("pids", t.Pids)
	w.number("max_per_node", t.MaxPerNode)
	w.flag("no_new_privs", t.NoNewPrivs)
	w.flag("private_tmp", t.PrivateTmp)
}

func (w *writer) notify(n Notify) {
	if n.URL != "" {
		w.block(`notify "webhook"`, func() {
			w.list("on", n.On)
			w.text("url", n.URL)
		})
		return
	}
	w.block(`notify "exec"`, func() {
		w.list("on", n.On)
		w.text("command", n.Program[0])
		w.list("args", n.Program[1:])
		w.text("user", "root")
	})
}
