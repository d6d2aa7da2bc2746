package fsm

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// auditNames is how many names a subject lists.
const auditNames = 5

// few lists names, the first ones if there are many.
func few(names []string) string { return model.Few(names, auditNames) }

// subjectOf names the object that an applied command has changed, for the audit log. It returns "" for commands that
// users do not issue. It abbreviates a command for many objects, which changedObjects handles from
// FeatureAuditedObjects on.
func subjectOf(v *View, command any) string {
	switch cmd := command.(type) {
	case *model.PutJobs:
		return few(jobsOf(cmd))
	case *model.ApplyFile:
		return few(contentOf(cmd))
	case *model.ApplyReceivers:
		return few(append(receiverNames(cmd.Receivers), contentOf(&cmd.File)...))
	case *model.ApplyDeclared:
		return few(slices.Concat(declaredNames(cmd), receiverNames(cmd.Rest.Receivers), contentOf(&cmd.Rest.File)))
	case *DeleteCalendar:
		return "calendar " + cmd.Calendar.String()
	case *DeleteExecutorApp:
		return "executor app " + cmd.App.String()
	case *ReleaseJob:
		return "job " + cmd.Job.String()
	case *DeleteReceiver:
		return "receiver " + cmd.Receiver.String()
	case *DeleteJob:
		return "job " + cmd.Job.String()
	case *SetPaused:
		return "job " + cmd.Job.String() + pauseOrResume(cmd.Paused) + describeTerms(cmd.Until, cmd.Reason)
	case *QueueBackfills:
		names := make([]string, len(cmd.Jobs))
		for i, j := range cmd.Jobs {
			names[i] = "job " + j.Job.String()
		}
		return few(names) + ": " + cmd.action()
	case *PauseMany:
		return cmd.subject()
	case *CancelBackfills:
		return "job " + cmd.Job.String()
	case *EraseHistory:
		return cmd.subject()
	case *DismissFailures:
		return cmd.subject()
	case *DeletePool:
		return "pool " + cmd.Name
	}
	return subjectOfRunCommand(v, command)
}

// subjectOfRunCommand is subjectOf for the commands that change one run.
func subjectOfRunCommand(v *View, command any) string {
	switch cmd := command.(type) {
	case *StartRun:
		return "job " + cmd.Job.String() + ": run " + cmd.ID
	case *RunCommand:
		return cmd.subject()
	case *CancelRun:
		return v.nameRun(cmd.ID)
	case *RetryRun:
		return v.nameRun(cmd.ID)
	case *RetryRunWithOptions:
		return v.nameRun(cmd.ID) + cmd.details()
	case *DecideApproval:
		return v.nameRun(cmd.ID) + cmd.details()
	case *RetryShards:
		return v.nameRun(cmd.ID) + ", task " + cmd.Task
	case *SetParallel:
		return fmt.Sprintf("%s, task %s: max_parallel = %d", v.nameRun(cmd.ID), cmd.Task, cmd.Max)
	case *UpdateRun:
		return fmt.Sprintf("%s: version %d", v.nameRun(cmd.ID), cmd.Version)
	}
	return subjectOfOperator(v, command)
}

func (cmd *PauseMany) subject() string {
	switch {
	case cmd.After != model.JobKey{}:
		return "" // the first command stands for all
	case cmd.Paused && cmd.Binding:
		return "jobs " + cmd.Scope.String() + ": binding pause" + describeTerms(cmd.Until, cmd.Reason)
	}
	return "jobs " + cmd.Scope.String() + pauseOrResume(cmd.Paused) + describeTerms(cmd.Until, cmd.Reason)
}

func declaredNames(cmd *model.ApplyDeclared) (names []string) {
	for _, r := range declaredIn(cmd) {
		names = append(names, r.String())
	}
	return names
}

// contentOf names the pools and the jobs of a file.
func contentOf(cmd *model.ApplyFile) []string {
	names := make([]string, len(cmd.Pools))
	for i, p := range cmd.Pools {
		names[i] = "pool " + p.Name
	}
	return append(names, jobsOf(&cmd.PutJobs)...)
}

