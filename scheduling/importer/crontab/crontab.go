package crontab

import (
	"path"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/dialect"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// entryBytes is about what is written for an entry, without its variables.
const entryBytes = 400

// Read returns a job for each entry of the files. The error is draft.ErrTooLarge.
func Read(files []draft.File, opt draft.Options) ([]*draft.Job, error) {
	var jobs []*draft.Job
	var scripts []draft.File
	size := 0 // each job has its own copy of the variables
	for _, file := range files {
		if IsScript(file.Name) {
			scripts = append(scripts, file)
			continue
		}
		r := reader{file: file, opt: opt, vars: map[string]string{}, setAt: map[string]int{}}
		r.kind, r.sure = kindOf(file, opt)
		for i, line := range r.lines() {
			if job := r.line(i+1, line); job != nil {
				jobs = append(jobs, job)
				size += entryBytes
				for name, value := range r.vars {
					size += len(name) + len(value) + len(` = ""`)
				}
			}
			if size > jobspec.MaxTotalBytes {
				return nil, draft.ErrTooLarge
			}
		}
	}
	return append(jobs, scriptJobs(scripts, jobs, opt)...), nil
}

// reader reads one file.
type reader struct {
	file     draft.File
	opt      draft.Options
	kind     string
	sure     bool // of the kind
	vars     map[string]string
	setAt    map[string]int // the line of each variable
	comments []string       // right above the current line
}

// lines returns the file's lines. In an anacrontab, those that continue another are joined to it and left empty.
func (r *reader) lines() []string {
	lines := strings.Split(r.file.Text, "\n")
	for i := 0; r.kind == Anacron && i < len(lines); i++ {
		first, joined := i, strings.Builder{}
		for ; i+1 < len(lines) && strings.HasSuffix(lines[i], `\`); i++ {
			joined.WriteString(strings.TrimSuffix(lines[i], `\`))
			lines[i] = ""
		}
		joined.WriteString(lines[i])
		lines[i] = ""
		lines[first] = joined.String()
	}
	return lines
}

// line returns the job of a line, or nil for one that is no entry.
func (r *reader) line(number int, source string) *draft.Job {
	line := strings.TrimLeft(source, " \t")
	if comment, ok := strings.CutPrefix(line, "#"); ok {
		r.comment(strings.Trim(comment, "# \t"))
		return nil
	}
	description := strings.Join(r.comments, " ")
	r.comments = nil
	if name, value, ok := variable(line); ok {
		if r.opt.Cron != Cronie { // Debian's cron does so even within quotes
			value = strings.TrimRight(value, " \t")
		}
		r.vars[name], r.setAt[name] = value, number
		return nil
	} else if strings.TrimSpace(line) == "" {
		return nil
	}
	job := &draft.Job{File: r.file.Name, Line: number, Source: source, Description: description, Labels: map[string]string{"imported": "crontab"}}
	if r.kind == Anacron {
		r.anacronEntry(job, line)
	} else {
		r.entry(job, line)
	}
	if len(job.Tasks) > 0 {
		r.finish(job)
	}
	return job
}

// noDescription matches the legends of crontabs, and entries that are commented out.
var noDescription = lazyregexp.New(`^$|^(?i:m(in(ute)?)?\s+h(our)?\s)|^[|.*@-]|^[\d*,/-]+\s+[\d*,/-]+\s`)

func (r *reader) comment(text string) {
	if r.comments = append(r.comments, text); noDescription().MatchString(text) {
		r.comments = nil
	}
}

var assignment = lazyregexp.New(`^(?:"([^"=]+)"|'([^'=]+)'|([^\s="']+))\s*=\s*(.*?)\s*$`)

// variable reads NAME=value. Quotes around either are removed, and nothing is expanded.
func variable(line string) (name, value string, ok bool) {
	if before, _, found := strings.Cut(line, "="); !found || strings.ContainsAny(before[:min(1, len(before))], "*@") {
		return "", "", false
	}
	m := assignment().FindStringSubmatch(line)
	if m == nil {
		return "", "", false
	}
	if value = m[4]; value != "" && (value[0] == '"' || value[0] == '\'') {
		if strings.IndexByte(value[1:], value[0]) != len(value)-2 || len(value) < 2 {
			return "", "", false // cron refuses it too
		}
		value = value[1 : len(value)-1]
	}
	return m[1] + m[2] + m[3], value, true
}

// cutWords returns the first n words of a line, with one space between them, and the rest as it is.
func cutWords(line string, n int) (words, rest string) {
	var list []string
	for range n {
		end := strings.IndexAny(line, " \t")
		if end < 0 {
			end = len(line)
		}
		list, line = append(list, line[:end]), strings.TrimLeft(line[end:], " \t")
	}
	return strings.Join(list, " "), line
}

func cutSchedule(line string) (schedule, rest string) {
	line = strings.TrimPrefix(line, "-") // cronie then logs nothing
	if strings.HasPrefix(line, "@") {
		return cutWords(line, 1)
	}
	return cutWords(line, 5)
}

func (r *reader) entry(job *draft.Job, line string) {
	schedule, field := cutSchedule(line)
	user, origin := r.opt.User, ""
	if r.kind == System {
		user, field = cutWords(field, 1)
		origin = path.Base(r.file.Name)
	} else if inSpool(r.file.Name) {
		user = path.Base(r.file.Name)
	}
	if option, rest := cutWords(field, 1); option == "-n" && r.opt.Cron != Debian { // cronie then mails failures alone, as rota does
		field = rest
	}
	command, stdin := Split(field, r.opt.Cron)
	if strings.TrimSpace(command) == "" || r.kind == System && !userName().MatchString(user) || command[0] == '*' || command[0] == '-' {
		job.Notef(draft.LeftOut, "this line is not valid in a %s crontab: expected five time fields%s and a command", r.kind, map[string]string{System: ", a user"}[r.kind])
		return
	}
	if schedule == "@reboot" {
		job.Triggers = []draft.Trigger{{Kind: "boot"}}
		if r.opt.Node == "" {
			job.Notef(draft.Warning, "the job has no constraint, so it runs on every node that boots: add a constraint to limit it")
		}
	} else {
		dialect.Vixie.Add(job, schedule, r.zone(job), model.MisfireSkip)
	}
	job.Name, job.Overlap = program(command)+"-"+draft.Digest(origin, user, field), model.OverlapAllow
	job.Tasks = []draft.Task{newTask(job, command, stdin, user, r.vars)}
	r.noteDoubts(job, field, user, stdin)
}

func (r *reader) noteDoubts(job *draft.Job, field, user, stdin string) {
	if !r.sure {
		job.NoteAt(job.File, 0, draft.Paused, "the word after the time fields may be a user or a program, and was read as a program: import the file with --kind system or --kind user")
	}
	if user == "" {
		job.NoteAt(job.File, 0, draft.Paused, "the user of this crontab is unknown: specify it with --user")
	}
	if formatOfDate().MatchString(field) {
		job.Notef(draft.Warning, `the %% in the format of date ends the command, as it does in cron: write \%% in the crontab if you did not intend that`)
	} else if stdin != "" {
		job.Notef(draft.Remark, "as in cron, the first %% ends the command, and the rest is its standard input")
	}
	if r.opt.Cron == "" && strings.Contains(field, `\\`) {
		job.Notef(draft.Warning, "two backslashes are read as one, as Debian's cron does; for cronie, import with --cron cronie")
	}
}

// formatOfDate finds the best-known mistake of crontabs.
var formatOfDate = lazyregexp.New(`^[^%]*\bdate\b[^%|;]*\+["']?%`)

func (r *reader) zone(job *draft.Job) string {
	own := r.vars["CRON_TZ"]
	switch {
	case own != "" && r.opt.Cron == Debian:
		job.NoteAt(job.File, r.setAt["CRON_TZ"], draft.Warning, "Debian's cron ignores CRON_TZ, so the times are in the machine's zone")
		own = ""
	case own != "" && r.opt.Cron == "":
		job.NoteAt(job.File, r.setAt["CRON_TZ"], draft.Warning, "the schedules use CRON_TZ, as cronie does; Debian's cron ignores it, so import with --cron debian if that program ran the file")
	}
	return job.Zone(own, r.opt)
}

// finish adds what entries of all kinds take from their file.
func (r *reader) finish(job *draft.Job) {
	if to := r.vars["MAILTO"]; to != "" {
		job.Mail = []draft.Mail{{Event: "failure", To: to}}
		job.NoteAt(job.File, r.setAt["MAILTO"], draft.Partial, "MAILTO receives an email with the last lines of output only when a run fails, whereas cron sent all output: "+
			"use \"rota logs\" to read the output of other runs")
	}
	if delay, err := strconv.ParseUint(r.vars["RANDOM_DELAY"], 10, 10); err == nil && r.opt.Cron != Debian {
		for i := range job.Schedules {
			job.Schedules[i].Jitter = time.Duration(delay) * time.Minute
		}
	}
	if why := inactive(r.file, r.opt); why != "" {
		job.NoteAt(job.File, 0, draft.Paused, "%s", why)
	}
	job.OnMachine(r.opt)
}
