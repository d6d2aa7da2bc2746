package shadow

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// The jobs of these tests are applied at 09:58 UTC on the last day of 2026, and compared at 13:30.
func clock(hour, minute int) time.Time { return time.Date(2026, 12, 31, hour, minute, 0, 0, time.UTC) }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// job has a row for each of its times.
func job(name, command string, schedule model.Schedule) Job {
	j := Job{Job: model.Job{Namespace: "default", Name: name, Shadow: true}, Since: clock(9, 58), Until: clock(13, 30)}
	j.Spec = &model.JobSpec{Name: name, Schedules: []model.Schedule{schedule}, Tasks: []model.Task{{Command: command, User: "root"}}}
	j.Spec.Constraints = []model.Constraint{{Attribute: "name", Value: "web1"}}
	times, _, _ := must(cronspec.Compile(j.Key(), &schedule)).Between(j.Since, j.Until, 1000)
	for _, t := range slices.Backward(times) {
		j.Fires = append(j.Fires, model.Fire{ScheduledAt: model.At(t), Reason: model.ReasonShadow})
	}
	return j
}

func at(name, command, expr string) Job { return job(name, command, model.Schedule{Cron: expr}) }

func changed(j Job, change func(*Job)) Job { change(&j); return j }

const frame = "Dec 31 09:00:00 web1 kernel: up\nDec 31 13:29:00 web1 kernel: still up\n"

// ran returns cron's lines for a command at some times of the day.
func ran(command string, times ...string) (lines string) {
	for i, t := range times {
		lines += fmt.Sprintf("Dec 31 %s:01 web1 CRON[%d]: (root) CMD (%s)\n", t, i, command)
	}
	return lines
}

// summary has, for each job, the verdict and the counts of both, only rota and only cron.
func summary(t testing.TB, jobs []Job, files ...string) string {
	t.Helper()
	log := &Log{Now: clock(13, 30), Zone: time.UTC, Since: clock(9, 58)}
	for _, file := range files {
		if err := log.Read(strings.NewReader(file)); err != nil {
			t.Fatal(err)
		}
	}
	r := must(Compare(jobs, log))
	var parts []string
	for _, j := range r.Jobs {
		parts = append(parts, fmt.Sprint(j.Verdict, " ", len(j.Both), len(j.OnlyRota), len(j.OnlyCron)))
	}
	for _, o := range r.Others {
		parts = append(parts, fmt.Sprintf("%s %s %s [%s] %d", o.Machine, o.User, o.Command, o.RealJob, len(o.Times)))
	}
	text := strings.Join(parts, "; ")
	if all := strings.Count(text, Agrees) == len(parts) && len(parts) > 0; all != r.Agree {
		t.Errorf("Agree is %v for %s", r.Agree, text)
	}
	return text
}

const entry = `{"__REALTIME_TIMESTAMP":"1798714801000000","_HOSTNAME":"web1","SYSLOG_IDENTIFIER":`

// forms are lines for a start at 11:00, with the command of their job.
var forms = [][2]string{
	{"x", "Dec 31 11:00:01 WEB1.example.com /USR/SBIN/CRON[7]: (root) CMD (x)\r\n"},
	{"x", "\uFEFFDec 31 11:00:01.123456 web1 CROND[7]: (root) CMD (x)\nDec 31 11:00:09 web1 CROND[6]: (root) CMDEND (x)"},
	{"x", "2026-12-31T12:00:01.5+01:00 web1 CRON[7]: (root) CMD ([8] x)"},
	{"x", "-- Boot 1 --\n2026-12-31T19:00:02+0800 web1 CRON[7]: (root) CMD (   x ^I)"},
	{"x", `<78>1 2026-12-31T11:00:01Z web1 CRON 7 - [a b="c\] d"][e] (root) CMD (x)`},
	{"x", "<78>1 2026-12-31T11:00:01Z web1 CRON 7 - -  (root) CMD (x)"},
	{`echo "a"`, entry + `"CRON","MESSAGE" : "(root) CMD (echo \"a\")"}`},
	{"x\x01", entry + `"crond","MESSAGE":[85,83,69,82,32,114,111,111,116,32,99,109,100,32,120,1]}`},
	{"date +%Y # year", `Dec 31 11:00:00 web1 cron.info crond[5]: USER root pid  60 cmd date +\%Y`},
	{"é\t\x1b\x7f (a)  ", `Dec 31 11:00:01 web1 CRON[7]: (root) CMD (\303\251^I^[^? (a)  )`},
	{"a long command", "Dec 31 11:00:01 web1 CRON[7]: (root) CMD (a long co"},
	{"x", strings.Repeat("y", 3*maxLine) + "\n\x00\x00" + ran("x", "11:00")},
}

