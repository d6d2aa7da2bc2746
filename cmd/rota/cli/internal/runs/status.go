package runs

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/errorline"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func statusCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "status RUN|JOB",
		Short: "Show a run's tasks and attempts, and why it is waiting or failed",
		Long: `Show the attempts of a run, with the node and the result of each. For a task that has not
started, show what it is waiting for, such as a node, free capacity, an earlier run or a retry.
For a task with per_node, also show the nodes that have no shard, and why.

Specify a run by its ID or by at least the first six characters of the ID. Specify a job to
show its newest run.`,
		Example: "  rota status backup\n  rota status 01MACBZC19",
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			run, err := findRun(cmd.Context(), a, client, cmd.ErrOrStderr(), args[0], false, api.RunPart{Summary: !a.JSON()})
			if err != nil {
				return err
			}
			return showStatus(a, cmd, client, &run)
		}),
	}
}

func showStatus(a *app.App, cmd *cobra.Command, client *api.Client, run *api.Run) error {
	return a.Show(cmd, run, func(w *app.Output) {
		s := runStatus{run: run, names: map[string]string{}, now: a.Now(), screen: w.Screen}
		if nodes, err := app.FindNodes(cmd.Context(), client, nodesOfRun(run), 0); err == nil {
			s.nameNodes(nodes.Items)
		}
		s.write(w)
	})
}

// nodesOfRun returns a filter that includes the nodes of all attempts of a run.
func nodesOfRun(run *api.Run) api.NodeFilter {
	ids := map[string]bool{}
	for _, shard := range shardsOf(run) {
		ids[shard.Current.Node], ids[shard.NodeID] = true, true
		for k := range shard.Past {
			ids[shard.Past[k].Node] = true
		}
	}
	delete(ids, "")
	switch {
	case len(ids) == 0:
		return api.NodeFilter{Role: api.NodeRoleServer} // no name is needed, and this list is short
	case len(ids) > api.MaxNodeIDs:
		return api.NodeFilter{}
	}
	return api.NodeFilter{IDs: slices.Sorted(maps.Keys(ids))}
}

// runStatus writes a run for people.
type runStatus struct {
	run    *api.Run
	names  map[string]string // of nodes, by ID
	now    time.Time
	screen render.Screen
	// failedStarts is filled while the table of attempts is made.
	failedStarts []failedStart
}

func (s *runStatus) nameNodes(nodes []api.Node) {
	for _, n := range nodes {
		s.names[n.ID] = n.Name
	}
}

func (s *runStatus) write(w *app.Output) {
	s.writeHead(w)
	fmt.Fprintln(w)
	w.Table(s.attempts())
	s.writeFailedStarts(w)
	s.writeSummaries(w)
	s.writeApprovals(w)
	s.writeTails(w)
}

// stateText describes the state of the run, with its reason.
func (s *runStatus) stateText() string {
	r := &s.run.Run
	state := render.Paint(r.ShownState(), render.StateStyle(r.ShownState()), s.screen.Color)
	if r.Cancelling && !r.State.Ended() {
		state += ", being stopped"
	} else if r.Stopping() && !r.State.Ended() {
		state += ", cleaning up"
	}
	if reason := s.runReason(); reason != "" {
		state += ": " + render.Clean(reason)
	}
	if r.MarksDone() && r.State == model.RunSucceeded {
		state += " (marked as done)"
	} else if r.Part != nil {
		state += " (only some tasks)"
	}
	if r.Side {
		state += " (side run)"
	}
	return state
}

