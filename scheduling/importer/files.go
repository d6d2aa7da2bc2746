package importer

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/kubernetes"
	"github.com/rota-scheduler/rota/scheduling/importer/nomad"
)

// The formats whose directories usually hold other files too, such as templates, scripts and documentation.
const (
	formatNomad      = "nomad"
	formatKubernetes = "kubernetes"
)

func readNomad(files []draft.File, opt draft.Options) ([]*draft.Job, error) {
	var all []*draft.Job
	skipped, err := skipUnreadable(files, "batch", func(file draft.File) error {
		jobs, err := nomad.Read(file, opt)
		if all = append(all, jobs...); len(all) > draft.MaxEntries {
			return draft.ErrTooLarge
		}
		return err
	})
	return withSkipped(all, skipped), err
}

func readKubernetes(files []draft.File, opt draft.Options) ([]*draft.Job, error) {
	var manifests kubernetes.Manifests
	skipped, err := skipUnreadable(files, "CronJob", manifests.Add)
	if err != nil {
		return nil, err
	}
	return withSkipped(manifests.Jobs(opt), skipped), nil
}

// withSkipped adds the entries of skipped files. If there is no job, it drops those that are only warnings, so that the
// import fails instead of succeeding with an empty result.
func withSkipped(jobs, skipped []*draft.Job) []*draft.Job {
	if !slices.ContainsFunc(jobs, func(j *draft.Job) bool { return len(j.Tasks) > 0 }) {
		skipped = slices.DeleteFunc(skipped, func(j *draft.Job) bool { return j.Notes[0].Level == draft.Warning })
	}
	return append(jobs, skipped...)
}

// skipUnreadable decodes each file and passes it to read. It returns an entry with a note for each file that cannot be
// read, or an error if no file can. A skipped file makes the import incomplete only if it contains the keyword, and
// may therefore define a job.
func skipUnreadable(files []draft.File, keyword string, read func(draft.File) error) (skipped []*draft.Job, _ error) {
	var first error
	for _, file := range files {
		text, err := decode(file.Text)
		if err == nil {
			file.Text = text
			err = input.CheckText([]byte(text))
		}
		if err == nil {
			err = read(file)
		}
		if errors.Is(err, draft.ErrTooLarge) {
			return nil, err
		} else if err == nil {
			continue
		}
		entry := &draft.Job{File: file.Name}
		if strings.Contains(strings.ReplaceAll(file.Text, "\x00", ""), keyword) {
			entry.Notef(draft.LeftOut, "the file cannot be read: %v", err)
		} else {
			entry.Notef(draft.Warning, "the file was skipped, because it cannot be read and does not mention %q: %v", keyword, err)
		}
		skipped, first = append(skipped, entry), cmp.Or(first, fmt.Errorf("%s: %w", file.Name, err))
	}
	if len(skipped) == len(files) {
		return nil, first
	}
	return skipped, nil
}
