package fsm

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// joinToken creates a join token for the default namespace, in region eu.
func (l *lab) joinToken(name string) {
	l.t.Helper()
	token := newToken(name, model.RoleWorker, model.DefaultNamespace)
	token.Place = &model.WorkerPlace{Region: "eu", Zone: "a", Labels: map[string]string{"gpu": "yes"}}
	l.must(model.OpPutToken, PutToken{l.now, token})
}

func workerNamed(name string, incarnation uint64) model.WorkerDescription {
	return model.WorkerDescription{Name: name, Incarnation: incarnation, Host: "host", Capacity: 100, Format: model.Format}
}

// enrollment returns the first registration of a worker whose name is its ID.
func enrollment(at model.Time, id, token string) RegisterWorker {
	return RegisterWorker{At: at, ID: id, Token: newToken(token, "").ID, Worker: workerNamed(id, 1)}
}

func labWithWorker(t *testing.T) *lab {
	l := newLab(t)
	l.node("server", 1)
	l.joinToken("farm")
	l.must(model.OpRegisterWorker, enrollment(l.now, "w", "farm"))
	return l
}

func TestTokenFixesThePlaceOfAWorker(t *testing.T) {
	l := labWithWorker(t)
	want := model.Node{
		ID: "w", Name: "w", Incarnation: 1, Worker: true, Capacity: 100, Format: model.Format, Status: model.NodeReady, JoinedAt: l.now,
		Region: "eu", Zone: "a", Labels: map[string]string{"gpu": "yes"},
		Enrollment: &model.Enrollment{Token: "farm", Namespaces: []string{model.DefaultNamespace}, Host: "host"},
	}
	check := func(when string) {
		t.Helper()
		want.ModifyIndex = l.index
		if diff := cmp.Diff(&want, l.view().Node("w")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", when, diff)
		}
	}
	check("enrolled")
	l.must(model.OpRegisterWorker, enrollment(l.now, "w", "farm"))
	check("repeated")

	l.must(model.OpDeleteToken, DeleteToken{At: l.now, Name: "farm"})
	l.must(model.OpPutToken, PutToken{l.now, newToken("wide", model.RoleWorker, model.AllNamespaces)})
	for _, token := range []string{"farm", "wide"} {
		want.Incarnation++
		again := enrollment(l.now+second, "w", token)
		again.Worker.Incarnation = want.Incarnation
		l.must(model.OpRegisterWorker, again)
		check("restarted with the token " + token)
	}
	if got := auditOf(l.view()); !slices.Equal(got, []string{"1 farm register_worker: worker w"}) {
		t.Errorf("the audit is %q, want one enrollment", got)
	}
}

func TestRegisterWorkerRefusals(t *testing.T) {
	for says, change := range map[string]func(*lab, *RegisterWorker){
		"does not know this worker": func(_ *lab, c *RegisterWorker) { c.Token = "unknown" },
		"was revoked":               func(l *lab, _ *RegisterWorker) { l.must(model.OpDeleteToken, DeleteToken{At: l.now, Name: "other"}) },
		"expired": func(l *lab, c *RegisterWorker) {
			token := newToken("brief", model.RoleWorker, "web")
			token.ExpiresAt = l.now + second
			l.must(model.OpPutToken, PutToken{l.now, token})
			c.Token, c.At = token.ID, token.ExpiresAt
		},
		"has the role admin": func(l *lab, c *RegisterWorker) {
			l.must(model.OpPutToken, PutToken{l.now, newToken("root", model.RoleAdmin)})
			c.Token = newToken("root", "").ID
		},
		"was removed": func(l *lab, c *RegisterWorker) {
			l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "w", Status: model.NodeLeft})
			c.ID, c.Worker = "w", workerNamed("w", 2)
		},
		"is a copy": func(l *lab, c *RegisterWorker) {
			l.must(model.OpRegisterWorker, RegisterWorker{At: l.now, ID: "w", Worker: workerNamed("w", 2)})
			c.ID, c.Worker = "w", workerNamed("w", 1)
		},
		"copy of the directory of worker w": func(_ *lab, c *RegisterWorker) { c.ID, c.Worker.Host = "w", "clone" },
		"is not a worker":                   func(_ *lab, c *RegisterWorker) { c.ID = "server" },
		"the name server belongs":           func(_ *lab, c *RegisterWorker) { c.Worker.Name = "server" },
		"the name w belongs":                func(_ *lab, c *RegisterWorker) { c.Worker.Name = "w" },
		"which is the maximum": func(l *lab, _ *RegisterWorker) {
			for i := range model.MaxWorkers - 1 {
				l.must(model.OpRegisterWorker, enrollment(l.now, numberedName("w", i), "farm"))
			}
		},
	} {
		t.Run(says, func(t *testing.T) {
			l := labWithWorker(t)
			l.joinToken("other")
			command := enrollment(l.now, "new", "other")
			change(l, &command)
			if err := l.apply(model.OpRegisterWorker, command).Err; !errors.Is(err, model.ErrConflict) || !strings.Contains(err.Error(), says) {
				t.Errorf("got %v", err)
			}
			if l.view().Node("new") != nil {
				t.Error("the refused worker has a row")
			}
		})
	}
}

