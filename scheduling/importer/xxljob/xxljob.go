// Package xxljob reads the jobs of XXL-JOB and its record of triggers. It takes the tables xxl_job_info,
// xxl_job_group and xxl_job_log as an SQL dump, as CSV, or as JSON from the admin's API. It never copies other tables,
// such as that of the users.
//
// A handler inside an application becomes a task of the xxl-job driver. A script becomes a task on the nodes that
// have the label of its executor app.
package xxljob

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/dialect"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

const (
	// Format is the name of the format, and the value of the label "imported" of its jobs.
	Format = "xxl-job"
	// IDLabel is the label that holds a job's ID in XXL-JOB.
	IDLabel = "xxl_job_id"
	// retryPause is how often XXL-JOB looks for failed runs.
	retryPause = 10 * time.Second
)

var overlaps = map[string]string{"DISCARD_LATER": model.OverlapForbid, "COVER_EARLY": model.OverlapReplace}

// ReadAll returns a job for each row of xxl_job_info in the files. A job finds its executor app and its child jobs in
// its own file, or else in the other files. Entries without tasks carry the notes that concern no single job.
func ReadAll(files []draft.File, opt draft.Options) ([]*draft.Job, error) {
	db := &database{opt: opt, jobsByID: index{}, groupsByID: index{}, changed: map[string]int{}, apps: map[string]bool{}}
	for _, file := range files {
		if err := db.load(file); err != nil {
			return nil, fmt.Errorf("%s: %w", file.Name, err)
		}
	}
	if len(db.rows) == 0 {
		return nil, nil
	}
	jobs, byRow := make([]*draft.Job, len(db.rows)), map[*row]*draft.Job{}
	for i, r := range db.rows {
		jobs[i] = r.NewJob(r.file, Format)
		if jobs[i].ID, byRow[r] = "job "+r.String("id"), jobs[i]; len(files) > 1 {
			jobs[i].ID += " of " + r.file
		}
	}
	for _, r := range db.rows {
		db.linkChildren(r, byRow)
	}
	for i, r := range db.rows {
		db.readJob(jobs[i], r)
	}
	if first := db.rows[0]; first.listed > len(jobs) {
		db.notice(first.file, 0).Notef(draft.Partial, "the response has only %d of %d jobs: request a longer page, or import all pages together", len(jobs), first.listed)
	}
	return append(db.notices, jobs...), nil
}

// database holds the rows of all files of an import.
type database struct {
	opt                  draft.Options
	rows                 []*row
	jobsByID, groupsByID index
	// changed has the line of a statement that changes jobs after their INSERT, by file.
	changed map[string]int
	// apps has the executor apps that a notice describes.
	apps    map[string]bool
	notices []*draft.Job
}

// index finds rows by their ID and the name of their file.
type index map[string]map[string]*row

func (x index) add(r *row) {
	if id := r.String("id"); id != "" {
		if x[id] == nil {
			x[id] = map[string]*row{}
		}
		if _, twice := x[id][r.file]; twice { // the file has several databases
			x[id][r.file] = nil
		} else {
			x[id][r.file] = r
		}
	}
}

// find returns the row with an ID in a file, or else in the only other file that has one. It returns nil otherwise,
// because the files may be from different servers.
func (x index) find(id, file string) *row {
	if len(x[id]) == 1 {
		for _, r := range x[id] {
			return r
		}
	}
	return x[id][file]
}

func (db *database) load(file draft.File) error {
	before := len(db.rows)
	return readFile(file.Text, func(r *row) {
		switch r.file = file.Name; {
		case r.table == jobTable:
			db.rows = append(db.rows, r)
			db.jobsByID.add(r)
		case r.table == groupTable:
			db.groupsByID.add(r)
		case r.table == jobChange && len(db.rows) > before:
			db.changed[file.Name] = r.Line
		}
	})
}

// notice adds an entry that is not a job and only carries notes.
func (db *database) notice(file string, line int) *draft.Job {
	entry := &draft.Job{File: file, Line: line}
	db.notices = append(db.notices, entry)
	return entry
}