func TestForms(t *testing.T) {
	for _, form := range forms {
		if got := summary(t, []Job{at("a", form[0], "0 11 * * *")}, frame, form[1]); got != "agrees 1 0 0" {
			t.Errorf("%.100q: %s", form[1], got)
		}
	}
}

func TestCompare(t *testing.T) {
	hourly, all := at("a", "x", "0 * * * *"), ran("x", "10:00", "11:00", "12:00", "13:00")
	timer := changed(at("web1-backup", "/bin/b", "0 11 * * *"), func(j *Job) {
		j.Spec.Labels, j.Spec.Description = map[string]string{"imported": "systemd"}, "Back up"
	})
	unit := func(messages ...string) (lines string) {
		for i, m := range messages {
			lines += fmt.Sprintf("Dec 31 11:0%d:40 web1 systemd[1]: %s\n", i, m)
		}
		return frame + lines
	}
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	must(w.Write([]byte(all)))
	must(0, w.Close())
	for name, c := range map[string]struct {
		jobs  []Job
		files []string
		want  string
	}{
		"overlapping files":  {[]Job{hourly}, []string{all, frame, packed.String()}, "agrees 4 0 0"},
		"differences":        {[]Job{hourly}, []string{frame + ran("x", "09:00", "10:00", "11:01", "13:00")}, "differs 2 2 1"},
		"short log":          {[]Job{hourly}, []string{ran("x", "11:00", "12:00")}, "agrees 2 0 0"},
		"cron is silent":     {[]Job{hourly}, []string{frame}, "differs 0 4 0"},
		"empty log":          {[]Job{hourly}, []string{""}, "not_compared 0 0 0"},
		"not due":            {[]Job{at("a", "x", "0 3 * * *")}, []string{frame}, "not_compared 0 0 0"},
		"never due, but run": {[]Job{at("a", "x", "0 3 * * *")}, []string{frame + ran("x", "11:00")}, "differs 0 0 1"},
		"another machine":    {[]Job{hourly}, []string{strings.ReplaceAll(all, "web1", "web10")}, "not_compared 0 0 0; web10 root x [] 4"},
		"another user":       {[]Job{hourly}, []string{frame + strings.ReplaceAll(all, "root", "bob")}, "differs 0 4 0; web1 bob x [] 4"},
		"another program":    {[]Job{hourly}, []string{frame + strings.ReplaceAll(all, "CRON", "bash")}, "differs 0 4 0"},
		"forgotten":          {[]Job{hourly}, []string{all + ran("x y", "09:00", "12:30")}, "agrees 4 0 0; web1 root x y [] 1"},
		"two lines":          {[]Job{hourly, at("b", "x", "0,30 12 * * *")}, []string{frame + all + ran("x", "12:00", "12:30")}, "agrees 4 0 0; agrees 2 0 0"},
		"rows dropped":       {[]Job{changed(hourly, func(j *Job) { j.Fires = j.Fires[:2] })}, []string{frame + all}, "agrees 2 0 0"},
		"all rows dropped":   {[]Job{changed(hourly, func(j *Job) { j.Fires = nil })}, []string{frame + all}, "not_compared 0 0 0"},
		"a row of many": {[]Job{changed(hourly, func(j *Job) {
			j.Fires = []model.Fire{{ScheduledAt: model.At(clock(10, 0)), Until: model.At(clock(13, 0)), Count: 4}}
		})}, []string{frame + all}, "agrees 4 0 0"},
		"blackout": {[]Job{job("a", "x", model.Schedule{
			Cron: "0 * * * *", Blackout: []model.Blackout{{From: model.At(clock(11, 30)), To: model.At(clock(12, 30))}},
		})}, []string{frame + all}, "differs 3 0 1"},
		"jitter": {[]Job{job("a", "x", model.Schedule{Cron: "0 11,12 * * *", Jitter: model.Duration(80 * time.Minute)})},
			[]string{frame + ran("x", "12:10", "12:11")}, "agrees 2 0 0"},
		"released": {[]Job{changed(hourly, func(j *Job) { j.Shadow, j.ReleasedAt = false, model.At(clock(12, 30)) })},
			[]string{all}, "web1 root x [a] 1"},
		"released, at other times": {[]Job{changed(hourly, func(j *Job) { j.Shadow = false })}, []string{frame + ran("x", "11:30", "12:30")}, "web1 root x [a] 2"},
		"paused":                   {[]Job{changed(hourly, func(j *Job) { j.Paused = true })}, []string{frame + all}, "not_compared 4 0 0"},
		"one of two lines is younger": {[]Job{at("a", "x", "0 10 * * *"), changed(at("b", "x", "0 13 * * *"), func(j *Job) { j.Since = clock(12, 50) })},
			[]string{frame + ran("x", "10:00", "11:30", "13:00")}, "not_compared 0 0 0; agrees 1 0 0"},
		"two domains": {[]Job{at("a", "x", "0 10,11 * * *")},
			[]string{strings.ReplaceAll(ran("x", "10:00"), "web1", "web1.prod") + strings.ReplaceAll(ran("x", "11:00"), "web1", "web1.test")}, "not_compared 2 0 0"},
		"timer":          {[]Job{timer}, []string{unit("Starting backup.service - Back up...", "Started backup.service - Back up.", "Starting ssh.service...")}, "agrees 1 0 0"},
		"simple service": {[]Job{timer}, []string{unit("Started Back up.", "Started backup.timer - Back up.")}, "agrees 1 0 0"},
		"other name":     {[]Job{timer}, []string{unit("Starting b.service - Back up...")}, "agrees 1 0 0"},
	} {
		if got := summary(t, c.jobs, c.files...); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestJobsThatNoLogCanShowDoNotCount(t *testing.T) {
	boot := changed(at("b", "y", "0 * * * *"), func(j *Job) { j.Spec.Schedules, j.Fires = nil, nil })
	dkron := changed(at("c", "z", "0 * * * *"), func(j *Job) { j.Spec.Labels = map[string]string{"imported": "dkron"} })
	log := &Log{Now: clock(13, 30), Zone: time.UTC, Since: clock(9, 58)}
	must(0, log.Read(strings.NewReader(frame+ran("x", "11:00"))))
	if r := must(Compare([]Job{at("a", "x", "0 11 * * *"), boot, dkron}, log)); !r.Agree || r.Jobs[2].Verdict != NotCompared {
		t.Errorf("%+v", r)
	}
	if r := must(Compare([]Job{boot, dkron}, &Log{})); r.Agree {
		t.Error("they agree by themselves")
	}
}

func TestTimesWithoutYearAndZone(t *testing.T) {
	for _, c := range []struct{ stamps, want []string }{
		{[]string{"Dec 31 23:59:01", "Jan  1 00:00:01"}, []string{"2026-12-31 22:59", "2026-12-31 23:00"}},
		{[]string{"Feb 29 12:00:01"}, []string{"2024-02-29 11:00"}},
		{[]string{"Mar 29 01:30:01", "Mar 29 03:30:01"}, []string{"2026-03-29 00:30", "2026-03-29 01:30"}},
		{[]string{"Oct 25 02:30:01", "Oct 25 02:00:01", "Oct 25 02:30:01"}, []string{"2026-10-25 00:30", "2026-10-25 01:00", "2026-10-25 01:30"}},
		{[]string{"Oct 25 02:17:01", "Oct 25 02:17:01", "Oct 25 03:17:01"}, []string{"2026-10-25 00:17", "2026-10-25 01:17", "2026-10-25 02:17"}},
	} {
		log, text := &Log{Now: clock(48, 0), Zone: must(time.LoadLocation("Europe/Berlin"))}, ""
		for i, stamp := range c.stamps {
			text += fmt.Sprintf("%s web1 CRON[%d]: (root) CMD (x)\n", stamp, i)
		}
		must(0, log.Read(strings.NewReader(text)))
		var got []string
		for _, at := range must(Compare(nil, log)).Others[0].Times {
			got = append(got, at.Format("2006-01-02 15:04"))
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%q: %s", c.stamps, diff)
		}
	}
}

func TestRefusals(t *testing.T) {
	if err := new(Log).Read(strings.NewReader("0 * * * * a crontab\n")); !errors.Is(err, ErrNoLog) {
		t.Errorf("a crontab: %v", err)
	}
	if err := (&Log{Zone: time.UTC, kept: maxKept}).Read(strings.NewReader(frame)); !errors.Is(err, ErrTooLarge) {
		t.Errorf("a full log: %v", err)
	}
}

func FuzzRead(f *testing.F) {
	for _, form := range forms[:len(forms)-1] {
		f.Add(form[1])
	}
	jobs := []Job{at("a", "x", "0 * * * *")}
	f.Fuzz(func(t *testing.T, text string) {
		log := &Log{Now: clock(13, 30), Zone: time.UTC}
		_ = log.Read(strings.NewReader(text)) // what was read before an error is compared too
		if j := must(Compare(jobs, log)).Jobs[0]; j.Verdict == Agrees && len(j.Both) == 0 {
			t.Errorf("it agrees without a start: %+v", j)
		}
	})
}

// BenchmarkMillionLines reads and compares a log in which every line is a start.
func BenchmarkMillionLines(b *testing.B) {
	for name, line := range map[string]string{"syslog": ran("x", "11:00"), "json": entry + `"CRON","_PID":"1","PAD":"` + strings.Repeat("x", 600) + `","MESSAGE":"(root) CMD (x)"}` + "\n"} {
		b.Run(name, func(b *testing.B) {
			files := slices.Repeat([]string{strings.Repeat(line, 10_000)}, 100)
			for b.Loop() {
				summary(b, []Job{at("a", "x", "0 * * * *")}, files...)
			}
		})
	}
}
