package systemd

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/dialect"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// Read returns a job for each timer and path unit of the files. A service or a template that none of
// them uses is left out. The error is draft.ErrTooLarge.
func Read(files []draft.File, opt draft.Options) (jobs []*draft.Job, err error) {
	l, used, size := newLibrary(files), map[string]bool{}, 0
	for _, name := range l.order {
		if kind := path.Ext(name); kind != ".timer" && kind != ".path" || strings.HasSuffix(name, "@"+kind) {
			continue
		}
		r := &reader{opt: opt, trigger: l.load(name)}
		r.read(l)
		for _, name := range []string{name, r.serviceName} {
			used[name], used[Template(name)] = true, true
		}
		if jobs, size = append(jobs, r.job), size+len(r.job.Source); size > jobspec.MaxTotalBytes {
			return nil, draft.ErrTooLarge
		}
	}
	for _, name := range l.order {
		if f := l.units[name]; !used[name] {
			job := &draft.Job{File: f.in, Line: f.offset + 1, Source: f.Text}
			if strings.Contains(name, "@.") {
				job.Notef(draft.LeftOut, "%s is a template: import an instance of it by name, such as %s", name, strings.Replace(name, "@.", "@NAME.", 1))
			} else {
				job.Notef(draft.LeftOut, "none of the imported timers or path units starts %s: import it together with its timer", name)
			}
			jobs = append(jobs, job)
		}
	}
	for _, f := range l.hidden {
		job := &draft.Job{File: f.in, Line: f.offset + 1, Source: f.Text}
		job.Notef(draft.LeftOut, "an earlier file has another unit named %s: import the files separately", path.Base(f.Name))
		jobs = append(jobs, job)
	}
	return jobs, nil
}

// ServiceOf returns the name of the unit that a timer or path unit starts. The files are that unit and its drop-ins.
func ServiceOf(name string, files []draft.File) string {
	r := &reader{job: &draft.Job{}, trigger: newLibrary(files).load(name)}
	if r.trigger == nil {
		return ""
	}
	return r.started()
}

// reader reads one timer or path unit, and its service.
type reader struct {
	opt              draft.Options
	job              *draft.Job
	trigger, service *unit
	serviceName      string
}

func (r *reader) started() string {
	s := r.trigger.last("Unit")
	return cmp.Or(r.specify(r.trigger, s, s.value), strings.TrimSuffix(r.trigger.name, path.Ext(r.trigger.name))+".service")
}

func (r *reader) read(l *library) {
	t := r.trigger
	r.job = &draft.Job{
		File: t.in, Line: t.offset + 1, Source: t.source, Name: strings.TrimSuffix(t.name, ".timer"),
		Overlap: model.OverlapForbid, Labels: map[string]string{"imported": "systemd"},
	}
	r.serviceName = r.started()
	if r.service = l.load(r.serviceName); r.service == nil || path.Ext(r.serviceName) != ".service" {
		r.job.Notef(draft.LeftOut, "the unit starts %s, which is not a service in the imported files: import both units together", r.serviceName)
		return
	}
	r.job.Source += r.service.source
	for _, u := range []*unit{t, r.service} {
		if s := u.last("Description"); s.value != "" {
			r.job.Description = (&reader{job: &draft.Job{}}).specify(u, s, s.value) // its notes do not matter
		}
	}
	r.timer()
	r.paths()
	if len(r.job.Schedules)+len(r.job.Triggers) == 0 {
		r.job.Notef(draft.Partial, "the unit has no supported schedule or trigger, so only \"rota run\" starts the job: add a schedule")
	}
	r.readService()
	t.noteRest(r.job)
	r.service.noteRest(r.job)
	r.job.OnMachine(r.opt)
}

// maxJitter is the most that a schedule takes.
const maxJitter = 24 * time.Hour

