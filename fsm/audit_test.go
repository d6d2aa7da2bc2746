package fsm

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Neither requests for runs nor changes to jobs push out the rows of changes that need more rights.
//
//rota:suite long
func TestAuditClassesHaveTheirOwnLimits(t *testing.T) {
	l := newLab(t)
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "ann", At: l.now}
	l.must(model.OpPutToken, PutToken{l.now, newToken("ci", model.RoleOperator, "default")})
	l.put(spec("a", 0))
	inBatches := func(command func(i int) []byte) {
		for i := 0; i < MaxAuditRows+100; i += 2 {
			l.entry(Encode(model.OpBatch, Batch{[][]byte{command(i), command(i + 1)}}))
		}
	}
	count := func(v *View) map[string]int {
		counts, last := map[string]int{}, ^uint64(0)
		for row := range v.Audit() {
			if counts[row.Command]++; row.Seq >= last {
				t.Fatalf("row %d follows row %d", row.Seq, last)
			}
			last = row.Seq
		}
		return counts
	}
	inBatches(func(i int) []byte {
		return l.encode(model.OpStartRun, StartRun{At: l.now, ID: fmt.Sprint("r", i), Job: key("a")})
	})
	want := map[string]int{"put_token": 1, "put_jobs": 1, "start_run": MaxAuditRows}
	if diff := cmp.Diff(want, count(l.view())); diff != "" {
		t.Fatalf("after the runs (-want +got):\n%s", diff)
	}
	l.put(spec("b", 0))
	inBatches(func(i int) []byte {
		return l.encode(model.OpSetPaused, SetPaused{At: l.now, Job: key("b"), Paused: i%2 == 0})
	})
	want = map[string]int{"put_token": 1, "set_paused": MaxAuditRows, "start_run": MaxAuditRows}
	if diff := cmp.Diff(want, count(l.view())); diff != "" {
		t.Fatalf("after the pauses (-want +got):\n%s", diff)
	}
	other := newLab(t)
	other.mustRestore(l.backedUp(), model.RestoreOptions{NoHistory: true})
	if diff := cmp.Diff(want, count(other.view())); diff != "" {
		t.Errorf("after a restore (-want +got):\n%s", diff)
	}
}

func TestAnAuditRowIsNamedAfterItsObjects(t *testing.T) {
	l := newLab(t)
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "ann", At: l.now}
	file := model.ApplyFile{PutJobs: model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: spec("a", 0)}}}}
	l.must(model.OpApplyReceivers, model.ApplyReceivers{Receivers: []model.ReceiverSpec{receiver("ops", model.NotifyWebhook)}, File: file})
	if diff := cmp.Diff([]string{"2 ann put_jobs: job a", "1 ann apply_receivers: receiver ops"}, auditOf(l.view())); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAuditWithinAScope(t *testing.T) {
	l := newLab(t)
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "ann", At: l.now}
	own, foreign := spec("a", 0), spec("secret", 0)
	foreign.Namespace = "other"
	l.must(model.OpPutToken, PutToken{l.now, newToken("ci", model.RoleOperator, "default")})
	l.must(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: own}, {Spec: foreign}}})
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "r1", Job: foreign.Key()})
	l.must(model.OpCancelRun, CancelRun{l.now, "r1"})
	l.took(l.start("a", "r2"))
	l.must(model.OpCancelRun, CancelRun{l.now, "r2"})
	l.must(model.OpPauseMany, PauseMany{At: l.now, Scope: model.PauseScope{Namespace: "other"}, Paused: true})
	l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true})
	want := []string{
		"9 ann pause_many: jobs --all: pause",
		"7 ann cancel_run: job a: run r2",
		"6 ann start_run: job a: run r2",
		"2 ann put_jobs: job a",
	}
	if diff := cmp.Diff(want, auditOf(l.view().Within(model.Scope{model.DefaultNamespace}))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// A command that changes a namespace must name it, or its team would not see the change, and the row would have the
// class of the changes that only admins can make.
func TestAuditedCommandsNameTheirNamespace(t *testing.T) {
	ofCluster := []string{
		"delete_pool", "set_node_status", "drain_node", "confirm_dead", "put_settings", "pause_handover", "secure_cluster", "set_clock", "put_token", "delete_token", "end_sessions",
		"release_times", "set_node_labels",
	}
	l := newLab(t)
	l.put(spec("a", 0))
	silence := l.silence(jobScope("a"), minute)
	for op, d := range dispatch {
		command := filled(commandTypes[op]())
		if expire, ok := command.(*ExpireSilence); ok {
			expire.ID = silence.ID
		}
		if id := reflectField(command, "ID"); id != "" && l.view().Run(id) == nil {
			l.took(l.start("a", id))
		}
		if subjectOf(l.view(), command) != "" && len(namespacesOf(l.view(), command)) == 0 != slices.Contains(ofCluster, d.name) {
			t.Errorf("%s has the namespaces %q", d.name, namespacesOf(l.view(), command))
		}
	}
}

// reflectField returns a string field of a command, or "".
func reflectField(command any, name string) string {
	if field := reflect.ValueOf(command).Elem().FieldByName(name); field.Kind() == reflect.String {
		return field.String()
	}
	return ""
}

func TestAuditRecordsRightsAndLimits(t *testing.T) {
	l := newLab(t)
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "ann", At: l.now}
	token := newToken("ci", model.RoleOperator, "web", "ops")
	token.Users, token.Isolated = []string{"root"}, true
	l.must(model.OpPutToken, PutToken{l.now, token})
	l.quota(model.QuotaLimits{MaxJobs: new(0), MaxWeight: new(5)})
	want := []string{
		"2 ann put_quota: quota default (max_weight=5 max_jobs=0)",
		"1 ann put_token: token ci: operator (as=root isolated=true namespaces=web,ops)",
	}
	if diff := cmp.Diff(want, auditOf(l.view())); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
