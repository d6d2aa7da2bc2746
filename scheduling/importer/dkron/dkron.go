// Package dkron reads jobs of Dkron, as its API lists and takes them.
package dkron

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/mattn/go-shellwords"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/dialect"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// Read returns a job for each object of a file in JSON.
func Read(file draft.File, opt draft.Options) (jobs []*draft.Job, err error) {
	entries, err := tree.JSON(file.Text, 1)
	for _, entry := range entries {
		job := entry.NewJob(file.Name, "dkron")
		if jobs = append(jobs, job); entry.String("name") == "" {
			job.Notef(draft.LeftOut, "this is no job of Dkron: it has no name")
			continue
		}
		readJob(job, entry, opt)
	}
	return jobs, err
}

func readJob(job *draft.Job, entry *tree.Node, opt draft.Options) {
	job.Name, job.ID = entry.String("name"), entry.String("name")
	job.Description, job.Paused = entry.String("displayname"), entry.Bool(false, "disabled")
	job.Overlap = cmp.Or(entry.String("concurrency"), model.OverlapAllow)
	for key, value := range entry.Pairs("metadata") {
		job.Labels[key] = value
	}
	for _, key := range []string{"owner", "owner_email"} {
		if value := entry.String(key); value != "" {
			job.Labels[key] = value
		}
	}
	if job.Labels["owner_email"] != "" {
		job.Notef(draft.Warning, "if Dkron sent mail to owner_email, add a receiver")
	}
	if job.After = entry.Strings("parent_job"); job.After == nil { // Dkron does not schedule a job that has a parent
		readSchedule(job, entry, opt)
	}
	task, config := draft.Task{Name: "main"}, entry.Get("executor_config")
	switch executor := entry.String("executor"); {
	case executor == "shell":
		readShell(job, &task, config, opt)
	case executor == "http":
		readHTTP(job, &task, config)
	case executor == "" && entry.String("command") != "": // before version 1
		readShell(job, &task, entry, opt)
	default:
		job.Notef(draft.LeftOut, "rota has nothing like the executor %q: write a program that does its work", executor)
		return
	}
	task.Retry(entry.Int(0, "retries"), time.Second)
	readTags(job, &task, entry)
	job.Tasks = []draft.Task{task}
	entry.Skip("id", "schedule", "timezone", "dependent_jobs", "success_count", "error_count", "last_success", "last_error", "status", "next")
	entry.NoteRest(job)
}

func readSchedule(job *draft.Job, entry *tree.Node, opt draft.Options) {
	expr, zone := dialect.CutZone(strings.TrimSpace(entry.String("schedule")), entry.String("timezone"))
	switch at, once := strings.CutPrefix(expr, "@at "); {
	case expr == "@manually":
	case once:
		t, err := parseTime(at)
		if err != nil {
			job.Notef(draft.LeftOut, "the schedule %q has no time in the form of RFC 3339", expr)
		}
		job.Schedules = []draft.Schedule{{At: t, Timezone: "UTC", Misfire: model.MisfireSkip}}
	case strings.HasPrefix(expr, "@every"):
		dialect.Dkron.Add(job, expr, "UTC", model.MisfireSkip)
		job.Notef(draft.Remark, "Dkron counted the period from its own start, and rota counts it from 1970")
	default:
		dialect.Dkron.Add(job, expr, job.Zone(zone, opt), model.MisfireSkip)
		if strings.Contains(expr, "~") {
			job.Notef(draft.Warning, "it runs as often as before, but maybe at other times: to keep Dkron's, write its value in place of ~")
		}
	}
	for i := range job.Schedules {
		job.Schedules[i].NotBefore = tree.Parse(entry, parseTime, time.Time{}, "starts_at")
		job.Schedules[i].NotAfter = tree.Parse(entry, parseTime, time.Time{}, "expires_at")
	}
}

func parseTime(text string) (time.Time, error) { return time.Parse(time.RFC3339, text) }

