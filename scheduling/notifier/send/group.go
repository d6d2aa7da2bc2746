package send

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxListed is how many entries of a group are listed.
const maxListed = 10

// entry stands for the events of a batch that have one name and one topic.
type entry struct {
	locale
	latest *model.Event
	// since is when the problem of the latest event began.
	since model.Time
	// times counts them; of missed, their fire times.
	times int
	// first and last are the places of its items in the batch.
	first, last int
	// node is that of all its attempts; empty if they differ.
	node string
	// overtaken: a later item has ended this problem, or has a new problem after this good news.
	overtaken bool
	// endedBy is the event that has ended this problem, if any.
	endedBy *model.Event
}

// entries returns the entries of the batch: problems that are not over first, then by the order of phrases, then by time.
func (b *Batch) entries() []*entry {
	l := localeOf(b.Receiver)
	var entries []*entry
	byKey, byTopic := map[[2]string]*entry{}, map[string][]*entry{}
	lastBad := map[string]int{}
	for i, n := range b.Items {
		e, topic := &n.Event, topicOf(&n.Event)
		key := [2]string{topic, e.Name}
		if asksForApproval(e) { // each needs its own decision, so none may stand for another
			key[0] = e.RunID + "/" + e.Task
		}
		en := byKey[key]
		if en == nil {
			en = &entry{locale: l, first: i, node: nodeOf(e)}
			byKey[key] = en
			entries, byTopic[topic] = append(entries, en), append(byTopic[topic], en)
		}
		en.latest, en.last, en.since = e, i, n.Since
		en.times += n.Repeats + max(e.Count, 1)
		if en.node != nodeOf(e) {
			en.node = ""
		}
		if model.IsProblem(e.Name) {
			lastBad[topic] = i
		}
		en.endedBy = nil
		for _, earlier := range byTopic[topic] {
			if ends(e, earlier.latest) {
				earlier.endedBy = e
			}
		}
	}
	for _, en := range entries {
		en.overtaken = en.endedBy != nil || endsProblems(en.latest.Name) && lastBad[topicOf(en.latest)] > en.last
	}
	slices.SortStableFunc(entries, func(a, b *entry) int { return cmp.Compare(a.order(), b.order()) })
	return entries
}

func endsProblems(event string) bool {
	return event == model.EventRecovered || event == model.EventSuccess
}

// ends reports whether an event ends an earlier problem with the same topic. A missed time ends only with the recovery
// that names it, because the run that was in its way may also succeed.
func ends(e, earlier *model.Event) bool {
	if !model.IsProblem(earlier.Name) || !endsProblems(e.Name) {
		return false
	}
	isAlert := earlier.Name == model.EventMissed || earlier.Name == model.EventFailure && e.Name == model.EventRecovered
	return !isAlert || slices.ContainsFunc(e.Resolves, func(r model.Resolved) bool { return r.Event == earlier.Name })
}

func (en *entry) isOpen() bool { return model.IsProblem(en.latest.Name) && !en.overtaken }

func (en *entry) order() int {
	_, place := phraseOf(en.latest.Name)
	if en.isOpen() {
		return place
	}
	return place + len(phrases) + 1
}

// headline names the job or the subject, what happened, the node, and what has happened since.
func (en *entry) headline() string {
	e := en.latest
	text := en.nameOf(e) + " " + en.describeEvent() + en.onNode(en.node)
	if e.Closed {
		text = en.sprintf("the alert about %s is closed", en.nameOf(e))
	}
	switch {
	case !en.overtaken && e.Reminder:
		return en.sprintf("%s (still unresolved)", text)
	case !en.overtaken:
		return text
	case en.endedBy == nil:
		return en.sprintf("%s, but has a problem again", text)
	case en.endedBy.Closed:
		return en.sprintf("%s, and the alert has been closed since", text)
	case e.Name == model.EventProblem:
		return en.sprintf("%s, which no longer applies", text)
	case e.Undone != nil:
		return en.sprintf("%s; a later run has succeeded, but that does not make up the work", text)
	}
	return en.sprintf("%s, and has recovered since", text)
}

