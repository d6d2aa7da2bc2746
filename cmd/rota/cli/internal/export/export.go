// Package export turns the objects of a cluster into job files, for "rota export". Each file is parsed again before it
// is used. If HCL cannot express an object exactly, the object is written as JSON, which job files may also contain.
package export

import (
	"bytes"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobprint"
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
			if d.Fill(&filled); !bytes.Equal(model.Marshal(&filled), model.Marshal(spec)) {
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

// Item is the job file of one object.
type Item struct {
	// Title names the object in messages.
	Title string
	Text  string
	// IsJSON is set if Text is JSON, because HCL cannot express the object.
	IsJSON bool
	// dir and name make up the path of the file, without its suffix.
	dir, name string
	file      jobprint.File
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

// split returns the items without their texts. Names of objects begin with a letter or a digit, so the directories and
// files whose names begin with "_" cannot collide with a namespace or a job.
func (c *Content) split() (items []Item) {
	key := func(namespace, name string) string { return model.JobKey{Namespace: namespace, Name: name}.String() }
	for i, d := range c.All.Defaults {
		items = append(items, Item{Title: "the defaults of namespace " + d.Namespace, dir: d.Namespace, name: "_defaults", file: jobprint.File{Defaults: c.All.Defaults[i : i+1]}})
	}
	for i, pool := range c.All.Pools {
		items = append(items, Item{Title: "pool " + pool.Name, dir: "_pools", name: pool.Name, file: jobprint.File{Pools: c.All.Pools[i : i+1]}})
	}
	for i, cal := range c.All.Calendars {
		items = append(items, Item{Title: "calendar " + key(cal.Namespace, cal.Name), dir: path.Join(cal.Namespace, "_calendars"), name: cal.Name, file: jobprint.File{Calendars: c.All.Calendars[i : i+1]}})
	}
	for i, app := range c.All.Apps {
		items = append(items, Item{Title: "executor app " + app.Key().String(), dir: path.Join(app.Namespace, "_executor_apps"), name: app.Name, file: jobprint.File{Apps: c.All.Apps[i : i+1]}})
	}
	for i := range c.All.Receivers {
		r := &c.All.Receivers[i]
		item := Item{Title: "receiver " + r.Key().String(), dir: path.Join(r.Namespace, "_receivers"), name: r.Name, file: jobprint.File{Receivers: c.All.Receivers[i : i+1]}}
		if r.IsHeartbeat() {
			item.Title, item.dir, item.name = "the heartbeat", ".", "_heartbeat"
		}
		items = append(items, item)
	}
	for i := range c.All.Jobs {
		job := &c.All.Jobs[i]
		items = append(items, Item{Title: "job " + job.Key().String(), dir: job.Namespace, name: job.Name, file: jobprint.File{Jobs: c.All.Jobs[i : i+1]}})
	}
	return items
}
