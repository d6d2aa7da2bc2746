package send

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/errorline"
	"github.com/rota-scheduler/rota/fsm/model"
)

// phrase is how an event is worded: after one name, and after the number of several.
type phrase struct{ event, one, many string }

// phrases has the worst news first.
var phrases = []phrase{
	{model.EventNoLeader, "has no leader", "clusters have no leader"},
	{model.EventNodeLost, "is lost", "nodes are lost"},
	{model.EventNodeFaulty, "cannot start work", "nodes cannot start work"},
	{model.EventFailure, "failed", "jobs failed"},
	{model.EventMissed, "missed a run", "jobs missed runs"},
	{model.EventDiskFull, "is short of disk space", "nodes are short of disk space"},
	{model.EventClockOff, "has a wrong clock", "nodes have a wrong clock"},
	{model.EventScalingStuck, "cannot scale", "clusters cannot scale"},
	{model.EventReceiverFailing, "is failing", "receivers are failing"},
	{model.EventProblem, "needs attention", "problems need attention"},
	{model.EventLost, "lost an attempt", "jobs lost attempts"},
	{model.EventLate, "is late", "jobs are late"},
	{model.EventSlow, "is slow", "jobs are slow"},
	{model.EventRetry, "had to retry", "jobs had to retry"},
	{model.EventApproval, "waits for approval", "tasks wait for approval"},
	{model.EventDeleted, "was deleted", "jobs were deleted"},
	{model.EventRecovered, "recovered", "jobs recovered"},
	{model.EventSuccess, "succeeded", "jobs succeeded"},
	{model.EventStart, "started", "jobs started"},
	{model.EventTest, "sends a test message", "test messages"},
	{model.EventHeartbeat, "is alive", "heartbeats"},
}

// advice is the next step for a problem of the cluster. That for a job is its link.
var advice = map[string]string{
	model.EventNoLeader:        "run rota health; start the unreachable nodes, or fix the network",
	model.EventNodeLost:        "rota health shows how many more may fail; run rota doctor on its machine",
	model.EventNodeFaulty:      "rota nodes NAME shows the failed starts; fix the machine, and the node returns after its next probe",
	model.EventScalingStuck:    "rota autoscale lists the requests; look for their machines at the provider",
	model.EventDiskFull:        "free some space on the disk of its data directory: the node stops when that disk is full",
	model.EventClockOff:        "run rota clock, and see to the time synchronisation",
	model.EventReceiverFailing: "correct it, then run rota notify test with its name",
}

const (
	workersAdvice     = "run rota nodes --attention to list the workers, and look for a cause that they share"
	otherGroupsAdvice = "the job fails for too many sets of params to follow each one; find the runs with rota runs --failed, and end this alert with rota dismiss"
	omittedLabel      = "Earlier notifications that could not be sent"
)

// phraseOf returns the wording of an event, and its place in the order.
func phraseOf(event string) (phrase, int) {
	if i := slices.IndexFunc(phrases, func(p phrase) bool { return p.event == event }); i >= 0 {
		return phrases[i], i
	}
	return phrase{event, "reports " + event, "report " + event}, len(phrases)
}

// note words the batch.
func (b *Batch) note() *note {
	var n *note
	if entries := b.entries(); len(entries) == 1 {
		n = b.single(entries[0])
	} else {
		n = b.group(entries)
	}
	if b.Omitted > 0 {
		n.facts = slices.Insert(n.facts, 0, n.labelled(omittedLabel, fmt.Sprint(b.Omitted)))
	}
	if b.withoutDetails() {
		n.facts = append(n.facts, n.tr(detailsRefused))
	}
	tidy := func(line string) string { return model.Abridged(oneLine(line), maxLine) }
	n.title, n.caption = tidy("rota: "+n.title), tidy(n.caption)
	n.facts, n.list = each(n.facts, "", tidy), each(n.list, "", tidy)
	return n
}

// maxTitleReason limits the reason in a title, in bytes.
const maxTitleReason = 100

// single words events of one kind about one job or subject, by the latest.
func (b *Batch) single(en *entry) *note {
	e := en.latest
	if asksForApproval(e) {
		return b.approvalNote(en)
	}
	n := &note{locale: en.locale, title: en.headline(), caption: en.tr("Last lines:"), output: lastLines(e.Tail), link: b.page(pathOf(e)), bad: en.isOpen()}
	if e.Problem != nil && e.Name != model.EventRecovered && e.Reason != "" { // a pager or a mailbox may show only the title
		n.title = en.sprintf("%s: %s", n.title, model.Abridged(e.Reason, maxTitleReason))
	}
	fact := func(label, value string) {
		if value != "" {
			n.facts = append(n.facts, en.labelled(label, value))
		}
	}
	fact("Reason", en.reasonOf(e))
	fact("Not done", en.describeUndone(e.Undone))
	fact(fixLabel, e.Fix)
	fact("Next", en.adviceFor(e))
	if a := e.EventAttempt; a != nil {
		if !strings.Contains(e.Reason, a.Error) {
			fact("Error", a.Error)
		}
		fact("Task", en.taskOf(a))
	}
	switch {
	case e.Name == model.EventRecovered && e.FailedInRow > 0:
		fact("Runs that had failed in a row", fmt.Sprint(e.FailedInRow))
	case e.FailedInRow > 1:
		fact("Runs failed in a row", fmt.Sprint(e.FailedInRow))
	}
	if len(e.Resolves) > 0 {
		fact("Problem since", en.timeOf(slices.MinFunc(e.Resolves, func(a, b model.Resolved) int { return cmp.Compare(a.Since, b.Since) }).Since))
	} else if e.Reminder {
		fact("Problem since", en.timeOf(en.since))
	}
	fact("Scheduled", en.period(e.ScheduledAt, e.Until))
	fact("Started", en.timeOf(e.StartedAt))
	if e.StartedAt != 0 && e.EndedAt >= e.StartedAt {
		fact("Ended", en.sprintf("%s, after %s", en.timeOf(e.EndedAt), roughly(e.EndedAt.Sub(e.StartedAt))))
	} else {
		fact("Time", en.timeOf(e.OccurredAt))
	}
	return n
}

