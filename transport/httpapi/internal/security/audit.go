package security

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// ListAudit serves GET /v1/audit: what people have changed, the newest first.
func (a *API) ListAudit(r *http.Request) (pipeline.Reader, error) {
	q := r.URL.Query()
	p, before, badPage := decode.SeqPageOf(q)
	since, badSince := decode.SinceOf(q, a.Clock())
	namespace, badNamespace := decode.EveryNamespace, error(nil)
	if q.Get("namespace") != "" {
		namespace, badNamespace = decode.NamespaceFilter(q)
	}
	principal, subject := q.Get("principal"), q.Get("subject")
	kind := strings.ReplaceAll(principal, " ", "_") // as people read it
	chosen := report.AuditQuery{Since: since, Before: before, Matches: func(row *model.AuditRow) (matches, unknown bool) {
		if principal != "" && row.Name != principal && row.Kind != kind || !affects(row, namespace) {
			return false, false
		}
		matches = hasSubject(row, subject)
		return matches, !matches && fsm.IsAbbreviated(row)
	}}
	return func(v pipeline.Views) (pipeline.Reply, error) {
		page := a.Lookup.State(v.Watch).AuditPage(chosen, p.Size)
		newest := uint64(0)
		if len(page.Items) > 0 {
			newest = page.Items[0].Index
		}
		list := decode.ListOfPage(page, v.Index(), func(row *model.AuditRow) []string { return []string{strconv.FormatUint(row.Seq, 10)} })
		return pipeline.Reply{Body: list, Newest: newest, Dated: true}, nil
	}, cmp.Or(badPage, badSince, badNamespace)
}

// affects reports whether a change has affected a namespace. The oldest rows name it only in their subject.
func affects(row *model.AuditRow, namespace string) bool {
	if row.Namespaces == "" && strings.Contains(row.Subject, " "+namespace+"/") {
		return true
	}
	return namespace == decode.EveryNamespace || row.Namespaces == model.AllNamespaces || slices.Contains(strings.Split(row.Namespaces, ","), namespace)
}

// hasSubject reports whether the subject of a row contains a text. Subjects omit the default namespace from the names of
// jobs, but a search may include it.
func hasSubject(row *model.AuditRow, text string) bool {
	name, isDefault := strings.CutPrefix(text, model.DefaultNamespace+"/")
	return strings.Contains(row.Subject, text) || isDefault && row.Namespaces == model.DefaultNamespace && strings.Contains(row.Subject, " "+name)
}
