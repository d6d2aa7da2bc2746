package runs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// This file explains the pauses and restarts in the output of a followed run.

// noteProgress explains the retries and waits of a followed run.
func (f *follower) noteProgress(run *api.Run) {
	f.announceRetries(run)
	if f.standalone {
		f.notePolls(run)
	} else {
		f.noteWaits(run)
	}
}

// announceRetries notes when the next attempt starts where one has failed and its output has been shown.
func (f *follower) announceRetries(run *api.Run) {
	for _, shard := range shardsOf(run) {
		next := run.StartFrom(&shard.Shard)
		if len(shard.Past) == 0 || shard.Current.StartedAt != 0 || shard.State.Ended() || !next.Time().After(f.now()) {
			continue
		}
		failed := &shard.Past[len(shard.Past)-1]
		ref := shard.Ref()
		ref.Attempt = failed.Number
		if f.shown[ref] && !f.announced[ref] {
			f.announced[ref] = true
			fmt.Fprintf(f.notes, "%s has failed: %s; the next attempt starts %s.\n", attempt{ref: ref, label: shard.Label}.title(), render.Clean(failed.WhyEnded()), render.When(next, f.now()))
		}
	}
}

// noteWaits prints, once for each attempt, why a task waits. Such a task writes nothing.
func (f *follower) noteWaits(run *api.Run) {
	for i := range run.Tasks {
		task := &run.Tasks[i]
		for k := 0; task.WaitDriver != "" && k < len(task.Items); k++ {
			f.noteWait(task, &task.Items[k])
		}
	}
}

func (f *follower) noteWait(task *api.Task, shard *api.Shard) {
	note := ""
	switch {
	case shard.Wait.Is(model.WaitApproval):
		f.noteQuestion(shard)
		note = fmt.Sprintf(`Task %s waits for %[3]s; decide with "rota approve %[2]s %[1]s" or "rota reject %[2]s %[1]s".`,
			task.Name, shard.RunID, cmp.Or(approversText(task.Request), "approval"))
	case shard.Wait.Is(model.WaitRun) && shard.Wait.Time != 0:
		note = fmt.Sprintf("Task %s: %s", task.Name, describe.Sentence(shard.Waiting))
	}
	if ref := shard.Ref(); note != "" && !f.announced[ref] && (f.want == nil || f.want(attempt{ref: ref, label: shard.Label})) {
		f.announced[ref] = true
		fmt.Fprintln(f.notes, render.Clean(note))
	}
}

// noteQuestion prints the message of an approval once. The leader evaluates the message after the wait has begun.
func (f *follower) noteQuestion(shard *api.Shard) {
	if ref := shard.Ref(); shard.Wait.Message != "" && !f.questioned[ref] && (f.want == nil || f.want(attempt{ref: ref})) {
		f.questioned[ref] = true
		fmt.Fprintf(f.notes, "Task %s asks: %s\n", shard.Task, render.Clean(shard.Wait.Message))
	}
}

// noteRestart prints why an attempt ended, if the output of its successor follows and no note has announced that.
func (f *follower) noteRestart(before, next attempt) {
	sameShard := before.ref.Task == next.ref.Task && before.ref.Shard == next.ref.Shard
	if sameShard && f.shown[before.ref] && !f.announced[before.ref] && before.unstarted == "" && before.whyEnded != "" && !f.quiet {
		f.announced[before.ref] = true // it also precedes each later poll, because earlier polls are not kept
		title := attempt{ref: before.ref, label: before.host, prefix: before.prefix}.title()
		fmt.Fprintf(f.notes, "%s has ended: %s; attempt %d follows.\n", title, render.Clean(before.whyEnded), next.ref.Attempt)
	}
}

const (
	// blockedFor is how long a wait must last before a note explains it. Most waits for a node are much shorter.
	blockedFor = 2 * time.Second
	// maxReasons is how many waits are explained for one try of a task.
	maxReasons = 3
)

