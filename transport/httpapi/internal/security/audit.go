package security

import (
	"cmp"
	"net/http"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// ListAudit serves GET /v1/audit: what people have changed, the newest first.
func (a *API) ListAudit(r *http.Request) (pipeline.Reader, error) {
	q := r.URL.Query()
	p, before, badPage := decode.SeqPageOf(q)
	since, badSince := decode.SinceOf(q, a.Clock())
	principal, subject := q.Get("principal"), q.Get("subject")
	kind := strings.ReplaceAll(principal, " ", "_") // as people read it
	ofRequest := func(row *model.AuditRow) bool {
		return row.At >= since && (principal == "" || row.Name == principal || row.Kind == kind)
	}
	return func(v pipeline.Views) (pipeline.Reply, error) {
		var rows []model.AuditRow
		var abbreviatedUntil model.Time
		for row := range v.Watch.Audit() {
			if len(rows) > p.Size {
				break
			}
			switch {
			case !ofRequest(row):
			case !hasSubject(row, subject):
				if fsm.IsAbbreviated(row) {
					abbreviatedUntil = max(abbreviatedUntil, row.At)
				}
			case row.Seq < before:
				rows = append(rows, *row)
			}
		}
		newest := uint64(0)
		if len(rows) > 0 {
			newest = rows[0].Index
		}
		list := decode.ListOf(rows, p, v.Index(), func(row *model.AuditRow) []string { return []string{strconv.FormatUint(row.Seq, 10)} })
		reach := decode.Reach(list, since, func(row *model.AuditRow) model.Time { return row.At })
		list.Incomplete = a.Lookup.State(v.Now).MissingAudit(reach, abbreviatedUntil)
		return pipeline.Reply{Body: list, Newest: newest, Dated: true}, nil
	}, cmp.Or(badPage, badSince)
}

// hasSubject reports whether the subject of a row contains a text. Subjects omit the default namespace from the names of
// jobs, but a search may include it.
func hasSubject(row *model.AuditRow, text string) bool {
	name, isDefault := strings.CutPrefix(text, model.DefaultNamespace+"/")
	return strings.Contains(row.Subject, text) || isDefault && row.Namespaces == model.DefaultNamespace && strings.Contains(row.Subject, " "+name)
}
