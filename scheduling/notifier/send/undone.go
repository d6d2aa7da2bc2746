package send

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file describes undone work, and the commands that make it up.

// countTimes returns a text such as "3 scheduled times".
func (l locale) countTimes(u *model.Undone) string {
	switch {
	case u.Partial && u.Count() == 1:
		return l.tr("at least 1 scheduled time")
	case u.Partial:
		return l.sprintf("at least %d scheduled times", u.Count())
	case u.Count() == 1:
		return l.tr("1 scheduled time")
	}
	return l.sprintf("%d scheduled times", u.Count())
}

// describeUndone returns the number and the period of the times, and what happened to them. It returns "" for nil.
func (l locale) describeUndone(u *model.Undone) string {
	if u == nil {
		return ""
	}
	return l.sprintf("%s (%s)", l.countTimes(u)+l.tr(", ")+l.period(u.From, u.Until), strings.Join(u.Describe(l.sprintf), l.tr(", ")))
}

// fixLabel introduces the command that makes up undone work.
const fixLabel = "To make it up"

// fixOfAll returns one command for the undone times of all entries, or "" if there are none.
func fixOfAll(entries []*entry) string {
	undone := slices.DeleteFunc(slices.Clone(entries), func(en *entry) bool { return !en.latest.Undone.NeedsRequest() })
	if len(undone) == 0 {
		return ""
	}
	first, all := undone[0].latest, model.Undone{}
	var jobs []string
	for _, en := range undone {
		all.From = model.Earliest(all.From, en.latest.Undone.From)
		jobs = append(jobs, en.latest.Job)
	}
	var selection []string
	if slices.ContainsFunc(undone, func(en *entry) bool { return en.latest.Namespace != first.Namespace }) {
		return all.Command("--namespace '*'")
	}
	if len(slices.Compact(jobs)) == 1 {
		selection = append(selection, first.Job)
	}
	if first.Namespace != model.DefaultNamespace {
		selection = append(selection, "--namespace", first.Namespace)
	}
	return all.Command(strings.Join(selection, " "))
}
