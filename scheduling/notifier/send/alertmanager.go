package send

import (
	"cmp"
	"context"
	"maps"
	"net/http"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	alertsPath = "/api/v2/alerts"
	// alertText bounds the description of an alert, in bytes.
	alertText = 2 << 10
	// resolvedAgo is how far the end of an alert is backdated. Alertmanager ignores an end that is in the future by its
	// own clock, and then keeps the alert until the end that it had before.
	resolvedAgo = time.Minute
	// testAlertFor outlasts the default group_wait of 30 seconds, before which Alertmanager notifies no one.
	testAlertFor = 55 * time.Second
)

// identityLabels tell alerts apart. A receiver's labels cannot replace them.
var identityLabels = []string{"alertname", "namespace", "rota_job", "rota_group", "node", "rota_receiver"}

type alert struct {
	Labels       map[string]string `json:"labels"`
	Annotations  map[string]string `json:"annotations"`
	StartsAt     time.Time         `json:"startsAt"`
	EndsAt       time.Time         `json:"endsAt"`
	GeneratorURL string            `json:"generatorURL,omitempty"`
}

// alertmanager posts all alerts of the batch at once.
func (t *try) alertmanager(ctx context.Context) error {
	alerts := t.alerts()
	if len(alerts) == 0 {
		return nil
	}
	to := *t.url
	to.Path, to.RawPath = strings.TrimSuffix(strings.TrimRight(to.Path, "/"), alertsPath)+alertsPath, ""
	a, err := t.post(ctx, &to, jsonType, marshal(alerts))
	switch {
	case err != nil:
		return err
	case a.status == http.StatusOK && a.text() == "":
		return nil
	case a.status == http.StatusUnauthorized, a.status == http.StatusForbidden:
		return a.refusal("set Authorization in headers", 0)
	case blamesContent(a.status):
		return a.refusedContent("check labels")
	}
	return a.unexpected("Alertmanager")
}

// alerts returns one alert for each event and job or subject, as the last item leaves it.
func (t *try) alerts() []alert {
	var alerts []alert
	places := map[[2]string]int{}
	add := func(n *model.Notification, event string, since model.Time, lasts time.Duration) {
		key := [2]string{event, topicOf(&n.Event)}
		if _, ok := places[key]; !ok {
			places[key] = len(alerts)
			alerts = append(alerts, alert{})
		}
		alerts[places[key]] = t.alertOf(n, event, since, lasts)
	}
	firing := 4 * time.Duration(t.spec.RepeatEvery())
	for _, n := range t.Items {
		if n.Name == model.EventTest {
			add(n, n.Name, 0, testAlertFor)
		} else if model.IsProblem(n.Name) {
			add(n, n.Name, cmp.Or(n.Since, n.OccurredAt), firing)
		}
		for _, r := range n.Resolves {
			add(n, r.Event, r.Since, -resolvedAgo)
		}
	}
	return alerts
}

func (t *try) alertOf(n *model.Notification, event string, since model.Time, lasts time.Duration) alert {
	starts := t.now
	if since != 0 && since.Time().Before(starts) { // cluster time may be ahead, and an end before the start is refused
		starts = since.Time()
	}
	ends := t.now.Add(lasts)
	switch {
	case !ends.Before(starts):
	case starts.Equal(t.now): // the real start is unknown by this clock, and must not keep the end from being backdated
		starts = ends
	default:
		ends = starts
	}
	words := t.with(n).note()
	return alert{
		Labels:      t.labelsOf(&n.Event, event),
		Annotations: map[string]string{"summary": inert(words.title), "description": words.within(alertText, func(n *note) string { return n.body(inert) })},
		StartsAt:    starts.UTC(), EndsAt: ends.UTC(), GeneratorURL: words.link,
	}
}

// labelsOf uses nothing of e that a problem and its recovery may differ in.
func (t *try) labelsOf(e *model.Event, event string) map[string]string {
	labels := map[string]string{"severity": severityOf(event), "cluster": t.Cluster}
	maps.Copy(labels, t.spec.Labels)
	labels["alertname"], labels["namespace"] = alertName(event), t.spec.Namespace
	switch {
	case e.Problem != nil:
		labels["namespace"] = e.Namespace
		labels["rota_problem"], labels["rota_subject"], labels["rota_job"], labels["node"] = e.Problem.Kind, e.Subject, e.Job, e.Problem.Node
	case e.Job != "":
		labels["namespace"], labels["rota_job"] = e.Namespace, e.Job
		if e.Group != nil {
			labels["rota_group"] = e.Group.ID
		}
	case event == model.EventReceiverFailing:
		labels["rota_receiver"] = e.Subject
	default:
		labels["node"] = e.Subject
	}
	maps.DeleteFunc(labels, func(_, value string) bool { return value == "" })
	return labels
}

// alertName turns node_lost into RotaNodeLost.
func alertName(event string) string {
	name := "Rota"
	for _, word := range strings.FieldsFunc(event, func(r rune) bool { return r == '_' }) {
		name += strings.ToUpper(word[:1]) + word[1:]
	}
	return name
}
