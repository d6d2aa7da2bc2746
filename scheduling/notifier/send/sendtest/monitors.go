package sendtest

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

func (s *Service) pagerduty(r *request) reply {
	var in struct {
		RoutingKey string `json:"routing_key"`
		Action     string `json:"event_action"`
		Key        string `json:"dedup_key"`
		Payload    struct {
			Summary, Source, Severity string
			Timestamp                 time.Time
			Details                   map[string]string `json:"custom_details"`
		}
		Links []struct{ Href string }
	}
	valid := r.decodes(&in) && len(r.body) <= 512_000 && in.Key != "" && len(in.Key) <= 255
	p := &in.Payload
	complete := p.Summary != "" && len(p.Summary) <= 1024 && p.Source != "" &&
		slices.Contains([]string{"critical", "error", "warning", "info"}, p.Severity)
	switch {
	case r.URL.Path != s.path:
		return refuse(http.StatusNotFound, "Not Found")
	case in.RoutingKey != Token:
		return refuse(http.StatusBadRequest, "Invalid routing key")
	case !valid || in.Action != "resolve" && (in.Action != "trigger" || !complete):
		return refuse(http.StatusBadRequest, `{"status":"invalid event","message":"Event object is invalid"}`)
	case !s.admits("", r.now, 120, time.Minute):
		return refuse(http.StatusTooManyRequests, "Request Limit Exceeded")
	}
	m := Message{Key: in.Key, Action: in.Action, Text: p.Summary}
	for _, name := range slices.Sorted(maps.Keys(p.Details)) {
		m.Text += "\n" + p.Details[name]
	}
	for _, link := range in.Links {
		m.Text += "\n" + link.Href
	}
	if s.open[in.Key] = (time.Time{}); in.Action == "resolve" {
		delete(s.open, in.Key)
	}
	return accept(http.StatusAccepted, fmt.Sprintf(`{"status":"success","message":"Event processed","dedup_key":%q}`, in.Key), m)
}

var labelName = regexp.MustCompile(`^[a-zA-Z_]\w*$`)

func (s *Service) alertmanager(r *request) reply {
	var alerts []struct {
		Labels, Annotations map[string]string
		StartsAt, EndsAt    time.Time
	}
	if r.URL.Path != "/api/v2/alerts" {
		return refuse(http.StatusNotFound, "404 page not found")
	}
	if !r.decodes(&alerts) {
		return refuse(http.StatusBadRequest, `"parsing alerts body failed"`)
	}
	messages := []Message{}
	for _, a := range alerts {
		var pairs []string
		for _, name := range slices.Sorted(maps.Keys(a.Labels)) {
			if !labelName.MatchString(name) {
				return refuse(http.StatusBadRequest, `"invalid label set"`)
			}
			pairs = append(pairs, name+"="+a.Labels[name])
		}
		if a.EndsAt.IsZero() {
			a.EndsAt = r.now.Add(5 * time.Minute)
		}
		if a.Labels["alertname"] == "" || a.EndsAt.Before(a.StartsAt) {
			return refuse(http.StatusBadRequest, `"want an alertname, and a start before the end"`)
		}
		m := Message{Key: strings.Join(pairs, ","), Action: "resolve", Text: a.Annotations["summary"] + "\n" + a.Annotations["description"]}
		if a.EndsAt.After(r.now) {
			m.Action = "trigger"
		}
		// Like Alertmanager, keep the later end of an alert that overlaps the stored one, unless it has already ended.
		if m.Action == "resolve" || !a.EndsAt.After(a.StartsAt) || a.EndsAt.After(s.open[m.Key]) {
			s.open[m.Key] = a.EndsAt
		}
		messages = append(messages, m)
	}
	return accept(http.StatusOK, "", messages...)
}

var (
	// pingPath has the UUID or the ping key, the slug if there is one, and the signal.
	pingPath = regexp.MustCompile(`^/([\w-]+)(?:/([a-z0-9_-]{1,100}))??(?:/(start|fail|log|\d+))?$`)
	slugPath = regexp.MustCompile(`^/([\w-]+)/([a-z0-9_-]{1,100})(?:/(start|fail|log|\d+))?$`)
	uuidForm = regexp.MustCompile(`^([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})?$`)
)

func (s *Service) healthchecks(r *request) reply {
	form, query := pingPath, r.URL.Query()
	if query.Get("create") == "1" {
		form = slugPath
	}
	parts := form.FindStringSubmatch(r.URL.Path)
	if parts == nil {
		return refuse(http.StatusBadRequest, "invalid url format")
	}
	slug := parts[2]
	m := Message{Text: string(r.body), Key: cmp.Or(slug, parts[1]), Action: cmp.Or(parts[3], "success"), RunID: query.Get("rid")}
	code, _ := strconv.Atoi(m.Action)
	switch {
	case code > 255 || !uuidForm.MatchString(m.RunID):
		return refuse(http.StatusBadRequest, "invalid url format")
	case slug == "" && parts[1] != Token:
		return refuse(http.StatusOK, "OK (not found)")
	case slug != "" && (parts[1] != Token || !s.checks[slug] && form != slugPath):
		return refuse(http.StatusNotFound, "not found")
	case !s.admits(m.Key, r.now, 5, time.Minute):
		return refuse(http.StatusOK, "OK (rate limited)")
	case slug != "" && !s.checks[slug]:
		s.checks[slug] = true
		return accept(http.StatusCreated, "Created", m)
	}
	return accept(http.StatusOK, "OK", m)
}
