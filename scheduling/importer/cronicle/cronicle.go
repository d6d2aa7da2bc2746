// Package cronicle reads Cronicle events from the output of "control.sh export" or from the JSON of its API. It ignores
// the users and API keys in an export.
package cronicle

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/dialect"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// export has the events, and the plugins, categories and server groups by "LIST/ID".
type export struct {
	events []*tree.Node
	named  map[string]*tree.Node
}

var pageLine = lazyregexp.New(`^global/(schedule|plugins|categories|server_groups)/-?\d+ - `)

func parse(text string) (*export, error) {
	e := &export{named: map[string]*tree.Node{}}
	if tree.IsJSON(text) {
		values, err := tree.JSON(text, 1)
		for _, value := range values {
			if value.Get("code") == nil {
				e.events = append(e.events, value)
			}
			e.events = append(e.events, value.List("rows", "event")...)
		}
		return e, err
	}
	for i, line := range strings.Split(text, "\n") {
		m := pageLine().FindStringSubmatch(line)
		if m == nil {
			continue
		}
		pages, err := tree.JSON(line[len(m[0]):], i+1)
		if err != nil || len(pages) != 1 {
			return nil, cmp.Or(err, fmt.Errorf("line %d: expected a key, \" - \" and one JSON value: export the data again with \"control.sh export\"", i+1))
		}
		for _, item := range pages[0].List("items") {
			if e.named[m[1]+"/"+item.String("id")] = item; m[1] == "schedule" {
				e.events = append(e.events, item)
			}
		}
	}
	return e, nil
}

// sharedBytes returns the size of categories, plugins and groups, counted once for each event that reads them.
func (e *export) sharedBytes() (size int64) {
	for _, event := range e.events {
		for key, list := range map[string]string{"category": "categories/", "plugin": "plugins/", "target": "server_groups/"} {
			if item := e.named[list+event.String(key)]; item != nil {
				size += int64(len(item.Source))
			}
		}
	}
	return size
}

// Read returns a job for each event of a file.
func Read(file draft.File, opt draft.Options) (jobs []*draft.Job, err error) {
	e, err := parse(file.Text)
	if err != nil {
		return nil, err
	}
	if e.sharedBytes() > jobspec.MaxTotalBytes {
		return nil, draft.ErrTooLarge
	}
	parents := map[string][]string{}
	for _, event := range e.events {
		job := event.NewJob(file.Name, "cronicle")
		job.Source = creator().ReplaceAllString(job.Source, "${1}…")
		if chain := event.String("chain"); chain != "" {
			parents[chain] = append(parents[chain], event.String("id"))
		}
		e.readEvent(job, event, opt)
		jobs = append(jobs, job)
	}
	known := map[string]bool{}
	for _, job := range jobs {
		job.After, known[job.ID] = parents[job.ID], true
	}
	for i, event := range e.events {
		if chain := event.String("chain"); chain != "" && !known[chain] {
			jobs[i].Notef(draft.Partial, "the job no longer starts the chained event %s, which is not in this file: import both events together", chain)
		}
	}
	return jobs, nil
}

// creator matches the credentials with which an event was made: some versions keep them in it.
var creator = lazyregexp.New(`("(?:api_key|session_id)"\s*:\s*")[^"]*`)

func (e *export) readEvent(job *draft.Job, event *tree.Node, opt draft.Options) {
	job.ID, job.Name = event.String("id"), event.String("title")
	job.Description = cmp.Or(event.String("notes"), job.Name)
	category, plugin := e.named["categories/"+event.String("category")], e.named["plugins/"+event.String("plugin")]
	if name := cmp.Or(category.String("title"), event.String("category")); name != "" {
		job.Labels["category"] = name
	}
	job.Paused = !event.Bool(false, "enabled") || !category.Bool(true, "enabled") || !plugin.Bool(true, "enabled")
	readTiming(job, event, opt)
	task := draft.Task{Name: "main", Timeout: event.Seconds("timeout"), PerNode: event.Bool(false, "multiplex")}
	task.Retry(event.Int(0, "retries"), event.Seconds("retry_delay"))
	readLimits(job, &task, event, category)
	switch id := event.String("plugin"); id {
	case "shellplug":
		readProcess(job, &task, event, plugin, opt)
		readScript(job, &task, event.Get("params"))
	case "urlplug":
		readRequest(job, &task, event.Get("params"))
	default:
		job.Notef(draft.LeftOut, "the plugin %q depends on Cronicle's plugin protocol: write a job whose command does the same work", cmp.Or(plugin.String("title"), id))
		return
	}
	job.Tasks = []draft.Task{task}
	e.readTarget(job, event.String("target"))
	if algo := event.String("algo"); strings.HasPrefix(algo, "prefer_") && !task.PerNode && !e.isServer(event.String("target")) {
		job.Notef(draft.Partial, "the algorithm %s always chose the same server, and rota may choose any node of the group: "+
			"add a constraint or an affinity for that node", algo)
	}
	readOverlap(job, event, category)
	readNotifications(job, event, category)
	event.Skip("created", "modified", "username", "api_key", "api_key_id", "api_title", "detached", "queue_max", "salt", "session_id")
	event.NoteRest(job)
}

