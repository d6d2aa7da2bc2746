package api

import (
	"context"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
)

// ImportRequest is a request to convert the files of another scheduler. Its fields correspond to the arguments and
// flags of "rota import".
type ImportRequest struct {
	// Format is the format of the files: crontab, systemd, dkron, nomad, xxl-job, cronicle or kubernetes.
	Format string `json:"format"`
	// Files lists the files to convert. Use each file's path as its name, because the meaning of a crontab or a unit
	// depends on its location.
	Files []JobFile `json:"files"`
	// Node is the name of the node on which the jobs of crontabs and systemd units run. These formats require either
	// node or anywhere.
	Node string `json:"node,omitempty"`
	// Anywhere lets the jobs of crontabs and systemd units run on any node.
	Anywhere bool `json:"anywhere,omitempty"`
	// Timezone is the IANA time zone of the entries that do not specify one.
	Timezone string `json:"timezone,omitempty"`
	// User is the user for the entries that do not specify one.
	User string `json:"user,omitempty"`
	// Kind is the kind of crontab: user, system or anacron. By default it is detected for each file.
	Kind string `json:"kind,omitempty"`
	// Cron is the cron implementation whose rules apply: debian or cronie.
	Cron string `json:"cron,omitempty"`
	// SMTP is the HOST:PORT of the mail server for jobs that send mail.
	SMTP string `json:"smtp,omitempty"`
}

// Import turns the files of another scheduler into a job file. It changes nothing.
func (c *Client) Import(ctx context.Context, of ImportRequest) (model.Imported, error) {
	return writeJSON[model.Imported](ctx, c, request{method: http.MethodPost, path: "/v1/import"}, of)
}
