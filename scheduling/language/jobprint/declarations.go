package jobprint

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/hclwriter"
)

func (p *printer) defaults(d *model.Defaults) {
	p.Block("defaults", func() {
		p.Text("timezone", d.Timezone)
		p.Text("user", d.User)
		p.Text("overlap", d.Overlap)
		p.duration("stop_after", d.StopAfter)
		p.duration("timeout", d.Timeout)
		p.table("env", d.Env, references(&model.Task{}))
		p.retry(d.Retry)
		p.history(d.History)
		for i := range d.Notify {
			p.notify(&d.Notify[i])
		}
	})
}

func (p *printer) calendar(c *model.WorkCalendar) {
	p.Text("namespace", c.Namespace)
	p.Text("country", c.Country)
	if slices.Equal(c.Weekend, []string{model.NoWeekend}) {
		p.Set("weekend", "[]")
	} else {
		p.List("weekend", c.Weekend)
	}
	hclwriter.WriteList(&p.Writer, "holidays", c.Holidays, daySpan)
	hclwriter.WriteList(&p.Writer, "workdays", c.Workdays, daySpan)
}

func daySpan(s model.DaySpan) string {
	if s.Yearly {
		_, s.From, _ = strings.Cut(s.From, "-")
		_, s.To, _ = strings.Cut(s.To, "-")
	}
	if s.To != "" {
		s.From += ".." + s.To
	}
	return hclwriter.Quote(strings.TrimSpace(s.From + " " + s.Name))
}

func receiverHeader(r *model.ReceiverSpec) string {
	if r.IsHeartbeat() {
		return header("heartbeat", r.Kind)
	}
	return header("receiver", r.Kind, r.Name)
}

func (p *printer) receiver(r *model.ReceiverSpec) {
	if !r.IsHeartbeat() {
		p.Text("namespace", r.Namespace)
		if len(r.On) == 0 {
			p.Set("on", "[]") // a missing list would mean the default events
		}
	}
	p.Flag("all_namespaces", r.AllNamespaces)
	p.List("on", r.On)
	p.List("except", r.Except)
	p.duration("every", r.Every)
	p.destination(r)
	p.Number("after_failures", r.AfterFailures)
	p.duration("group_for", r.GroupFor)
	p.duration("repeat_interval", r.RepeatInterval)
	p.duration("timeout", r.Timeout)
	p.Text("link", r.Link)
	p.Text("language", r.Language)
	p.Text("timezone", r.Timezone)
	p.List("mention", r.Mention)
	p.Flag("no_output", r.NoOutput)
	p.Flag("plain", r.Plain)
	p.Flag("per_job", r.PerJob)
	p.table("labels", r.Labels, plain)
	p.template("template", r.Template, plain)
	for _, q := range r.Quiet {
		p.Block("quiet", func() {
			p.Text("from", q.From)
			p.Text("to", q.To)
			p.List("days", q.Days)
			p.Text("timezone", q.Timezone)
		})
	}
}

func (p *printer) destination(r *model.ReceiverSpec) {
	p.template("url", r.URL.Reveal(), secrets)
	p.template("secret", r.Secret.Reveal(), secrets)
	p.template("routing_key", r.RoutingKey.Reveal(), secrets)
	p.table("headers", r.Headers, secrets)
	p.Text("server", r.Server)
	p.Text("tls", r.TLS)
	p.Text("from", r.From)
	p.List("to", r.To)
	p.Text("username", r.Username)
	p.template("password", r.Password.Reveal(), secrets)
	p.Text("command", r.Command)
	p.List("args", r.Args)
	p.Text("user", r.User)
	p.table("env", r.Env, secrets)
}

func (p *printer) executorApp(a *model.ExecutorApp) {
	p.Text("namespace", a.Namespace)
	p.Set("token", "secret("+hclwriter.Quote(a.TokenSecret)+")")
	p.List("networks", a.Networks)
}
