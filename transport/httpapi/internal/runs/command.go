package runs

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// commandTask is the name of the task of an ad hoc command, and begins the name of its job.
const commandTask = "command"

// commandStopAfter is the default stop_after of a command. With the time for stopping it, a dead node fails within a
// minute. The default of a job would keep the person who has started the command waiting for up to ten.
const commandStopAfter = model.Duration(40 * time.Second)

// RunCommand serves POST /v1/commands.
func (a *API) RunCommand(w http.ResponseWriter, r *http.Request) error {
	cmd, plan, err := a.prepareCommand(r)
	if err != nil {
		return err
	}
	value, index, err := a.Propose(r, model.OpRunCommand, cmd)
	if err != nil {
		return err
	}
	run, _ := value.(*model.Run)
	return startedRun{Run: run, index: index, warnings: plan.Warnings}.answer(w, a.Store.Read(), http.StatusCreated)
}

// PlanCommand serves POST /v1/commands/plan.
func (a *API) PlanCommand(w http.ResponseWriter, r *http.Request) error {
	cmd, nodes, err := a.prepareCommand(r)
	if err != nil {
		return err
	}
	_, index, err := a.Try(model.OpRunCommand, cmd)
	if err != nil {
		return err
	}
	return respond.JSONAt(w, http.StatusOK, index, nodes)
}

// prepareCommand checks a request and the caller's rights, and returns the log's command with the nodes that it would use.
func (a *API) prepareCommand(r *http.Request) (*fsm.RunCommand, *api.RunNodes, error) {
	var body api.RunCommand
	namespace, badNamespace := decode.NamespaceOf(r.URL.Query())
	if err := cmp.Or(badNamespace, decode.Body(r, &body), checkCommand(r, &body)); err != nil {
		return nil, nil, err
	}
	v, caller := a.Store.Read(), auth.CallerOf(r)
	cmd := &fsm.RunCommand{Start: fsm.StartRun{At: a.Clock()}, Line: commandLine(&body)}
	selection, err := decode.NodeSelection(body.Nodes)
	if err != nil {
		return nil, nil, err
	}
	if cmd.Start.ID, err = manualRunID(nil, "", false, cmd.Start.At); err != nil {
		return nil, nil, err
	}
	cmd.Start.Job = model.JobKey{Namespace: namespace, Name: commandTask + "-" + strings.ToLower(cmd.Start.ID[len(cmd.Start.ID)-10:])}
	spec := jobOfCommand(cmd.Start.Job, &body, v.Defaults(namespace), caller.Identity().Users)
	if err := caller.MayRunCommandAs(namespace, spec.Tasks[0].User); err != nil {
		return nil, nil, err
	}
	warnings, err := checkJobOfCommand(spec)
	if err != nil {
		return nil, nil, err
	}
	var usable []*model.Node
	if cmd.Start.Selection, usable, err = placement.Select(v, spec, selection); err != nil {
		return nil, nil, err
	}
	// A command that waits for a node would run when nobody expects it any more.
	nodes := a.Lookup.RunNodes(nil, usable)
	if !slices.ContainsFunc(nodes.Items, func(n api.RunNode) bool { return n.Status == model.NodeReady }) {
		return nil, nil, model.Reason("no_ready_node").Errorf(`%w: no selected node is ready to run a command of namespace %s: see "rota nodes"`, model.ErrConflict, namespace)
	}
	if selection != nil { // the job is then harmless to other nodes, however it is started
		spec.Constraints = selection.Constraints()
	}
	if body.Stdin != "" {
		spec = withInput(spec, body.Stdin)
	}
	cmd.Spec, nodes.Warnings = *spec.ForStorage(), warnings
	return cmd, &nodes, nil
}

