package send

import (
	"context"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// pingBytes is the least that a version of Healthchecks keeps of a body.
	pingBytes = 10_000
	// pingPause is the time between pings at the five a minute that a check takes.
	pingPause = 12 * time.Second
	maxSlug   = 100
)

var notInSlug = lazyregexp.New(`[^a-z0-9_]+`)

// healthchecks sends one ping. The kind does not group.
func (t *try) healthchecks(ctx context.Context) error {
	last := t.Items[len(t.Items)-1]
	body := t.with(last).note().within(pingBytes, func(n *note) string { return n.title + "\n" + n.text() })
	a, err := t.post(ctx, t.pingURL(&last.Event), "text/plain; charset=utf-8", []byte(body))
	switch {
	case err != nil:
		return err
	case a.status == http.StatusOK && a.text() == "OK", a.status == http.StatusCreated && a.text() == "Created":
		return nil
	case a.status == http.StatusTooManyRequests, a.text() == "OK (rate limited)":
		return a.refusal("a check accepts five pings a minute: remove start from on, or set per_job", pingPause)
	case a.status == http.StatusNotFound, a.status == http.StatusBadRequest, a.text() == "OK (not found)":
		return a.refusal("set url to the ping URL of a check, or with per_job to one that ends with the project's ping key", 0)
	case a.status == http.StatusConflict:
		return a.refusal("two checks of the project have the same slug: change one", 0)
	}
	return a.unexpected("Healthchecks")
}

func (t *try) pingURL(e *model.Event) *url.URL {
	to, query := *t.url, t.url.Query()
	to.Path, to.RawPath = strings.TrimRight(to.Path, "/"), ""
	if t.spec.PerJob {
		to.Path += "/" + slugOf(e)
		query.Set("create", "1")
	}
	to.Path += signalOf(e)
	if e.RunID != "" { // it pairs a start with its end, also where runs overlap
		query.Set("rid", uuid.NewSHA1(uuid.NameSpaceURL, []byte("rota:"+e.RunID)).String())
	}
	to.RawQuery = query.Encode()
	return &to
}

// signalOf returns the end of the path of a ping.
func signalOf(e *model.Event) string {
	switch e.Name {
	case model.EventSuccess, model.EventHeartbeat:
		return ""
	case model.EventStart:
		return "/start"
	case model.EventFailure, model.EventMissed:
		if a := e.EventAttempt; a != nil && 1 <= a.ExitCode && a.ExitCode <= 255 {
			return "/" + strconv.Itoa(a.ExitCode)
		}
		return "/fail"
	}
	return "/log"
}

// slugOf returns the name of a job if that is a slug, else what is left of it and a digest. Only such slugs, and those
// of events without a job, have two hyphens in a row: no two jobs share one.
func slugOf(e *model.Event) string {
	if e.Job == "" {
		return "rota--" + e.Name
	}
	name := e.JobKey().String()
	slug := notInSlug().ReplaceAllString(strings.ToLower(name), "-")
	if slug == name && len(slug) <= maxSlug {
		return slug
	}
	if slug = strings.Trim(model.Clip(slug, maxSlug-20), "-"); slug == "" {
		slug = "job"
	}
	return slug + "--" + digest(name)[:12]
}
