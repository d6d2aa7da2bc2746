package shadow

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"
	"time"
)

// Compare holds jobs against a log. The results are in the order of the jobs. It fails for a schedule that
// this machine cannot evaluate.
func Compare(jobs []Job, log *Log) (*Comparison, error) {
	groups, subjects, err := groupJobs(jobs)
	if err != nil {
		return nil, err
	}
	r := &Comparison{Machines: []Machine{}, Jobs: []Result{}, Others: []Other{}, Unreadable: log.unreadable}
	if log.zoneless {
		r.Timezone = log.Zone.String()
	}
	machines := slices.SortedFunc(maps.Values(log.machines), func(a, b *machine) int { return strings.Compare(a.name, b.name) })
	for _, m := range machines {
		r.Machines = append(r.Machines, Machine{m.name, utc(m.first), utc(m.last), m.lines})
		r.assign(m, groups)
	}
	for _, g := range groups {
		r.compare(g, machines)
	}
	for _, s := range subjects {
		if s.Shadow {
			r.Jobs = append(r.Jobs, s.result)
		}
	}
	slices.SortFunc(r.Others, func(a, b Other) int {
		return cmp.Or(strings.Compare(a.Machine, b.Machine), strings.Compare(a.User, b.User), strings.Compare(a.Command, b.Command))
	})
	r.conclude()
	return r, nil
}

func groupJobs(jobs []Job) (groups []*group, subjects []*subject, err error) {
	byTarget := map[target]*group{}
	for i := range jobs {
		t := targetOf(jobs[i].Spec)
		s, err := newSubject(&jobs[i], t)
		if err != nil {
			return nil, nil, err
		}
		if byTarget[t] == nil {
			byTarget[t] = &group{target: t, starts: map[source][]start{}}
			groups = append(groups, byTarget[t])
		}
		byTarget[t].subjects, subjects = append(byTarget[t].subjects, s), append(subjects, s)
	}
	return groups, subjects, nil
}

// assign gives the starts of a machine to their groups. A service without a job is not reported: the log does
// not show that a timer started it.
func (r *Comparison) assign(m *machine, groups []*group) {
	if len(m.starts) == 0 {
		return
	}
	owners := ownersOn(m, groups)
	for c, starts := range m.starts {
		if g := owners.of(c, m); g != nil {
			g.starts[source{m, c.kind}] = append(g.starts[source{m, c.kind}], *starts...)
		} else if c.kind != unitStarting && c.kind != unitStarted {
			other := Other{Machine: m.name, User: c.user, Command: c.text}
			for _, at := range distinct(*starts) {
				other.Times = append(other.Times, utc(at))
			}
			r.Others = append(r.Others, other)
		}
	}
}

// covered returns the times of the first and last line of the group's machines. Without a line, first is after last.
func (g *group) covered(machines []*machine) (first, last int64) {
	if g.node == "" && len(g.starts) > 0 {
		machines = nil
		for from := range g.starts {
			machines = append(machines, from.machine)
		}
	}
	first = math.MaxInt64
	for _, m := range machines {
		if g.runsOn(m) {
			first, last = min(first, m.first), max(last, m.last)
		}
	}
	return first, last
}

func (r *Comparison) compare(g *group, machines []*machine) {
	first, last := g.covered(machines)
	dues := g.commonDues()
	slices.SortStableFunc(dues, func(a, b due) int { return cmp.Compare(a.at, b.at) })
	for _, at := range pair(dues, g.times()) {
		g.blame(at)
	}
	doubt := g.ambiguity()
	for _, d := range dues {
		if !d.paired && d.at >= first && d.latest <= last {
			d.of.result.OnlyRota = append(d.of.result.OnlyRota, utc(d.at))
		}
	}
	for _, s := range g.subjects {
		s.conclude(first, last, doubt)
		if twice := s.startedTwice(); len(twice) > 0 {
			r.Others = append(r.Others, Other{g.node, g.user, s.result.Command, s.Key().String(), twice})
		}
	}
}

// commonDues returns the times of the group's jobs since all their ledgers are whole, and cuts their periods to that:
// an earlier start may be that of any of them.
func (g *group) commonDues() (dues []due) {
	var from int64
	for _, s := range g.subjects {
		if len(s.Spec.Schedules) > 0 {
			from = max(from, s.from)
		}
	}
	for _, s := range g.subjects {
		s.from, dues = max(s.from, from), append(dues, s.dues...)
	}
	return slices.DeleteFunc(dues, func(d due) bool { return d.at < from })
}

