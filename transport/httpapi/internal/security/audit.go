package security

import (
	"cmp"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// ListAudit serves GET /v1/audit: what people have changed, the newest first.
func (a *API) ListAudit(r *http.Request) (pipeline.Reader, error) {
	q := r.URL.Query()
	p, before, badPage := decode.SeqPageOf(q)
	since, badSince := a.sinceOf(q)
	principal, subject := q.Get("principal"), q.Get("subject")
	kind := strings.ReplaceAll(principal, " ", "_") // as people read it
	matches := func(row *model.AuditRow) bool {
		return row.Seq < before && row.At >= since && strings.Contains(row.Subject, subject) &&
			(principal == "" || row.Name == principal || row.Kind == kind)
	}
	return func(v pipeline.Views) (pipeline.Reply, error) {
		var rows []model.AuditRow
		for row := range v.Watch.Audit() {
			if len(rows) > p.Size {
				break
			}
			if matches(row) {
				rows = append(rows, *row)
			}
		}
		newest := uint64(0)
		if len(rows) > 0 {
			newest = rows[0].Index
		}
		list := decode.ListOf(rows, p, v.Index(), func(row *model.AuditRow) []string { return []string{strconv.FormatUint(row.Seq, 10)} })
		return pipeline.Reply{Body: list, Newest: newest, Dated: true}, nil
	}, cmp.Or(badPage, badSince)
}

// sinceOf reads ?since=: a time, or how long ago.
func (a *API) sinceOf(q url.Values) (model.Time, error) {
	text := q.Get("since")
	if text == "" {
		return 0, nil
	}
	if t, err := time.Parse(time.RFC3339Nano, text); err == nil {
		return model.At(t), nil
	}
	ago, err := input.Duration(text)
	if err != nil {
		return 0, respond.BadRequest("since: %s; or a time such as 2026-03-01T12:00:00Z", err)
	}
	return a.Clock().Add(-model.Duration(ago)), nil
}
