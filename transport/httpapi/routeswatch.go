package httpapi

import "github.com/rota-scheduler/rota/transport/api"

// watchRoutes are those by which the cluster is watched.
func (a *API) watchRoutes() []route {
	return []route{
		{"GET", "/v1/events", viewers, a.events,
			about{"What changes, as server-sent events", "index " + lastEventHeader, none(), stream[api.Event]("text/event-stream")}},
		{"GET", "/v1/runs/{id}/logs", viewers, a.runLogs,
			about{"The output of an attempt", "task shard attempt stream tail follow stdout_offset stderr_offset", none(),
				raw("text/plain").or(stream[api.LogChunk](api.ChunkType)).with(api.HeaderLogAttempt, LogSourceHeader, api.HeaderLogMissing)}},
	}
}

var watchParameters = map[string]parameter{}