func (s *runStatus) writeHead(out *app.Output) {
	r := &s.run.Run
	line := func(name, text string) {
		if text != "" {
			fmt.Fprintf(out, "%-9s %s\n", name, text)
		}
	}
	line("Run", r.ID)
	line("Job", fmt.Sprintf("%s, version %d", r.JobKey(), r.Version))
	line("State", s.stateText())
	line("Failed", render.Clean(failedShardsText(s.run)))
	line("Waits", waitsFor(s.run, s.now.Location()))
	if r.LateResult != nil {
		line("Note", render.Clean(r.LateResult.Text))
	}
	line("Trigger", render.Clean(triggerText(r)))
	line("Approved", render.Clean(strings.TrimPrefix(model.By(strings.Join(r.ApprovedBy, ", ")), " ")))
	line("run.time", runTimeText(s.run))
	line("Params", paramsText(r.Params))
	line("Command", render.Clean(r.Command))
	line("Only on", render.Clean(selectionText(r.Selection)))
	line("Workspace", workspaceText(s.run))
	line("For", render.TimeWithAge(r.For, s.now))
	line("Due", render.TimeWithAge(r.ScheduledAt, s.now))
	if r.NotBefore != 0 && r.NotBefore != r.ScheduledAt {
		line("Earliest", render.TimeWithAge(r.NotBefore, s.now))
	}
	started := render.TimeWithAge(r.StartedAt, s.now)
	if late := render.Late(r.ScheduledAt, r.StartedAt); late != "" {
		started += ", " + late + " late"
	}
	line("Started", started)
	ended := render.TimeWithAge(r.EndedAt, s.now)
	if r.EndedAt != 0 && r.StartedAt != 0 {
		ended += ", took " + render.Took(r.ActiveFrom(), r.EndedAt, s.now)
	}
	line("Ended", ended)
	if r.Deadline != 0 && !r.State.Ended() {
		line("Deadline", render.TimeWithAge(r.Deadline, s.now))
	}
	if r.Retries > 0 {
		line("Retries", fmt.Sprint(r.Retries))
	}
	if r.Archived {
		line("Archived", "yes, so it cannot be retried")
	}
}

// failedShardsText counts the failed shards of the tasks that are still running. It returns "" if there are none.
func failedShardsText(run *api.Run) string {
	var parts []string
	for i := range run.Tasks {
		if t := &run.Tasks[i]; t.State == model.TaskRunning && t.Failed > 0 {
			parts = append(parts, fmt.Sprintf("%d of %d shards of task %s", t.Failed, t.Shards, t.Name))
		}
	}
	return describe.Few(parts)
}

func paramsText(params map[string]string) string {
	var pairs []string
	for _, name := range slices.Sorted(maps.Keys(params)) {
		pairs = append(pairs, name+"="+describe.Param(params[name]))
	}
	return strings.Join(pairs, ", ")
}

// runReason says why the run stands where it stands: its own reason, else that
// of the first task that failed.
func (s *runStatus) runReason() string {
	if s.run.Reason != "" || s.run.State != model.RunFailed {
		return errorline.Join(s.run.Reason, s.run.ErrorLine)
	}
	for i := range s.run.Tasks {
		if t := &s.run.Tasks[i]; t.State == model.TaskFailed && (s.run.Failure == nil || cmp.Or(s.run.Failure.Task, t.Name) == t.Name) {
			return errorline.Join(fmt.Sprintf("task %s: %s", t.Name, t.Reason), s.run.ErrorLine)
		}
	}
	return ""
}

// waitsFor says what keeps a whole run from starting; "" if nothing does.
func waitsFor(r *api.Run, zone *time.Location) string {
	earlier := slices.DeleteFunc(slices.Clone(r.Condition), func(id string) bool { return slices.Contains(r.ConditionEnded, id) })
	switch {
	case r.Delayed() && r.WakeAt != r.NotBefore:
		return "for a place in its job's queue, which is full"
	case r.Delayed():
		return "until " + render.Time(r.NotBefore, zone) + ", the time for which it was requested"
	case r.BindingPause != nil:
		text := render.Clean(fmt.Sprintf("until an admin ends the binding pause (rota resume %s)", r.BindingPause.PauseScope))
		if r.Held {
			text += " and the job is resumed"
		}
		return text
	case r.Held:
		return "until the job is resumed"
	case r.Opened || r.State.Ended():
		return ""
	case len(r.WaitsFor) > 0:
		return "for scheduled runs to be withdrawn from their nodes: " + strings.Join(r.WaitsFor, ", ")
	case len(earlier) > 0:
		return fmt.Sprintf("for earlier runs to end (overlap = %q): %s", r.Overlap, strings.Join(earlier, ", "))
	default:
		return ""
	}
}

