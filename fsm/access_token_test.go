package fsm

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// newToken is a token whose ID and secret follow from its name.
func newToken(name, role string, namespaces ...string) model.Token {
	return model.Token{ID: "id-" + name, Name: name, Role: role, Namespaces: namespaces, Digest: model.TokenDigest(name)}
}

func TestTokenLife(t *testing.T) {
	l := newLab(t)
	ci := newToken("ci", model.RoleViewer)
	ci.ExpiresAt = l.now + 10*second
	l.must(model.OpPutToken, PutToken{l.now, ci})
	before := l.hash()
	l.must(model.OpPutToken, PutToken{l.now, ci}) // its answer was lost
	if l.hash() != before {
		t.Error("a repeat has changed the state")
	}
	next := newToken("ci", model.RoleAdmin)
	next.ID = "other"
	if err := l.apply(model.OpPutToken, PutToken{l.now, next}).Err; !errors.Is(err, model.ErrConflict) {
		t.Errorf("a second live token of the name: %v", err)
	}
	l.now += 10 * second // the first has expired
	l.must(model.OpPutToken, PutToken{l.now, next})
	l.must(model.OpDeleteToken, DeleteToken{l.now, "ann", "ci"})
	if err := l.apply(model.OpDeleteToken, DeleteToken{l.now, "ann", "ci"}).Err; !errors.Is(err, model.ErrNotFound) {
		t.Errorf("revoked twice: %v", err)
	}
	for _, id := range []string{"id-ci", "other"} {
		if tok := l.view().Token(id); tok == nil || tok.Live(0) || tok.RevokedBy != "ann" {
			t.Errorf("token %s is %+v", id, tok)
		}
	}
	next.ID = "third"
	l.must(model.OpPutToken, PutToken{l.now, next})
}

func TestTokenRules(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*model.Token)
		want   string
	}{
		"role":                   {func(t *model.Token) { t.Role = "root" }, `role "root"`},
		"no secret":              {func(t *model.Token) { t.Digest = nil }, "digest"},
		"operator nowhere":       {func(t *model.Token) { t.Namespaces = nil }, "needs the namespaces"},
		"viewer somewhere":       {func(t *model.Token) { t.Role = model.RoleViewer }, "namespaces are for operators"},
		"admin as":               {func(t *model.Token) { t.Role, t.Namespaces, t.Users = model.RoleAdmin, nil, []string{"www"} }, "users to run jobs as"},
		"bad namespace":          {func(t *model.Token) { t.Namespaces = []string{"a b"} }, "namespace"},
		"bad user":               {func(t *model.Token) { t.Users = []string{"a b"} }, `user "a b"`},
		"no user":                {func(t *model.Token) { t.Users = []string{""} }, `user ""`},
		"too many":               {func(t *model.Token) { t.Users = make([]string, model.MaxTokenScopes+1) }, "at most 100"},
		"bad name":               {func(t *model.Token) { t.Name = "a/b" }, "name"},
		"an operator with users": {func(t *model.Token) { t.Users = []string{"www", "33:33"} }, ""},
	} {
		tok := newToken("ci", model.RoleOperator, "ops")
		c.change(&tok)
		l := newLab(t)
		applied := l.apply(model.OpPutToken, PutToken{l.now, tok}).Err
		checked := tok.Validate()
		if (applied == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(applied), c.want) || (checked == nil) != (applied == nil) {
			t.Errorf("%s: applied: %v, checked: %v; want %q", name, applied, checked, c.want)
		}
	}
}

