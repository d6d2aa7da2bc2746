package api

import (
	"context"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
)

// ImportRequest is the body of POST /v1/import. Its fields are the arguments and flags of "rota import".
type ImportRequest struct {
	// Format is crontab, systemd, dkron, nomad, xxl-job, cronicle or kubernetes.
	Format string `json:"format"`
	// Files have their paths as names: crontabs and units mean different things by their place.
	Files []JobFile `json:"files"`
	// Node is the machine of crontabs and units. These need it, or Anywhere.
	Node     string `json:"node,omitempty"`
	Anywhere bool   `json:"anywhere,omitempty"`
	// Timezone and User are those of entries that name none.
	Timezone string `json:"timezone,omitempty"`
	User     string `json:"user,omitempty"`
	// Kind is user, system or anacron, and Cron debian or cronie.
	Kind string `json:"kind,omitempty"`
	Cron string `json:"cron,omitempty"`
	// SMTP is the HOST:PORT of the server for jobs that send mail.
	SMTP string `json:"smtp,omitempty"`
}

// Import turns the files of another scheduler into a job file. It changes nothing.
func (c *Client) Import(ctx context.Context, of ImportRequest) (model.Imported, error) {
	return writeJSON[model.Imported](ctx, c, request{method: http.MethodPost, path: "/v1/import"}, of)
}
