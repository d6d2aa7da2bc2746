package fsm

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// session returns a session that is issued now.
func (l *lab) session(id string) model.SessionRef {
	return model.SessionRef{ID: id, Index: l.view().Index(), ExpiresAt: l.now + 3600*second}
}

func (l *lab) signOut(name string, session model.SessionRef) {
	l.must(model.OpEndSessions, EndSessions{At: l.now, Name: name, Session: &session})
}

func TestEndSessions(t *testing.T) {
	l := newLab(t)
	l.actor = &model.Actor{Kind: model.ActorOIDC, Name: "oidc:root", At: l.now}
	laptop, phone, bob := l.session("laptop"), l.session("phone"), l.session("bob")
	expect := func(step string, want ...bool) {
		t.Helper()
		v := l.view()
		if diff := cmp.Diff(want, []bool{v.SessionEnded("ann", laptop), v.SessionEnded("ann", phone), v.SessionEnded("bob", bob)}); diff != "" {
			t.Errorf("ended after %s (-want +got):\n%s", step, diff)
		}
	}
	expect("nothing", false, false, false)
	l.signOut("ann", laptop)
	before := l.hash()
	if l.signOut("ann", laptop); l.hash() != before {
		t.Error("a repeated sign-out changed the state")
	}
	expect("one session", true, false, false)
	l.must(model.OpEndSessions, EndSessions{At: l.now, Name: "ann"})
	expect("one name", true, true, false)
	l.must(model.OpEndSessions, EndSessions{At: l.now})
	expect("all names", true, true, true)
	if l.view().SessionEnded("ann", l.session("new")) {
		t.Error("a session that was issued afterwards is ended")
	}
	want := []string{"2 oidc:root end_sessions: sessions of all users", "1 oidc:root end_sessions: sessions of ann"}
	if diff := cmp.Diff(want, auditOf(l.view())); diff != "" {
		t.Errorf("audit (-want +got):\n%s", diff)
	}
}

func TestManySignOutsAffectOnlyTheirName(t *testing.T) {
	l := newLab(t)
	bob := l.session("bob")
	var ended []model.SessionRef
	for i := range 3 * maxEndedSessions {
		ended = append(ended, l.session(fmt.Sprint("s", i)))
		l.signOut("ann", ended[i])
	}
	v := l.view()
	for _, session := range ended {
		if !v.SessionEnded("ann", session) {
			t.Errorf("session %s was revived", session.ID)
		}
	}
	if n := len(v.signOut("ann").Ended); n > maxEndedSessions {
		t.Errorf("the row lists %d sessions", n)
	}
	if v.SessionEnded("bob", bob) || v.SessionEnded("ann", l.session("new")) {
		t.Error("the sign-outs ended another person's session, or a new one")
	}
}

func TestSignOutsAreBounded(t *testing.T) {
	l := newLab(t)
	st := l.store.state.Load()
	for i := range maxSignOuts {
		st.load(tableSignOuts, &signOut{Name: fmt.Sprint("u", i), Until: l.now + second})
	}
	st.finishLoading()
	session := l.session("s")
	if l.signOut("ann", session); !l.view().SessionEnded("ann", session) || l.view().signOut("ann") != nil {
		t.Error("with a full table the session must end without a new row")
	}
	l.now += second
	session, other := l.session("t"), l.session("other")
	if l.signOut("ann", session); !l.view().SessionEnded("ann", session) || l.view().SessionEnded("bob", other) {
		t.Error("expired rows did not make room")
	}
}

func TestSignOutLastsAsLongAsItsSessions(t *testing.T) {
	l := newLab(t)
	session := l.session("s")
	l.signOut("ann", session)
	l.must(model.OpEndSessions, EndSessions{At: l.now, Name: "bob"})
	l.now = session.ExpiresAt - 1
	if l.signOut("cy", l.session("t")); !l.view().SessionEnded("ann", session) {
		t.Error("a sign-out was forgotten before its session expired")
	}
	l.now++
	if l.signOut("di", l.session("u")); l.view().signOut("ann") != nil || !l.view().SessionEnded("bob", session) {
		t.Error("want the row of the expired session removed, and the row for all sessions of a name kept")
	}
}

func TestRestoreKeepsSignOuts(t *testing.T) {
	l := newLab(t)
	ended, kept := l.session("ended"), l.session("kept")
	data := l.backedUp()
	l.signOut("ann", ended)
	l.mustRestore(data, model.RestoreOptions{})
	if v := l.view(); !v.SessionEnded("ann", ended) || v.SessionEnded("ann", kept) {
		t.Error("the restore changed which sessions are ended")
	}

	// The indexes in the backup of another cluster mean nothing here.
	for range 20 {
		l.must(model.OpEndSessions, EndSessions{At: l.now})
	}
	other := founded(t)
	other.mustRestore(l.backedUp(), model.RestoreOptions{})
	if other.view().SessionEnded("ann", other.session("new")) {
		t.Error("a sign-out of another cluster ends new sessions")
	}
}
