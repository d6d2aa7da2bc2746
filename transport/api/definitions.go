package api

import (
	"context"
	"net/http"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Definition is a job, a receiver, a pool or a calendar, as it is read for an edit.
type Definition struct {
	model.Revision
	// File is a job file that changes nothing when it is applied as an edit. For a job, it is the block that was applied,
	// with its comments, if that still has the same result. It is in JSON if HCL cannot express the object. "(redacted)"
	// stands for the stored value of a secret.
	File JobFile `json:"file"`
	// Content holds the object as POST /v1/parse reads it from the file.
	Content PutJobs `json:"content"`
	// DefaultTimezone is the time zone that an edit of a job gets from the defaults of its namespace, if any.
	DefaultTimezone string `json:"default_timezone,omitempty"`
	// Accepts lists the events that a receiver of this kind can get. It is omitted if the kind accepts all events, and
	// for other objects.
	Accepts []string `json:"accepts,omitempty"`
}

// ObjectChanges lists the changes to a receiver, a pool or a calendar that already exists.
type ObjectChanges struct {
	model.ObjectKey
	// Changes lists the attributes that would change.
	Changes []SpecChange `json:"changes"`
}

// Definition returns an object for an edit. Put its revision into [PutJobs.Edits] to save the edit.
func (c *Client) Definition(ctx context.Context, key model.ObjectKey, opt Read) (Definition, error) {
	path := "/v1/" + url.PathEscape(key.Kind) + "s/" + url.PathEscape(key.Name) + "/definition"
	return readOne[Definition](ctx, c, path, jobQuery(key.Key()), opt)
}

// Parse returns the objects that job files declare. It does not compare them with the cluster.
func (c *Client) Parse(ctx context.Context, files PlanRequest, namespace string) (PutJobs, error) {
	return writeJSON[PutJobs](ctx, c, request{method: http.MethodPost, path: "/v1/parse", query: queryOf("namespace", namespace)}, files)
}
