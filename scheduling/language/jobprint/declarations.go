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
	for _, a := range model.ReceiverAttributes() {
		switch {
		case a.Name == "namespace" && r.IsHeartbeat():
		case a.Name == "namespace" && len(r.On) == 0:
			p.Text(a.Name, r.Namespace)
			p.Set("on", "[]") // a missing list would mean the default events
		case a.Secret:
			p.field(a.Name, a.Field(r), secrets)
		default:
			p.field(a.Name, a.Field(r), plain)
		}
	}
	for _, q := range r.Quiet {
		p.Block("quiet", func() {
			p.Text("from", q.From)
			p.Text("to", q.To)
			p.List("days", q.Days)
			p.Text("timezone", q.Timezone)
		})
	}
}

func (p *printer) executorApp(a *model.ExecutorApp) {
	p.Text("namespace", a.Namespace)
	p.Set("token", "secret("+hclwriter.Quote(a.TokenSecret)+")")
	p.List("networks", a.Networks)
}
