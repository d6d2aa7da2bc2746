// Package cronicle reads the events of Cronicle: from "control.sh export", or as its API lists them.
// The users and API keys of an export are never read.
package cronicle

import (
	"cmp"
	"fmt"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/dialect"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
	"github.com/rota-scheduler/rota/scheduling/jobspec"
)

// export has the events, and the plugins, categories and server groups by "LIST/ID".
type export struct {
	events []*tree.Node
	named  map[string]*tree.Node
}

var pageLine = regexp.MustCompile(`^global/(schedule|plugins|categories|server_groups)/-?\d+ - `)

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
		m := pageLine.FindStringSubmatch(line)
		if m == nil {
			continue
		}
		pages, err := tree.JSON(line[len(m[0]):], i+1)
		if err != nil || len(pages) != 1 {
			return nil, cmp.Or(err, fmt.Errorf("line %d: want KEY - JSON", i+1))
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
		job.Source = creator.ReplaceAllString(job.Source, "${1}…")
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
			jobs[i].Notef(draft.Partial, "it started the event %s, which is not in this file", chain)
		}
	}
	return jobs, nil
}

// creator matches the credentials with which an event was made: some versions keep them in it.
var creator = regexp.MustCompile(`("(?:api_key|session_id)"\s*:\s*")[^"]*`)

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
		readScript(job, &task, event.Get("params"))
		readPlugin(job, &task, plugin, opt)
	case "urlplug":
		readRequest(job, &task, event.Get("params"))
	default:
		job.Notef(draft.LeftOut, "the plugin %q speaks Cronicle's protocol: write a job with a program that does its work", cmp.Or(plugin.String("title"), id))
		return
	}
	job.Tasks = []draft.Task{task}
	e.readTarget(job, event.String("target"))
	readOverlap(job, event, category)
	readNotifications(job, event, category)
	event.Skip("created", "modified", "username", "api_key", "api_key_id", "api_title", "algo", "detached", "queue_max", "memory_sustain", "salt", "session_id")
	event.NoteRest(job)
}

// readLimits reads the limits of an event. Those of its category hold where it has none.
func readLimits(job *draft.Job, task *draft.Task, event, category *tree.Node) {
	number := func(s string) (int64, error) { return strconv.ParseInt(s, 10, 64) }
	task.Memory = cmp.Or(tree.Parse(event, number, 0, "memory_limit"), tree.Parse(category, number, 0, "memory_limit"))
	for _, key := range []string{"cpu_limit", "log_max_size"} {
		if tree.Parse(category, number, 0, key) > 0 {
			job.Notef(draft.Partial, "not carried over: %s of its category", key)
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
		job.Notef(draft.LeftOut, "its timing cannot be read: %v", err)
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
		job.Notef(draft.Partial, "at most %d runs were active at once: use a pool for that", limit)
	}
	if limit := category.Int(0, "max_children"); limit > 0 {
		job.Notef(draft.Partial, "at most %d runs of its category were active at once: use a pool for that", limit)
	}
}

func (e *export) readTarget(job *draft.Job, target string) {
	switch group := e.named["server_groups/"+target]; {
	case target == "", group.String("regexp") == ".+", group == nil && target == "allgrp":
	case group != nil:
		job.Constraints = []draft.Constraint{{Attribute: "name", Operator: "regexp", Value: group.String("regexp")}}
	default:
		job.Constraints = []draft.Constraint{{Attribute: "name", Value: target}}
		if len(e.named) == 0 {
			job.Notef(draft.Paused, "its target %s is taken as the name of a node: for a group of servers, import the file of \"control.sh export\"", target)
		}
	}
}

func readNotifications(job *draft.Job, event, category *tree.Node) {
	setting := func(key string) string { return cmp.Or(event.String(key), category.String(key)) }
	job.Mail = []draft.Mail{{Event: "success", To: setting("notify_success")}, {Event: "failure", To: setting("notify_fail")}}
	if url := setting("web_hook"); url != "" {
		job.Notify = []draft.Notify{{On: []string{"success", "failure"}, URL: url}}
		job.Notef(draft.Partial, "web_hook gets rota's message, which differs from Cronicle's, and none at the start of a run")
	}
}

var ownVariable = regexp.MustCompile(`(?:\$\{?|(?i:env(?:iron)?)(?:\.get)?[.(\[{]["']?)(JOB_[A-Z_]+|CRONICLE)\b`)

func readScript(job *draft.Job, task *draft.Task, params *tree.Node) {
	source := params.String("script")
	first, _, _ := strings.Cut(source, "\n")
	if interpreter, ok := strings.CutPrefix(first, "#!"); ok && strings.TrimSpace(interpreter) != "/bin/sh" {
		words := strings.Fields(interpreter)
		for i := range words {
			words[i] = draft.ShellQuote(words[i])
		}
		task.RunScript(strings.Join(words, " "), source, "")
	} else {
		task.Driver, task.Command = model.DriverShell, source
	}
	if m := ownVariable.FindStringSubmatch(source); m != nil {
		job.Notef(draft.Paused, "its script reads %s, which Cronicle set: use the variables of rota, such as ROTA_RUN_ID", m[1])
	}
	params.Skip("annotate")
}

// readPlugin reads what the shell plugin sets for all its events.
func readPlugin(job *draft.Job, task *draft.Task, plugin *tree.Node, opt draft.Options) {
	if group := plugin.String("gid"); group != "" {
		job.Notef(draft.Partial, "it ran with the group %s: write its number, as in user = \"NAME:GID\"", group)
	}
	task.User, task.Dir = cmp.Or(plugin.String("uid"), opt.User), plugin.String("cwd")
	for name, value := range plugin.Pairs("env") {
		task.SetEnv(name, value)
	}
}

var placeholder = regexp.MustCompile(`\[[a-z_/]+\]`)

func readRequest(job *draft.Job, task *draft.Task, params *tree.Node) {
	task.Driver, task.Headers = model.DriverHTTP, map[string]draft.Text{}
	task.Method, task.URL = params.String("method"), params.String("url")
	if data := params.String("data"); task.Method == http.MethodPost {
		task.Body = data
	}
	task.Timeout = cmp.Or(params.Seconds("timeout"), task.Timeout, 30*time.Second)
	for line := range strings.Lines(params.String("headers")) {
		if name, value, ok := strings.Cut(line, ":"); ok {
			task.Headers[strings.TrimSpace(name)] = draft.Plain(strings.TrimSpace(value))
		}
	}
	if found := placeholder.FindString(task.URL + task.Body + params.String("headers")); found != "" {
		job.Notef(draft.Paused, "Cronicle filled in %s: use a reference to the run", found)
	}
	if !params.Bool(false, "follow") { // a redirect was then a success
		task.ExpectedStatus = []string{"2xx", "3xx"}
	}
}