// readLimits reads the limits of an event. Those of its category hold where it has none.
func readLimits(job *draft.Job, task *draft.Task, event, category *tree.Node) {
	number := func(s string) (int64, error) { return strconv.ParseInt(s, 10, 64) }
	task.Memory = cmp.Or(tree.Parse(event, number, 0, "memory_limit"), tree.Parse(category, number, 0, "memory_limit"))
	sustain := event.Seconds("memory_sustain")
	if tree.Parse(event, number, 0, "memory_limit") == 0 {
		sustain = category.Seconds("memory_sustain")
	}
	if task.Memory > 0 && sustain > 0 {
		job.Notef(draft.Partial, "Cronicle let the job exceed its memory limit for %s, and rota kills it at once: raise memory if the job has peaks", sustain)
	}
	for _, key := range []string{"cpu_limit", "log_max_size"} {
		if tree.Parse(category, number, 0, key) > 0 {
			job.Notef(draft.Partial, "the %s of its category was not imported: set cpu or output_limit in the task if you need a limit", key)
		}
	}
}

// readTiming adds the schedule. An event without a timing runs on demand.
func readTiming(job *draft.Job, event *tree.Node, opt draft.Options) {
	timing, zone, catchUp := event.Get("timing"), event.String("timezone"), event.Bool(false, "catch_up")
	if timing == nil || timing.Children == nil {
		return
	}
	list := func(key string) (values []int) {
		for _, text := range timing.Strings(key) {
			v, err := strconv.Atoi(text)
			if err != nil {
				v = -1 // which no list takes
			}
			values = append(values, v)
		}
		return values
	}
	lists := dialect.Lists{Minutes: list("minutes"), Hours: list("hours"), Days: list("days"), Months: list("months"), Weekdays: list("weekdays"), Years: list("years")}
	s, err := lists.Schedule(job.Zone(zone, opt), model.MisfireSkip)
	if err != nil {
		job.Notef(draft.LeftOut, "the timing is invalid: %v", err)
	}
	if catchUp {
		s.Misfire, s.MisfireLimit = model.MisfireAll, 1000
	}
	job.Schedules = []draft.Schedule{s}
}

func readOverlap(job *draft.Job, event, category *tree.Node) {
	job.Overlap = model.OverlapAllow
	switch limit, queue := event.Int(0, "max_children"), event.Bool(false, "queue"); {
	case limit == 1 && (queue || event.Bool(false, "catch_up")): // Cronicle then makes up for what it could not start
		job.Overlap = model.OverlapQueue
	case limit == 1:
		job.Overlap = model.OverlapForbid
	case limit > 1:
		job.Notef(draft.Partial, "the limit of %d concurrent runs was not imported: use a pool of that size", limit)
	}
	if limit := category.Int(0, "max_children"); limit > 0 {
		job.Notef(draft.Partial, "the category's limit of %d concurrent runs was not imported: let its jobs share a pool of that size", limit)
	}
}

// isServer reports whether a target is the host name of one server and not a group.
func (e *export) isServer(target string) bool {
	return e.named["server_groups/"+target] == nil && target != "allgrp"
}

func (e *export) readTarget(job *draft.Job, target string) {
	switch group := e.named["server_groups/"+target]; {
	case target == "", group.String("regexp") == ".+", group == nil && target == "allgrp":
	case group != nil:
		job.Constraints = []draft.Constraint{{Attribute: "name", Operator: "regexp", Value: group.String("regexp")}}
	default:
		job.Constraints = []draft.Constraint{{Attribute: "name", Value: target}}
		if len(e.named) == 0 {
			job.Notef(draft.Paused, "the target %s may be a server or a group, and was read as the name of a node: "+
				"check the constraint, or import the file of \"control.sh export\", which lists the groups", target)
		}
	}
	if job.Constraints != nil {
		job.NoteAt(job.File, 0, draft.Warning, "targets became constraints on the node's name: name each node like its server in Cronicle, or change the constraints")
	}
}

func readNotifications(job *draft.Job, event, category *tree.Node) {
	setting := func(key string) string { return cmp.Or(event.String(key), category.String(key)) }
	job.Mail = []draft.Mail{{Event: "success", To: setting("notify_success")}, {Event: "failure", To: setting("notify_fail")}}
	if url := setting("web_hook"); url != "" {
		job.Notify = []draft.Notify{{On: []string{"success", "failure"}, URL: url}}
		job.Notef(draft.Partial, "web_hook now receives rota's JSON format, and only when a run ends: adapt the service that receives it")
	}
}
