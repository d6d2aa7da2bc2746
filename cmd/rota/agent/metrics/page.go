package metrics

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Page takes the metrics of one scrape.
type Page struct{ out chan<- prometheus.Metric }

// Family adds a series, with a value for each of the labels that it was made with.
type Family func(value float64, labels ...string)

// Gauge adds a gauge without labels.
func (p Page) Gauge(name, help string, value float64) { p.Gauges(name, help)(value) }

// Counter adds a counter without labels.
func (p Page) Counter(name, help string, value uint64) { p.Counters(name, help)(float64(value)) }

// Gauges returns a family of gauges with those labels.
func (p Page) Gauges(name, help string, labels ...string) Family {
	return p.family(prometheus.NewDesc(name, help, labels, nil), prometheus.GaugeValue)
}

// Counters returns a family of counters with those labels.
func (p Page) Counters(name, help string, labels ...string) Family {
	return p.family(prometheus.NewDesc(name, help, labels, nil), prometheus.CounterValue)
}

func (p Page) family(desc *prometheus.Desc, kind prometheus.ValueType) Family {
	return func(value float64, labels ...string) {
		p.add(prometheus.NewConstMetric(desc, kind, value, labels...))
	}
}

// add passes an error on to the registry, which leaves that series out and has it logged.
func (p Page) add(m prometheus.Metric, err error) {
	if err != nil {
		m = prometheus.NewInvalidMetric(prometheus.NewInvalidDesc(err), err)
	}
	p.out <- m
}

// Bool returns 1 for true, and 0 for false.
func Bool(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

// timestamp returns seconds since 1970.
func timestamp(t model.Time) float64 { return float64(t.Time().UnixMilli()) / 1000 }
