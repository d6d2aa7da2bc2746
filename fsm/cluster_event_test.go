package fsm

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// wantHistory compares the kinds and nodes of the events, the oldest first.
func (l *lab) wantHistory(want ...string) {
	l.t.Helper()
	var got []string
	for e := range l.view().ClusterEvents() {
		got = append(got, strings.TrimSpace(e.Kind+" "+e.Node))
	}
	slices.Reverse(got)
	if !slices.Equal(got, want) {
		l.t.Errorf("the history is\n%q, want\n%q", got, want)
	}
}

func (l *lab) startAgent(incarnation uint64, version string, crashed bool) {
	l.t.Helper()
	l.now += 14 * second
	l.must(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: "n1", Name: "n1", Incarnation: incarnation, Version: version}, Crashed: crashed})
}

func TestClusterEventsOfANode(t *testing.T) {
	l := newLab(t)
	silent := func(stopped bool) {
		l.must(model.OpRevokeLeases, RevokeLeases{At: l.now, Nodes: []SilentNode{{ID: "n1", Stopped: stopped}}})
	}
	l.startAgent(1, "v1", false)
	l.startAgent(2, "v1", true)
	silent(false)
	silent(false)
	l.setStatus("n1", model.NodeDown)
	l.startAgent(2, "v1", true) // the same agent still reports the crash of its predecessor
	l.startAgent(3, "v1", false)
	silent(true)
	l.startAgent(4, "v2", false)
	l.setStatus("n1", model.NodeLeft)
	silent(false)
	l.wantHistory("node_joined n1", "agent_crashed n1", "node_lost n1", "node_back n1", "agent_restarted n1",
		"node_stopped n1", "version_changed n1", "node_back n1", "node_left n1")
	if got := l.view().Node("n1").Crashes; !slices.Equal(got, []model.Time{start + 28*second}) {
		t.Errorf("the crashes are %v, want only the second start", got)
	}
}

func TestClusterEventsHaveEachTermOnce(t *testing.T) {
	l := newLab(t)
	first, next := NoteLeader{At: l.now, Term: 2, Name: "n1"}, NoteLeader{At: l.now, Term: 3, Name: "n2", Planned: true}
	for _, note := range []NoteLeader{first, first, next, first} {
		l.must(model.OpNoteLeader, note)
		l.restart()
	}
	l.wantHistory("leader_elected n1", "leader_transferred n2")
	if from := First(l.view().ClusterEvents()).From; from != "n1" {
		t.Errorf("the previous leader is %q, want n1", from)
	}
}

func TestClusterEventsBeginWithTheirFormat(t *testing.T) {
	l := emptyLab(t)
	l.must(model.OpRaiseFormat, RaiseFormat{At: l.now, Format: int(model.FeatureClusterEvents) - 1})
	l.startAgent(1, "v1", false)
	l.startAgent(2, "v2", true)
	l.must(model.OpRaiseFormat, RaiseFormat{At: l.now, Format: model.Format})
	l.wantHistory("format_raised")
	if crashes := l.view().Node("n1").Crashes; crashes != nil {
		t.Errorf("crashes were stored that an older server would drop: %v", crashes)
	}
}

func TestClusterEventsKeepTheirTimesWhenTheClockIsSet(t *testing.T) {
	l := newLab(t)
	for i := range uint64(model.MaxCrashes + 3) {
		l.startAgent(i+1, "v1", true)
	}
	before := l.now
	l.setClock(-model.Duration(time.Minute), false)
	events := slices.Collect(l.view().ClusterEvents())
	if events[0].Kind != model.ClusterEventClockSet || events[0].At != l.now || events[1].At != before {
		t.Errorf("the newest events are %+v and %+v", events[0], events[1])
	}
	if crashes := l.view().Node("n1").Crashes; len(crashes) != model.MaxCrashes || slices.Max(crashes) != l.now {
		t.Errorf("the crashes are %v, want the latest ten, ending at %s", crashes, l.now)
	}
}

