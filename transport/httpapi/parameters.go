package httpapi

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/events"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/runs"
)

// parameter describes a query parameter or a header, independently of the routes that use it.
type parameter struct {
	// like is a value of the parameter's type. A []string is a parameter that is repeated for each value.
	like any
	text string
}

// oneOf is the type of a parameter that has one of the listed values.
type oneOf []string

// commaList is the type of a parameter with several values, which are separated by commas or given by repeating the
// parameter. It lists the accepted values, or is nil if any string is accepted.
type commaList []string

// nodeFilters are the parameters that select nodes.
const nodeFilters = " role region label:node state:node health q:node id attention"

// parameters describes the query parameters, and the request headers, whose names are capitalized. Each route lists
// the keys of its parameters. If a name has several meanings, its keys have a suffix after a colon.
var parameters = map[string]parameter{
	"after":         {"", "The time after which to list times: RFC 3339, or a duration from now. Defaults to now."},
	"again":         {false, "Also run for the times that have already had a run, or may have. With failed, give each failed time a new run instead of resuming its run."},
	"again:heal":    {false, "Give each time a new run, even if that repeats work that has succeeded or may have."},
	"at":            {"", "The scheduled time to explain. A time without an offset is in the job's time zone, or in tz if the job has none."},
	"attempt":       {0, "The number of the attempt, counted from 1. Defaults to the latest attempt."},
	"attention":     {false, "Select only nodes that are unreachable, cannot start work, or have quarantined tasks, a nearly full disk or a wrong clock."},
	"binding":       {false, "Prevent the jobs from being resumed, run or retried until an admin ends the pause. This requires an admin."},
	"bins":          {false, "Return counts by interval instead of individual items, even if there are few items."},
	"brief":         {false, "Omit the shards of the tasks."},
	"brief:job":     {false, "Omit last_run and last_ended."},
	"by":            {oneOf{"scheduled", "started", "ended"}, "The time of a run to which from and to apply. Defaults to scheduled."},
	"archive_only":  {false, "Add only the archived records that the cluster lacks, and leave its state as it is."},
	"partial":       {false, "Restore a scheduled backup although the request does not include its archive files."},
	"keep_tokens":   {false, "Make the tokens valid that only the backup knows, even if they were revoked after the backup."},
	"revoke_tokens": {false, "Revoke the tokens that only the backup knows. If there are any, either this or keep_tokens is required. It needs log format 12."},
	"catch_up":      {false, "Apply the jobs' misfire policies to the times that have been due since the backup, instead of skipping these times."},
	"changed_since": {int64(0), "The X-Rota-Index of an earlier response. Omit the shards that have not changed since, except those that run and the first 100 that have not ended. " +
		"Also omit the tasks without such shards that wait for other tasks or have ended, except the one in task. This has no effect once the run has ended. " +
		"It cannot be combined with limit or summary."},
	"consistent":      {false, "Read from the leader, after a quorum has confirmed its leadership."},
	decode.DryRun:     {false, "Return the result that the request would have, without changing anything."},
	"app":             {"", "List only the executors of this app."},
	"name":            {"", "List only the objects with exactly this name."},
	"pool:job":        {"", "List only the jobs whose current version uses this pool."},
	"calendar:job":    {"", "List only the jobs whose current version uses the calendar with this name in their namespace."},
	"id:silence":      {"", "List only the silence with this ID."},
	"ended:silence":   {false, "Also list the silences that ended in the last 24 hours."},
	"expr":            {"", "The cron expression."},
	"failed":          {false, "Run only for the times whose latest run has failed. The parameter from is then optional."},
	"failure_group":   {"", "Select the failed runs of a group that GET /v1/failures lists, or of all groups if the value is any. That includes runs whose retry was cancelled."},
	"first":           {"", "Select only this job, given as namespace/name, and the jobs after it. Jobs are sorted by namespace, then by name."},
	"follow":          {false, "Keep streaming the output until the attempt has ended."},
	"for":             {model.Duration(0), "The time after which the pause ends automatically, at least 1s. By default the pause has no time limit, even if it had one before."},
	"force":           {false, "Restore the backup even if the cluster already has jobs, which are replaced. Drain all nodes first."},
	"force:secret":    {false, "Delete the secret even if it is still in use."},
	"form":            {oneOf(sourceForms), "The form of the text: hcl (the default) for the job's block if it is stored, or json for its spec."},
	"format:log":      {oneOf{"text", "lines"}, "The format of the response: text (the default), or lines for a part of the output as JSON, with the stream and the time of each line."},
	"from":            {"", "The start of the time range, inclusive: RFC 3339, now, or a duration from now such as -2h."},
	"from:heal":       {"", "The start of the time range, inclusive: RFC 3339, or a duration from now such as -2h."},
	"from:version":    {uint64(0), "The older version. Defaults to the version before to."},
	"grep":            {"", "Return only the lines that match this regular expression (RE2). While a stream's next is below its size, repeat the request from that offset."},
	"group:due":       {"", "Also count the intervals of step by group: job, ns (namespace) or label:KEY. This requires step."},
	"group:row":       {"", "The grouping of the rows: job (the default), ns (namespace), label:KEY, node or all."},
	"health":          {commaList(nodeHealths), "Select only nodes whose health is one of these values."},
	"id":              {commaList(nil), "Select only the nodes with these IDs, at most 100."},
	"id:runs":         {commaList(nil), "The full IDs of the runs, at most 100."},
	"grep:run":        {"", "The regular expression (RE2) that lines must match."},
	"ignore_case":     {false, "Ignore the case of letters in grep."},
	"index":           {uint64(0), "A log index. A read waits until there is a newer change, and an event stream begins at this index."},
	"job":             {"", "Select only the job with this name."},
	"job:cron":        {"", "The name of the job from which the values of H and ~ are derived."},
	"jobs":            {commaList(nil), "The jobs, each as namespace/name, at most 200."},
	"kinds":           {commaList(api.EventKinds()), "The kinds of events to send. Defaults to run, fire and job, and also node if the request has no namespace, job or run."},
	"kinds:history":   {commaList(model.ClusterEventKinds()), "Select only events of these kinds."},
	"label":           {[]string{}, "Select only jobs that have all of these labels, each as key=value, or as key for any value."},
	"label:node":      {[]string{}, "Select only nodes that have all of these labels, each as key=value, or as key for any value."},
	"lang":            {oneOf(languages), "The language of the description. Defaults to en."},
	"lang:health":     {oneOf(languages), "The language of the results and the advice. Defaults to en. With zh, the text of a problem omits its cause, which is in the cause field."},
	"lang:job":        {oneOf(languages), "Also describe the schedules in words, in this language."},
	"lang:why":        {oneOf(languages), "The language of the explanation. Defaults to en. Recorded causes stay in English, and are listed in the untranslated field."},
	"last":            {"", "Select only this job, given as namespace/name, and the jobs before it."},
	"limit:due":       {0, "The maximum number of jobs and groups to return, up to 10,000. Defaults to 100."},
	"limit:log":       {int64(0), "Return a part of the output with at most this many bytes of each stream, up to 1,048,576. The default size of a part is 65,536."},
	"limit:shard":     {0, "The maximum number of shards to list. Defaults to all."},
	"limit:row":       {0, "The maximum number of rows to return, up to 1,000. Defaults to 100."},
	"limit:health":    {0, "The maximum number of problems that each check lists, up to 1,000. Defaults to 5."},
	"limit:top":       {0, "The maximum number of running shards, and of waiting shards, to return, up to 1,000. Defaults to 100."},
	"lines":           {int64(0), "Begin this many lines before the end of each stream."},
	"log_level":       {oneOf(api.LogLevels()), "The lowest level of the messages to send. Defaults to info."},
	"n":               {0, "The number of times to return, up to 10,000. Defaults to 10."},
	"namespace":       {"", "The namespace. Defaults to the namespace named default. Operations that select several objects accept * for all namespaces."},
	"namespace:all":   {"", "The namespace. Defaults to all namespaces, or to the namespace named default if the request has job."},
	"namespace:audit": {"", "Only the changes that have affected this namespace. Defaults to all changes, including those to the cluster itself."},
	"namespace:pause": {"", "The namespace of the jobs, or * for all namespaces."},
	"no_history":      {false, "Do not restore runs, notifications and the outcomes of past fires."},
	"no_output":       {false, "Omit the output of attempts and tasks, except for their error_line."},
	"node":            {"", "The name or the ID of the node. Defaults to the responding node."},
	"node:shard":      {"", "Omit the shards that are not, and were not last, on the node with this name."},
	"node:heal":       {"", "With undone, run only for the times that have failed on the node with this name, were stopped there, or were waiting for it or for a run on it."},
	"undone":          {false, "Run for the times that have failed, were cancelled on request or were missed, instead of the skipped times. It cannot be combined with reason."},
	"node:history":    {"", "Select only events that name this node."},
	"node:run":        {"", "Select only runs with an attempt that started on the node with this name or ID."},
	"node:selection":  {[]string{}, "Select only the nodes with these names."},
	"node_label":      {[]string{}, "Select only nodes that have all of these labels, each as key=value."},
	"node:top":        {"", "Select only the shards on the node with this name or ID."},
	"offset:due":      {0, "The number of jobs to skip, at most 100,000."},
	"offset:log":      {int64(0), "Return a part of the output that begins at this byte offset. This requires a single stream."},
	"offset:row":      {0, "The number of rows to skip."},
	"outcome":         {commaList(api.FireOutcomes()), "Select only fires that have one of these outcomes, or whose run has one of these results."},
	"overdue":         {"", "The duration for which a run may wait before that counts as a problem. Defaults to 5m."},
	"page_token":      {"", "The next_page_token of the previous page."},
	"parallel":        {0, "The maximum number of these runs of a job that may be active at once, if the job allows overlap, up to 100. Defaults to 1."},
	"param":           {"", "Select only runs whose parameter has this value, in the form NAME=VALUE. It may be repeated for different parameters."},
	"per_page":        {0, "The maximum number of items to return, up to 10,000. Defaults to 100. From 1,000 on, a list without a time range omits the archive."},
	"principal":       {"", "Select only changes by this caller: a name, or a kind such as anonymous."},
	"px":              {0, "The maximum number of intervals in a row, up to 4,000. Defaults to 500."},
	"pause_reason":    {"", "The reason for the pause, as one line of at most 256 bytes. By default an existing pause keeps its reason."},
	"q":               {"", "Select only jobs whose name contains each of these words, ignoring case. A word with a slash is compared with namespace/name."},
	"q:node":          {"", "Select only nodes whose name contains each of these words, ignoring case."},
	"reason":          {commaList(model.Reasons()), "Select only fires that have one of these reasons."},
	"reason:heal":     {commaList(model.SkipReasons()), "Run only for the times that were skipped for one of these reasons. The default is every reason except calendar, shadow and restored."},
	"reason:run":      {"", "Select only runs whose cause or failure has this kind, or contains this string in its text."},
	"recent":          {0, "Also return the results of this many of each job's latest runs, up to 20."},
	"refresh":         {false, "Make the browser reload the page every 10 seconds."},
	"region":          {"", "Select only nodes in this region."},
	"role":            {oneOf{api.NodeRoleServer, api.NodeRoleWorker}, "Select only nodes with this role."},
	"run:events":      {"", "Send only the events of the run with this ID, or with this unique prefix of an ID."},
	"runs":            {0, "The number of columns to return, up to 1,000. Defaults to 50."},
	"schedule":        {0, "The index of one schedule of the job, counted from 0. Defaults to all schedules."},
	"shadow":          {false, "Make new jobs start in shadow mode."},
	"shard":           {0, "The number of the shard, counted from 0. Defaults to 0."},
	"shard:run":       {0, "Omit the shards with other numbers."},
	"slowest":         {false, "Make limit keep the shards whose current attempts have taken longest. It does not change their order."},
	"since":           {"", "Select only changes since this time: RFC 3339, or a duration before now."},
	"since:log":       {"", "Begin with the lines that were printed at this time: RFC 3339, or a duration before now."},
	"skip":            {commaList(api.OptionalChecks()), "The checks to skip. The check leader cannot be skipped."},
	"sort":            {oneOf(api.JobOrders()), "The sort order: name (the default), next for the next scheduled time, or -last_end for the most recently ended run first."},
	"stale":           {false, "Back up the responding node's own replica, which may be out of date. This also works without a leader."},
	"state":           {commaList(stringsOf(model.RunStates())), "Select only runs in one of these states."},
	"state:job":       {commaList(api.JobFilterStates()), "Select only jobs in one of these states. Deleted jobs are listed only with the state deleted, while their history is kept."},
	"state:node":      {commaList(stringsOf(model.NodeStatuses())), "Select only nodes with one of these statuses."},
	"status":          {model.NotificationStatus(""), "Select only notifications with this status."},
	"stderr_offset":   {int64(0), "The byte offset at which to continue reading stderr."},
	"stdout_offset":   {int64(0), "The byte offset at which to continue reading stdout."},
	"step":            {model.Duration(0), "Also count the future times in intervals of this length. The range may have at most 10,000 intervals."},
	"step:trend":      {oneOf{"day", "hour", "week"}, "The length of a period. A week begins on Monday. Defaults to day."},
	"stream":          {oneOf(logStreams), "The output stream to return. Defaults to both."},
	"state:shard":     {"", "Omit the shards in other states."},
	"subject":         {"", "Select only changes whose subject, such as the name of a job, contains this string."},
	"summary": {false, "Add a summary of all its shards to each task that has more than 20. " +
		"Without limit, list at most 20 selected shards of each kind: with the same state, with or without output, and with or without a called run."},
	"tail":         {int64(0), "Begin this many bytes before the end of the output."},
	"task":         {"", "The name of the task. It is required if the run has several tasks."},
	"started_by":   {"", "Select only runs that this person or token has started, or \"job NAME\", \"node NAME\", schedule or repeat."},
	"task:matches": {"", "Search only the attempts of this task."},
	"task:run":     {"", "Omit the other tasks."},
	"until_end":    {false, "Omit all tasks until the run has ended. With index, wait for that end instead of the next change."},
	"task:trend":   {"", "Describe only the task with this name."},
	"to":           {"", "The end of the time range, exclusive, in the same formats as from."},
	"to:version":   {uint64(0), "The newer version. Defaults to the latest version."},
	"trigger":      {commaList(model.Triggers()), "Select only runs that were started in one of these ways."},
	"tz":           {"", "The IANA time zone of the expression, such as Asia/Shanghai. Defaults to UTC."},
	"tz:asker":     {"", "The caller's IANA time zone, or a UTC offset such as -05:00. Defaults to UTC."},
	"tz:days":      {"", "The IANA time zone in which days are counted, or a UTC offset such as -05:00. Defaults to the job's time zone, or UTC."},
	"used_by":      {false, "Also list the jobs that call this job or wait for it."},
	"version":      {uint64(0), "The version of the job. Defaults to the current version."},
	"wait":         {model.Duration(0), "The maximum time to wait, up to 10m. Defaults to 30s."},
	"window":       {model.Duration(0), "The length of the period to summarize, which ends now. Defaults to 1h."},
	"with_body":    {false, "Also return the request body with which PUT /v1/jobs applies the plan."},
	"within":       {model.Duration(0), "The length of the time range, up to 400d. It cannot be combined with to. Without either, the range is 1h long."},
	"without":      {[]string{}, "The names or IDs of nodes that the forecast assumes to be down."},
	"year":         {0, "The year, from 1971 to 2198. Defaults to the current year."},

	api.HeaderFilename:     {"", "The name of the job file to use in diagnostics, percent-encoded."},
	runs.IdempotencyHeader: {"", "A key of at most 256 bytes that makes the request safe to repeat. A request with the same key returns the same run for at least a day, or is refused if it differs."},
	events.LastEventHeader: {"", "The id of the last event that the client received. The stream continues from there."},
}

