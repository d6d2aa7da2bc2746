package draft

import (
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/hclwriter"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// Bounds of what is written, in bytes.
const (
	maxDescription = 1000
	maxMessage     = 1000
	maxSource      = 64 << 10
	maxBlock       = 512 << 10
	maxNotes       = 50 // of one job
)

// output is a job file in the making.
type output struct {
	model.Imported
	opt       Options
	checker   checker
	receivers map[string]string // names, by namespace and addresses
	noted     map[model.ImportNote]bool
	part      strings.Builder
	total     int
}

// MaxEntries bounds the entries of one import, including those that are left out.
const MaxEntries = 5 * jobspec.MaxJobs

// Write makes a formatted job file of the jobs, which it changes. Notes become comments above their jobs. A job
// with a note of the level Paused is paused. One that is LeftOut, or that rota would refuse, is a comment
// with its source. The error is ErrTooLarge.
func Write(jobs []*Job, opt Options) (*model.Imported, error) {
	if len(jobs) > MaxEntries {
		return nil, ErrTooLarge
	}
	o := &output{opt: opt, checker: checker{}, receivers: map[string]string{}, noted: map[model.ImportNote]bool{}}
	o.Complete, o.Notes = true, []model.ImportNote{}
	name(jobs)
	for _, j := range jobs {
		if o.check(j); o.total > jobspec.MaxTotalBytes || o.Jobs > jobspec.MaxJobs {
			return nil, ErrTooLarge
		}
	}
	link(jobs, (*Job).usable)
	o.total = 0
	for _, j := range jobs {
		if o.add(o.entry(j)); o.total > jobspec.MaxTotalBytes {
			return nil, ErrTooLarge
		}
	}
	o.Parts = append(o.Parts, o.part.String())
	return &o.Imported, nil
}

func (j *Job) usable() bool { return len(j.Tasks) > 0 && !j.has(LeftOut) }

// check leaves a job out that cannot be written, and counts the others.
func (o *output) check(j *Job) {
	if j.checkTexts(); !j.usable() {
		return
	}
	j.Description = shorten(strings.ReplaceAll(strings.ToValidUTF8(strings.TrimSpace(j.Description), "?"), "\x00", ""), maxDescription)
	var w writer
	w.job(j, nil)
	o.total += w.Len()
	if w.Len() > maxBlock {
		j.Notef(LeftOut, "the job would be larger than %d KiB: move long scripts and values to files on the nodes", maxBlock>>10)
	} else if err := o.checker.job(j); err != nil {
		j.Notef(LeftOut, "the converted job is not valid: %v", err)
	} else {
		j.warnOfCredentials()
		o.Jobs++
	}
}

// entry returns all that is written for a job.
func (o *output) entry(j *Job) string {
	var w writer
	if !j.usable() {
		o.notes(&w, j)
		if j.has(LeftOut) && j.Source != "" {
			w.Comment("  " + strings.ReplaceAll(shorten(strings.TrimRight(j.Source, "\n"), maxSource), "\n", "\n  "))
		}
		return w.String()
	}
	mail, receivers := o.subscribe(j)
	w.WriteString(receivers)
	o.notes(&w, j)
	j.Paused = j.Paused || j.has(Paused)
	w.job(j, mail)
	return w.String()
}

// notes writes where a job is from and its notes, and adds these to the result.
func (o *output) notes(w *writer, j *Job) {
	w.Comment(hclwriter.Printable(model.ImportNote{File: shorten(j.File, maxMessage), Line: j.Line}.Place()))
	written := map[model.ImportNote]bool{}
	for _, n := range j.Notes {
		n.File, n.Message = hclwriter.Printable(shorten(n.File, maxMessage)), hclwriter.Printable(shorten(n.Message, maxMessage))
		if written[n] {
			continue
		}
		if n.Level == Paused && !j.usable() {
			n.Level = Partial
		}
		if written[n] = true; len(written) <= maxNotes {
			w.Comment(strings.TrimPrefix(n.Text(), Remark+": "))
		}
		if n.Level != Remark && !o.noted[n] {
			o.noted[n], o.Notes = true, append(o.Notes, n)
			o.Complete = o.Complete && n.Level == Warning
		}
	}
	if len(written) > maxNotes {
		w.Comment(fmt.Sprintf("and %d more notes", len(written)-maxNotes))
	}
}

func (o *output) add(text string) {
	if o.part.Len() > 0 && o.part.Len()+1+len(text) > jobspec.MaxFileBytes {
		o.Parts = append(o.Parts, o.part.String())
		o.part.Reset()
	}
	if o.part.Len() > 0 {
		o.part.WriteByte('\n')
	}
	o.part.WriteString(text)
	o.total += len(text) + 1
}