// describeEvent returns the phrase that follows the name in a message, such as "works again".
func (en *entry) describeEvent() string {
	e := en.latest
	p, _ := phraseOf(e.Name)
	switch {
	case e.Name == model.EventRecovered && e.Problem != nil:
		return en.tr("no longer has the problem")
	case e.Name == model.EventRecovered && e.Undone != nil && en.overtaken:
		return en.tr("works again")
	case e.Name == model.EventRecovered && e.Undone != nil:
		return en.sprintf("works again, but has not made up %s", en.countTimes(e.Undone))
	case en.times > 1 && e.Name == model.EventMissed:
		return en.sprintf("missed %d runs", en.times)
	case en.times > 1:
		return en.sprintf("%s %d times", en.tr(p.one), en.times)
	}
	return en.tr(p.one)
}

func (l locale) onNode(node string) string {
	if node == "" {
		return ""
	}
	return l.sprintf(" on %s", node)
}

// group words several entries. The title and the output are those of the worst news.
func (b *Batch) group(entries []*entry) *note {
	worst := entries[0]
	n := &note{
		locale: worst.locale, title: groupTitle(entries), bad: worst.isOpen(), link: b.page(groupPath(entries)),
		facts:   []string{worst.labelled("Time", worst.period(b.timeSpan()))},
		caption: worst.sprintf("Last lines of %s:", worst.nameOf(worst.latest)), output: lastLines(worst.latest.Tail),
		more: max(len(entries)-maxListed, 0),
	}
	if len(named(entries, worst.latest.Name)) < len(entries) { // else the title has it
		n.facts = slices.Insert(n.facts, 0, n.labelled("In all", tally(entries)))
	}
	if fix := fixOfAll(entries); fix != "" { // facts are dropped from the end if the message is too long
		n.facts = slices.Insert(n.facts, 0, n.labelled(fixLabel, fix))
	}
	advised := map[string]bool{"": true}
	for _, en := range entries[:len(entries)-n.more] {
		line := en.line()
		if next := en.nextStep(); !advised[next] {
			advised[next] = true
			line += en.sprintf(" (next: %s)", next)
		}
		n.list = append(n.list, line)
	}
	return n
}

// line returns the line of an entry in the list of a group.
func (en *entry) line() string {
	line := "• " + en.headline()
	if reason := strings.TrimPrefix(en.reasonOf(en.latest), "this no longer applies: "); reason != "" { // the headline says so
		line = en.sprintf("%s: %s", line, model.Abridged(oneLine(reason), maxLine/3))
	}
	if asksForApproval(en.latest) {
		line += en.sprintf(" (%s, or rota reject)", decisionCommand("approve", en.latest))
	}
	return line
}

// nextStep returns the advice for an entry of a group, unless the command for all entries covers it.
func (en *entry) nextStep() string {
	e := en.latest
	switch {
	case strings.HasPrefix(e.Fix, "rota retry "):
		return e.Fix
	case en.overtaken:
		return ""
	}
	return en.adviceFor(e)
}

// timeSpan returns the times of the earliest and the latest event. A reminder may be older than the items before it.
func (b *Batch) timeSpan() (from, to model.Time) {
	for _, n := range b.Items {
		from, to = model.Earliest(from, n.OccurredAt), max(to, n.OccurredAt)
	}
	return from, to
}

// named returns the entries of one event.
func named(entries []*entry, event string) []*entry {
	return slices.DeleteFunc(slices.Clone(entries), func(en *entry) bool { return en.latest.Name != event })
}

