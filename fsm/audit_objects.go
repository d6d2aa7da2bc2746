package fsm

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxWholeSubject is the length up to which a subject cannot be the result of cutting a longer one.
const maxWholeSubject = maxAuditSubject - utf8.UTFMax

// auditedObject is one of the objects that a command has changed.
type auditedObject struct {
	// namespace is empty for an object of the whole cluster.
	namespace string
	// name begins with the kind of the object, as in "job default/backup".
	name string
	// command is the command that applies an object of this kind by itself. It is empty for other changes than an apply.
	command string
}

// changedObjects returns the objects that a command for many objects has changed, and a text that follows their names.
// isBulk is false for all other commands.
func changedObjects(command, answer any) (objects []auditedObject, action string, isBulk bool) {
	switch answer := answer.(type) {
	case []model.PutResult:
		return appliedObjects(model.ApplyResult{Jobs: answer}), "", true
	case model.ApplyResult:
		return appliedObjects(answer), "", true
	}
	cmd, isBackfill := command.(*QueueBackfills)
	if !isBackfill {
		return nil, "", false
	}
	queued, _ := answer.([]int)
	// A request that adds no times can still change the state, by starting times that were already queued.
	addsTimes := slices.ContainsFunc(queued, func(times int) bool { return times > 0 })
	for i, times := range queued {
		if times > 0 || !addsTimes {
			objects = append(objects, auditedJob(cmd.Jobs[i].Job, ""))
		}
	}
	return objects, ": " + cmd.action(), true
}

// action names what the command does in the audit log.
func (cmd *QueueBackfills) action() string {
	if cmd.Answer != nil && cmd.Answer.Done {
		return "marked as done"
	}
	return cmd.Trigger
}

func auditedJob(key model.JobKey, command string) auditedObject {
	return auditedObject{key.Namespace, "job " + key.String(), command}
}

// appliedObjects returns the objects that an apply has created or changed.
func appliedObjects(result model.ApplyResult) (objects []auditedObject) {
	for _, r := range result.Declared {
		if r.Changed {
			objects = append(objects, auditedObject{r.Namespace, r.String(), "apply_declared"})
		}
	}
	for _, r := range result.Receivers {
		if r.Changed {
			objects = append(objects, auditedObject{r.Namespace, "receiver " + model.JobKey{Namespace: r.Namespace, Name: r.Name}.String(), "apply_receivers"})
		}
	}
	for _, r := range result.Pools {
		if r.Changed {
			objects = append(objects, auditedObject{"", "pool " + r.Name, "apply_file"})
		}
	}
	for _, r := range result.Jobs {
		if r.Changed {
			objects = append(objects, auditedJob(r.Job, "put_jobs"))
		}
	}
	return objects
}

// recordObjects adds as many rows as it takes to name every object in full. Each row is about one namespace, so that
// an isolated caller can read all changes to its own objects.
func (c *change) recordObjects(command string, objects []auditedObject, action string) {
	for i := range objects {
		if objects[i].command == "" || !c.supports(model.FeatureAuditedKinds) {
			objects[i].command = command
		}
	}
	slices.SortStableFunc(objects, func(a, b auditedObject) int { return strings.Compare(a.namespace, b.namespace) })
	for len(objects) > 0 {
		subject, named := joinObjects(objects, maxWholeSubject-len(action))
		c.addAudit(&model.AuditRow{Index: c.index, Actor: *c.actor, Command: objects[0].command, Subject: subject + action, Namespaces: objects[0].namespace})
		objects = objects[named:]
	}
}

// joinObjects names the first object, and the following ones of its namespace and command that fit into maxBytes. It returns the
// number of objects that it has named.
func joinObjects(objects []auditedObject, maxBytes int) (subject string, named int) {
	subject, named = objects[0].name, 1
	for _, next := range objects[1:min(len(objects), auditNames)] {
		longer := subject + ", " + next.name
		if next.namespace != objects[0].namespace || next.command != objects[0].command || len(longer) > maxBytes {
			break
		}
		subject, named = longer, named+1
	}
	return subject, named
}

// bulkCommands are the names of the commands that changedObjects handles.
var bulkCommands = []string{"put_jobs", "apply_file", "apply_receivers", "apply_declared", "queue_backfills"}

// IsAbbreviated reports whether the subject of a row omits some objects of its change. Only rows from before
// FeatureAuditedObjects do: their subject ends with a text such as "and 3 more", was cut, or is withheld from the view.
func IsAbbreviated(row *model.AuditRow) bool {
	names, _, _ := strings.Cut(row.Subject, ":")
	omitsNames := strings.HasSuffix(names, " more") && strings.Contains(names, " and ")
	return slices.Contains(bulkCommands, row.Command) && (omitsNames || len(row.Subject) > maxWholeSubject || row.Subject == withheldSubject)
}
