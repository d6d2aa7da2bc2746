package runs

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/transport/api"
)

// triggerText describes the trigger that started a run.
func triggerText(r *model.Run) string {
	text := r.Trigger
	if r.Caller != nil {
		text += fmt.Sprintf(", called by task %s of run %s", r.Caller.Task, r.UpstreamRunID)
	} else if r.UpstreamRunID != "" {
		text += " run " + r.UpstreamRunID
	}
	if r.UpstreamDay != "" {
		text += ", for " + r.UpstreamDay
	}
	if r.RetryOf != "" {
		text += ", a retry of run " + r.RetryOf
	}
	if r.StartedBy != "" {
		text += ", started by " + r.StartedBy
	}
	if len(r.RequestedBy) > 0 {
		text += ", also requested by " + describe.Few(r.RequestedBy)
	}
	return text
}

// runTimeText returns run.time as the run's tasks see it. It is empty if the server does not report it.
func runTimeText(r *api.Run) string {
	if r.Time == 0 {
		return ""
	}
	text := timeInZone(r.Time, r.Timezone)
	if r.OriginalTime != 0 {
		text += ", moved by a calendar from run.original_time " + timeInZone(r.OriginalTime, r.Timezone)
	}
	if r.LastSuccess != 0 {
		text += "; run.last_success is " + timeInZone(r.LastSuccess, r.Timezone)
	}
	var tasks []string
	for _, task := range slices.Sorted(maps.Keys(r.TaskLastSuccess)) {
		value := "empty"
		if t := r.TaskLastSuccess[task]; t != 0 {
			value = timeInZone(t, r.Timezone)
		}
		tasks = append(tasks, value+" for "+task)
	}
	if len(tasks) > 0 {
		text += "; run.task_last_success is " + describe.Few(tasks)
	}
	return text
}

func timeInZone(t model.Time, name string) string {
	zone, err := cron.LoadZone(name)
	if err != nil || zone == time.UTC {
		return t.Seconds()
	}
	return fmt.Sprintf("%s (%s)", t.Time().In(zone).Format(time.RFC3339), name)
}

func workspaceText(r *api.Run) string {
	switch w := r.Workspace; {
	case w == nil:
		return ""
	case w.Expired:
		return w.ID + ", expired"
	case w.Node == "":
		return w.ID + ", on no node since the restore"
	case w.Shared:
		return fmt.Sprintf("%s on %s, shared with its caller", w.ID, cmp.Or(r.WorkspaceNode, w.Node))
	default:
		return fmt.Sprintf("%s on %s", w.ID, cmp.Or(r.WorkspaceNode, w.Node))
	}
}

// skippedItself reports whether a task was skipped by the exit code of its own shard, whose row then says so.
func skippedItself(task *api.Task) bool {
	return task.State == model.TaskSkipped && len(task.Items) == 1 && task.Items[0].Current.Outcome == model.AttemptSkipped &&
		task.Items[0].Current.EndedAt != 0 && task.StartedAt != 0
}

// endedWithCode reports whether an attempt's process has exited by itself with a code other than 0.
func endedWithCode(a *model.Attempt) bool {
	return a.ExitCode > 0 && (a.Outcome == model.AttemptFailed || a.Outcome == model.AttemptNotYet || a.Outcome == model.AttemptSkipped)
}

// shownShard returns a shard as the tables show it. A wait has the state waiting. An opener, by which a node starts the
// run, is not an attempt of the task, and is left out unless it has failed.
func shownShard(shard *api.Shard) *api.Shard {
	shown := *shard
	if shard.Wait != nil {
		shown.State = model.ShardState(model.TaskWaiting)
	}
	if shard.Opener && shard.State != model.ShardFailed {
		if shard.Current.WasMade() || isWithdrawnOpener(shard, shard.LastAttempt()) {
			shown.Current, shown.NodeName = model.Attempt{Number: shard.Current.Number - 1}, ""
		}
		if shard.State.Held() {
			shown.State = model.ShardPending
		}
	}
	return &shown
}

func isWithdrawnOpener(shard *api.Shard, a *model.Attempt) bool {
	return shard.Opener && a.Outcome == model.AttemptNever
}

// waitText describes a shard that only waits, for the case that the server has not explained it.
func waitText(shard *api.Shard, zone *time.Location) string {
	switch w := shard.Wait; {
	case w == nil:
		return "waiting for a node to create the run's workspace"
	case w.Kind == model.WaitPoll || w.Kind == model.WaitRetry:
		return fmt.Sprintf("waiting for its next %s, at %s", w.Kind, render.Time(w.Until, zone))
	case w.Job != "":
		return "waiting for job " + w.Job
	default:
		return "waiting for its " + w.Kind
	}
}

// writeApprovals names the commands that decide the first tasks that wait for approval.
func (s *runStatus) writeApprovals(out io.Writer) {
	const most = 5
	shown := 0
	for i := range s.run.Tasks {
		if task := &s.run.Tasks[i]; waitsForApproval(task) && shown < most {
			if shown++; shown == 1 {
				fmt.Fprintln(out)
			}
			if who := approversText(task.Request); who != "" {
				fmt.Fprintf(out, "Task %s needs %s.\n", task.Name, render.Clean(who))
			}
			if hosts := task.Request.HostsText(); hosts != "" {
				fmt.Fprintf(out, "Hosts that task %s covers: %s.\n", task.Name, render.Clean(hosts))
			}
			fmt.Fprintf(out, "To decide: rota approve %s %s, or rota reject %[1]s %[2]s\n", s.run.ID, task.Name)
		}
	}
}

// approversText says whose approval a task needs, or returns "" if that of any operator will do. request may be nil.
func approversText(request *model.ApprovalRequest) string {
	if request == nil || len(request.Approvers) == 0 && !request.ExcludeStarter {
		return ""
	}
	text := "the approval of " + cmp.Or(strings.Join(request.Approvers, " or "), "an operator")
	if request.ExcludeStarter && len(request.RequestedBy) > 0 {
		text += ", other than " + describe.Few(request.RequestedBy)
	}
	return text
}

// childOf returns the ID of the run that a task has called, or "".
func (s *runStatus) childOf(name string) string {
	for i := range s.run.Tasks {
		if t := &s.run.Tasks[i]; t.Child != "" && t.Name == name {
			return t.Child
		}
	}
	return ""
}