func (db *database) linkChildren(parent *row, jobs map[*row]*draft.Job) {
	for id := range strings.FieldsSeq(strings.ReplaceAll(parent.String("child_jobid"), ",", " ")) {
		child := jobs[db.jobsByID.find(id, parent.file)]
		if child == nil {
			jobs[parent].Notef(draft.Partial, "the job no longer starts its child job %s, which the imported files lack or have more than once: import the jobs of one database together", id)
			continue
		}
		if child.After = append(child.After, jobs[parent].ID); parent.String("executor_route_strategy") == broadcastStrategy {
			child.Notef(draft.Partial, "XXL-JOB started this job after each successful shard of %s; rota starts it once, after all shards have succeeded", jobs[parent].ID)
		}
	}
}

func (db *database) readJob(job *draft.Job, r *row) {
	job.Description = cmp.Or(r.String("job_desc"), r.String("name"))
	job.Name = cmp.Or(r.String("name"), job.Description, r.String("executor_handler"))
	job.Overlap = cmp.Or(overlaps[r.String("executor_block_strategy")], model.OverlapQueue)
	job.Mail = []draft.Mail{{Event: "failure", To: r.String("alarm_email")}}
	for label, column := range map[string]string{"author": "author", "job_group": "job_group", IDLabel: "id"} {
		if value := r.String(column); value != "" {
			job.Labels[label] = value
		}
	}
	if r.computed != "" {
		job.Notef(draft.LeftOut, "%s is an expression that only a database can evaluate: load the file into a database and import a dump of the table", r.computed)
		return
	}
	task := draft.Task{Name: "main", Timeout: r.Seconds("executor_timeout")}
	if task.Retry(r.Int(0, "executor_fail_retry_count"), retryPause); !db.readWork(job, &task, r) {
		return
	}
	retryAfterLoss(job, &task)
	job.Tasks = []draft.Task{task}
	readSchedule(job, r, db.opt)
	if r.ambiguous {
		job.Notef(draft.Paused, "the file does not show how it escapes backslashes and quotes, and was read as output of MySQL: check the job, "+
			"or import a complete dump from mysqldump or pg_dump")
	}
	if line := db.changed[r.file]; line > 0 {
		job.NoteAt(r.file, line, draft.Paused, "this statement changes jobs after they were inserted, and was ignored: load the file into a database and import a dump of the table")
	}
	r.Skip("add_time", "schedule_conf", "update_time", "executor_handler", "glue_source", "glue_remark", "glue_updatetime", "trigger_last_time", "trigger_next_time")
	r.NoteRest(job)
}

func readSchedule(job *draft.Job, r *row, opt draft.Options) {
	kind, conf := r.String("schedule_type"), strings.TrimSpace(r.String("schedule_conf", "job_cron"))
	misfire, started := model.MisfireSkip, r.Bool(false, "trigger_status")
	if r.String("misfire_strategy") == "FIRE_ONCE_NOW" {
		misfire = model.MisfireLast
	}
	if kind == "NONE" || kind+conf == "" {
		return
	}
	if !r.Has("trigger_status") {
		job.Notef(draft.Paused, "the row has no column trigger_status, so it is unknown whether the schedule was running: remove paused if it was")
	} else if !started && len(job.After) > 0 { // a paused job would not follow its parent
		job.Notef(draft.Remark, "the job's own schedule, %q, was stopped in XXL-JOB, so the job runs only after its parent", conf)
		return
	} else if job.Paused = !started; job.Paused {
		job.Notef(draft.Remark, "the job is paused because it was stopped in XXL-JOB")
	}
	switch period := r.Seconds("schedule_conf"); {
	case kind == "CRON" || kind == "":
		dialect.Quartz.Add(job, conf, job.Zone("", opt), misfire)
	case kind == "FIX_RATE" && period > 0:
		job.Schedules = []draft.Schedule{{Every: period, From: nextTrigger(r), Timezone: "UTC", Misfire: misfire}}
		if job.Schedules[0].From.IsZero() {
			job.Notef(draft.Remark, "XXL-JOB counted the period from the time when the job was started; rota counts it from 1970-01-01 UTC")
		}
	default:
		job.Notef(draft.LeftOut, "the schedule %s %q has no equivalent in rota: write the job with cron or every", kind, conf)
	}
}

// nextTrigger returns the next time of a running job, which fixes the phase of its period, or the zero time.
func nextTrigger(r *row) time.Time {
	next, ok := parseMilliseconds(r.String("trigger_next_time"))
	if !ok {
		return time.Time{}
	}
	return next.Truncate(time.Second).UTC()
}