func TestClusterEventsStayWithTheirClusterInARestore(t *testing.T) {
	other, l := newLab(t), newLab(t)
	for term := range uint64(10) {
		other.must(model.OpNoteLeader, NoteLeader{At: l.now, Term: term + 1, Name: "other"})
	}
	l.must(model.OpNoteLeader, NoteLeader{At: l.now, Term: 1, Name: "n1"})
	l.mustRestore(other.backedUp(), model.RestoreOptions{})
	l.must(model.OpNoteLeader, NoteLeader{At: l.now, Term: 2, Name: "n2"})
	l.wantHistory("leader_elected n1", "backup_restored", "leader_elected n2")
}

func TestClusterEventsOfManyWorkersAreMerged(t *testing.T) {
	l := newLab(t)
	l.joinToken("edge")
	for i := range 3000 {
		l.must(model.OpRegisterWorker, enrollment(l.now, fmt.Sprint("w", i), "edge"))
	}
	if e := First(l.view().ClusterEvents()); e.More != 2999 || len(e.MoreNodes) != maxEventNodes {
		t.Errorf("the event is %+v", e)
	}
	l.must(model.OpRegisterWorker, enrollment(l.now+61*second, "late", "edge"))
	for i := range uint64(2) {
		crashed := workerNamed("w7", i+2)
		crashed.Crashed = true
		l.must(model.OpRegisterWorker, RegisterWorker{At: l.now, ID: "w7", Worker: crashed})
	}
	l.wantHistory("node_joined w0", "node_joined late", "agent_crashed w7", "agent_crashed w7")
}

func TestClusterEventsAreBoundedByClass(t *testing.T) {
	l := newLab(t)
	c := &change{View: *l.view()}
	c.draft = newDraft(c.rows)
	record := func(n int, e model.ClusterEvent) {
		e.At = l.now
		for range n {
			recordClusterEvent(c, e)
		}
	}
	want := func(counts map[string]int) {
		t.Helper()
		got := map[string]int{}
		for e := range scan[model.ClusterEvent](&c.View, tableClusterEvents, indexID, nil) {
			got[e.Node]++
		}
		if fmt.Sprint(got) != fmt.Sprint(counts) {
			t.Errorf("the history has %v, want %v", got, counts)
		}
	}
	const started = model.ClusterEventProblemStarted
	record(1, model.ClusterEvent{Kind: model.ClusterEventLeaderElected, Node: "leader"})
	record(1, model.ClusterEvent{Kind: started, Namespace: "quiet", Node: "quiet"})
	record(1010, model.ClusterEvent{Kind: model.ClusterEventAgentCrashed, Node: "server"})
	record(1010, model.ClusterEvent{Kind: model.ClusterEventAgentCrashed, Node: "worker", Worker: true})
	record(1010, model.ClusterEvent{Kind: started, Namespace: "noisy", Node: "noisy"})
	want(map[string]int{"leader": 1, "quiet": 1, "server": 1000, "worker": 1000, "noisy": 1000})
	for i := range 9 {
		record(1000, model.ClusterEvent{Kind: started, Namespace: fmt.Sprint("team", i), Node: "noisy"})
	}
	want(map[string]int{"leader": 1, "server": 1000, "worker": 1000, "noisy": 10_000})
}

func TestClusterEventsOfOtherNamespacesAreHidden(t *testing.T) {
	l := newLab(t)
	for seq, namespace := range map[uint64]string{1: "web", 2: "payroll", 3: ""} {
		l.putRow(tableClusterEvents, &model.ClusterEvent{Seq: seq, Kind: model.ClusterEventProblemStarted, Namespace: namespace, Subject: "s", Text: "t"})
	}
	var got []string
	for e := range l.view().Within(model.Scope{"web"}).ClusterEvents() {
		got = append(got, fmt.Sprint(e.Seq, e.Subject, e.Text))
	}
	if want := []string{"3", "1st"}; !slices.Equal(got, want) {
		t.Errorf("visible: %q, want %q", got, want)
	}
}
