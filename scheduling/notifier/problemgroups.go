package notifier

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Many problems of one kind and namespace that begin at about the same time usually have one cause. They form a group,
// which has one alert and ends with its last member. A problem that begins later gets its own alert, so that an old
// group does not hide it. The state records the members, so the groups survive a change of the leader.

const (
	// maxSeparate is how many problems of a kind and namespace may begin within burstFor before they form a group.
	maxSeparate = 5
	// burstFor is also how long after its latest member a group accepts further members.
	burstFor = model.Duration(10 * time.Minute)
)

// sighting is a condition that holds now.
type sighting struct {
	model.Condition
	lasted bool
}

// groupProblems returns the conditions to report for the problems that have no event of their own.
func groupProblems(v *fsm.View, all []sighting, now model.Time) (found []model.Condition) {
	var order []topic
	classes := map[topic][]sighting{}
	for _, s := range all {
		class := topic{Kind: s.Problem.Kind, Namespace: s.Problem.Namespace}
		if classes[class] == nil {
			order = append(order, class)
		}
		classes[class] = append(classes[class], s)
	}
	var members []model.Condition // they come last, because a command may not have room for all of them
	for _, class := range order {
		reported, joined := sortOut(v, classes[class], now).conditions(v, now)
		found, members = append(found, reported...), append(members, joined...)
	}
	return append(found, members...)
}

// problemClass holds the current problems of one kind and namespace.
type problemClass struct {
	// separate holds the problems with their own alerts, of which recent began within burstFor.
	separate []model.Condition
	recent   int
	// groups holds the members of each group. open is the group that accepts further members, if there is one.
	groups map[string][]model.Condition
	open   string
	// unrecorded holds the remaining problems.
	unrecorded []sighting
}

func sortOut(v *fsm.View, list []sighting, now model.Time) *problemClass {
	c := &problemClass{groups: map[string][]model.Condition{}}
	for _, s := range list {
		record := v.Problem(s.Key())
		if record == nil {
			c.unrecorded = append(c.unrecorded, s)
			continue
		}
		isRecent := now < record.RecordedAt.Add(burstFor)
		if record.Group != "" {
			c.groups[record.Group] = append(c.groups[record.Group], s.Condition)
			if isRecent {
				c.open = record.Group
			}
			continue
		}
		c.separate = append(c.separate, s.Condition)
		if isRecent {
			c.recent++
		}
	}
	return c
}

// conditions returns the conditions of the groups and of the separate problems, and those of the new members. Problems
// that have not lasted yet count toward the limit, so that the first problems of a burst do not get separate alerts.
func (c *problemClass) conditions(v *fsm.View, now model.Time) (reported, joined []model.Condition) {
	reported = c.separate
	switch many := c.recent+len(c.unrecorded) > maxSeparate; {
	case many && c.open == "":
		c.open = model.GroupSubject + strconv.FormatUint(v.Index(), 10)
	case !many && len(c.unrecorded) > 0 && c.unrecorded[0].Problem.Affected != nil:
		c.open = "" // the subject of such a problem is its cause, so a few new subjects are new causes
	}
	lasted := slices.ContainsFunc(c.unrecorded, func(s sighting) bool { return s.lasted })
	for _, s := range c.unrecorded {
		silenced := s.Job == "" && s.Node() != "" && v.SilenceOfNode(s.Node(), now) != nil // the silence would not hold a group back
		switch {
		case c.open == "" || silenced:
			if s.lasted {
				reported = append(reported, s.Condition)
			}
		case lasted:
			member := model.Condition{
				Subject: s.Subject, Namespace: s.Namespace, Since: s.Since, Group: c.open,
				Problem: &model.ProblemDetails{Kind: s.Problem.Kind, Namespace: s.Problem.Namespace, Node: s.Problem.Node},
			}
			if len(c.groups[c.open]) == 0 { // it must be recorded no later than its group, which is found through it
				reported = append(reported, member)
			} else {
				joined = append(joined, member)
			}
			c.groups[c.open] = append(c.groups[c.open], s.Condition)
		}
	}
	for _, subject := range slices.Sorted(maps.Keys(c.groups)) {
		reported = append(reported, mergeProblems(subject, c.groups[subject]))
	}
	return reported, joined
}

// mergeProblems returns the condition of a group. It describes the first member, and counts the others.
func mergeProblems(subject string, members []model.Condition) model.Condition {
	group := members[0]
	group.Subject, group.Problem = subject, new(*group.Problem)
	group.Text = fmt.Sprintf(`many problems of this kind (%d in this alert so far; "rota health" lists them), including: %s`, len(members), group.Text)
	group.Problem.Node = ""
	var jobs []string
	for _, m := range members {
		if m.Problem.Affected != nil {
			jobs = append(jobs, m.Problem.Affected.Names...)
		} else if m.Job != "" {
			jobs = append(jobs, m.Job)
		}
	}
	if len(jobs) > 0 {
		slices.Sort(jobs)
		jobs = slices.Compact(jobs)
		group.Problem.Affected = &model.AffectedJobs{Count: len(jobs), Names: jobs}
	}
	return group
}
