package jobprint

import (
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/hclwriter"
)

func (p *printer) job(s *model.JobSpec) {
	p.jobAttributes(s)
	for i := range s.Schedules {
		p.Block("schedule", func() { p.schedule(&s.Schedules[i], s.Timezone) })
	}
	for _, t := range s.Triggers {
		p.Block(header("trigger", t.Kind), func() {
			p.Text("path", t.Path)
			p.duration("delay", t.Delay)
			p.List("params", t.Params)
			p.List("events", t.Events)
			p.template("secret", t.Secret, secrets)
		})
	}
	for i := range s.Params {
		p.Block(header("param", s.Params[i].Name), func() { p.param(&s.Params[i]) })
	}
	p.placing(&s.Placing)
	p.files(s.Files)
	p.tasksAndNotify(s)
	for _, r := range s.Receivers {
		p.Block(header("receiver", r.Name), func() {
			p.List("add", r.Add)
			p.List("mute", r.Mute)
			p.Number("after_failures", r.AfterFailures)
		})
	}
	p.history(s.History)
}

func (p *printer) history(h model.History) {
	if h == (model.History{}) {
		return
	}
	p.Block("history", func() {
		p.Number("runs", h.Runs)
		p.duration("age", h.Age)
		p.duration("outcomes", h.Outcomes)
		if h.Archive != nil {
			p.Set("archive", strconv.FormatBool(*h.Archive))
		}
	})
}

func (p *printer) jobAttributes(s *model.JobSpec) {
	p.Text("namespace", s.Namespace)
	p.template("description", s.Description, plain)
	p.table("labels", s.Labels, plain)
	p.Flag("paused", s.Paused)
	p.Text("timezone", s.Timezone)
	p.Text("overlap", s.RunOverlap)
	p.List("overlap_by", s.OverlapBy)
	p.duration("timeout", s.Timeout)
	p.duration("expected_duration", s.ExpectedDuration)
	p.duration("late_after", s.LateAfter)
	p.List("shared_with", s.SharedWith)
	p.List("after", s.After)
	p.Text("after_when", s.AfterWhen)
	if s.AfterTimezone != s.Timezone {
		p.Text("after_timezone", s.AfterTimezone)
	}
	if s.Priority != nil {
		p.Set("priority", strconv.Itoa(*s.Priority))
	}
	p.Text("region", s.Region)
	p.Text("region_policy", s.RegionPolicy)
	p.Text("placement", s.Strategy)
	p.Flag("workspace", s.Workspace)
	p.Text("output_from", s.OutputFrom)
	p.Text("make_up", s.MakeUp)
}

// tasksAndNotify writes the tasks, and the job's own notify blocks between them. The spec has one list for the notify
// blocks of the job and of its tasks, in the order of the file, and that order must be kept.
func (p *printer) tasksAndNotify(s *model.JobSpec) {
	written := 0
	ownUntil := func(end int) {
		for ; written < end; written++ {
			if s.Notify[written].Task == "" {
				p.notify(&s.Notify[written])
			}
		}
	}
	for i := range s.Tasks {
		t := &s.Tasks[i]
		ofTask := func(n model.Notify) bool { return n.Task != "" && n.Task == t.Name }
		ownUntil(slices.IndexFunc(s.Notify, ofTask))
		p.Block(header("task", t.Name), func() {
			p.task(t)
			for n := range s.Notify {
				if ofTask(s.Notify[n]) {
					p.notify(&s.Notify[n])
				}
			}
		})
	}
	ownUntil(len(s.Notify))
}

func (p *printer) schedule(s *model.Schedule, jobZone string) {
	p.Text("cron", s.Cron)
	p.duration("every", s.Every)
	p.Text("from", s.From)
	hclwriter.WriteList(&p.Writer, "at", s.At, func(t model.Time) string { return hclwriter.Quote(t.String()) })
	if s.Timezone != jobZone {
		p.Text("timezone", s.Timezone)
	}
	p.Text("day_match", s.DayMatch)
	p.Text("only_on", s.OnlyOn)
	p.Text("otherwise", s.Otherwise)
	p.duration("jitter", s.Jitter)
	p.time("not_before", s.NotBefore)
	p.time("not_after", s.NotAfter)
	p.Text("overlap", s.Overlap)
	p.Text("misfire", s.Misfire)
	p.Number("misfire_limit", s.MisfireLimit)
	p.duration("start_deadline", s.StartDeadline)
	p.Text("dst_gap", s.DSTGap)
	p.Text("dst_repeat", s.DSTRepeat)
	p.table("params", s.Params, plain)
	for _, b := range s.Blackout {
		p.Block("blackout", func() {
			p.time("from", b.From)
			p.time("to", b.To)
			p.Text("cron", b.Cron)
			p.duration("duration", b.Duration)
		})
	}
}

func (p *printer) param(param *model.Param) {
	p.Text("type", param.Type)
	p.template("description", param.Description, plain)
	if param.Default != nil {
		p.Set("default", hclwriter.Quote(*param.Default))
	}
	p.Flag("required", param.Required)
	p.List("one_of", param.OneOf)
	p.Text("pattern", param.Pattern)
	p.Flag("free_text", param.FreeText)
	p.Flag("sensitive", param.Sensitive)
}

// placing writes the blocks of a job or a task that choose nodes.
func (p *printer) placing(placing *model.Placing) {
	for i := range placing.Constraints {
		p.Block("constraint", func() { p.constraint(&placing.Constraints[i]) })
	}
	for _, a := range placing.Affinities {
		p.Block("affinity", func() {
			p.constraint(&a.Constraint)
			p.Number("weight", a.Weight)
		})
	}
	for _, s := range placing.Spreads {
		p.Block("spread", func() {
			p.Text("attribute", s.Attribute)
			p.Number("weight", s.Weight)
		})
	}
}

func (p *printer) constraint(c *model.Constraint) {
	p.Text("attribute", c.Attribute)
	p.Text("operator", c.Operator)
	if c.Value != "" || len(c.Values) == 0 {
		p.Set("value", hclwriter.Quote(c.Value))
	}
	p.List("values", c.Values)
}

func (p *printer) files(files []model.File) {
	for _, f := range files {
		p.Block(header("file", f.Name), func() { p.Template("content", plain(f.Content)) })
	}
}

func (p *printer) notify(n *model.Notify) {
	p.Block(header("notify", n.Kind), func() {
		p.List("on", n.On)
		p.template("url", n.URL, secrets)
		p.template("secret", n.Secret.Reveal(), secrets)
		p.Text("secret_file", n.SecretFile)
		p.Text("command", n.Command)
		p.List("args", n.Args)
		p.Text("user", n.User)
		p.Text("job", n.Job)
		p.Text("params_from", n.ParamsFrom)
		p.duration("timeout", n.Timeout)
		p.table("env", n.Env, secrets)
		p.table("params", n.Params, references(&model.Task{}))
	})
}