// TestTokensAreBounded: only those that are of no use any more make room.
func TestTokensAreBounded(t *testing.T) {
	l := newLab(t)
	put := func(name string) error {
		return l.apply(model.OpPutToken, PutToken{l.now, newToken(name, model.RoleViewer)}).Err
	}
	st := l.store.state.Load()
	for i := range model.MaxTokens {
		row := newToken(fmt.Sprint("t", i), model.RoleViewer)
		row.CreatedAt = model.Time(i)
		st.load(tableTokens, &row)
	}
	st.finishLoading()
	if err := put("more"); !errors.Is(err, model.ErrConflict) {
		t.Errorf("one too many: %v", err)
	}
	l.must(model.OpDeleteToken, DeleteToken{l.now, "", "t7"})
	l.must(model.OpDeleteToken, DeleteToken{l.now, "", "t5"})
	if err := put("more"); err != nil || l.view().Token("id-t5") != nil || l.view().Token("id-t7") == nil {
		t.Errorf("with room: %v; t5 %v, t7 %v", err, l.view().Token("id-t5"), l.view().Token("id-t7"))
	}
}

// TestTokenTime: a change of cluster time leaves a token as long as it had.
func TestTokenTime(t *testing.T) {
	l := newLab(t)
	tok := newToken("ci", model.RoleViewer)
	tok.ExpiresAt = l.now + 60*second
	l.must(model.OpPutToken, PutToken{l.now, tok})
	l.must(model.OpSetClock, SetClock{At: l.now, By: "ann", Correction: model.Duration(3600 * second)})
	if got := l.view().Token(tok.ID).ExpiresAt; got != tok.ExpiresAt+3600*second {
		t.Errorf("it expires at %s", got)
	}
}

func TestParseToken(t *testing.T) {
	want := model.TokenText{Pin: strings.Repeat("p", 26), ID: model.TokenPart(make([]byte, model.TokenIDBytes)), Secret: model.TokenPart(make([]byte, model.TokenSecretBytes))}
	got, err := model.ParseToken(want.String())
	if err != nil || got != want {
		t.Errorf("%+v, %v", got, err)
	}
	for _, text := range []string{"", "rota_", "rota_a_b_c", "x" + want.String(), want.String()[:90], want.String() + "a", strings.ToUpper(want.String()), want.String() + "_"} {
		if _, err := model.ParseToken(text); !errors.Is(err, model.ErrInvalid) || len(text) > 12 && strings.Contains(err.Error(), text[:12]) {
			t.Errorf("%q: %v", text, err)
		}
	}
	tok := model.Token{Digest: model.TokenDigest(want.Secret)}
	if !tok.HasSecret(want.Secret) || tok.HasSecret(want.Secret[1:]) || new(model.Token).HasSecret("") {
		t.Error("the secret is not told from others")
	}
}

// FuzzParseToken: a text is refused, or is exactly what its parts make again.
func FuzzParseToken(f *testing.F) {
	f.Add(model.TokenText{Pin: strings.Repeat("p", 26), ID: strings.Repeat("2", 16), Secret: strings.Repeat("z", 52)}.String())
	f.Add("rota___")
	f.Add("rotakey_aaaa")
	f.Add("")
	f.Fuzz(func(t *testing.T, text string) {
		got, err := model.ParseToken(text)
		if (err == nil) != (got != model.TokenText{}) || err == nil && got.String() != text {
			t.Errorf("%q: %+v, %v", text, got, err)
		}
	})
}

// TestActorInTheEntry pins the bytes of an entry that somebody asked for, and that one
// without an actor is as it always was.
func TestActorInTheEntry(t *testing.T) {
	actor := &model.Actor{Kind: model.ActorToken, Name: "ci", Claimed: true, Address: "10.0.0.1", At: start}
	cmd := DeletePool{start, "db"}
	entry := EncodeBy(actor, model.OpDeletePool, cmd)
	golden(t, "entry_with_actor", hexLines(entry))
	e, err := openEntry(entry)
	if err != nil || *e.actor != *actor || string(e.body) != string(model.Marshal(cmd)) {
		t.Errorf("opened as %+v, %v", e, err)
	}
	if got := EncodeBy(nil, model.OpDeletePool, cmd); string(got) != string(Encode(model.OpDeletePool, cmd)) {
		t.Errorf("without an actor: %x", got)
	}
	for n := envelopeSize; n < envelopeSize+20; n++ {
		if _, err := openEntry(entry[:n]); !errors.Is(err, ErrMalformed) {
			t.Errorf("cut to %d bytes: %v", n, err)
		}
	}
}

