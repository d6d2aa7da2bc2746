package fsm

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of the audit.
const (
	MaxAuditRows    = 10_000
	maxAuditSubject = 256
	// auditNames is how many names a subject lists.
	auditNames = 5
)

// record notes who has made the change that was just applied, if it has changed anything.
func (c *change) record(name string, command any) {
	about := subjectOf(&c.View, command)
	if about == "" || c.draft.PendingWrites() == 0 {
		return
	}
	c.addAudit(&model.AuditRow{Index: c.index, Actor: *c.actor, Command: name, Subject: model.Clip(about, maxAuditSubject)})
}

// addAudit adds a row. No command reads the audit, so that it need not go through the draft's
// tables; and none is refused once it has added one.
func (c *change) addAudit(row *model.AuditRow) { c.draft.audit = append(c.draft.audit, row) }

// auditPage holds the rows of one entry: under load a page takes not much more than a row.
type auditPage struct {
	// Last is the number of the last of the rows.
	Last uint64            `codec:"l"`
	Rows []*model.AuditRow `codec:"r"`
}

// maxPageRows bounds a page: after a restore there are many rows at once.
const maxPageRows = 512

// commitAudit numbers the rows of an entry and adds them. They take the place of the oldest if
// there are too many.
func commitAudit(db *memstore.DB, rows []*model.AuditRow) {
	if len(rows) == 0 {
		return
	}
	pages := primaryOf(tableAudit)
	last, _ := db.Draft().Last(pages).(*auditPage)
	for len(rows) > 0 {
		page := &auditPage{}
		if last != nil {
			page.Last = last.Last
		}
		if last != nil && len(last.Rows) > 0 && len(last.Rows) < maxPageRows && last.Rows[0].Index == rows[0].Index {
			page.Rows = slices.Clone(last.Rows) // the page does not tell how its commands were applied
			db.Delete(pages, rowkey.Number(last.Last))
		}
		n := min(len(rows), maxPageRows-len(page.Rows))
		for _, row := range rows[:n] {
			page.Last++
			row.Seq = page.Last
		}
		page.Rows, rows = append(page.Rows, rows[:n]...), rows[n:]
		db.Set(pages, rowkey.Number(page.Last), page)
		last = page
	}
	for last.Last > MaxAuditRows {
		oldest := db.Draft().First(pages).(*auditPage)
		if oldest.Last+MaxAuditRows > last.Last {
			return
		}
		db.Delete(pages, rowkey.Number(oldest.Last))
	}
}

// Audit yields the changes that people have made, the newest first: the last MaxAuditRows.
func (v *View) Audit() iter.Seq[*model.AuditRow] {
	return func(yield func(*model.AuditRow) bool) {
		v.watch.Add(primaryOf(tableAudit), nil)
		n := 0
		for page := range backFrom[auditPage](v, tableAudit, indexID, nil) {
			for _, row := range slices.Backward(page.Rows) {
				if n++; n > MaxAuditRows || !yield(row) {
					return
				}
			}
		}
	}
}

// mergeAudit returns the newest rows of two clusters, or of one at two times, in the order
// of their times.
func mergeAudit(own, backup []*model.AuditRow) []*model.AuditRow {
	known := make(map[model.AuditRow]bool, len(backup))
	content := func(row *model.AuditRow) model.AuditRow {
		same := *row
		same.Seq = 0 // a restore renumbers them
		return same
	}
	for _, row := range backup {
		known[content(row)] = true
	}
	all := slices.Clone(backup)
	for _, row := range own {
		if !known[content(row)] {
			all = append(all, row)
		}
	}
	slices.SortStableFunc(all, func(a, b *model.AuditRow) int { return cmp.Compare(a.At, b.At) })
	return all[max(0, len(all)-MaxAuditRows):]
}

// few lists names, the first ones if there are many.
func few(names []string) string {
	if more := len(names) - auditNames; more > 0 {
		return strings.Join(names[:auditNames], ", ") + fmt.Sprintf(" and %d more", more)
	}
	return strings.Join(names, ", ")
}

// subjectOf returns what a command that was applied has changed, for the audit; "" if people
// do not give such commands.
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
	case *ReleaseJob:
		return "job " + cmd.Job.String()
	case *DeleteReceiver:
		return "receiver " + cmd.Receiver.String()
	case *DeleteJob:
		return "job " + cmd.Job.String()
	case *SetPaused:
		return "job " + cmd.Job.String() + pauseOrResume(cmd.Paused)
	case *StartRun:
		return "job " + cmd.Job.String() + ": run " + cmd.ID
	case *CancelRun:
		return v.nameRun(cmd.ID)
	case *RetryRun:
		return v.nameRun(cmd.ID)
	case *RetryShards:
		return v.nameRun(cmd.ID) + ", task " + cmd.Task
	case *SetParallel:
		return fmt.Sprintf("%s, task %s: max_parallel = %d", v.nameRun(cmd.ID), cmd.Task, cmd.Max)
	case *UpdateRun:
		return fmt.Sprintf("%s: version %d", v.nameRun(cmd.ID), cmd.Version)
	case *QueueBackfills:
		names := make([]string, len(cmd.Jobs))
		for i, j := range cmd.Jobs {
			names[i] = "job " + j.Job.String()
		}
		return few(names) + ": " + cmd.Trigger
	case *PauseMany:
		if cmd.After != (model.JobKey{}) {
			return "" // the first command stands for all
		}
		return "jobs " + cmd.Scope.String() + pauseOrResume(cmd.Paused)
	case *CancelBackfills:
		return "job " + cmd.Job.String()
	case *DeletePool:
		return "pool " + cmd.Name
	}
	return subjectOfOperator(v, command)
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
	case *SetClock:
		return "cluster time: " + cmd.At.Add(cmd.Correction-cmd.Was).String()
	case *PutToken:
		return "token " + cmd.Token.Name + ": " + cmd.Token.Role
	case *EndSessions:
		return cmd.subject()
	case *DeleteToken:
		return "token " + cmd.Name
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