func checkCommand(r *http.Request, body *api.RunCommand) error {
	switch {
	case r.Header.Get(IdempotencyHeader) != "":
		return respond.BadRequest("an ad hoc command takes no %s, because its run leaves the state when it ends; nothing was started", IdempotencyHeader)
	case (len(body.Args) > 0) == (strings.TrimSpace(body.Script) != ""):
		return respond.BadRequest("give either args or script")
	case (body.Nodes != nil) == body.AllNodes:
		return respond.BadRequest("give either nodes or all_nodes")
	case len(commandLine(body)) > fsm.MaxCommandLine:
		return respond.BadRequest("the command has more than %d bytes: write a job for it", fsm.MaxCommandLine)
	case len(body.Stdin) > api.MaxCommandInput:
		return respond.BadRequest("stdin has more than %d bytes: let the command download the data", api.MaxCommandInput)
	}
	return nil
}

func commandLine(body *api.RunCommand) string {
	return cmp.Or(body.Script, input.ShellWords(body.Args...))
}

// jobOfCommand returns the job that runs a command once on each node. Of the defaults of its namespace, which may be nil, it
// takes only those for processes: nobody expects a command to be retried, or to notify anyone. users are those of the caller.
func jobOfCommand(key model.JobKey, body *api.RunCommand, defaults *model.NamespaceDefaults, users []string) *model.JobSpec {
	task := model.Task{
		Name: commandTask, Driver: model.DriverShell, Command: model.EscapeText(body.Script), User: body.User, Timeout: body.Timeout, OnNodeLoss: model.OnLossFail,
		Shards: &model.Shards{PerNode: true, MaxParallel: body.MaxParallel, MaxFailures: body.MaxFailures},
	}
	if len(body.Args) > 0 {
		task.Driver, task.Command = model.DriverExec, model.EscapeText(body.Args[0])
		for _, arg := range body.Args[1:] {
			task.Args = append(task.Args, model.EscapeText(arg))
		}
	}
	spec := &model.JobSpec{Namespace: key.Namespace, Name: key.Name, Tasks: []model.Task{task}}
	if defaults != nil {
		inherited := model.Defaults{User: defaults.User, Timeout: defaults.Timeout, Env: defaults.Env, StopAfter: defaults.StopAfter}
		_ = inherited.Fill(spec) // valid defaults fit into one task
	}
	spec.Tasks[0].StopAfter = cmp.Or(spec.Tasks[0].StopAfter, commandStopAfter)
	if len(users) > 0 {
		spec.Tasks[0].User = cmp.Or(spec.Tasks[0].User, users[0])
	}
	return spec.WithDefaults()
}

// withInput returns the job of a command that reads the given text. The text is a file of the task, and the task itself
// redirects its input to that file. It therefore needs nothing of a node that an ordinary job does not.
func withInput(job *model.JobSpec, text string) *model.JobSpec {
	const (
		scriptFile = "command"
		files      = `"$ROTA_FILES_DIR"/`
		redirect   = " <" + files + model.InputFile
	)
	spec, task := *job, job.Tasks[0]
	task.Dir, task.Files = "/", []model.File{{Name: model.InputFile, Content: text}} // files would change the default dir
	startWithShell := func(line string, words []string) {
		task.Driver, task.Shell, task.Command = model.DriverExec, "", model.SystemShell
		task.Args = append([]string{"-c", line, "rota"}, words...)
	}
	switch script, interpreter := task.Script(); {
	case !task.DriverKind().Shell:
		startWithShell(`exec "$@"`+redirect, append([]string{task.Command}, task.Args...))
	case task.Shell == model.ShebangShell:
		script, _ = model.ExpandText(script[strings.Index(script, "#!"):], nil, len(script)) // a command has no references
		task.Files = append(task.Files, model.File{Name: scriptFile, Content: script})
		startWithShell(`exec "$@" `+files+scriptFile+redirect, interpreter)
	default:
		task.Command = "exec" + redirect + "; " + script // on the same line, so that the numbers of all lines stay
	}
	spec.Tasks = []model.Task{task}
	return &spec
}
