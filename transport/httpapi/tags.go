package httpapi

import "strings"

// tag is a group of operations in the OpenAPI document. Many generators make one class or file for each tag.
type tag struct {
	name, description string
	// paths lists path prefixes, separated by spaces. A route gets the tag with the longest matching prefix.
	paths string
}

// tags lists the tags in the order in which documentation shows them.
var tags = []tag{
	{"jobs", "Apply, inspect, pause and delete jobs, and manage their versions.",
		"/v1/jobs /v1/pause /v1/resume /v1/dry-run /v1/print /v1/parse /v1/assist /v1/plan /v1/import /v1/defaults /v1/inventory"},
	{"runs", "Start, inspect, cancel and retry runs, and read their output.",
		"/v1/runs /v1/commands /v1/outdated-runs /v1/jobs/{name}/run /v1/jobs/{name}/call"},
	{"executors", "List the XXL-JOB executors that run handlers inside applications, and manage their apps.", "/v1/executors /v1/executor-apps"},
	{"schedules", "Preview scheduled times, and manage calendars of working days.",
		"/v1/upcoming /v1/cron /v1/timezones /v1/calendars /v1/jobs/{name}/times /v1/jobs/{name}/calendar"},
	{"history", "Review, explain and erase the past of jobs.",
		"/v1/fires /v1/account /v1/summary /v1/failures /v1/timeline /v1/jobs/{name}/fires /v1/jobs/{name}/why /v1/jobs/{name}/grid /v1/jobs/{name}/trend /v1/slowdowns /v1/erase"},
	{"backfills", "Run jobs for scheduled times in the past.", "/v1/heal /v1/jobs/{name}/backfill"},
	{"alerts", "Manage receivers and silences, and list undelivered notifications.", "/v1/receivers /v1/silences /v1/notifications"},
	{"nodes", "Inspect, drain and remove servers and workers.", "/v1/nodes /v1/agent"},
	{"cluster", "Manage the cluster's leader, settings, clock and backups.", "/v1/leader /v1/outages /v1/settings /v1/clock /v1/backup"},
	{"autoscaling", "Inspect and resume the autoscaler. Its settings are part of the cluster's settings.", "/v1/autoscale"},
	{"pools", "Inspect and delete pools, which limit how many tasks run at once.", "/v1/pools"},
	{"quotas", "Limit the resources that the jobs of a namespace may use.", "/v1/quotas"},
	{"secrets", "Store encrypted values for jobs.", "/v1/secrets"},
	{"access", "Secure the cluster, manage tokens and sessions, and read the audit log.", "/v1/secure /v1/tokens /v1/whoami /v1/sessions /v1/audit"},
	{"monitoring", "Check the health of the cluster, and watch its current activity.",
		"/healthz /readyz /metrics /v1/health /v1/top /v1/tasks /v1/events /v1/cluster-events"},
	{"meta", "Get the version of a node and the description of its API.", "/v1/version /v1/openapi.json"},
	{"ui", "Get the HTML pages for browsers.", "/{$} /ui"},
}

// tagOf returns the name of a route's tag. A prefix matches only whole path segments.
func (s *schemas) tagOf(r *route) string {
	var name, longest string
	for _, t := range tags {
		for prefix := range strings.FieldsSeq(t.paths) {
			if strings.HasPrefix(r.path+"/", prefix+"/") && len(prefix) > len(longest) {
				name, longest = t.name, prefix
			}
		}
	}
	if name == "" {
		s.fail("%s %s has no tag: add its path to the table of tags", r.method, r.path)
	}
	return name
}

func describeTags() []object {
	all := make([]object, len(tags))
	for i, t := range tags {
		all[i] = object{"name": t.name, "description": t.description}
	}
	return all
}
