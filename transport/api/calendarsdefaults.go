package api

import (
	"context"
	"net/http"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
)

// ListedCalendar is a calendar of working days, as GET /v1/calendars lists it.
type ListedCalendar struct {
	model.WorkCalendar
	// Warning is a message that is set if the calendar has no data for a year that will soon be needed.
	Warning string `json:"warning,omitempty"`
}

// Calendars lists the calendars of a namespace, or of [AllNamespaces].
func (c *Client) Calendars(ctx context.Context, namespace string, page Page, opt Read) (List[ListedCalendar], error) {
	return readList[ListedCalendar](ctx, c, "/v1/calendars", queryOf("namespace", namespace), page, opt)
}

// CalendarDetails is a calendar with its definition.
type CalendarDetails struct {
	// Calendar is the calendar as it is listed.
	Calendar ListedCalendar `json:"calendar"`
	// File is a job file that defines the calendar. It is in JSON if HCL cannot express the calendar.
	File JobFile `json:"file"`
}

// CalendarDetails returns a calendar with its definition.
func (c *Client) CalendarDetails(ctx context.Context, key model.JobKey, opt Read) (CalendarDetails, error) {
	return readOne[CalendarDetails](ctx, c, "/v1/calendars/"+url.PathEscape(key.Name), jobQuery(key), opt)
}

// DeleteCalendar removes a calendar. It fails with CodeConflict if jobs use the calendar.
func (c *Client) DeleteCalendar(ctx context.Context, key model.JobKey) error {
	return c.exec(ctx, request{method: http.MethodDelete, path: "/v1/calendars/" + url.PathEscape(key.Name), query: jobQuery(key)})
}

// Defaults lists the job defaults of all namespaces that have any. Secrets are redacted.
func (c *Client) Defaults(ctx context.Context, page Page, opt Read) (List[model.NamespaceDefaults], error) {
	return readList[model.NamespaceDefaults](ctx, c, "/v1/defaults", url.Values{}, page, opt)
}
