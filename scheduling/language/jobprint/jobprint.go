// Package jobprint writes jobs, receivers, calendars, executor apps, pools and namespace defaults as job files. It is
// the inverse of package jobspec.
//
// The result has no variables, local values or comments, because a spec does not keep them. Strings stay plain text,
// whatever they contain. Secrets that are stored in a spec are written as [model.RedactedSecret], except in a draft.
//
// Printing never fails and does not validate, so that the parser can report the problems of an incomplete spec. A few
// valid specs have no exact form in HCL, such as a string that is not in Unicode's form NFC; [Reproduces] detects them.
//
// The package keeps no state, and its functions are safe for concurrent use.
package jobprint

import (
	"bytes"
	"encoding/json"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/hclwriter"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// File holds the declarations of one job file. Its JSON is also a job file.
type File struct {
	Defaults  []model.NamespaceDefaults `json:"defaults,omitempty"`
	Pools     []model.PutPool           `json:"pools,omitempty"`
	Calendars []model.WorkCalendar      `json:"calendars,omitempty"`
	Receivers []model.ReceiverSpec      `json:"receivers,omitempty"`
	Apps      []model.ExecutorApp       `json:"executor_apps,omitempty"`
	Jobs      []model.JobSpec           `json:"jobs,omitempty"`
}

// printer writes the blocks of a job file.
type printer struct {
	hclwriter.Writer
	draft bool
}

// HCL returns the file in HCL, formatted as by "rota fmt".
func (f File) HCL() string { return f.redacted().hcl(&printer{}) }

// Draft is like HCL, for objects that a person is writing. It keeps the secrets that the person has entered. It also leaves
// the #! line of a script in effect, which HCL does not, because a stored job ignores that line.
func (f File) Draft() string { return f.hcl(&printer{draft: true}) }

func (f File) hcl(p *printer) string {
	f = f.asWritten()
	for i := range f.Defaults {
		p.topLevel(header("namespace", f.Defaults[i].Namespace), func() { p.defaults(&f.Defaults[i].Defaults) })
	}
	for _, pool := range f.Pools {
		p.topLevel(header("pool", pool.Name), func() { p.Number("limit", pool.Limit) })
	}
	for i := range f.Calendars {
		p.topLevel(header("calendar", f.Calendars[i].Name), func() { p.calendar(&f.Calendars[i]) })
	}
	for i := range f.Receivers {
		p.topLevel(receiverHeader(&f.Receivers[i]), func() { p.receiver(&f.Receivers[i]) })
	}
	for i := range f.Apps {
		p.topLevel(header("executor_app", f.Apps[i].Name), func() { p.executorApp(&f.Apps[i]) })
	}
	for i := range f.Jobs {
		p.topLevel(header("job", f.Jobs[i].Name), func() { p.job(&f.Jobs[i]) })
	}
	return p.String()
}

// JSON returns the file in JSON, which is exact for every spec.
func (f File) JSON() string { return f.redacted().DraftJSON() }

// DraftJSON is like JSON, but keeps the secrets.
func (f File) DraftJSON() string {
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetIndent("", "  ")
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(f.asWritten()) // specs contain only values that JSON can encode
	return text.String()
}

// Reproduces reports whether a text is a valid job file that declares exactly the contents of f.
func Reproduces(text string, f File) bool {
	c, diags := jobspec.Decode([]jobspec.Source{{Bytes: []byte(text)}}, jobspec.Options{NoInputs: true, IsStored: jobspec.AssumeStored})
	read := File{Defaults: c.Defaults, Pools: c.Pools, Calendars: c.Calendars, Receivers: c.Receivers, Apps: c.Apps, Jobs: c.Jobs}
	return !diags.HasErrors() && read.applied().JSON() == f.applied().JSON()
}

// applied returns a copy whose jobs have their defaults.
func (f File) applied() File {
	f.Jobs = slices.Clone(f.Jobs)
	for i := range f.Jobs {
		f.Jobs[i] = *f.Jobs[i].WithDefaults()
	}
	return f
}

// redacted returns a copy without secrets.
func (f File) redacted() File {
	f.Defaults, f.Receivers, f.Jobs = slices.Clone(f.Defaults), slices.Clone(f.Receivers), slices.Clone(f.Jobs)
	for i := range f.Defaults {
		f.Defaults[i] = f.Defaults[i].Redacted()
	}
	for i := range f.Receivers {
		f.Receivers[i] = *f.Receivers[i].Redacted()
	}
	for i := range f.Jobs {
		f.Jobs[i] = *f.Jobs[i].Redacted()
	}
	return f
}

// asWritten returns a copy whose receivers name all their events, and without the copies of calendars that the cluster
// adds to schedules.
func (f File) asWritten() File {
	f.Receivers, f.Jobs = slices.Clone(f.Receivers), slices.Clone(f.Jobs)
	for i := range f.Receivers {
		f.Receivers[i] = *f.Receivers[i].Explicit()
	}
	for i := range f.Jobs {
		job := f.Jobs[i].WithDrivers()
		job.Schedules = slices.Clone(job.Schedules)
		for n := range job.Schedules {
			job.Schedules[n].Calendar, job.Schedules[n].Pins = nil, nil
		}
		f.Jobs[i] = *job
	}
	return f
}

func (p *printer) topLevel(header string, body func()) {
	if p.Len() > 0 {
		p.WriteByte('\n')
	}
	p.Block(header, body)
}

func header(kind string, labels ...string) string {
	for _, label := range labels {
		kind += " " + hclwriter.Quote(label)
	}
	return kind
}
