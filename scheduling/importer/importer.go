package importer

import (
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/cronicle"
	"github.com/rota-scheduler/rota/scheduling/importer/crontab"
	"github.com/rota-scheduler/rota/scheduling/importer/dkron"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/systemd"
	"github.com/rota-scheduler/rota/scheduling/importer/xxljob"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// The formats whose entries belong to one machine.
const (
	Crontab = "crontab"
	Systemd = "systemd"
)

// ErrNoEntries means that the files contain no entry of their format.
var ErrNoEntries = errors.New("found nothing to import")

type reader func([]draft.File, draft.Options) ([]*draft.Job, error)

// formats has the reader of each format, and what it takes.
var formats = map[string]struct {
	read  reader
	takes string
}{
	Crontab:          {crontab.Read, "lines of a crontab"},
	Systemd:          {systemd.Read, `timer or path units with their services, or the output of "systemctl cat"`},
	"dkron":          {eachFile(dkron.Read), "jobs in JSON, as GET /v1/jobs lists them"},
	formatNomad:      {readNomad, `a job in HCL, or the output of "nomad job inspect"`},
	"xxl-job":        {xxljob.ReadAll, "the table xxl_job_info as an SQL dump, as CSV with column names, or as JSON"},
	"cronicle":       {eachFile(cronicle.Read), `the file of "control.sh export", or events in JSON`},
	formatKubernetes: {readKubernetes, "objects of the kind CronJob"},
}

// Formats returns the names of the formats, sorted.
func Formats() []string { return slices.Sorted(maps.Keys(formats)) }

// eachFile makes the reader of a format whose files stand alone and are in UTF-8 throughout.
func eachFile(read func(draft.File, draft.Options) ([]*draft.Job, error)) reader {
	return func(files []draft.File, opt draft.Options) (all []*draft.Job, err error) {
		for _, file := range files {
			var jobs []*draft.Job
			if err = input.CheckText([]byte(file.Text)); err == nil {
				jobs, err = read(file, opt)
			}
			if err != nil {
				return nil, fmt.Errorf("%s: %w", file.Name, err)
			}
			all = append(all, jobs...)
		}
		return all, nil
	}
}

// OfMachine reports whether the entries of a format belong to one machine.
func OfMachine(format string) bool { return format == Crontab || format == Systemd }

// Input is files of one format.
type Input struct {
	Format string
	Files  []draft.File
}

// Convert makes one job file of the inputs. An error is about an option or a whole file, or it is
// ErrNoEntries or draft.ErrTooLarge; what is wrong with an entry is a note.
func Convert(opt draft.Options, inputs ...Input) (*model.Imported, error) {
	if err := checkOptions(opt); err != nil {
		return nil, err
	}
	var all []*draft.Job
	var takes []string
	for _, in := range inputs {
		jobs, err := read(in, opt)
		if err != nil {
			return nil, err
		}
		all, takes = append(all, jobs...), append(takes, formats[in.Format].takes)
	}
	result, err := draft.Write(all, opt)
	if err == nil && result.Jobs+len(result.Notes) == 0 {
		return nil, fmt.Errorf("%w: expected %s", ErrNoEntries, strings.Join(takes, ", or "))
	}
	return result, err
}

// CheckFormat refuses a name that is none of Formats.
func CheckFormat(name string) error {
	if _, known := formats[name]; !known {
		return fmt.Errorf("unknown format %q: use one of %s", name, strings.Join(Formats(), ", "))
	}
	return nil
}

func read(in Input, opt draft.Options) (_ []*draft.Job, err error) {
	if err := CheckFormat(in.Format); err != nil {
		return nil, err
	}
	if opt.Node != "" && !OfMachine(in.Format) {
		return nil, fmt.Errorf("a node cannot be set for the format %s, because its jobs have their own placement rules", in.Format)
	}
	if in.Format == formatNomad || in.Format == formatKubernetes { // their readers decode the files, and may skip some
		return formats[in.Format].read(in.Files, opt)
	}
	files := slices.Clone(in.Files)
	for i := range files {
		if files[i].Text, err = decode(files[i].Text); err != nil {
			return nil, fmt.Errorf("%s: %w", files[i].Name, err)
		}
	}
	return formats[in.Format].read(files, opt)
}

// decode returns the text of a file with LF line endings. It does not reject invalid UTF-8, because a dump may declare
// another character set, and the comments of a crontab may have any.
func decode(content string) (string, error) {
	text := input.Decode(content)
	if strings.Contains(text, "\x00") {
		return "", errors.New("the file contains NUL bytes, so it is not UTF-8 text: unpack it, or convert it with iconv")
	}
	if !strings.Contains(text, "\n") {
		text = strings.ReplaceAll(text, "\r", "\n")
	}
	return strings.ReplaceAll(text, "\r\n", "\n"), nil
}

func checkOptions(opt draft.Options) error {
	if _, err := cron.LoadZone(opt.Timezone); err != nil {
		return fmt.Errorf("timezone: %w", err)
	}
	if err := model.CheckName(opt.Node); err != nil && opt.Node != "" {
		return fmt.Errorf("node: %w", err)
	}
	if _, _, err := net.SplitHostPort(opt.SMTP); err != nil && opt.SMTP != "" {
		return fmt.Errorf("smtp %q: use HOST:PORT", opt.SMTP)
	}
	if !slices.Contains([]string{"", crontab.User, crontab.System, crontab.Anacron}, opt.Kind) {
		return fmt.Errorf("kind %q: use user, system or anacron", opt.Kind)
	}
	if !slices.Contains([]string{"", crontab.Debian, crontab.Cronie}, opt.Cron) {
		return fmt.Errorf("cron %q: use debian or cronie", opt.Cron)
	}
	return nil
}