func (l locale) adviceFor(e *model.Event) string {
	switch {
	case !model.IsProblem(e.Name):
		return ""
	case e.Problem != nil:
		return e.Problem.Fix
	case e.GroupID() == model.OtherGroups:
		return l.tr(otherGroupsAdvice)
	case model.IsWorkersSubject(e.Subject):
		return l.tr(workersAdvice)
	}
	return l.tr(advice[e.Name])
}

// asksForApproval reports whether an event names a task that waits for a decision.
func asksForApproval(e *model.Event) bool {
	return e.Name == model.EventApproval && e.EventAttempt != nil
}

// approvalNote asks for a decision, and says how to make it.
func (b *Batch) approvalNote(en *entry) *note {
	e := en.latest
	n := &note{locale: en.locale, title: en.headline(), link: b.page(pathOf(e))}
	if e.Reason != "" {
		n.facts = append(n.facts, en.labelled("Message", e.Reason))
	}
	n.facts = append(n.facts, en.requestFacts(e.Approval)...)
	n.facts = append(n.facts, en.labelled("To approve", decisionCommand("approve", e)), en.labelled("To reject", decisionCommand("reject", e)),
		en.labelled("Task", en.taskOf(e.EventAttempt)))
	if e.Until != 0 {
		n.facts = append(n.facts, en.labelled("Times out", en.timeOf(e.Until)))
	}
	return n
}

// requestFacts says who has asked for what, and who may decide. request may be nil.
func (en *entry) requestFacts(request *model.ApprovalRequest) (facts []string) {
	if request == nil {
		return nil
	}
	var params []string
	for _, name := range slices.Sorted(maps.Keys(request.Params)) {
		params = append(params, name+"="+strconv.Quote(request.Params[name]))
	}
	for _, fact := range [][2]string{
		{"Started by", strings.Join(request.RequestedBy, ", ")}, {"Params", strings.Join(params, ", ")},
		{"Nodes", cmp.Or(request.Nodes, &model.NodeSelection{}).String()}, {"Hosts", request.HostsText()}, {"Approvers", strings.Join(request.Approvers, ", ")},
	} {
		if fact[1] != "" {
			facts = append(facts, en.labelled(fact[0], model.Abridged(fact[1], model.MaxErrorText)))
		}
	}
	return facts
}

func decisionCommand(verb string, e *model.Event) string {
	return fmt.Sprintf("rota %s %s %s", verb, e.RunID, e.Task)
}

// nameOf returns what people call the job or the subject of an event.
func (l locale) nameOf(e *model.Event) string {
	switch {
	case e.Problem != nil && e.Problem.Affected != nil && e.Problem.Affected.Count > 1:
		return l.sprintf("a group of %d jobs", e.Problem.Affected.Count)
	case e.Job != "" && e.Group != nil && e.Group.String() != "":
		return l.sprintf("%s (%s)", e.JobKey(), model.Abridged(l.tr(e.Group.String()), maxTitleReason))
	case e.Job != "":
		return e.JobKey().String()
	case e.Problem != nil && e.Problem.Affected != nil && len(e.Problem.Affected.Names) > 0:
		return model.JobKey{Namespace: e.Namespace, Name: e.Problem.Affected.Names[0]}.String()
	case e.Problem != nil && e.Problem.Node != "":
		return l.sprintf("node %s", e.Problem.Node)
	case e.Problem != nil:
	case isAboutNode(e) && model.IsWorkersSubject(e.Subject):
		return l.sprintf("the group %s", e.Subject)
	case isAboutNode(e):
		return l.sprintf("node %s", e.Subject)
	case e.Subject != "":
		return l.sprintf("receiver %s", e.Subject)
	}
	return l.tr("the cluster")
}

// reasonOf returns the reason with its cause. Those of a missed fire time are single words, which it spells out.
func (l locale) reasonOf(e *model.Event) string {
	switch {
	case e.Cause != "" && (e.Name == model.EventMissed || e.Reason == ""):
		return e.Cause
	case e.Cause != "":
		return e.Reason + ": " + e.Cause
	case e.Name != model.EventMissed:
		return errorline.Join(l.reason(e.Reason), e.ErrorLine)
	}
	switch e.Reason {
	case model.ReasonOverlap:
		return strings.TrimSpace(l.tr("another run was still active") + " " + e.BlockedBy)
	case model.ReasonMissed:
		return l.tr("it could not start in time")
	case model.ReasonLost:
		return l.tr("its node was lost")
	case model.ReasonSuperseded:
		return l.tr("a later fire time took its place")
	case model.ReasonRestored:
		return l.tr("the cluster was restored from a backup, so it may have run before the restore")
	}
	return e.Reason
}

func (l locale) taskOf(a *model.EventAttempt) string {
	task := a.Task
	if a.Shard > 0 {
		task += l.sprintf(", shard %d", a.Shard)
	}
	if a.Attempt > 1 {
		task += l.sprintf(", attempt %d", a.Attempt)
	}
	return task
}

func roughly(d time.Duration) string {
	if d < time.Second {
		return d.Round(time.Millisecond).String()
	}
	return d.Round(time.Second).String()
}