func (r *reader) timer() {
	t, misfire := r.trigger, model.MisfireSkip
	if t.flag("Persistent") {
		misfire = model.MisfireLast
	}
	jitter := r.duration(t.last("RandomizedDelaySec")) + r.duration(t.last("RandomizedOffsetSec"))
	if jitter > maxJitter {
		r.job.Notef(draft.Partial, "the random delay was reduced to 24h, which is the longest jitter")
	}
	timers := t.list("OnCalendar", "OnBootSec", "OnStartupSec", "OnActiveSec", "OnUnitActiveSec", "OnUnitInactiveSec")
	r.repeat(timers, jitter)
	for _, s := range timers {
		schedule := draft.Schedule{Timezone: "UTC"}
		switch s.key {
		case "OnCalendar":
			var err error
			if schedule, err = dialect.OnCalendar(r.specify(t, s, s.value), func(own string) string { return r.job.Zone(own, r.opt) }); err != nil {
				s.note(r.job, draft.LeftOut, "OnCalendar=%s is invalid or not supported: %v", s.value, err)
			}
		case "OnUnitInactiveSec":
			continue
		case "OnUnitActiveSec":
			schedule.Every = max(r.duration(s), time.Second).Truncate(time.Second)
			s.note(r.job, draft.Partial, "%s counted from the previous run, whereas the job runs at fixed intervals: check that the times suit the job", s.key)
		default:
			r.job.Triggers = append(r.job.Triggers, draft.Trigger{Kind: "boot", Delay: r.duration(s).Truncate(time.Second)})
			if s.key != "OnBootSec" {
				s.note(r.job, draft.Partial, "the delay of %s now counts from the boot of the machine", s.key)
			}
			continue
		}
		schedule.Misfire, schedule.Jitter = misfire, min(jitter, maxJitter)
		r.job.Schedules = append(r.job.Schedules, schedule)
	}
}

// repeat converts OnUnitInactiveSec, which counts from the end of the previous run. Of several delays, the shortest
// always elapses first.
func (r *reader) repeat(timers []setting, jitter time.Duration) {
	var delays []time.Duration
	for _, s := range timers {
		if s.key != "OnUnitInactiveSec" {
			continue
		}
		if delay := r.duration(s); delay > 0 && delay <= time.Duration(model.MaxDelay) {
			delays = append(delays, max(delay, time.Second).Truncate(time.Second))
		} else {
			s.note(r.job, draft.Partial, "OnUnitInactiveSec=%s was not converted: add a repeat trigger with a delay from 1s to 366 days", s.value)
		}
	}
	if len(delays) == 0 {
		return
	}
	r.job.Triggers = append(r.job.Triggers, draft.Trigger{Kind: model.TriggerRepeat, Delay: slices.Min(delays)})
	if len(delays) == len(timers) {
		r.job.Notef(draft.Partial, "the timer waited until something else had started the service, whereas the job first runs when it is applied: check that this suits the job")
	} else {
		r.job.Notef(draft.Remark, "the repeat trigger also starts a first run when the job is applied")
	}
	if jitter > 0 {
		r.job.Notef(draft.Partial, "the random delay does not apply to the repeat trigger")
	}
}

var globEscaper = strings.NewReplacer(`\`, `\\`, "*", `\*`, "?", `\?`, "[", `\[`)

func (r *reader) paths() {
	for _, s := range r.trigger.list("PathChanged", "PathModified", "PathExists", "PathExistsGlob", "DirectoryNotEmpty") {
		pattern := path.Clean(r.specify(r.trigger, s, s.value))
		if s.key != "PathExistsGlob" {
			pattern = globEscaper.Replace(pattern)
		}
		if s.key == "DirectoryNotEmpty" {
			pattern = path.Join(pattern, "*")
		}
		if !strings.HasSuffix(s.key, "Changed") && !strings.HasSuffix(s.key, "Modified") {
			s.note(r.job, draft.Partial, "%s started the service for as long as the path existed, whereas the trigger fires only when the path changes: make each run process all files", s.key)
		}
		r.job.Triggers, r.job.Overlap = append(r.job.Triggers, draft.Trigger{Kind: "path", Path: pattern, Delay: time.Second}), model.OverlapQueue
	}
}
