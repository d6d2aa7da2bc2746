package draft

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// maxArgumentBytes is the most that Linux passes to a program as one argument or variable.
const maxArgumentBytes = 128<<10 - 1

// checker asks package jobspec whether it takes a block, and remembers the answers.
type checker map[string]error

func (c checker) decode(text string) error {
	err, known := c[text]
	if known {
		return err
	}
	_, diags := jobspec.Decode([]jobspec.Source{{Name: "import", Bytes: []byte(text)}}, jobspec.Options{})
	if diags.HasErrors() {
		err = errors.New(strings.TrimSuffix(diags[0].Summary+": "+diags[0].Detail, "."))
	}
	c[text] = err
	return err
}

// job reports why a job file with this job would be refused. Decoding is slow, and the jobs of a long crontab
// differ only in texts that are checked by themselves: so these are blanked, and each shape is decoded once.
func (c checker) job(j *Job) error {
	shape := *j
	shape.Name, shape.Description, shape.After = "job", "", nil
	shape.Schedules, shape.Tasks = slices.Clone(j.Schedules), slices.Clone(j.Tasks)
	for i := range shape.Schedules {
		s := &shape.Schedules[i]
		if strings.Count(s.Cron, " ") > 5 || s.DayMatch != "" || !s.NotBefore.IsZero() || !s.NotAfter.IsZero() || strings.ContainsAny(s.Cron, "~#LW") {
			continue // whether it is ever due depends on more than its fields
		}
		if _, err := cron.Parse(s.Cron); err == nil {
			s.Cron = "@daily"
		}
	}
	for i := range shape.Tasks {
		t := &shape.Tasks[i]
		if t.mayBeRefused() {
			continue
		}
		if t.Driver == model.DriverShell && strings.TrimSpace(t.Command) != "" {
			t.Command = "true"
		}
		if n := len(t.Args); n > 0 && len(t.Args[n-1]) == 1 {
			t.Args = append(t.Args[:n-1:n-1], Plain(""))
		}
	}
	var w writer
	w.job(&shape, nil)
	return c.decode(w.String())
}

// checkTexts notes the texts of the tasks that a job file cannot hold as they are.
func (j *Job) checkTexts() {
	for i := range j.Tasks {
		t := &j.Tasks[i]
		texts := slices.Concat([]string{t.Command, t.Dir, t.User, t.URL, t.Body, t.Handler, t.Params}, t.Container.Volumes, slices.Concat(t.Args...), slices.Concat(t.Container.Mounts...))
		for _, m := range []map[string]Text{t.Env, t.Headers} {
			for name, value := range m {
				texts = append(append(texts, name), value...)
			}
		}
		arguments := len(texts) // the contents of files may be longer than an argument
		texts = slices.AppendSeq(texts, maps.Values(t.Files))
		switch {
		case slices.ContainsFunc(texts, func(s string) bool { return !utf8.ValidString(s) || strings.Contains(s, "\x00") }):
			j.Notef(LeftOut, "the entry contains bytes that are not UTF-8 text: convert the file, for example with iconv")
		case slices.ContainsFunc(texts[:arguments], func(s string) bool { return len(s) > maxArgumentBytes }):
			j.Notef(LeftOut, "a command, argument or variable is longer than %d bytes, the most that Linux passes to a program: move it to a file", maxArgumentBytes)
		case slices.ContainsFunc(texts, func(s string) bool { return !norm.NFC.IsNormalString(s) }):
			j.Notef(Paused, "a string in the entry is not in Unicode normalization form NFC, to which job files are converted: check that its file names still match")
		}
	}
}

var credentialName = lazyregexp.New(`(?i)passw(or)?d|secret|token|credential|authorization|(api|access|private)[_-]?key|_pwd$|_pass$`)

// warnOfCredentials notes variables and headers that look like credentials, without their values.
func (j *Job) warnOfCredentials() {
	for i := range j.Tasks {
		for _, m := range []map[string]Text{j.Tasks[i].Env, j.Tasks[i].Headers} {
			for _, name := range slices.Sorted(maps.Keys(m)) {
				if value := m[name]; !strings.HasSuffix(name, "_DIR") && len(value) == 1 && value[0] != "" && credentialName().MatchString(name) {
					j.NoteAt(j.File, 0, Warning, "%s looks like a credential and is written in plain text: store it with \"rota secret put NAME\" and write %s", name, `secret("NAME")`)
				}
			}
		}
	}
}

// ErrTooLarge means that the result is larger than one command can apply.
var ErrTooLarge = fmt.Errorf("the result would have more than %d jobs or %d MiB: import the files in parts", jobspec.MaxJobs, jobspec.MaxTotalBytes>>20)
