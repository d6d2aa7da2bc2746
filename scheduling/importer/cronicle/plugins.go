package cronicle

import (
	"cmp"
	"net/http"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// readProcess reads the user, directory and environment of a script. A setting of the plugin replaces that of the event.
func readProcess(job *draft.Job, task *draft.Task, event, plugin *tree.Node, opt draft.Options) {
	setting := func(key string) string { return cmp.Or(plugin.String(key), event.String(key)) }
	if group := setting("gid"); group != "" {
		job.Notef(draft.Partial, "the group %s was not imported: add its number, as in user = \"NAME:GID\"", group)
	}
	task.User, task.Dir = cmp.Or(setting("uid"), opt.User), setting("cwd")
	owner := event
	if plugin.Get("env") != nil {
		owner = plugin
		event.Skip("env")
	}
	for name, value := range owner.Pairs("env") {
		task.SetEnv(name, value)
	}
	if !event.Bool(false, "catch_up") { // only in this mode does Cronicle repeat a job whose server was lost
		task.OnNodeLoss = model.OnLossFail
	}
	job.NoteAt(job.File, 0, draft.Warning, "scripts inherited the user, environment variables, job_env and directory of Cronicle; in rota they get "+
		"the default user, a minimal environment and a temporary directory: set user, env and dir where a script needs more")
}

var (
	ownVariable = lazyregexp.New(`(?:\$\{?|(?i:env(?:iron)?)(?:\.get)?[.(\[{]["']?)(JOB_[A-Z_]+|CRONICLE)\b`)
	readsInput  = lazyregexp.New(`\b(?:sys|process)\.stdin\b|\bSTDIN\b|(?:/dev/|php://)stdin\b|\$\(cat\)|(?m:^read\b[^<\n]*$)`)
	shellScript = lazyregexp.New(`^#!.*\b((?:ba|da|k|z)?sh)\b`)
)

func readScript(job *draft.Job, task *draft.Task, params *tree.Node) {
	source, interpreter := params.String("script"), ""
	if !strings.HasPrefix(source, "#!") {
		interpreter = "/bin/sh"
	}
	if strings.TrimSpace(source) == "" {
		job.Notef(draft.LeftOut, "the event has no script, so there is nothing to run")
	}
	task.RunScript("script", interpreter, source, "")
	shell := interpreter
	if m := shellScript().FindStringSubmatch(source); m != nil {
		shell = m[1]
	}
	isShell := shell != ""
	job.CheckDirectory(task.Dir, source, isShell, "Cronicle's directory, usually /opt/cronicle")
	if job.CheckUserVariables(task); isShell {
		job.CheckBackground(shell, source)
	}
	if m := ownVariable().FindStringSubmatch(source); m != nil {
		job.Notef(draft.Paused, "the script reads %s, which only Cronicle sets: use rota's variables, such as ROTA_RUN_ID and ROTA_RUN_TIME", m[1])
	}
	if readsInput().MatchString(source) {
		job.Notef(draft.Paused, "the script reads its standard input, where Cronicle described the job in JSON and rota provides nothing: pass the values in env")
	}
	if params.Bool(false, "json") {
		job.Notef(draft.Partial, "rota does not interpret JSON in the script's output: report failure with the exit code, and start other jobs with after")
	}
	params.Skip("annotate")
}

var placeholder = lazyregexp.New(`\[[a-z_/]+\]`)

// unlimitedRequest is the timeout of a request that had none. Without a timeout, rota would allow five minutes.
const unlimitedRequest = 24 * time.Hour

func readRequest(job *draft.Job, task *draft.Task, params *tree.Node) {
	task.Driver, task.Headers = model.DriverHTTP, map[string]draft.Text{}
	task.Method, task.URL = params.String("method"), params.String("url")
	if data := params.String("data"); task.Method == http.MethodPost {
		task.Body = data
	}
	task.Timeout = min(cmp.Or(params.Seconds("timeout"), unlimitedRequest), cmp.Or(task.Timeout, unlimitedRequest))
	task.Memory = 0 // the request has no process of its own
	for line := range strings.Lines(params.String("headers")) {
		if name, value, ok := strings.Cut(line, ":"); ok {
			task.Headers[strings.TrimSpace(name)] = draft.Plain(strings.TrimSpace(value))
		}
	}
	if found := placeholder().FindString(task.URL + task.Body + params.String("headers")); found != "" {
		job.Notef(draft.Paused, "Cronicle replaced the placeholder %s in the request: replace it with a reference, such as ${run.id}", found)
	}
	if params.Bool(false, "ssl_cert_bypass") && strings.HasPrefix(strings.ToLower(task.URL), "https:") {
		job.Notef(draft.Paused, "Cronicle did not verify the server's certificate, and rota does: add its CA to the node's trust store, or send the request with curl")
	}
	job.ExpectBody(task, "success_match", params.String("success_match"))
	if params.Skip("error_match") {
		job.Notef(draft.Partial, "the response is not compared with error_match: describe a good response in expected_body, or add a task that checks tasks.main.body")
	}
	if !params.Bool(false, "follow") { // a redirect was then a success
		task.ExpectedStatus = []string{"2xx", "3xx"}
	}
}
