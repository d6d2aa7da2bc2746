package httpapi

import "github.com/rota-scheduler/rota/transport/api"

// watchRoutes are those by which the cluster is watched.
func (a *API) watchRoutes() []route {
	return []route{
		{"GET", "/v1/health", viewers, a.clusterHealth,
			about{"Check the cluster and its jobs, without a leader too", "namespace:all job label q skip overdue", none(), jsonBody[api.ClusterHealth]()}},
		{"GET", "/v1/top", viewers, a.read(a.top),
			about{"What runs where now, and what waits", readParameters + "namespace:all job label q node:top limit:top", none(), jsonBody[api.Top]()}},
		{"GET", "/v1/events", viewers, a.events,
			about{"What changes, as server-sent events", "index kinds namespace:all job run:events " + lastEventHeader, none(), stream[api.Event]("text/event-stream")}},
		{"GET", "/v1/runs/{id}/logs", viewers, a.runLogs,
			about{"The output of an attempt", "task shard attempt stream tail follow stdout_offset stderr_offset offset:log limit:log format:log", none(),
				raw("text/plain").or(stream[api.LogChunk](api.ChunkType)).or(jsonBody[api.LogLines]()).with(api.HeaderLogAttempt, LogSourceHeader, api.HeaderLogMissing, api.HeaderLogSize, api.HeaderLogOffset)}},
	}
}

var watchParameters = map[string]parameter{
	"format:log":    {"", "text, or lines: a part as JSON, with the stream and the time of each line"},
	"kinds":         {"", "some of run, fire, job, node, leader, pool, notification and audit, separated by commas. Without it the first four; with a namespace, job or run the first three"},
	"run:events":    {"", "the ID of a run, or a beginning of it"},
	"limit:log":     {int64(0), "answer a part: at most so many bytes of each stream; 65,536 if it is missing, at most 1,048,576"},
	"limit:top":     {0, "how many that run to answer, and how many that wait: 100 if it is missing, at most 1,000"},
	"namespace:all": {"", "the namespace; if it is missing, default with a job and all without one"},
	"node:top":      {"", "only what this node holds: its name or ID"},
	"offset:log":    {int64(0), "answer a part, from this byte of the one stream on"},
	"overdue":       {"", "how long a run may wait before that is a problem: 5m if it is missing"},
	"skip":          {"", "checks to leave out, separated by commas; any but leader"},
}
