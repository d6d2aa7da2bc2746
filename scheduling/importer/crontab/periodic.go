package crontab

import (
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/dialect"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

// This file has what runs by periods and has no times of its own: anacron, and the folders of run-parts.

const systemPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

// anacronDays are the day fields for the periods of anacron that a calendar has.
var anacronDays = map[string]string{
	"1": "* * *", "@daily": "* * *", "7": "* * 0", "@weekly": "* * 0", "@monthly": "1 * *", "@yearly": "1 1 *", "@annually": "1 1 *",
}

func (r *reader) anacronEntry(job *draft.Job, line string) {
	head, command := cutWords(line, 3)
	words := strings.Split(head, " ")
	days, known := anacronDays[words[0]]
	period, errPeriod := strconv.ParseUint(words[0], 10, 16)
	delay, errDelay := strconv.ParseUint(words[1], 10, 16)
	if command == "" || errDelay != nil || !known && (errPeriod != nil || period == 0) {
		job.Notef(draft.LeftOut, "this line is not valid in an anacrontab: expected a period in days, a delay in minutes, a name and a command")
		return
	}
	start := uint64(7*60 + 30) // when Debian first starts anacron each day
	first, _, _ := strings.Cut(r.vars["START_HOURS_RANGE"], "-")
	if hour, err := strconv.ParseUint(first, 10, 5); err == nil {
		start = hour * 60
	}
	if start += delay; known {
		dialect.Vixie.Add(job, fmt.Sprintf("%d %d %s", start%60, start/60%24, days), job.Zone("", r.opt), model.MisfireLast)
	} else {
		job.Schedules = []draft.Schedule{{Every: time.Duration(period) * 24 * time.Hour, Timezone: "UTC", Misfire: model.MisfireLast}}
	}
	job.Notef(draft.Remark, "anacron counted days from the last run; this job runs at fixed times, and once after it has missed any")
	job.Name, job.Overlap = "anacron-"+words[2], model.OverlapForbid
	job.Tasks = []draft.Task{newTask(job, command, "", "root", r.vars)}
}

// folderTimes are the times of the run-parts folders in Debian's /etc/crontab.
var folderTimes = map[string]string{
	"cron.hourly": "17 * * * *", "cron.daily": "25 6 * * *", "cron.weekly": "47 6 * * 7", "cron.monthly": "52 6 1 * *", "cron.yearly": "0 0 1 1 *",
}

// IsScript reports whether a file is in a folder of run-parts. Only its name is needed then.
func IsScript(file string) bool { return folderTimes[folder(file)] != "" }

// scriptJobs returns a job for each script, unless one of the entries runs its whole folder.
func scriptJobs(scripts []draft.File, entries []*draft.Job, opt draft.Options) (jobs []*draft.Job) {
	runners := map[string]int{}
	for _, file := range scripts {
		dir := folder(file.Name)
		if _, known := runners[dir]; !known {
			runners[dir] = slices.IndexFunc(entries, func(j *draft.Job) bool {
				return len(j.Tasks) > 0 && strings.Contains(j.Source, "run-parts") && strings.Contains(j.Source, "/"+dir)
			})
		}
		job := &draft.Job{File: file.Name}
		jobs = append(jobs, job)
		if runners[dir] >= 0 {
			job.Notef(draft.Remark, "this script needs no job of its own, because the job that calls run-parts runs its directory")
			continue
		}
		job.Name, job.Overlap, job.Labels = dir+"-"+path.Base(file.Name), model.OverlapAllow, map[string]string{"imported": "crontab"}
		job.Tasks = []draft.Task{{Name: "main", Driver: model.DriverShell, Command: input.ShellQuote(file.Name), User: "root"}}
		job.Tasks[0].SetEnv("PATH", systemPath)
		dialect.Vixie.Add(job, folderTimes[dir], job.Zone("", opt), model.MisfireSkip)
		job.NoteAt(path.Dir(file.Name), 0, draft.Warning, "the scripts of this directory run in parallel, at Debian's default time: import /etc/crontab together with them to keep their time and order")
		if why := inactive(file, opt); why != "" {
			job.Notef(draft.Paused, "%s", why)
		}
		job.OnMachine(opt)
	}
	return jobs
}
