package httpapi

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/events"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// parameter is what there is to say of a parameter, whichever requests have it.
type parameter struct {
	// like is a value of its type.
	like any
	text string
}

// nodeFilters are the parameters that select nodes.
const nodeFilters = " role region label:node state:node health q:node id attention"

// parameters describes those of the query and, with a capital, the headers of requests. Which
// requests have them stands with the routes. A name with several meanings has a suffix behind a colon.
var parameters = map[string]parameter{
	"after":         {"", "after this time: RFC 3339, or a duration from now; now, if it is missing"},
	"failed":        {false, "run only for times whose latest run has failed; from is then optional"},
	"again":         {false, "also run for times that have had a run, or may have"},
	"at":            {"", "a time; without an offset it is in the zone that the job names, or else in tz"},
	"attempt":       {0, "the number of the attempt; the newest, if it is missing"},
	"attention":     {false, "only nodes that are unreachable, cannot start work, or have quarantined tasks, a nearly full disk or a wrong clock"},
	"binding":       {false, "keep the jobs from being resumed, run or retried until an admin ends the pause; requires an admin"},
	"bins":          {false, "answer bins and no items, however few there are"},
	"brief":         {false, "leave out the shards"},
	"brief:job":     {false, "leave out last_run and last_ended"},
	"by":            {"", "the time that from and to are about: scheduled (if it is missing), started or ended"},
	"catch_up":      {false, "have the misfire policies decide on what was due since the backup"},
	"consistent":    {false, "have the leader answer, after a quorum has confirmed that it leads"},
	"ended:silence": {false, "also list the silences that ended in the last 24 hours"},
	"expr":          {"", "a cron expression"},
	"first":         {"", "only jobs from this one on, in the order of the rows of /v1/timeline: namespace/name"},
	"follow":        {false, "go on until the attempt has ended"},
	"force":         {false, "do it although something is lost by it"},
	"form":          {"", "hcl for the block where one is kept, json for the spec; hcl, if it is missing"},
	"format:log":    {"", "text, or lines: a part as JSON, with the stream and the time of each line"},
	"from":          {"", "from this time on: RFC 3339, now, or a duration from now such as -2h"},
	"from:version":  {uint64(0), "the older version; the one before to, if it is missing"},
	"group:due":     {"", "with step, also count by job, ns or label:KEY"},
	"group:row":     {"", "what a row is: job (if it is missing), ns, label:KEY, node or all"},
	"health":        {"", "ok, suspect or down; several with commas"},
	"id":            {"", "at most 100 node IDs, separated by commas"},
	"index":         {uint64(0), "a log index: a read waits until there is something newer, and events begin there"},
	"job":           {"", "the name of a job"},
	"job:cron":      {"", "the name of the job whose H and ~ are meant"},
	"jobs":          {"", "at most 200 jobs, each as namespace/name, separated by commas"},
	"kinds":         {"", "some of run, fire, job, node, leader, pool, notification and audit, separated by commas. Without it the first four; with a namespace, job or run the first three"},
	"label":         {"", "only jobs with this label: key=value, or key; may be repeated"},
	"label:node":    {"", "only nodes with this label: key=value, or key; may be repeated"},
	"lang":          {"", "en or zh; en, if it is missing"},
	"last":          {"", "only jobs up to this one, inclusive, which is written as first"},
	"limit:due":     {0, "how many jobs and groups to answer: 100 if it is missing, at most 10,000"},
	"limit:log":     {int64(0), "answer a part: at most so many bytes of each stream; 65,536 if it is missing, at most 1,048,576"},
	"limit:row":     {0, "how many rows to answer: 100 if it is missing, at most 1,000"},
	"limit:top":     {0, "how many that run to answer, and how many that wait: 100 if it is missing, at most 1,000"},
	"lines":         {int64(0), "how many lines before the end of each stream to begin"},
	"since:log":     {"", "begin with the lines printed at this time: RFC 3339, or a duration before now"},
	"grep":          {"", "respond with only the lines that match this regular expression (RE2 syntax); while a stream's next is below its size, ask again from that offset"},
	"ignore_case":   {false, "let grep ignore the case of letters"},
	"log_level":     {"", "the lowest level that is wanted: debug, info, warn or error; info, if it is missing"},
	"n":             {0, "how many times to answer: 10 if it is missing, at most 10,000"},
	"namespace":     {"", "the namespace; default, if it is missing. Lists take * for all"},
	"namespace:all": {"", "the namespace; if it is missing, default with a job and all without one"},
	"no_history":    {false, "leave out runs, notifications and the outcomes of past fires"},
	"no_output":     {false, "leave out what attempts and tasks have printed"},
	"node":          {"", "the name or the ID of a node; the one that answers, if it is missing"},
	"node:run":      {"", "the name or the ID of a node on which something of the runs has started"},
	"node:top":      {"", "only what this node holds: its name or ID"},
	"offset:due":    {0, "how many jobs to pass over, at most 100,000"},
	"offset:log":    {int64(0), "answer a part, from this byte of the one stream on"},
	"offset:row":    {0, "how many rows to pass over"},
	"outcome":       {"", "ran, skipped or undecided, or succeeded, failed or cancelled; several with commas"},
	"overdue":       {"", "how long a run may wait before that is a problem: 5m if it is missing"},
	"page_token":    {"", "the next_page_token of the page before"},
	"parallel":      {0, "how many such runs of a job may be active, if it allows overlap: 1 if it is missing, at most 100"},
	"per_page":      {0, "how many rows to answer: 100 if it is missing, at most 10,000"},
	"principal":     {"", "who has made the change: a name, or a kind such as anonymous"},
	"px":            {0, "how many bins a row has at most: 500 if it is missing, at most 4,000"},
	"q":             {"", "a part of the name of the jobs, in any letter case"},
	"q:node":        {"", "a part of the name of the nodes, in any letter case"},
	"reason":        {"", "overlap, missed, paused, blackout, calendar, superseded, lost or restored; several with commas"},
	"reason:run":    {"", "the kind of the cause of a wait or a failure, or a part of its text"},
	"refresh":       {false, "have the browser load it again every 10 s"},
	"region":        {"", "only nodes in this region"},
	"role":          {"", "server or worker"},
	"run:events":    {"", "the ID of a run, or a beginning of it"},
	"runs":          {0, "how many columns to answer: 50 if it is missing, at most 1,000"},
	"schedule":      {0, "the place of one schedule block, from 0; all, if it is missing"},
	"shard":         {0, "the number of the shard, from 0"},
	"since":         {"", "a time in RFC 3339, or a duration: how long ago"},
	"skip":          {"", "checks to leave out, separated by commas; any but leader"},
	"sort":          {"", "name (if it is missing), next or -last_end"},
	"stale":         {false, "what the answering node knows, without a leader too"},
	"state":         {"", "pending, running, succeeded, failed or cancelled; several with commas"},
	"state:job":     {"", "active, paused, failing, late or missed; several with commas"},
	"status":        {model.NotificationStatus(""), "the status of the notifications"},
	"state:node":    {"", "the status of the nodes: ready, draining, maintenance, standby, faulty, suspect, down or left; several with commas"},
	"stderr_offset": {int64(0), "where to go on in stderr, in bytes"},
	"stdout_offset": {int64(0), "where to go on in stdout, in bytes"},
	"step":          {model.Duration(0), "count the times to come in bins of this width, at most 10,000 bins"},
	"stream":        {"", "stdout, stderr or both"},
	"subject":       {"", "a part of what was changed, such as the name of a job"},
	"tail":          {int64(0), "how many bytes before the end to begin"},
	"task":          {"", "the name of the task; needed if the run has several"},
	"to":            {"", "before this time, which is written as from"},
	"to:version":    {uint64(0), "the newer version; the newest, if it is missing"},
	"trigger":       {"", strings.Join(model.Triggers(), ", ") + "; several with commas"},
	"tz":            {"", "a time zone, such as Asia/Shanghai; UTC, if it is missing"},
	"tz:asker":      {"", "the zone of the caller, or its offset such as -05:00; UTC, if it is missing"},
	"tz:days":       {"", "the zone whose days are counted, or an offset such as -05:00; if it is missing, the zone that the job names, or UTC"},
	"used_by":       {false, "also list the jobs that call this job or wait for it"},
	"version":       {uint64(0), "an older version of the job"},
	"shadow":        {false, "the jobs that are new begin in shadow mode"},
	"wait":          {model.Duration(0), "how long to wait at most: 30s if it is missing, 10m at most"},
	"window":        {model.Duration(0), "how far to look back: 1h if it is missing"},
	"with_body":     {false, "also answer the body with which PUT /v1/jobs applies the plan"},
	"within":        {model.Duration(0), "the length of the range, in place of to: 1h if both are missing, at most 400d"},
	"without":       {"", "the name or the ID of a node that is taken to be down; may be repeated"},
	"year":          {0, "a year from 1971 to 2198; the current one, if it is missing"},
	decode.DryRun:   {false, "change nothing, and answer what would be"},

	FilenameHeader:         {"", "the name of the job file in diagnostics, escaped as in a URL"},
	IdempotencyHeader:      {"", "the same key gives the same run, at most 256 bytes"},
	events.LastEventHeader: {"", "the id of the last event that was read"},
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
	if u.RawQuery == "" {
		return nil
	}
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

// typingErrors counts the bytes to insert, delete, replace or swap with the next one to
// make b of a.
func typingErrors(a, b string) int {
	var before, last []int // the rows of the table for one byte less of a, and two less
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := 1; i <= len(a); i++ {
		before, last, row = last, row, make([]int, len(b)+1)
		row[0] = i
		for j := 1; j <= len(b); j++ {
			replaced := last[j-1]
			if a[i-1] != b[j-1] {
				replaced++
			}
			row[j] = min(replaced, last[j]+1, row[j-1]+1)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}
	}
	return row[len(b)]
}
