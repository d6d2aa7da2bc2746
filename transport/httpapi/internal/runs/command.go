package runs

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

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

// RunCommand serves POST /v1/commands.
func (a *API) RunCommand(w http.ResponseWriter, r *http.Request) error {
	cmd, _, err := a.prepareCommand(r)
	if err != nil {
		return err
	}
	value, index, err := a.Propose(r, model.OpRunCommand, cmd)
	if err != nil {
		return err
	}
	run, _ := value.(*model.Run)
	return startedRun{Run: run, index: index}.answer(w, a.Store.Read(), http.StatusCreated)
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
	if errs := spec.Validate(); len(errs) > 0 {
		errs[0].Path = strings.TrimPrefix(errs[0].Path, fmt.Sprintf("task %q ", commandTask))
		return nil, nil, fmt.Errorf("%w: %s", model.ErrInvalid, errs[0].Error())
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
	cmd.Spec = *spec.ForStorage()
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
		(&model.Defaults{User: defaults.User, Timeout: defaults.Timeout, Env: defaults.Env}).Fill(spec)
	}
	if len(users) > 0 {
		spec.Tasks[0].User = cmp.Or(spec.Tasks[0].User, users[0])
	}
	return spec.WithDefaults()
}