func groupTitle(entries []*entry) string {
	same := named(entries, entries[0].latest.Name)
	l, title := same[0].locale, same[0].headline()
	if len(same) > 1 {
		node := same[0].node
		if slices.ContainsFunc(same, func(en *entry) bool { return en.node != node }) {
			node = ""
		}
		first := slices.MinFunc(same, func(a, b *entry) int { return cmp.Compare(a.first, b.first) })
		title = l.sprintf("%d %s%s, first %s%s", len(same), plural(same), l.onNode(node), l.nameOf(first.latest), since(same))
	}
	others := 0
	for _, en := range entries {
		if en.isOpen() && en.latest.Name != same[0].latest.Name {
			others++
		}
	}
	switch {
	case others == 1:
		title += l.tr("; 1 other problem")
	case others > 1:
		title += l.sprintf("; %d other problems", others)
	}
	return title
}

// plural words entries of one event, after their number.
func plural(same []*entry) string {
	p, _ := phraseOf(same[0].latest.Name)
	some := func(has func(*model.Event) bool) bool {
		return slices.ContainsFunc(same, func(en *entry) bool { return has(en.latest) })
	}
	switch l := same[0].locale; {
	case p.event != model.EventRecovered:
	case some(func(e *model.Event) bool { return e.Closed }):
		return l.tr("alerts are over")
	case some(func(e *model.Event) bool { return e.Undone != nil }):
		return l.tr("alerts are over, but some work is not done")
	case some((*model.Event).IsCondition):
		return l.tr("problems are over")
	}
	if p.event == model.EventFailure && some(func(e *model.Event) bool { return e.Group != nil }) {
		return same[0].tr("failures") // several of them may be of one job
	}
	return same[0].tr(p.many)
}

// since words how many entries of one event no longer hold.
func since(same []*entry) string {
	count, fixed := 0, true
	for _, en := range same {
		if en.overtaken {
			count++
			fixed = fixed && en.latest.Undone == nil && (en.endedBy == nil || !en.endedBy.Closed)
		}
	}
	switch {
	case count == 0:
		return ""
	case model.IsProblem(same[0].latest.Name) && !fixed:
		return same[0].sprintf(" (%d no longer open)", count)
	case model.IsProblem(same[0].latest.Name):
		return same[0].sprintf(" (%d recovered since)", count)
	}
	return same[0].sprintf(" (%d with a problem again)", count)
}

// tally counts the entries by event, also those that are not listed.
func tally(entries []*entry) string {
	var seen, parts []string
	for _, en := range entries {
		event := en.latest.Name
		if slices.Contains(seen, event) {
			continue
		}
		seen = append(seen, event)
		same := named(entries, event)
		p, _ := phraseOf(event)
		what := plural(same)
		switch {
		case len(same) > 1:
		case event == model.EventProblem:
			what = en.tr("problem needs attention")
		case en.latest.Closed:
			what = en.tr("alert is closed")
		case event == model.EventRecovered && en.latest.Undone != nil:
			what = en.tr("job works again")
		case en.latest.Problem != nil:
			what = en.tr("problem is over")
		default:
			kind, _, _ := strings.Cut(strings.TrimPrefix(locale{}.nameOf(en.latest), "the "), " ")
			if en.latest.Job != "" {
				kind = "job"
			}
			what = en.sprintf("%s %s", en.tr(kind), en.tr(p.one))
		}
		parts = append(parts, fmt.Sprintf("%d %s%s", len(same), what, since(same)))
	}
	return strings.Join(parts, entries[0].tr(", "))
}

// groupPath returns the path of the page that shows most of a group.
func groupPath(entries []*entry) string {
	worst := entries[0].latest
	oneTopic := !slices.ContainsFunc(entries, func(en *entry) bool { return topicOf(en.latest) != topicOf(worst) })
	switch {
	case oneTopic && worst.Job != "":
		return jobPath(worst)
	case worst.Name == model.EventFailure:
		return "runs?state=failed"
	case isAboutNode(worst):
		return "nodes"
	}
	return ""
}
