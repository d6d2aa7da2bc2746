// Package xxljob reads the jobs of XXL-JOB: rows of xxl_job_info in a dump of MySQL, or in JSON as its
// API lists them. Other tables, that of its users among them, are never copied.
package xxljob

import (
	"cmp"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/dialect"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

var (
	overlaps     = map[string]string{"DISCARD_LATER": model.OverlapForbid, "COVER_EARLY": model.OverlapReplace}
	interpreters = map[string]string{
		"GLUE_SHELL": "bash", "GLUE_PYTHON": "python", "GLUE_PYTHON2": "python", "GLUE_PYTHON3": "python3", "GLUE_PHP": "php", "GLUE_NODEJS": "node",
	}
)

// Read returns a job for each row of a file.
func Read(file draft.File, opt draft.Options) (jobs []*draft.Job, err error) {
	var entries []*tree.Node
	if tree.IsJSON(file.Text) {
		entries, err = tree.JSON(file.Text, 1)
		entries = unwrap(entries)
	} else {
		entries, err = rows(file.Text)
	}
	parents, known := map[string][]string{}, map[string]bool{}
	for _, row := range entries {
		known[row.String("id")] = true
		for _, child := range children(row) {
			parents[child] = append(parents[child], row.String("id"))
		}
	}
	for _, row := range entries {
		job := row.NewJob(file.Name, "xxl-job")
		job.ID, job.After = row.String("id"), parents[row.String("id")]
		for _, child := range children(row) {
			if !known[child] {
				job.Notef(draft.Partial, "it started the job %s, which is not in this file", child)
			}
		}
		readJob(job, row, opt)
		jobs = append(jobs, job)
	}
	return jobs, err
}

// unwrap returns the rows in answers of the API.
func unwrap(values []*tree.Node) (entries []*tree.Node) {
	for _, value := range values {
		if value.Get("job_desc") == nil && value.Get("code", "recordsTotal", "data") != nil {
			entries = append(entries, unwrap(value.List("data", "content"))...)
		} else {
			entries = append(entries, value)
		}
	}
	return entries
}

func children(row *tree.Node) []string {
	return strings.Fields(strings.ReplaceAll(row.String("child_jobid"), ",", " "))
}

func readJob(job *draft.Job, row *tree.Node, opt draft.Options) {
	job.Name, job.Description = row.String("job_desc"), row.String("job_desc")
	job.Overlap = cmp.Or(overlaps[row.String("executor_block_strategy")], model.OverlapQueue)
	job.Mail = []draft.Mail{{Event: "failure", To: row.String("alarm_email")}}
	for _, key := range []string{"author", "job_group"} {
		if value := row.String(key); value != "" {
			job.Labels[key] = value
		}
	}
	glue := row.String("glue_type")
	if interpreters[glue] == "" {
		job.Notef(draft.LeftOut, "%q is of the type %q (handler %q), which runs inside an executor: write a job with a program or a request that does its work",
			job.Name, glue, row.String("executor_handler"))
		return
	}
	readSchedule(job, row, opt)
	if glue == "GLUE_PYTHON" {
		job.Notef(draft.Warning, "GLUE_PYTHON is run with python: if your XXL-JOB calls it GLUE(Python3), write python3 in the command's last line")
	}
	task := draft.Task{Name: "main", User: opt.User, Timeout: row.Seconds("executor_timeout")}
	task.RunScript(interpreters[glue], row.String("glue_source"), draft.ShellQuote(row.String("executor_param"))+` "$ROTA_SHARD_INDEX" "$ROTA_SHARD_COUNT"`)
	task.Retry(row.Int(0, "executor_fail_retry_count"), retryPause)
	task.PerNode = row.String("executor_route_strategy") == "SHARDING_BROADCAST"
	job.Tasks = []draft.Task{task}
	job.NoteAt(job.File, 0, draft.Warning, "jobs ran on the machines of their executor, and now run on any node: add constraints where that matters")
	row.Skip("add_time", "update_time", "executor_handler", "glue_remark", "glue_updatetime", "trigger_last_time", "trigger_next_time")
	row.NoteRest(job)
}

// retryPause is how often XXL-JOB looks for failed runs.
const retryPause = 10 * time.Second

func readSchedule(job *draft.Job, row *tree.Node, opt draft.Options) {
	kind, conf := cmp.Or(row.String("schedule_type"), "CRON"), row.String("schedule_conf", "job_cron")
	misfire, started := model.MisfireSkip, row.Bool(false, "trigger_status")
	if row.String("misfire_strategy") == "FIRE_ONCE_NOW" {
		misfire = model.MisfireLast
	}
	switch {
	case kind == "NONE":
		return
	case !started && len(job.After) > 0: // a paused job would not follow its parent
		job.Notef(draft.Remark, "its own schedule, %s %s, was stopped", kind, conf)
		return
	case kind == "CRON":
		dialect.Quartz.Add(job, conf, job.Zone("", opt), misfire)
	case kind == "FIX_RATE" && row.Seconds("schedule_conf") > 0:
		job.Schedules = []draft.Schedule{{Every: row.Seconds("schedule_conf"), Timezone: "UTC", Misfire: misfire}}
		job.Notef(draft.Remark, "XXL-JOB counted the period from the job's start, and rota counts it from 1970")
	default:
		job.Notef(draft.LeftOut, "rota has no schedule like %s %q", kind, conf)
	}
	job.Paused = !started
}
