package send

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of PagerDuty, in bytes.
const (
	pagerdutyKey     = 255
	pagerdutySummary = 1024
)

// incident is what a batch does to one incident.
type incident struct {
	name string
	// items are its problems, and the recoveries of their jobs. It is triggered if there are any.
	items []*model.Notification
	// resolved: it ends, by the event with the ID resolvedBy.
	resolvedBy string
	resolved   bool
}

// incidentsOf returns the incidents of items, those that stay open first.
func incidentsOf(items []*model.Notification) []*incident {
	var all []*incident
	byName, byTopic := map[string]*incident{}, map[string][]*incident{}
	get := func(name string) *incident {
		if byName[name] == nil {
			byName[name] = &incident{name: name}
			all = append(all, byName[name])
		}
		return byName[name]
	}
	for _, n := range items {
		topic := topicOf(&n.Event)
		switch {
		case n.Name == model.EventTest:
			in := get(model.IncidentOf(n.Name, n.ID))
			in.items, in.resolved = append(in.items, n), true
		case model.IsProblem(n.Name):
			in := get(cmp.Or(n.Incident, model.IncidentOf(n.Name, topic)))
			in.items, in.resolved = append(in.items, n), false
			if !slices.Contains(byTopic[topic], in) {
				byTopic[topic] = append(byTopic[topic], in)
			}
		case n.Name == model.EventRecovered:
			for _, in := range byTopic[topic] {
				in.items = append(in.items, n)
			}
			delete(byTopic, topic)
		}
		for _, r := range n.Resolves {
			if r.Incident != "" {
				in := get(r.Incident)
				in.resolved, in.resolvedBy = true, n.ID
			}
		}
	}
	open := slices.DeleteFunc(slices.Clone(all), func(in *incident) bool { return in.resolved })
	return append(open, slices.DeleteFunc(all, func(in *incident) bool { return !in.resolved })...)
}

// pagerduty sends events of version 2, one for each request.
func (t *try) pagerduty(ctx context.Context) error {
	before, done := t.sender.progress.take(t.spec.Key()), map[string]bool{}
	var err error
	step := func(id string, event func() object) {
		if !before[id] && err == nil {
			err = t.enqueue(ctx, event())
		}
		if before[id] || err == nil {
			done[id] = true
		}
	}
	for _, in := range incidentsOf(t.Items) {
		key, part := t.dedupKey(in.name), t.with(in.items...)
		id := digest(t.url.String(), t.spec.RoutingKey.Reveal(), key, part.id())
		if len(in.items) > 0 {
			step(id, func() object { return part.trigger(key) })
		}
		if in.resolved {
			step(digest(id, in.resolvedBy), func() object { return object{"event_action": "resolve", "dedup_key": key} })
		}
	}
	if err != nil {
		t.sender.progress.put(t.spec.Key(), done)
	}
	return err
}

func (b *Batch) dedupKey(incident string) string {
	key := strings.Join([]string{"rota", b.Cluster, b.Receiver.Namespace, b.Receiver.Name, incident}, "/")
	if len(key) > pagerdutyKey {
		return "rota/" + digest(key)
	}
	return key
}

func (b *Batch) trigger(key string) object {
	n, worst := b.note(), b.entries()[0].latest
	details := object{"details": strings.Join(n.lines(), "\n")}
	if len(n.output) > 0 {
		details["output"] = strings.Join(n.output, "\n")
	}
	payload := object{
		"summary": model.Abridged(n.title, pagerdutySummary), "source": oneLine(cmp.Or(nodeOf(worst), worst.Subject, "rota")),
		"severity": severityOf(worst.Name), "class": worst.Name, "component": oneLine(locale{}.nameOf(worst)), "group": b.Receiver.Namespace,
		"custom_details": details,
	}
	if at := b.Items[0].OccurredAt; at != 0 {
		payload["timestamp"] = at.Seconds()
	}
	event := object{"event_action": "trigger", "dedup_key": key, "payload": payload, "client": "rota"}
	if n.link != "" {
		event["client_url"], event["links"] = n.link, []object{{"href": n.link, "text": n.tr(linkText)}}
	}
	return event
}

func (t *try) enqueue(ctx context.Context, event object) error {
	event["routing_key"] = strings.TrimSpace(t.spec.RoutingKey.Reveal())
	a, err := t.post(ctx, t.url, jsonType, marshal(event))
	if err != nil {
		return err
	}
	switch {
	case a.status == http.StatusAccepted && (a.text() == "" || json.Valid(a.body)):
		return nil
	case a.status == http.StatusTooManyRequests:
		return a.refusal("PagerDuty takes about 120 events a minute for one routing_key", time.Minute)
	case a.status == http.StatusBadRequest && strings.Contains(strings.ToLower(a.text()), "routing"):
		return a.refusal("check that routing_key is the key of an Events API v2 integration", 0)
	case a.status == http.StatusBadRequest && json.Valid(a.body):
		return a.refusedContent("PagerDuty does not accept this event")
	}
	return a.unexpected("PagerDuty")
}

// progress has the requests that were accepted in the last try of each receiver, if that failed. The next try leaves
// them out. Otherwise a batch of more requests than PagerDuty takes at a time would never end, and an incident that
// was triggered and resolved would page again with each try.
type progress struct {
	mu   sync.Mutex
	done map[model.JobKey]map[string]bool
}

func (p *progress) take(receiver model.JobKey) map[string]bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	done := p.done[receiver]
	delete(p.done, receiver)
	return done
}

func (p *progress) put(receiver model.JobKey, done map[string]bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.done == nil || len(p.done) >= model.MaxReceivers { // then some are of receivers that are gone
		p.done = map[model.JobKey]map[string]bool{}
	}
	p.done[receiver] = done
}