func TestReinstalledWorkerReplacesItsNamesake(t *testing.T) {
	l := labWithWorker(t)
	command := enrollment(l.now, "new", "farm")
	command.Worker.Name = "w"
	l.must(model.OpRegisterWorker, command)
	if v := l.view(); v.NodeByName("w").ID != "new" || !v.Node("w").Removed() {
		t.Errorf("the name belongs to %s, and the old worker is %s", v.NodeByName("w").ID, v.Node("w").Status)
	}
	if l.view().Node("w").RegisteredAt(1) != 0 {
		t.Error("the replaced worker may get a lease")
	}
}

func TestEnrollmentsDoNotDisplaceOtherAuditRows(t *testing.T) {
	l := newLab(t)
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "ann", At: l.now}
	l.joinToken("farm")
	for i := range MaxAuditRows + maxPageRows {
		l.must(model.OpRegisterWorker, enrollment(l.now, numberedName("w", i), "farm"))
	}
	const want = "1 ann put_token: token farm: worker (namespaces=default region=eu zone=a labels=gpu=yes)"
	if rows := auditOf(l.view()); rows[len(rows)-1] != want {
		t.Errorf("the oldest row is %q, want %q", rows[len(rows)-1], want)
	}
}

func TestWorkersSurviveASnapshot(t *testing.T) {
	l := labWithWorker(t)
	snapshot, err := l.store.Snapshot()
	l.took(err)
	v := restored(t, snapshotBytes(t, snapshot)).view()
	if diff := cmp.Diff(l.view().Node("w"), v.Node("w")) + cmp.Diff(slices.Collect(l.view().Tokens()), slices.Collect(v.Tokens())); diff != "" {
		t.Errorf("(-before +after):\n%s", diff)
	}
}

func TestRecoveryKeepsWorkers(t *testing.T) {
	l := labWithWorker(t)
	l.must(model.OpRegisterWorker, enrollment(l.now, "removed", "farm"))
	l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "removed", Status: model.NodeLeft})
	l.put(spec("j", 1))
	run, before := l.fired("j", on("w")), l.view().Node("w")
	l.store.BeginCluster("new", "server", l.now)
	v := l.view()
	if diff := cmp.Diff(before, v.Node("w")); diff != "" || !v.Node("removed").Removed() {
		t.Errorf("the removed worker is %s; the other (-before +after):\n%s", v.Node("removed").Status, diff)
	}
	if gate := l.gate(run); v.HoldsAny("w") || !gate.Maybe {
		t.Errorf("the worker's attempt was not marked as lost: %+v", gate)
	}
}

func TestRestoreKeepsOnlyOwnWorkers(t *testing.T) {
	old := labWithWorker(t)
	for _, id := range []string{"idle", "removed"} {
		old.must(model.OpRegisterWorker, enrollment(old.now, id, "farm"))
	}
	old.put(spec("j", 1))
	old.fired("j", on("w"))

	l := founded(t)
	l.joinToken("own")
	for _, id := range []string{"own", "removed"} {
		l.must(model.OpRegisterWorker, enrollment(l.now, id, "own"))
	}
	l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "removed", Status: model.NodeLeft})
	result := l.mustRestore(old.backedUp(), model.RestoreOptions{})
	var enrolled []string
	for n := range l.view().Nodes() {
		if n.Worker && !n.Removed() {
			enrolled = append(enrolled, n.ID)
		}
	}
	if !slices.Equal(enrolled, []string{"own"}) {
		t.Errorf("the workers %q have access after the restore: %+v", enrolled, result)
	}
}