// pathParameters describes the parameters in paths. A key is the preceding path segment and the parameter.
var pathParameters = map[string]string{
	"executor-apps/{name}": "The name of the executor app.",
	"calendars/{name}":     "The name of the calendar.",
	"jobs/{name}":          "The name of the job.",
	"nodes/{name}":         "The name or the ID of the node.",
	"pools/{name}":         "The name of the pool.",
	"quotas/{name}":        "The name of the namespace.",
	"receivers/{name}":     "The name of the receiver.",
	"runs/{id}":            "The ID of the run, or a unique prefix of at least six characters.",
	"secrets/{name}":       "The name of the secret.",
	"silences/{id}":        "The ID of the silence.",
	"tasks/{task}":         "The name of the task.",
	"tokens/{name}":        "The name of the token.",
}

// queryOf returns the names that are parameters of the query.
func queryOf(names string) []string {
	all := strings.Fields(names)
	for i := range all {
		all[i], _, _ = strings.Cut(all[i], ":")
	}
	return slices.DeleteFunc(all, func(name string) bool { return name[0] < 'a' })
}

// checkQuery refuses a parameter that is known and cannot be read, or is meant to be one of
// the known: without it a request would do something else than was asked for. Others are
// ignored, as clients of other versions may send them.
func checkQuery(u *url.URL, known []string) error {
	given, err := url.ParseQuery(u.RawQuery)
	if err != nil && namesAny(u.RawQuery, known) {
		return respond.BadRequest("the query %.100q cannot be read: %s; write %%25 for a percent sign and %%3B for a semicolon", u.RawQuery, err)
	}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		if slices.Contains(known, name) {
			continue
		}
		if meant := meantBy(name, known); meant != "" {
			return respond.BadRequest("there is no parameter %q here: did you mean %q?", name, meant)
		}
		if resembles(name, decode.DryRun) {
			return respond.BadRequest("%q: there is no dry run of this request; nothing was done", name)
		}
	}
	return nil
}