// ambiguity returns why the group's starts may not be those of its node; "" if they are.
func (g *group) ambiguity() string {
	var names []string
	for from := range g.starts {
		names = append(names, from.machine.name)
	}
	slices.Sort(names)
	for i, name := range names {
		if other := slices.IndexFunc(names[:i], func(n string) bool { return !sameHost(n, name) }); other >= 0 && g.node != "" {
			return "both " + names[other] + " and " + name + " could each be its node: map each host with --host"
		}
	}
	return ""
}

// pair gives each start a due time, and returns those that get none. A start takes the nearest time before it.
// With jitter it takes the oldest that can still be its own, since the next start may need the other.
func pair(dues []due, starts []int64) (single []int64) {
	open := 0 // those before it are paired, or too old
	for _, at := range starts {
		for open < len(dues) && (dues[open].paired || dues[open].latest < at) {
			open++
		}
		var best *due
		for i := open; i < len(dues) && dues[i].at <= at; i++ {
			if d := &dues[i]; !d.paired && at <= d.latest && (best == nil || d.at > best.at) {
				if best = d; d.latest-d.at > timerDelay {
					break
				}
			}
		}
		if best == nil {
			single = append(single, at)
			continue
		}
		best.paired = true
		best.of.result.Both = append(best.of.result.Both, Pair{utc(best.at), utc(at)})
	}
	return single
}

// blame gives a start without a due time to the first job in shadow mode, unless the time may be outside a ledger.
// Where all are real, it is one more that cron should not have made.
func (g *group) blame(at int64) {
	if !slices.ContainsFunc(g.subjects, func(s *subject) bool { return s.Shadow }) {
		g.subjects[0].result.OnlyCron = append(g.subjects[0].result.OnlyCron, utc(at))
		return
	}
	var first *subject
	for _, s := range g.subjects {
		if len(s.Spec.Schedules) == 0 {
			continue
		} else if at-s.delay <= s.from || at > s.to {
			return
		} else if first == nil && s.Shadow {
			first = s
		}
	}
	if first != nil {
		first.result.OnlyCron = append(first.result.OnlyCron, utc(at))
	}
}

// startedTwice returns the starts of the other scheduler at times for which the job was real.
func (s *subject) startedTwice() (times []time.Time) {
	if s.Shadow || s.Paused {
		return nil
	}
	since := s.ActiveSince(math.MaxInt64).Time()
	for _, p := range s.result.Both {
		if p.Due.After(since) {
			times = append(times, p.Started)
		}
	}
	for _, at := range s.result.OnlyCron {
		if at.After(since) {
			times = append(times, at)
		}
	}
	slices.SortFunc(times, time.Time.Compare)
	return times
}

func (s *subject) conclude(first, last int64, doubt string) {
	r := &s.result
	if from, to := max(s.from, first), min(s.to, last); from <= to {
		r.From, r.To = utc(from), utc(to)
	}
	r.Verdict = NotCompared
	switch from, notXXLJob := s.Spec.Labels[importedLabel], s.whyNotXXLJob(first <= last); {
	case notXXLJob != "":
		r.Why, r.beyondLogs, r.OnlyRota = notXXLJob, true, []time.Time{}
	case from != "" && !IsComparable(s.Spec.Labels):
		r.Why, r.beyondLogs, r.OnlyRota = "it is from "+from+", which does not appear in these logs", true, []time.Time{}
	case doubt != "":
		r.Why = doubt
	case len(r.OnlyRota)+len(r.OnlyCron) > 0:
		r.Verdict = Differs
	case len(r.Both) > 0 && s.Paused:
		r.Why = "its times match those in the logs, but it is paused, and would start nothing after its release"
	case len(r.Both) > 0:
		r.Verdict = Agrees
	case len(s.Spec.Schedules) == 0:
		r.Why, r.beyondLogs = "it has no schedule", true
	case first > last:
		r.Why = "the logs have no lines from " + cmp.Or(r.Node, "any machine")
	case r.From.IsZero():
		r.Why = "the log and the ledger cover no common period"
	default:
		r.Why = "it was not due in that period"
	}
}
