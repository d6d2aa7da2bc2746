package httpapi

import (
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// listAudit serves GET /v1/audit: what people have changed, the newest first.
func (a *API) listAudit(r *http.Request) (reader, error) {
	q := r.URL.Query()
	p, err := pageOf(q, 1)
	if err != nil {
		return nil, err
	}
	before := ^uint64(0)
	if p.after != nil {
		if before, err = strconv.ParseUint(p.after[0], 10, 64); err != nil {
			return nil, badToken(q.Get("page_token"))
		}
	}
	since, err := a.sinceOf(q)
	if err != nil {
		return nil, err
	}
	principal, subject := q.Get("principal"), q.Get("subject")
	kind := strings.ReplaceAll(principal, " ", "_") // as people read it
	matches := func(row *model.AuditRow) bool {
		return row.Seq < before && row.At >= since && strings.Contains(row.Subject, subject) &&
			(principal == "" || row.Name == principal || row.Kind == kind)
	}
	return func(v views) (reply, error) {
		var rows []model.AuditRow
		for row := range v.watch.Audit() {
			if len(rows) > p.size {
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
		list := listOf(rows, p, v.index(), func(row *model.AuditRow) []string { return []string{strconv.FormatUint(row.Seq, 10)} })
		return reply{body: list, newest: newest, dated: true}, nil
	}, nil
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
		return 0, badRequest("since: %s; or a time such as 2026-03-01T12:00:00Z", err)
	}
	return a.cfg.Clock().Add(-model.Duration(ago)), nil
}