// namesAny reports whether one of the pairs of a query that cannot be read is about a known
// parameter.
func namesAny(query string, known []string) bool {
	for pair := range strings.SplitSeq(query, "&") {
		if _, err := url.ParseQuery(pair); err == nil {
			continue
		}
		for part := range strings.SplitSeq(pair, ";") {
			name, _, _ := strings.Cut(part, "=")
			if slices.Contains(known, name) || meantBy(name, known) != "" || resembles(name, decode.DryRun) {
				return true
			}
		}
	}
	return false
}

// meantBy returns the known name that resembles the given one most, or "".
func meantBy(name string, known []string) (meant string) {
	for _, k := range known {
		if resembles(name, k) && (meant == "" || typingErrors(plain(name), plain(k)) < typingErrors(plain(name), plain(meant))) {
			meant = k
		}
	}
	return meant
}

// resembles reports whether a name is another one with a few typing errors: one for each
// three letters.
func resembles(name, known string) bool {
	name, known = plain(name), plain(known)
	if len(known) < 3 { // any short name would
		return name == known
	}
	return len(name) <= 2*len(known) && typingErrors(name, known) <= max(1, len(known)/3)
}

// plain drops what does not count in a comparison: case, dashes and underscores.
func plain(name string) string {
	return strings.NewReplacer("-", "", "_", "").Replace(strings.ToLower(name))
}

func typingErrors(a, b string) int { return input.EditDistance(a, b, true) }