func TestAnEnrolledWorkerCannotTakeTheNameOfAnother(t *testing.T) {
	l := labWithWorker(t)
	l.must(model.OpRegisterWorker, enrollment(l.now, "other", "farm"))
	if err := l.apply(model.OpRegisterWorker, RegisterWorker{At: l.now, ID: "other", Worker: workerNamed("w", 2)}).Err; !errors.Is(err, model.ErrConflict) {
		t.Errorf("error = %v, want a conflict", err)
	}
}

func TestRestoreKeepsTheKeyThatWorkersKnow(t *testing.T) {
	old := newLab(t)
	old.must(model.OpKeepPublicKey, KeepPublicKey{Pin: "old", Sealed: []byte("sealed")})
	l := founded(t)
	l.must(model.OpKeepPublicKey, KeepPublicKey{Pin: "new", Sealed: []byte("own")})
	l.joinToken("farm")
	l.must(model.OpRegisterWorker, enrollment(l.now, "w", "farm"))
	l.must(model.OpDeleteToken, DeleteToken{At: l.now, Name: "farm"})
	l.mustRestore(old.backedUp(), model.RestoreOptions{})
	if pin := l.view().Settings().Pin; pin != "new" {
		t.Errorf("the servers now have the key %q, which the worker does not know", pin)
	}
}

func TestScopeHidesTheEnrollmentOfOtherNamespaces(t *testing.T) {
	l := newLab(t)
	for id, tt := range map[string]struct{ all, visible []string }{
		"shared":  {[]string{"db", "web"}, []string{"web"}},
		"foreign": {[]string{"db"}, []string{}},
		"any":     {[]string{"*"}, []string{"*"}},
	} {
		l.must(model.OpPutToken, PutToken{l.now, newToken(id, model.RoleWorker, tt.all...)})
		l.must(model.OpRegisterWorker, enrollment(l.now, id, id))
		got := l.view().Within(model.Scope{"web"}).Node(id).Enrollment
		if diff := cmp.Diff(&model.Enrollment{Namespaces: tt.visible, Host: "host"}, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", id, diff)
		}
		if stored := l.view().Node(id).Enrollment; stored.Token != id || !slices.Equal(stored.Namespaces, tt.all) {
			t.Errorf("%s: the stored row was changed: %+v", id, stored)
		}
	}
}

func TestAStoppedWorkerKeepsItsName(t *testing.T) {
	l := labWithWorker(t)
	l.joinToken("other")
	l.must(model.OpRegisterWorker, enrollment(l.now, "peer", "farm"))
	l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "w", Status: model.NodeLeft, By: model.ByAutoscaler})
	takeName := func(id, token string) error {
		command := enrollment(l.now, id, token)
		command.Worker = workerNamed("w", 2)
		return l.apply(model.OpRegisterWorker, command).Err
	}
	for id, token := range map[string]string{"peer": "farm", "stranger": "other"} {
		if err := takeName(id, token); !errors.Is(err, model.ErrConflict) || l.view().Node("w").Removed() {
			t.Errorf("%s: error = %v, want a conflict", id, err)
		}
	}
	if err := takeName("reinstalled", "farm"); err != nil {
		t.Errorf("a new worker with the same token was refused: %v", err)
	}
}

func TestRestoreRevokesAStoppedWorkerWithARetiredName(t *testing.T) {
	old := labWithWorker(t)
	old.put(spec("j", 1))
	old.fired("j", on("w"))
	old.must(model.OpRegisterWorker, RegisterWorker{At: old.now, ID: "w", Worker: workerNamed("looks-retired.w", 1)})
	old.must(model.OpSetNodeStatus, SetNodeStatus{At: old.now, ID: "w", Status: model.NodeLeft, By: model.ByAutoscaler})
	l := founded(t)
	l.mustRestore(old.backedUp(), model.RestoreOptions{})
	if n := l.view().Node("w"); n == nil || !n.Removed() {
		t.Errorf("the worker of the backup is %+v, want it removed", n)
	}
}

func TestScopeHidesTheAutoscalersJoinTokens(t *testing.T) {
	l := newLab(t)
	l.must(model.OpPutSettings, PutSettings{At: l.now, Settings: model.ClusterSettings{Autoscale: model.Autoscale{WorkerTokens: []string{"farm"}}}})
	if scoped, whole := l.view().Within(model.Scope{"web"}).Settings().Autoscale, l.view().Settings().Autoscale; len(scoped.WorkerTokens) != 0 || len(whole.WorkerTokens) != 1 {
		t.Errorf("an isolated reader sees %q, and others see %q", scoped.WorkerTokens, whole.WorkerTokens)
	}
}
