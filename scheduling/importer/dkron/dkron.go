// Package dkron reads Dkron jobs in the JSON format of its API.
package dkron

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"maps"
	"math"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/mattn/go-shellwords"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// Read returns a job for each object of a file in JSON.
func Read(file draft.File, opt draft.Options) (jobs []*draft.Job, err error) {
	entries, err := tree.JSON(file.Text, 1)
	for _, entry := range entries {
		job := entry.NewJob(file.Name, "dkron")
		if jobs = append(jobs, job); entry.String("name") == "" {
			job.Notef(draft.LeftOut, "this object has no name, so it is not a Dkron job: import the response of GET /v1/jobs")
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
	maps.Insert(job.Labels, entry.Pairs("metadata"))
	for _, key := range []string{"owner", "owner_email"} {
		if value := entry.String(key); value != "" {
			job.Labels[key] = value
		}
	}
	if job.Labels["owner_email"] != "" {
		job.Notef(draft.Warning, "the job sends no email to owner_email: add a receiver if Dkron was configured to send email")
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
		job.Notef(draft.LeftOut, "the executor %q has no equivalent in rota: write a job whose command does the same work", executor)
		return
	}
	task.Retry(entry.Int(0, "retries"), time.Second)
	readTags(job, &task, entry)
	job.Tasks = []draft.Task{task}
	entry.Skip("id", "schedule", "timezone", "dependent_jobs", "success_count", "error_count", "last_success", "last_error", "status", "next")
	entry.NoteRest(job)
}

// readTags places the task. Without a count, as in "web:1", Dkron runs a job on every node that has its tags.
func readTags(job *draft.Job, task *draft.Task, entry *tree.Node) {
	for key, tag := range entry.Pairs("tags") {
		value, text, counted := strings.Cut(tag, ":")
		if count, err := strconv.Atoi(text); counted && (err != nil || count < 1) {
			job.Notef(draft.Paused, "Dkron did not run the job, because its tag %s has no positive number after the colon: check the constraint and the number of shards", key)
		} else if counted {
			task.Shards = min(count, cmp.Or(task.Shards, count))
		}
		job.Constraints = append(job.Constraints, draft.Constraint{Attribute: "label." + key, Value: value})
		job.NoteAt(job.File, 0, draft.Warning, "jobs with the tag %s=%s run only on nodes with that label: add the label to the nodes that had the tag", key, value)
	}
	if task.PerNode = task.Shards == 0; task.Shards > 1 {
		task.MaxPerNode = 1
		job.Notef(draft.Paused, "the job runs %d times, whereas Dkron ran it at most once on each node: lower the count of shards if fewer nodes match", task.Shards)
	}
}

// launchers are the programs whose arguments can start a background process on the same machine.
var launchers = []string{"sh", "dash", "bash", "screen", "tmux", "sudo", "nohup", "env"}

func readShell(job *draft.Job, task *draft.Task, config *tree.Node, opt draft.Options) {
	command, inShell := config.String("command"), config.Bool(false, "shell")
	argv := []string{"/bin/sh", "-c", command}
	if !inShell {
		var err error
		parser := &shellwords.Parser{} // as Dkron has it: no variables, no backticks
		if argv, err = parser.Parse(command); err != nil || len(argv) == 0 {
			job.Notef(draft.LeftOut, "the command is empty or has an unmatched quote or parenthesis: correct it and import the job again")
			return
		} else if parser.Position >= 0 {
			job.Notef(draft.Warning, "the command ends at its first ; & | < or >, as it did in Dkron without shell = true: use driver = \"shell\" to run all of it")
			job.Notef(draft.Remark, "the full command was: %s", command) // not for the terminal: it may hold a password
			command = string([]rune(command)[:parser.Position])
		}
	}
	if slices.Contains(launchers, path.Base(argv[0])) {
		job.RefuseBackground(command) // waiting for such a process would change timeouts, overlap and dependent jobs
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
		job.Notef(draft.Partial, "the job runs with the groups of the user %s instead of the group %s: add the group's number, as in user = \"NAME:GID\"", user, group)
	}
	task.Timeout = tree.Parse(config, time.ParseDuration, 0, "timeout")
	task.Memory = tree.Parse(config, parseMemory, 0, "mem_limit")
	task.OnNodeLoss = model.OnLossFail // Dkron does not start a command again because its node is lost
	if !inShell {
		command = strings.Join(argv, " ")
	}
	checkSurroundings(job, task, command)
}

// checkSurroundings notes what the command got from Dkron's agent and does not get from rota.
func checkSurroundings(job *draft.Job, task *draft.Task, command string) {
	job.CheckDirectory(task.Dir, command, true, "the working directory of Dkron's agent")
	job.CheckUserVariables(task)
	job.NoteAt(job.File, 0, draft.Warning, "commands inherited the user, environment variables and working directory of Dkron's agent; "+
		"in rota they get the default user, a minimal environment and the directory /: set user, env and dir where a command needs more")
}

var memoryForm = lazyregexp.New(`^(\d{1,15}(?:\.\d+)?)\s*([KMGT]?)(?:I?B)?$`)

// parseMemory reads a size such as 512M or 1.5GB. Its units are powers of 1024.
func parseMemory(text string) (int64, error) {
	m := memoryForm().FindStringSubmatch(strings.ToUpper(strings.TrimSpace(text)))
	if m == nil {
		return 0, strconv.ErrSyntax
	}
	size, err := strconv.ParseFloat(m[1], 64)
	if m[2] != "" {
		size *= math.Pow(1024, float64(1+strings.Index("KMGT", m[2])))
	}
	if size > 1<<60 {
		return 0, strconv.ErrRange
	}
	return int64(size), err
}

// unlimitedRequest is the timeout of a request that had none. Without a timeout, rota would allow five minutes.
const unlimitedRequest = 24 * time.Hour

func readHTTP(job *draft.Job, task *draft.Task, config *tree.Node) {
	task.Driver, task.Headers = model.DriverHTTP, map[string]draft.Text{}
	task.Method, task.URL, task.Body = strings.ToUpper(config.String("method")), config.String("url"), config.String("body")
	task.Timeout = cmp.Or(config.Seconds("timeout"), 30*time.Second)
	if config.String("timeout") == "0" {
		task.Timeout = unlimitedRequest
	}
	if task.Method == "" {
		job.Notef(draft.Paused, "Dkron never sent the request, because it has no method: set method, or delete the job")
	}
	if config.Bool(false, "tlsNoVerifyPeer") || config.Skip("tlsCertificateFile", "tlsCertificateKeyFile", "tlsRootCAsFile") {
		job.Notef(draft.Paused, "the request had its own TLS settings, and the http driver uses only the node's trust store: "+
			"add the server's CA to that store, or send the request with curl")
	}
	job.ExpectBody(task, "expectBody", config.String("expectBody"))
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
		job.Notef(draft.Remark, "Dkron counted every response as a success, because expectCode was not set")
	}
	config.Skip("debug")
}
