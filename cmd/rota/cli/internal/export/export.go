// Package export turns the objects of a cluster into job files, for "rota export". Each file is parsed again before it
// is used. If HCL cannot express an object exactly, the object is written as JSON, which job files may also contain.
package export

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobprint"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// Content holds the objects to export.
type Content struct {
	All jobprint.File
	// outdated names the jobs that would get newer defaults, and idle those whose pause or shadow mode is in no file.
	outdated, idle []string
}

// New returns the content for some declarations and jobs. defaults are those that the cluster has.
func New(declarations jobprint.File, jobs []api.Job, defaults []model.NamespaceDefaults) *Content {
	c, byNamespace := &Content{All: declarations}, map[string]*model.Defaults{}
	for i := range defaults {
		byNamespace[defaults[i].Namespace] = &defaults[i].Defaults
	}
	for i := range jobs {
		job, spec := &jobs[i], jobs[i].Spec
		if job.Shadow || job.Paused && !spec.Paused {
			c.idle = append(c.idle, job.Key().String())
		}
		if d := byNamespace[spec.Namespace]; d != nil {
			filled := *spec
			if d.Fill(&filled) != nil || !bytes.Equal(model.Marshal(&filled), model.Marshal(spec)) {
				c.outdated = append(c.outdated, job.Key().String())
			}
			if !slices.ContainsFunc(spec.Notify, func(n model.Notify) bool { return n.Secret == model.RedactedSecret }) {
				spec = d.WithoutInherited(spec) // a job that was applied before InheritsNotify existed does not have it set
			}
		}
		written := *spec
		if job.InheritsNotify {
			written.Notify = spec.NotifyOf(true)
		}
		c.All.Jobs = append(c.All.Jobs, written)
	}
	return c
}

// Warnings describes how the files differ from the cluster.
func (c *Content) Warnings() (warnings []string) {
	add := func(names []string, format string) {
		const named = 5
		if len(names) > named {
			names = append(slices.Clone(names[:named]), fmt.Sprintf("and %d more", len(names)-named))
		}
		if len(names) > 0 {
			warnings = append(warnings, fmt.Sprintf(format, strings.Join(names, ", ")))
		}
	}
	var masked []string
	for _, item := range c.split() {
		if strings.Contains(item.file.JSON(), `"`+model.RedactedSecret+`"`) {
			masked = append(masked, item.Title)
		}
	}
	add(c.outdated, "applying the files will change these jobs, because the defaults of their namespace are newer than they are: %s")
	add(c.idle, "these jobs are paused or in shadow mode, which the files do not record; on another cluster they would run: %s")
	add(masked, `secrets are masked in %s: before you edit those blocks or apply them to another cluster, replace "`+model.RedactedSecret+`" with secret("NAME")`)
	return warnings
}

// Oversize returns a warning if the content is too much for one apply. textBytes is the size of its files.
func (c *Content) Oversize(textBytes int) []string {
	all := api.PutJobs{Jobs: c.All.Jobs, Pools: c.All.Pools, Receivers: c.All.Receivers, Calendars: c.All.Calendars, Defaults: c.All.Defaults, Apps: c.All.Apps}
	if textBytes <= jobspec.MaxTotalBytes && len(all.Jobs) <= jobspec.MaxJobs && all.CheckSize() == nil {
		return nil
	}
	return []string{fmt.Sprintf("one command cannot apply all of this export, because it takes at most %d jobs and %d MiB when stored: "+
		`apply the files of "rota export --dir DIR" in several groups, such as one for each namespace`, jobspec.MaxJobs, model.MaxCommandBytes>>20)}
}

// Item is the job file of one object.
type Item struct {
	// Title names the object in messages.
	Title string
	Text  string
	// IsJSON is set if Text is JSON, because HCL cannot express the object.
	IsJSON bool
	// name is the name of the file, without its suffix.
	name string
	file jobprint.File
}

// Items returns a file for each object.
func (c *Content) Items() []Item {
	items := c.split()
	for i := range items {
		item := &items[i]
		if item.Text = item.file.HCL(); !jobprint.Reproduces(item.Text, item.file) {
			item.Text, item.IsJSON = item.file.JSON(), true
		}
	}
	return items
}

// split returns the items without their texts. Their files need no subdirectories, which a command reads only on request.
func (c *Content) split() (items []Item) {
	key := func(namespace, name string) string { return model.JobKey{Namespace: namespace, Name: name}.String() }
	for i, d := range c.All.Defaults {
		items = append(items, Item{Title: "the defaults of namespace " + d.Namespace, name: d.Namespace + "._defaults", file: jobprint.File{Defaults: c.All.Defaults[i : i+1]}})
	}
	for i, pool := range c.All.Pools {
		items = append(items, Item{Title: "pool " + pool.Name, name: "_pools." + pool.Name, file: jobprint.File{Pools: c.All.Pools[i : i+1]}})
	}
	for i, cal := range c.All.Calendars {
		items = append(items, Item{Title: "calendar " + key(cal.Namespace, cal.Name), name: cal.Namespace + "._calendars." + cal.Name, file: jobprint.File{Calendars: c.All.Calendars[i : i+1]}})
	}
	for i, app := range c.All.Apps {
		items = append(items, Item{Title: "executor app " + app.Key().String(), name: app.Namespace + "._executor_apps." + app.Name, file: jobprint.File{Apps: c.All.Apps[i : i+1]}})
	}
	for i := range c.All.Receivers {
		r := &c.All.Receivers[i]
		item := Item{Title: "receiver " + r.Key().String(), name: r.Namespace + "._receivers." + r.Name, file: jobprint.File{Receivers: c.All.Receivers[i : i+1]}}
		if r.IsHeartbeat() {
			item.Title, item.name = "the heartbeat", "_heartbeat"
		}
		items = append(items, item)
	}
	for i := range c.All.Jobs {
		job := &c.All.Jobs[i]
		items = append(items, Item{Title: "job " + job.Key().String(), name: job.Namespace + "." + job.Name, file: jobprint.File{Jobs: c.All.Jobs[i : i+1]}})
	}
	return items
}