// attempts is a table with a row for each attempt, and one for each task or
// shard that has none.
func (s *runStatus) attempts() *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "TASK", Name: true}, {Title: "SHARD", Right: !s.hasNames()}, {Title: "ATTEMPT", Right: true}, {Title: "STATE"},
		{Title: "NODE", Name: true}, {Title: "STARTED", Optional: 1}, {Title: "TOOK", Right: true}, {Title: "EXIT", Right: true},
		{Title: "WHY", Whole: true},
	}}
	for i := range s.run.Tasks {
		task := &s.run.Tasks[i]
		if len(task.Items) == 0 && task.MarkedDone == nil || notRunThisTime(task) && !skippedItself(task) {
			t.Add(render.Text(task.Name), render.Text(""), render.Text(""), render.State(task.State),
				render.Text(""), render.Text(""), render.Text(""), render.Text(""), render.Text(s.taskReason(task)))
		}
		addNodesWithoutShard(t, task)
		if isLarge(task) {
			s.addProgress(t, task)
			s.addMark(t, task)
			continue
		}
		for j := range task.Items {
			s.addShard(t, &task.Items[j])
		}
		s.addMark(t, task)
		if unlisted := task.Shards - len(task.Items); unlisted > 0 && task.State == model.TaskRunning {
			why := cmp.Or(task.Waiting, fmt.Sprintf("shards waiting for their turn: %d of %d", unlisted, task.Shards))
			t.Add(render.Text(task.Name), render.Text(""), render.Text(""), render.State(model.ShardPending), render.Text(""),
				render.Text(""), render.Text(""), render.Text(""), render.Text(why))
		}
	}
	return t
}

// addNodesWithoutShard adds a row for each reason why a per_node task has no shard on some nodes.
func addNodesWithoutShard(t *render.Table, task *api.Task) {
	add := func(nodes []string, count int, reason string) {
		text := describe.FewOf(nodes, count)
		t.Add(render.Text(task.Name), render.Text(""), render.Text(""), render.State(model.ShardSkipped), render.Text(text),
			render.Text(""), render.Text(""), render.Text(""), render.Text("no shard: "+reason))
	}
	if nodes := leftOutWithoutRow(task); len(nodes) > 0 {
		add(nodes, len(nodes), "the node was unreachable, faulty or outdated when the task started")
	}
	for _, group := range task.Omitted {
		add(group.Names, group.Count, group.Reason)
	}
}

// leftOutWithoutRow returns the nodes that a task has left out, except those whose skipped shard has its own row.
func leftOutWithoutRow(task *api.Task) []string {
	if isLarge(task) {
		return task.LeftOut
	}
	return slices.DeleteFunc(slices.Clone(task.LeftOut), func(node string) bool {
		return slices.ContainsFunc(task.Items, func(s api.Shard) bool { return s.Label == node && s.State == model.ShardSkipped })
	})
}

// addMark adds a row that shows who marked a task as done, and when.
func (s *runStatus) addMark(t *render.Table, task *api.Task) {
	if mark := task.MarkedDone; mark != nil {
		t.Add(render.Text(task.Name), render.Text(""), render.Text(""), render.State(task.State), render.Text(""),
			render.TimeCell(mark.At, s.now), render.Text(""), render.Text(""), render.Text(task.Reason))
	}
}

// notRunThisTime: what the task has shards of is from before the run was taken up
// again.
func notRunThisTime(task *api.Task) bool {
	return task.State == model.TaskWaiting || task.State == model.TaskSkipped || task.State == model.TaskUpstreamFailed
}

// isLarge reports whether a task has too many shards to list. Such a task gets a row for the whole, rows for some of the
// shards that have failed or run, and a summary.
func isLarge(task *api.Task) bool {
	return task.Summary != nil || max(task.Shards, len(task.Items)) > api.ListedShards && len(task.Items) > 0
}

// addProgress adds a row for a task of many shards, and some of its shards.
func (s *runStatus) addProgress(t *render.Table, task *api.Task) {
	t.Add(render.Text(task.Name), render.Text(fmt.Sprintf("of %d", task.Shards)), render.Text(""), render.State(task.State),
		render.Text(""), render.TimeCell(task.StartedAt, s.now),
		render.Text(render.Took(task.ActiveFrom(), task.EndedAt, s.now)), render.Text(""), render.Text(shardProgress(task)))
	listed := 0
	for _, state := range []model.ShardState{model.ShardFailed, model.ShardRunning, model.ShardRetracting} {
		for j := range task.Items {
			if shard := &task.Items[j]; (shard.State == state || state == model.ShardRunning && shard.Wait.HasChild()) && listed < api.ListedShards {
				listed++
				s.addShard(t, shard)
			}
		}
	}
}

