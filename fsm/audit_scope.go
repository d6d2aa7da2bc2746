package fsm

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxAuditNamespaces bounds the namespaces that a row lists. A change to more of them counts as a change to all.
const maxAuditNamespaces = 32

// runCommands are the names of the commands of class auditRuns.
var runCommands = []string{
	"start_run", "cancel_run", "abort_run", "retry_run", "retry_run_with", "retry_shards", "set_parallel", "update_run", "decide_approval",
	"queue_backfills", "cancel_backfills",
}

// classOf derives the class from the row alone, so that the rows of a backup get their classes back.
func classOf(row *model.AuditRow) auditClass {
	switch {
	case slices.Contains(runCommands, row.Command):
		return auditRuns
	case row.Command == registerWorkerName:
		return auditWorkers
	case row.Namespaces == "" || slices.Contains([]string{"put_quota", "delete_quota", "erase_history"}, row.Command):
		return auditCluster
	}
	return auditJobs
}

// namespacesOf returns the namespaces that an applied command has affected, in any order and with repetitions. It
// returns none for a change to the cluster itself.
func namespacesOf(v *View, command any) []string {
	switch cmd := command.(type) {
	case *model.PutJobs:
		return eachNamespace(cmd.Jobs, func(j *model.PutJob) string { return j.Spec.Namespace })
	case *model.ApplyFile:
		return namespacesOf(v, &cmd.PutJobs)
	case *model.ApplyReceivers:
		return append(eachNamespace(cmd.Receivers, func(r *model.ReceiverSpec) string { return r.Namespace }), namespacesOf(v, &cmd.File)...)
	case *model.ApplyDeclared:
		return append(eachNamespace(declaredIn(cmd), func(d *model.DeclaredResult) string { return d.Namespace }), namespacesOf(v, &cmd.Rest)...)
	case *QueueBackfills:
		return eachNamespace(cmd.Jobs, func(j *BackfillJob) string { return j.Job.Namespace })
	case *PutSilence:
		return strings.Fields(cmd.Scope.Namespace) // none for a node
	case *ExpireSilence:
		return strings.Fields(v.scopeOfSilence(cmd.ID).Namespace)
	case *RunCommand:
		return []string{cmd.Spec.Namespace}
	case *EraseHistory:
		return []string{cmd.Job.Namespace}
	case *PauseMany:
		return []string{cmp.Or(cmd.Scope.Namespace, model.AllNamespaces)}
	}
	if namespace := namespaceOf(v, command); namespace != "" {
		return []string{namespace}
	}
	return nil
}

// namespaceOf is namespacesOf for the commands that have one subject.
func namespaceOf(v *View, command any) string {
	ofRun := func(id string) string { return cmp.Or(v.Run(id), &model.Run{}).Namespace }
	switch cmd := command.(type) {
	case *DeleteCalendar:
		return cmd.Calendar.Namespace
	case *DeleteExecutorApp:
		return cmd.App.Namespace
	case *DeleteReceiver:
		return cmd.Receiver.Namespace
	case *ReleaseJob:
		return cmd.Job.Namespace
	case *DeleteJob:
		return cmd.Job.Namespace
	case *SetPaused:
		return cmd.Job.Namespace
	case *StartRun:
		return cmd.Job.Namespace
	case *DismissFailures:
		return cmd.Job.Namespace
	case *CancelBackfills:
		return cmd.Job.Namespace
	case *CancelRun:
		return ofRun(cmd.ID)
	case *RetryRun:
		return ofRun(cmd.ID)
	case *RetryRunWithOptions:
		return ofRun(cmd.ID)
	case *DecideApproval:
		return ofRun(cmd.ID)
	case *RetryShards:
		return ofRun(cmd.ID)
	case *SetParallel:
		return ofRun(cmd.ID)
	case *UpdateRun:
		return ofRun(cmd.ID)
	case *PutSecret:
		return cmd.Namespace
	case *DeleteSecret:
		return cmd.Namespace
	case *PutQuota:
		return cmd.Namespace
	case *DeleteQuota:
		return cmd.Namespace
	}
	return ""
}

func eachNamespace[T any](items []T, namespace func(*T) string) []string {
	namespaces := make([]string, len(items))
	for i := range items {
		namespaces[i] = namespace(&items[i])
	}
	return namespaces
}

// joinNamespaces returns the value of AuditRow.Namespaces.
func joinNamespaces(namespaces []string) string {
	slices.Sort(namespaces)
	if namespaces = slices.Compact(namespaces); len(namespaces) > maxAuditNamespaces {
		return model.AllNamespaces
	}
	return strings.Join(namespaces, ",")
}

// withheldSubject replaces a subject that may name objects outside the view's scope.
const withheldSubject = "objects of several namespaces"

// visibleAuditRow returns a row that affects the view's scope, or nil. If the change also affected other namespaces,
// its subject is withheld, because it may name their jobs.
func (v *View) visibleAuditRow(row *model.AuditRow) any {
	all := strings.Split(row.Namespaces, ",")
	own := slices.DeleteFunc(slices.Clone(all), func(ns string) bool { return ns != model.AllNamespaces && !v.Scope().Has(ns) })
	switch {
	case len(own) == 0:
		return nil
	case len(own) == len(all) && (row.Namespaces != model.AllNamespaces || slices.Contains([]string{"pause_many", "put_silence", "expire_silence"}, row.Command)):
		return row
	}
	partial := *row
	partial.Namespaces, partial.Subject = strings.Join(own, ","), withheldSubject
	return &partial
}
