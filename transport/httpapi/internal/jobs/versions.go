package jobs

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// readHistory makes the reader of a route about the versions of a job.
func readHistory(r *http.Request, answer func(h *lookup.JobHistory, v pipeline.Views) (any, error)) (pipeline.Reader, error) {
	key, err := decode.JobKeyOf(r)
	return func(v pipeline.Views) (pipeline.Reply, error) {
		h, err := lookup.JobHistoryOf(v.Watch, key)
		if err != nil {
			return pipeline.Reply{}, err
		}
		body, err := answer(h, v)
		return pipeline.Reply{Body: body, Newest: h.Job.ModifyIndex}, err
	}, err
}

// ListVersions serves GET /v1/jobs/{name}/versions.
func (a *API) ListVersions(r *http.Request) (pipeline.Reader, error) {
	return readHistory(r, func(h *lookup.JobHistory, views pipeline.Views) (_ any, err error) {
		list := api.List[api.JobVersion]{Index: views.Index(), Incomplete: a.Lookup.State(views.Now).MissingVersions(h.Job.Key())}
		for i, v := range slices.Backward(h.Versions) {
			row := h.Row(v)
			if row.Summary, err = h.Summary(i); err != nil {
				return nil, err
			}
			list.Items = append(list.Items, row)
		}
		return list, nil
	})
}

// GetSource serves GET /v1/jobs/{name}/source.
func (a *API) GetSource(r *http.Request) (pipeline.Reader, error) {
	q := r.URL.Query()
	n, badNumber := decode.NumberOf(q, "version", 0, math.MaxInt64)
	form, badForm := decode.ChoiceOf(q, "form", api.FormBlock, api.FormSpec)
	if err := cmp.Or(badNumber, badForm); err != nil {
		return nil, err
	}
	return readHistory(r, func(h *lookup.JobHistory, _ pipeline.Views) (any, error) {
		v, err := h.Version(uint64(n))
		if err != nil {
			return nil, err
		}
		source, ok := appliedBlock(v)
		if !ok || form != 0 {
			source, err = printedSpec(v)
		}
		source.JobVersion = h.Row(v)
		return source, err
	})
}

// appliedBlock returns the block from which a version was applied, if it is stored. The block is verified here, because an
// apply of thousands of jobs would take seconds for that.
func appliedBlock(v *model.JobVersion) (source api.VersionSource, ok bool) {
	if v.Source == nil || v.Source.Text == "" {
		return source, false
	}
	return api.VersionSource{Form: api.FormBlock, Text: v.Source.Text, Verified: jobspec.VerifySource(v.Source.Text, v.Spec())}, true
}

func printedSpec(v *model.JobVersion) (api.VersionSource, error) {
	var text strings.Builder
	enc := json.NewEncoder(&text)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	err := enc.Encode(api.PutJobs{Jobs: []model.JobSpec{*v.ExplicitSpec().Redacted()}})
	return api.VersionSource{Form: api.FormSpec, Text: text.String(), Verified: true}, err
}

// GetDiff serves GET /v1/jobs/{name}/diff.
func (a *API) GetDiff(r *http.Request) (pipeline.Reader, error) {
	from, badFrom := decode.NumberOf(r.URL.Query(), "from", 0, math.MaxInt64)
	to, badTo := decode.NumberOf(r.URL.Query(), "to", 0, math.MaxInt64)
	if err := cmp.Or(badFrom, badTo); err != nil {
		return nil, err
	}
	return readHistory(r, func(h *lookup.JobHistory, _ pipeline.Views) (any, error) {
		after, err := h.Version(uint64(to))
		if err != nil {
			return nil, err
		}
		before, err := h.VersionOrBefore(uint64(from), after)
		if err != nil {
			return nil, err
		}
		diff := api.JobDiff{From: h.Row(before), To: h.Row(after)}
		if diff.Changes, err = jobdiff.Compare(before.ExplicitSpec(), after.ExplicitSpec()); err != nil {
			return nil, err
		}
		diff.Unified, diff.Verified, err = a.unifiedDiff(before, after)
		return diff, err
	})
}

// unifiedDiff compares the blocks of two versions. It compares their specs if one has no block, or if the
// blocks are equal: then the change came from a variable.
func (a *API) unifiedDiff(before, after *model.JobVersion) (text string, verified bool, err error) {
	old, hasOld := appliedBlock(before)
	now, hasNew := appliedBlock(after)
	if !hasOld || !hasNew || old.Text == now.Text {
		if old, err = printedSpec(before); err == nil {
			now, err = printedSpec(after)
		}
	}
	text = udiff.Unified(fmt.Sprint("version ", before.Version), fmt.Sprint("version ", after.Version), old.Text, now.Text)
	return text, old.Verified && now.Verified, err
}