// shardProgress says how far the shards of a task have come.
func shardProgress(task *api.Task) string {
	text := fmt.Sprintf("%d of %d done", task.Done, task.Shards)
	for _, part := range []struct {
		n    int
		what string
	}{{task.Running, "running"}, {task.Failed, "failed"}, {task.Cancelled, "cancelled"}, {task.Skipped, "skipped"}} {
		if part.n > 0 {
			text += fmt.Sprintf(", %d %s", part.n, part.what)
		}
	}
	if task.MaxParallel > 0 && !task.State.Ended() {
		text += fmt.Sprintf("; at most %d at once", task.MaxParallel)
	}
	if task.Waiting != "" && task.State != model.TaskWaiting {
		text += "; " + task.Waiting
	}
	return text
}

func (s *runStatus) addShard(t *render.Table, shard *api.Shard) {
	for i := range shard.Past {
		past := &shard.Past[i]
		if isWithdrawnOpener(shard, past) {
			continue
		}
		if past.Outcome == model.AttemptStartFailed && past.Node != "" && (past != shard.LastAttempt() || !shard.State.Ended()) {
			s.noteFailedStart(shard.Task, past)
			continue
		}
		s.addAttempt(t, shard, past, past.Outcome, s.nodeName(past.Node), describe.WithErrorLine(past.WhyEnded(), past))
	}
	shown := shownShard(shard)
	current, node := shown.Current, shown.NodeName
	if node == "" {
		node = s.nodeName(current.Node)
	}
	if !current.WasMade() {
		// The number of a shard without an attempt is that of the last one.
		cancelledInWait := shard.State == model.ShardCancelled && shard.LastAttempt().Outcome != model.AttemptCancelled
		leftOut := shard.State == model.ShardSkipped && shard.LastAttempt().Outcome == model.AttemptNever
		if len(shard.Past) > 0 && shard.State.Ended() && !cancelledInWait && !leftOut {
			return
		}
		current.Number = 0
	}
	state := string(shown.State)
	if shard.State == model.ShardFailed && current.Outcome != "" {
		state = current.Outcome // as in the rows of the attempts before it
	}
	s.addAttempt(t, shard, &current, state, node, s.shardReason(shard))
}

func (s *runStatus) addAttempt(t *render.Table, shard *api.Shard, a *model.Attempt, state, node, why string) {
	number, exit := "", ""
	if a.Call != nil && a.Call.Executor != "" { // the node only makes the call
		node = a.Call.Executor
	}
	if a.Number > 0 {
		number = fmt.Sprint(a.Number)
	}
	switch {
	case a.Signal != "":
		exit = a.Signal
	case a.Node == "" && a.ExitCode <= 0: // it was a wait, not a process
	case a.Outcome == model.AttemptSucceeded || endedWithCode(a):
		exit = fmt.Sprint(a.ExitCode)
	}
	title := render.Cell{Text: shardTitle(shard.Index, render.Cut(shard.Label, labelWidth)), Full: shardTitle(shard.Index, shard.Label)}
	t.Add(render.Text(shard.Task), title, render.Text(number), render.State(state),
		render.Text(node), render.TimeCell(a.StartedAt, s.now),
		render.Text(render.Took(a.StartedAt, a.EndedAt, s.now)), render.Text(exit), render.Text(withRemarks(why, a)))
}

// withRemarks adds what else there is to know of an attempt that has ended.
func withRemarks(why string, a *model.Attempt) string {
	if a.OutputError != "" && !strings.Contains(why, a.OutputError) {
		why = describe.Joined(why, "not all of its output could be stored: "+a.OutputError)
	}
	if late := a.Late; late != nil && !late.Counted {
		why = describe.Joined(why, "its node reported later: "+late.Outcome)
	} else if late != nil {
		why = describe.Joined(why, "reported after it was marked as lost")
	}
	return describe.Joined(why, a.Note)
}

func (s *runStatus) nodeName(id string) string {
	return cmp.Or(s.names[id], id)
}
