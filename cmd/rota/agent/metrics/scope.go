package metrics

import (
	"net/http"
	"slices"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	dto "github.com/prometheus/client_model/go"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// scopedHandler serves the metrics of the namespaces that the caller may read. Isolated callers have scrape slots of
// their own, so they cannot keep the cluster's Prometheus from scraping.
func scopedHandler(all prometheus.Gatherer, scopeOf func(*http.Request) model.Scope, opts promhttp.HandlerOpts) http.Handler {
	whole, slots := promhttp.HandlerFor(all, opts), make(chan struct{}, maxScrapes)
	if scopeOf == nil {
		return whole
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		scope := scopeOf(r)
		if scope == nil {
			whole.ServeHTTP(w, r)
			return
		}
		select {
		case slots <- struct{}{}:
			defer func() { <-slots }()
		case <-r.Context().Done():
			return
		}
		promhttp.HandlerFor(within(all, scope), opts).ServeHTTP(w, r)
	})
}

// within drops the series whose namespace label is outside the scope.
func within(all prometheus.Gatherer, scope model.Scope) prometheus.Gatherer {
	hidden := func(m *dto.Metric) bool {
		return slices.ContainsFunc(m.GetLabel(), func(l *dto.LabelPair) bool { return l.GetName() == "namespace" && !scope.Has(l.GetValue()) })
	}
	return prometheus.GathererFunc(func() ([]*dto.MetricFamily, error) {
		families, err := all.Gather()
		return slices.DeleteFunc(families, func(f *dto.MetricFamily) bool {
			f.Metric = slices.DeleteFunc(f.Metric, hidden)
			return len(f.GetMetric()) == 0
		}), err
	})
}

// exportQuotas adds the limits of each quota, and the use of each limit that is set.
func exportQuotas(p Page, v *fsm.View) {
	limits := p.Gauges("rota_quota_limit", "A limit of the quota of a namespace.", "namespace", "resource")
	used := p.Gauges("rota_quota_used", "How much of a limit of its quota a namespace uses.", "namespace", "resource")
	for quota := range v.Quotas() {
		add := func(resource string, limit *int, use int) {
			if limit != nil {
				limits(float64(*limit), quota.Namespace, resource)
				used(float64(use), quota.Namespace, resource)
			}
		}
		usage := v.QuotaUsage(quota.Namespace)
		add("weight", quota.MaxWeight, usage.Weight)
		add("jobs", quota.MaxJobs, usage.Jobs)
		add("waiting", quota.MaxWaiting, usage.Waiting)
	}
}