// subjectOfOperator is subjectOf for what concerns the cluster and not its jobs.
func subjectOfOperator(v *View, command any) string {
	switch cmd := command.(type) {
	case *SetNodeStatus:
		return "node " + v.NodeName(cmd.ID) + ": " + string(cmd.Status)
	case *DrainNode:
		return "node " + v.NodeName(cmd.ID) + ": " + string(cmd.Status)
	case *ConfirmDead:
		return "node " + v.NodeName(cmd.ID)
	case *SetNodeLabels:
		return "node " + v.NodeName(cmd.ID) + cmd.details()
	case *PutSettings:
		return "settings"
	case *PauseHandover:
		return "leader region " + cmd.Region
	case *AdvanceScaling:
		if cmd.To.State == model.ScaleWrittenOff {
			return "autoscale: request " + cmd.To.Request + " written off"
		}
	case *SecureCluster:
		return "connections of the cluster"
	case *ReleaseTimes:
		if cmd.First {
			return "spent times"
		}
	case *SetClock:
		return "cluster time: " + cmd.At.Add(cmd.Correction-cmd.Was).String()
	}
	return subjectOfSilence(v, command)
}

// subjectOfAccess is subjectOf for tokens, sessions, quotas and secrets.
func subjectOfAccess(command any) string {
	switch cmd := command.(type) {
	case *PutToken:
		return "token " + cmd.Token.Name + ": " + cmd.Token.Role
	case *EndSessions:
		return cmd.subject()
	case *DeleteToken:
		return "token " + cmd.Name
	case *PutQuota:
		return "quota " + cmd.Namespace
	case *DeleteQuota:
		return "quota " + cmd.Namespace
	case *PutSecret:
		return "secret " + cmd.Namespace + "/" + cmd.Name
	case *DeleteSecret:
		return "secret " + cmd.Namespace + "/" + cmd.Name
	}
	return ""
}

func jobsOf(cmd *model.PutJobs) []string {
	names := make([]string, len(cmd.Jobs))
	for i := range cmd.Jobs {
		names[i] = "job " + cmd.Jobs[i].Spec.Key().String()
	}
	return names
}

func (v *View) nameRun(id string) string {
	if r := v.Run(id); r != nil {
		return "job " + r.JobKey().String() + ": run " + id
	}
	return "run " + id
}

func pauseOrResume(paused bool) string {
	if paused {
		return ": pause"
	}
	return ": resume"
}

// detailsOf returns the rights or limits that a command has set, to follow its subject. It returns "" for other
// commands.
func detailsOf(command any) string {
	var details []string
	add := func(set bool, name string, value any) {
		if set {
			details = append(details, fmt.Sprint(name, "=", value))
		}
	}
	addLimit := func(name string, limit *int) {
		if limit != nil {
			add(true, name, *limit)
		}
	}
	switch cmd := command.(type) {
	case *PutToken:
		t := &cmd.Token
		add(len(t.Users) > 0, "as", strings.Join(t.Users, ","))
		add(t.Isolated, "isolated", true)
		add(t.Rate != 0, "rate", t.Rate)
		add(t.ExpiresAt != 0, "expires", t.ExpiresAt.Seconds())
		add(t.Job != nil, "job", t.Job)
		add(len(t.Jobs) > 0, "jobs", strings.Join(t.JobNames(), ","))
		add(len(t.Groups) > 0, "groups", strings.Join(t.Groups, ","))
		add(len(t.Namespaces) > 0, "namespaces", strings.Join(t.Namespaces, ","))
		if place := t.Place.String(); place != "" {
			details = append(details, place)
		}
	case *StartRun:
		if cmd.Selection != nil {
			details = append(details, "on "+cmd.Selection.String())
		}
	case *PutQuota:
		addLimit("max_weight", cmd.Limits.MaxWeight)
		addLimit("max_jobs", cmd.Limits.MaxJobs)
		addLimit("max_waiting", cmd.Limits.MaxWaiting)
		addLimit("max_priority", cmd.Limits.MaxPriority)
	case *PutSettings:
		add(cmd.Settings.TokenRate != 0, "token_rate", cmd.Settings.TokenRate)
	}
	if len(details) == 0 {
		return ""
	}
	return " (" + strings.Join(details, " ") + ")"
}