// blockage is the reason why a run, a task or a shard cannot start.
type blockage struct {
	ref     model.AttemptRef
	subject string
	reason  string
	// tries is the number of the shard's earlier attempts, without polls. Each new try may report a reason again.
	tries int
}

// taskTry identifies the waits of a task before one try. The waits of the whole run have no task.
type taskTry struct {
	task  string
	tries int
}

// shardBlockage returns the blockage of a shard that waits for a node.
func shardBlockage(task *api.Task, shard *api.Shard) blockage {
	b := blockage{ref: shard.Ref(), subject: "Task " + task.Name, reason: shard.Waiting}
	if task.StartedAt != 0 && task.Shards > 1 {
		b.subject = fmt.Sprintf("Shard %s of task %s", shardTitle(shard.Index, shard.Label), task.Name)
	}
	for i := range shard.Past {
		if shard.Past[i].Outcome != model.AttemptNotYet {
			b.tries++
		}
	}
	return b
}

// obstacle returns the reason without the list of runs or tasks that are in the way, which changes during a wait.
func (b blockage) obstacle() string {
	if strings.HasPrefix(b.reason, waitingForTask) {
		return waitingForTask
	}
	if b.ref.Task != "" {
		return model.WithoutHolders(b.reason)
	}
	obstacle, _, _ := strings.Cut(b.reason, ": ")
	return obstacle
}

// blockedSince records when the follower first saw that something cannot start.
type blockedSince struct {
	ref  model.AttemptRef
	time time.Time
}

// noteBlocked explains the first wait that has not been explained, once it has lasted for blockedFor. It returns how long
// the next read of the run may wait for a change.
func (f *follower) noteBlocked(run *api.Run) time.Duration {
	for _, b := range f.blockages(run) {
		try := taskTry{b.ref.Task, b.tries}
		reported := f.explained[try]
		if f.quiet || len(reported) == maxReasons || slices.Contains(reported, b.obstacle()) {
			continue
		}
		if b.ref != f.blocked.ref {
			f.blocked = blockedSince{b.ref, f.now()}
		} else if f.now().Sub(f.blocked.time) >= blockedFor {
			f.explained[try], f.blocked = append(reported, b.obstacle()), blockedSince{}
			fmt.Fprintf(f.notes, "%s cannot start yet: %s\n", b.subject, render.Clean(describe.Sentence(b.reason)))
		}
		return blockedFor
	}
	f.blocked = blockedSince{}
	return blockFor
}

// blockages returns why the run cannot start, or else why each wanted task cannot start its next shard.
func (f *follower) blockages(run *api.Run) (all []blockage) {
	if run.Delayed() { // the user has asked for that
		return nil
	}
	if why := waitsFor(run, time.UTC); why != "" {
		return []blockage{{ref: model.AttemptRef{RunID: run.ID}, subject: "The run", reason: "it waits " + why}}
	}
	for i := range run.Tasks {
		task := &run.Tasks[i]
		if task.Name == f.task && task.State == model.TaskWaiting {
			ref, status := model.AttemptRef{RunID: run.ID, Task: task.Name}, runStatus{run: run}
			all = append(all, blockage{ref: ref, subject: "Task " + task.Name, reason: status.taskReason(task)})
		} else if shard := f.blockedShard(run, task); shard != nil {
			all = append(all, shardBlockage(task, shard))
		}
	}
	return all
}

// blockedShard returns the first wanted shard of a task that is due and waits for a node, or nil.
func (f *follower) blockedShard(run *api.Run, task *api.Task) *api.Shard {
	for i := range task.Items {
		shard := &task.Items[i]
		isDue := !run.StartFrom(&shard.Shard).Time().After(f.now())
		if shard.Waiting != "" && shard.Wait == nil && shard.Current.StartedAt == 0 && isDue &&
			(f.want == nil || f.want(attempt{ref: shard.Ref(), label: shard.Label})) {
			return shard
		}
	}
	return nil
}
