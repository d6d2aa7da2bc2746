package send

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

func noteOf(items ...*model.Notification) *note {
	return (&Batch{Receiver: &model.ReceiverSpec{}, Items: items, Base: base}).note()
}

func TestWordingOfOneEvent(t *testing.T) {
	n := failure("nightly")
	n.FailedInRow, n.Tail = 3, []byte("\xa0 cut\n\n10%\r100%\r\n\x1b[1;31mno\x00 space\x1b[0m \xff\n")
	want := `Reason: exit code 3
Task: extract
Runs failed in a row: 3
Scheduled: 2026-03-01 11:59:00 UTC
Started: 2026-03-01 11:59:00 UTC
Ended: 2026-03-01 12:00:00 UTC, after 1m0s
Last lines:
   cut
  100%
  no space ` + "\uFFFD\n" + base + "/ui/runs/R1"
	if diff := cmp.Diff(want, noteOf(n).text()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestWordingOfAGroup(t *testing.T) {
	items := append([]*model.Notification{event("success", "early")}, failures(12)...)
	items = append(items, recovery(items[1]), condition("disk_full", "n2"))
	n := (&Batch{Receiver: &model.ReceiverSpec{}, Items: items, Base: base, Omitted: 7}).note()
	contains(t, n.title+"\n"+n.text(),
		"rota: 12 jobs failed on n2, first job0 (1 recovered since); 1 other problem\n",
		"could not be sent: 7\nIn all: 12 jobs failed (1 recovered since), 1 node is short of disk space, 1 job recovered, 1 job succeeded\n",
		"\n• job1 failed on n2: exit code 3\n", "\nand 5 more\nLast lines of job1:\n", base+"/ui/runs?state=failed")
}

func TestTitles(t *testing.T) {
	a, lost := failure("a"), condition("node_lost", "n2")
	repeated, missed, elsewhere := failure("a"), event("missed", "报表"), failure("b")
	repeated.Repeats, missed.Count, missed.Namespace, elsewhere.Node = 2, 40, "data", "n3"
	type items = []*model.Notification
	for _, c := range []struct {
		items       items
		title, path string
		bad         bool
	}{
		{items{repeated}, "a failed 3 times on n2", "runs/R1", true},
		{items{missed}, "data/报表 missed 40 runs", "jobs/data/%E6%8A%A5%E8%A1%A8/history", true},
		{items{a, elsewhere}, "2 jobs failed, first a", "runs?state=failed", true},
		{items{a, recovery(a)}, "a failed on n2, and has recovered since", "jobs/default/a/history", false},
		{items{a, event("success", "a")}, "a failed on n2, and has recovered since", "jobs/default/a/history", false},
		{items{a, recovery(a), a}, "a failed 2 times on n2", "jobs/default/a/history", true},
		{items{a, recovery(a), event("slow", "b")}, "b is slow", "", true},
		{items{a, lost}, "node n2 is lost; 1 other problem", "nodes", true},
		{items{lost, recovery(condition("disk_full", "n2"))}, "node n2 is lost", "nodes", true},
		{items{recovery(lost)}, "node n2 recovered", "nodes/n2", false},
		{items{condition("node_lost", "workers/eu")}, "the group workers/eu is lost", "nodes?region=eu", true},
		{items{recovery(condition("disk_full", "workers/*"))}, "the group workers/* recovered", "nodes", false},
		{items{recovery(condition("receiver_failing", "mail"))}, "receiver mail recovered", "", false},
		{items{condition("no_leader", "")}, "the cluster has no leader", "", true},
		{items{event("test", "")}, "the cluster sends a test message", "", false},
	} {
		if n := noteOf(c.items...); n.title != "rota: "+c.title || n.link != base+"/ui/"+c.path || n.bad != c.bad {
			t.Errorf("%q, %s, %v; want %q, %s, %v", n.title, n.link, n.bad, c.title, c.path, c.bad)
		}
	}
	contains(t, noteOf(recovery(a), a).text(), "• a recovered, but has a problem again")
}

func TestInert(t *testing.T) {
	for text, want := range map[string]string{
		"my_job-1.2 took 3.5s (a & b)": "my_job-1.2 took 3.5s (a & b)", "_a_ __b": "＿a＿ ＿＿b", " - x": " － x", "12. x": "12． x", "1.5 s": "1.5 s",
		"&lt;b&_;": "＆lt;b&＿;", "http://WWW.x": "http：//WWW．x",
	} {
		if got := inert(text); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}

func TestReasons(t *testing.T) {
	for _, c := range []struct{ event, reason, cause, want string }{
		{"missed", "missed", "", "it could not start in time"},
		{"missed", "missed", "the pool was full", "the pool was full"},
		{"late", "not started after 1m", "the pool is full", "not started after 1m: the pool is full"},
	} {
		n := event(c.event, "a")
		n.Reason, n.Cause = c.reason, c.cause
		contains(t, noteOf(n).text(), "Reason: "+c.want+"\n")
	}
}