func auditOf(v *View) (rows []string) {
	for r := range v.Audit() {
		rows = append(rows, fmt.Sprintf("%d %s %s: %s", r.Seq, r.Name, r.Command, r.Subject))
	}
	return rows
}

// TestAudit: what somebody has changed has a row, and nothing else.
func TestAudit(t *testing.T) {
	l := newLab(t)
	l.put(spec("quiet", 0)) // by nobody
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "ci", At: l.now}
	l.put(spec("a", 0))
	l.put(spec("a", 0)) // changes nothing
	l.pause("a", true)
	l.apply(model.OpDeleteJob, DeleteJob{l.now, key("none")}) // refused
	l.actor = &model.Actor{Kind: model.ActorKeyFile, Name: "ann", Claimed: true, At: l.now}
	commands := [][]byte{
		l.encode(model.OpStartRun, StartRun{At: l.now, ID: "m1", Job: key("a")}),
		l.encode(model.OpCancelRun, CancelRun{l.now, "m1"}),
		l.encode(model.OpDeleteJob, DeleteJob{l.now, key("quiet")}),
	}
	l.actor = nil
	l.entry(Encode(model.OpBatch, Batch{commands}))
	want := []string{
		"5 ann delete_job: job quiet",
		"4 ann cancel_run: job a: run m1",
		"3 ann start_run: job a: run m1",
		"2 ci set_paused: job a: pause",
		"1 ci put_jobs: job a",
	}
	if diff := cmp.Diff(want, auditOf(l.view())); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAuditIsBounded(t *testing.T) {
	l := newLab(t)
	l.put(spec("a", 0))
	l.actor = &model.Actor{Kind: model.ActorAnonymous, At: l.now}
	for i := range MaxAuditRows + 5 {
		l.pause("a", i%2 == 0)
	}
	rows := slices.Collect(l.view().Audit())
	if len(rows) != MaxAuditRows || rows[0].Seq != MaxAuditRows+5 || rows[len(rows)-1].Seq != 6 {
		t.Errorf("%d rows, the newest is %d, the oldest %d", len(rows), rows[0].Seq, rows[len(rows)-1].Seq)
	}
}

// TestRestoreTokensAndAudit: both sides' are there afterwards, and what was revoked here since
// the backup stays revoked.
func TestRestoreTokensAndAudit(t *testing.T) {
	l := newLab(t)
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "root", At: l.now}
	l.must(model.OpPutToken, PutToken{l.now, newToken("ci", model.RoleViewer)})
	l.must(model.OpPutToken, PutToken{l.now, newToken("leaked", model.RoleAdmin)})
	data := l.backedUp()
	l.now += second
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "root", At: l.now}
	l.must(model.OpDeleteToken, DeleteToken{l.now, "", "leaked"})
	l.mustRestore(data, model.RestoreOptions{})
	if tok := l.view().Token("id-leaked"); tok == nil || tok.RevokedAt == 0 {
		t.Errorf("a revoked token came back: %+v", tok)
	}
	want := []string{
		"4 root restore_backup: backup of " + start.String(),
		"3 root delete_token: token leaked", "2 root put_token: token leaked: admin", "1 root put_token: token ci: viewer",
	}
	if diff := cmp.Diff(want, auditOf(l.view())); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	other := founded(t)
	own := newToken("ci", model.RoleAdmin)
	own.ID = "own"
	other.must(model.OpPutToken, PutToken{other.now, own})
	other.mustRestore(data, model.RestoreOptions{})
	if v := other.view(); v.Token("own") == nil || v.Token("id-leaked") == nil || v.Token("id-ci") != nil {
		t.Error("of two live tokens of one name the cluster's own must stay, and the others come along")
	}
	if got := auditOf(other.view()); len(got) != 2 {
		t.Errorf("the audit of the backup did not come along: %v", got)
	}
}
