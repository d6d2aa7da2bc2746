package httpapi

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
)

// jobHistory is a job, deleted or not, with the versions that are kept of it, oldest first.
type jobHistory struct {
	job      *model.Job
	deleted  bool
	versions []*model.JobVersion
}

func jobHistoryOf(v *fsm.View, key model.JobKey) (*jobHistory, error) {
	h := &jobHistory{job: v.Job(key), versions: slices.Collect(v.Versions(key))}
	if deleted := v.DeletedJob(key); deleted != nil {
		h.job, h.deleted = &deleted.Job, true
	}
	switch {
	case h.job == nil:
		return nil, fmt.Errorf("job %s: %w", key, model.ErrNotFound)
	case len(h.versions) == 0:
		return nil, notKept("job %s was deleted%s at %s, and its versions are no longer kept; apply its file",
			key, model.By(h.job.DeletedBy), h.job.DeletedAt.Seconds())
	}
	return h, nil
}

func notKept(format string, args ...any) error {
	return &answerError{http.StatusNotFound, api.ErrorBody{Code: api.CodeNotFound, Message: fmt.Sprintf(format, args...)}}
}

// version returns the one of that number; the newest for 0.
func (h *jobHistory) version(n uint64) (*model.JobVersion, error) {
	for _, v := range h.versions {
		if v.Version == cmp.Or(n, h.job.Version) {
			return v, nil
		}
	}
	return nil, notKept("job %s has no version %d; \"rota history\" lists those that are kept, from %d to %d",
		h.job.Key(), n, h.versions[0].Version, h.job.Version)
}

// versionOrBefore returns the one of that number; for 0, the one before another.
func (h *jobHistory) versionOrBefore(n uint64, other *model.JobVersion) (*model.JobVersion, error) {
	if n == 0 && other.Version == 1 {
		return nil, notKept("job %s has no version before 1; \"rota history --source\" shows that one", h.job.Key())
	}
	return h.version(cmp.Or(n, other.Version-1))
}

// row describes a version, without its summary.
func (h *jobHistory) row(v *model.JobVersion) api.JobVersion {
	row := api.JobVersion{Version: v.Version, CreatedAt: v.CreatedAt, By: v.By, DeletedAt: v.DeletedAt, DeletedBy: v.DeletedBy}
	if v.Source != nil {
		row.File, row.RollbackOf = v.Source.File, v.Source.RollbackOf
	}
	if v.Version == h.job.Version {
		row.DeletedAt, row.DeletedBy = h.job.DeletedAt, h.job.DeletedBy
	}
	return row
}

// summary says what the version at a place of the list has changed.
func (h *jobHistory) summary(i int) (string, error) {
	v := h.versions[i]
	switch {
	case v.Version == 1:
		return "created", nil
	case i == 0 || h.versions[i-1].Version != v.Version-1:
		return "the version before is not kept", nil
	}
	changes, err := jobdiff.Compare(h.versions[i-1].Spec(), v.Spec())
	if h.versions[i-1].DeletedAt != 0 {
		return "created again, " + jobdiff.Summary(changes), err
	}
	return jobdiff.Summary(changes), err
}

// readHistory makes the reader of a route about the versions of a job.
func readHistory(r *http.Request, answer func(h *jobHistory, index uint64) (any, error)) (reader, error) {
	key, err := jobKeyOf(r)
	return func(v views) (reply, error) {
		h, err := jobHistoryOf(v.watch, key)
		if err != nil {
			return reply{}, err
		}
		body, err := answer(h, v.index())
		return reply{body: body, newest: h.job.ModifyIndex}, err
	}, err
}

// listVersions serves GET /v1/jobs/{name}/versions.
func (a *API) listVersions(r *http.Request) (reader, error) {
	return readHistory(r, func(h *jobHistory, index uint64) (_ any, err error) {
		list := api.List[api.JobVersion]{Index: index}
		for i, v := range slices.Backward(h.versions) {
			row := h.row(v)
			if row.Summary, err = h.summary(i); err != nil {
				return nil, err
			}
			list.Items = append(list.Items, row)
		}
		return list, nil
	})
}

// getSource serves GET /v1/jobs/{name}/source.
func (a *API) getSource(r *http.Request) (reader, error) {
	q := r.URL.Query()
	n, badNumber := numberOf(q, "version", 0, math.MaxInt64)
	form, badForm := choiceOf(q, "form", api.FormBlock, api.FormSpec)
	if err := cmp.Or(badNumber, badForm); err != nil {
		return nil, err
	}
	return readHistory(r, func(h *jobHistory, _ uint64) (any, error) {
		v, err := h.version(uint64(n))
		if err != nil {
			return nil, err
		}
		source, ok := a.appliedBlock(v)
		if !ok || form != 0 {
			source, err = printedSpec(v)
		}
		source.JobVersion = h.row(v)
		return source, err
	})
}

// appliedBlock returns the block of a version, if it has one that its spec does not contradict. That is
// checked here: an apply of thousands of jobs would take seconds for it.
func (a *API) appliedBlock(v *model.JobVersion) (source api.VersionSource, ok bool) {
	if v.Source != nil && v.Source.Text != "" {
		source = api.VersionSource{Form: api.FormBlock, Text: v.Source.Text}
		ok, source.Verified = a.cfg.Jobs.CheckSource(source.Text, v.Spec())
	}
	return source, ok
}

func printedSpec(v *model.JobVersion) (api.VersionSource, error) {
	var text strings.Builder
	enc := json.NewEncoder(&text)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	err := enc.Encode(api.PutJobs{Jobs: []model.JobSpec{*v.Spec().Redacted()}})
	return api.VersionSource{Form: api.FormSpec, Text: text.String(), Verified: true}, err
}

// getDiff serves GET /v1/jobs/{name}/diff.
func (a *API) getDiff(r *http.Request) (reader, error) {
	from, badFrom := numberOf(r.URL.Query(), "from", 0, math.MaxInt64)
	to, badTo := numberOf(r.URL.Query(), "to", 0, math.MaxInt64)
	if err := cmp.Or(badFrom, badTo); err != nil {
		return nil, err
	}
	return readHistory(r, func(h *jobHistory, _ uint64) (any, error) {
		after, err := h.version(uint64(to))
		if err != nil {
			return nil, err
		}
		before, err := h.versionOrBefore(uint64(from), after)
		if err != nil {
			return nil, err
		}
		diff := api.JobDiff{From: h.row(before), To: h.row(after)}
		if diff.Changes, err = jobdiff.Compare(before.Spec(), after.Spec()); err != nil {
			return nil, err
		}
		diff.Unified, diff.Verified, err = a.unifiedDiff(before, after)
		return diff, err
	})
}

// unifiedDiff compares the blocks of two versions. It compares their specs if one has no block, or if the
// blocks are equal: then the change came from a variable.
func (a *API) unifiedDiff(before, after *model.JobVersion) (text string, verified bool, err error) {
	old, hasOld := a.appliedBlock(before)
	now, hasNew := a.appliedBlock(after)
	if !hasOld || !hasNew || old.Text == now.Text {
		if old, err = printedSpec(before); err == nil {
			now, err = printedSpec(after)
		}
	}
	text = udiff.Unified(fmt.Sprint("version ", before.Version), fmt.Sprint("version ", after.Version), old.Text, now.Text)
	return text, old.Verified && now.Verified, err
}