// readTags places the task. Without a count, as in "web:1", Dkron runs a job on every node that has its tags.
func readTags(job *draft.Job, task *draft.Task, entry *tree.Node) {
	for key, tag := range entry.Pairs("tags") {
		value, text, counted := strings.Cut(tag, ":")
		if count, err := strconv.Atoi(text); counted && (err != nil || count < 1) {
			job.Notef(draft.Paused, "the tag %s has no number of nodes after its colon, so Dkron did not run the job", key)
		} else if counted {
			task.Shards = min(count, cmp.Or(task.Shards, count))
		}
		job.Constraints = append(job.Constraints, draft.Constraint{Attribute: "label." + key, Value: value})
		job.NoteAt(job.File, 0, draft.Warning, "jobs with the tag %s=%s need nodes with that label", key, value)
	}
	if task.PerNode = task.Shards == 0; task.Shards > 1 {
		task.MaxPerNode = 1
	}
}

func readShell(job *draft.Job, task *draft.Task, config *tree.Node, opt draft.Options) {
	command, inShell := config.String("command"), config.Bool(false, "shell")
	argv := []string{"/bin/sh", "-c", command}
	if !inShell {
		var err error
		parser := &shellwords.Parser{} // as Dkron has it: no variables, no backticks
		if argv, err = parser.Parse(command); err != nil || len(argv) == 0 {
			job.Notef(draft.LeftOut, "its command is missing, or cannot be split into words")
			return
		} else if parser.Position >= 0 {
			job.Notef(draft.Warning, "without a shell, Dkron cut the command at its first ; & | < or >, and so it is here")
			job.Notef(draft.Remark, "it was written: %s", command) // not for the terminal: it may hold a password
		}
	}
	switch payload := tree.Parse(config, base64.StdEncoding.DecodeString, nil, "payload"); {
	case len(payload) > 0:
		task.RunWithInput(string(payload), argv...)
	case inShell:
		task.Driver, task.Command = model.DriverShell, command
	default:
		task.Run(argv...)
	}
	for pair := range strings.SplitSeq(config.String("env"), ",") {
		if name, value, ok := strings.Cut(pair, "="); ok {
			task.SetEnv(name, value)
		}
	}
	task.SetEnv("ENV_JOB_NAME", job.Name)
	task.Dir, task.User = config.String("cwd"), cmp.Or(config.String("su"), opt.User)
	if user, group, ok := strings.Cut(task.User, ":"); ok && strings.Trim(group, "0123456789") != "" {
		task.User = user
		job.Notef(draft.Partial, "it runs with the groups of %s: for the group %s write its number, as in user = \"NAME:GID\"", user, group)
	}
	task.Timeout = tree.Parse(config, time.ParseDuration, 0, "timeout")
	task.Memory = tree.Parse(config, parseMemory, 0, "mem_limit")
}

// parseMemory reads a size whose KB has 1024 bytes.
func parseMemory(text string) (int64, error) {
	bytes, ok := input.Size(strings.NewReplacer("KB", "KiB", "MB", "MiB", "GB", "GiB").Replace(strings.ToUpper(text)))
	if !ok {
		return strconv.ParseInt(text, 10, 64)
	}
	return bytes, nil
}

func readHTTP(job *draft.Job, task *draft.Task, config *tree.Node) {
	task.Driver, task.Headers = model.DriverHTTP, map[string]draft.Text{}
	task.Method, task.URL, task.Body = strings.ToUpper(config.String("method")), config.String("url"), config.String("body")
	task.Timeout = cmp.Or(config.Seconds("timeout"), 30*time.Second)
	parseList := func(text string) (list []string, err error) {
		err = json.Unmarshal([]byte(text), &list)
		return list, err
	}
	for _, header := range tree.Parse(config, parseList, nil, "headers") {
		if name, value, ok := strings.Cut(header, ":"); ok {
			task.Headers[name] = draft.Plain(strings.TrimSpace(value))
		}
	}
	if task.ExpectedStatus = strings.Fields(strings.ReplaceAll(config.String("expectCode"), ",", " ")); len(task.ExpectedStatus) == 0 {
		task.ExpectedStatus = []string{"2xx", "4xx", "5xx"}
		job.Notef(draft.Remark, "without expectCode, any answer was a success")
	}
	config.Skip("debug")
}
