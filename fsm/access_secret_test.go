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

func putSecret(l *lab, name, sealed string) error {
	return l.apply(model.OpPutSecret, PutSecret{At: l.now, By: "ann", Namespace: "default", Name: name, Sealed: []byte(sealed)}).Err
}

// TestSecretIsSealedAnew: only in the place of what was opened, and nobody has changed it then.
func TestSecretIsSealedAnew(t *testing.T) {
	l := newLab(t)
	if err := putSecret(l, "db", "one"); err != nil {
		t.Fatal(err)
	}
	again := PutSecret{At: l.now + second, By: "leader", Namespace: "default", Name: "db", Sealed: []byte("two"), Was: []byte("one")}
	l.must(model.OpPutSecret, again)
	if s := l.view().Secret("default", "db"); string(s.Sealed) != "two" || s.SetBy != "ann" || s.SetAt != l.now {
		t.Errorf("%+v", s)
	}
	if err := l.apply(model.OpPutSecret, again).Err; !errors.Is(err, model.ErrStale) {
		t.Errorf("of a value that is gone: %v", err)
	}
	again.Name = "other"
	if err := l.apply(model.OpPutSecret, again).Err; !errors.Is(err, model.ErrStale) {
		t.Errorf("of a secret that is gone: %v", err)
	}
	l.must(model.OpDeleteSecret, DeleteSecret{l.now, "default", "db"})
	if err := l.apply(model.OpDeleteSecret, DeleteSecret{l.now, "default", "db"}).Err; !errors.Is(err, model.ErrNotFound) {
		t.Errorf("deleted twice: %v", err)
	}
}

func TestSecretsAreBounded(t *testing.T) {
	l := newLab(t)
	st := l.store.state.Load()
	size := model.MaxAllSecretBytes / model.MaxSecrets
	for i := range model.MaxSecrets {
		st.load(tableSecrets, &model.StoredSecret{Namespace: "default", Name: fmt.Sprint("s", i), Sealed: make([]byte, size)})
	}
	st.finishLoading()
	for name, c := range map[string]struct {
		secret, value string
		want          error
	}{
		"one more":            {"more", "x", model.ErrConflict},
		"in place of another": {"s7", "x", nil},
		"larger in all":       {"s8", strings.Repeat("x", model.MaxSecretBytes), model.ErrConflict},
		"too large":           {"s7", strings.Repeat("x", model.MaxSecretBytes+sealBytes+1), model.ErrInvalid},
		"nothing":             {"s7", "", model.ErrInvalid},
		"of no name":          {"../x", "x", model.ErrInvalid},
	} {
		if err := putSecret(l, c.secret, c.value); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
}

// TestAuditOfSecrets: the name is in it, never the value, sealed or not.
func TestAuditOfSecrets(t *testing.T) {
	l := newLab(t)
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "ci", At: l.now}
	if err := putSecret(l, "db", "sealed"); err != nil {
		t.Fatal(err)
	}
	l.must(model.OpDeleteSecret, DeleteSecret{l.now, "default", "db"})
	want := []string{"2 ci delete_secret: secret default/db", "1 ci put_secret: secret default/db"}
	if diff := cmp.Diff(want, auditOf(l.view())); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// TestRestoreSecrets: those of the backup come along, and the cluster's own stay as they are.
func TestRestoreSecrets(t *testing.T) {
	l := newLab(t)
	for _, name := range []string{"db", "mail"} {
		if err := putSecret(l, name, "old"); err != nil {
			t.Fatal(err)
		}
	}
	data := l.backedUp()
	other := founded(t)
	if err := putSecret(other, "db", "new"); err != nil {
		t.Fatal(err)
	}
	other.mustRestore(data, model.RestoreOptions{})
	var got []string
	for s := range other.view().Secrets() {
		got = append(got, s.Name+"="+string(s.Sealed))
	}
	if diff := cmp.Diff([]string{"db=new", "mail=old"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// secretive returns a job that refers to secrets wherever it may.
func secretive() model.JobSpec {
	s := spec("a", 0,
		model.Task{Name: "run", Command: "/bin/true", Env: map[string]string{"DB": "postgres://u:${secrets.db}@host"}},
		model.Task{Name: "call", Driver: model.DriverHTTP, HTTP: &model.HTTPCall{
			URL: "https://host/${secrets.path}", Headers: map[string]string{"Authorization": "Bearer ${secrets.api}"}, Body: "${secrets.db}",
		}})
	s.Notify = []model.Notify{
		{Kind: model.NotifyWebhook, On: []string{model.EventFailure}, URL: "${secrets.hook}", Secret: "${secrets.sign}"},
		{Kind: model.NotifyExec, On: []string{model.EventFailure}, Command: "/bin/tell", Env: map[string]string{"KEY": "${secrets.pager}", "TEXT": "$${secrets.text} ${run.id}"}},
	}
	return s
}

func TestSecretsOfAJob(t *testing.T) {
	s := secretive()
	if errs := s.Validate(); len(errs) > 0 {
		t.Fatal(errs)
	}
	if diff := cmp.Diff([]string{"api", "db", "hook", "pager", "path", "sign"}, s.Secrets()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if got := s.Format(); got != 3 {
		t.Errorf("format %d: a program of format 2 would take the references for texts", got)
	}
	if got := s.Redacted().Notify[0].Secret; got != "${secrets.sign}" {
		t.Errorf("the reference is shown as %q", got)
	}
	if got := s.Notify[0].To(); got != "${secrets.hook}" {
		t.Errorf("the receiver is shown as %q", got)
	}
	value := func(name string) (string, error) { return "<" + name + ">", nil }
	hook, err := s.Notify[1].ExpandSecrets(value)
	if diff := cmp.Diff(map[string]string{"KEY": "<pager>", "TEXT": "${secrets.text} ${run.id}"}, hook.Env); diff != "" || err != nil {
		t.Errorf("%v (-want +got):\n%s", err, diff)
	}
}

// TestSecretsOnlyWhereNobodyReadsThem: what stands on a command line is in the list of processes.
func TestSecretsOnlyWhereNobodyReadsThem(t *testing.T) {
	for name, spoil := range map[string]func(*model.JobSpec){
		`task "run" command: ${secrets.x}`: func(s *model.JobSpec) { s.Tasks[0].Command = "/bin/${secrets.x}" },
		`task "run" args: ${secrets.x}`:    func(s *model.JobSpec) { s.Tasks[0].Args = []string{"--password=${secrets.x}"} },
		`task "run" dir: ${secrets.x}`:     func(s *model.JobSpec) { s.Tasks[0].Dir = "/${secrets.x}" },
		`notify[1]: "-p=${secrets.x}"`:     func(s *model.JobSpec) { s.Notify[1].Args = []string{"-p=${secrets.x}"} },
		`notify[1]: "${secrets.x": use`:    func(s *model.JobSpec) { s.Notify[1].Env = map[string]string{"A": "${secrets.x"} },
		`notify[1]: name "x/y"`:            func(s *model.JobSpec) { s.Notify[1].Env = map[string]string{"A": "${secrets.x/y}"} },
	} {
		s := secretive()
		spoil(&s)
		if errs := s.Validate(); len(errs) != 1 || !strings.HasPrefix(errs[0].Error(), name) {
			t.Errorf("%s: %v", name, errs)
		}
	}
}

// TestJobsWithSecret: of the secret's own namespace alone, and by the version that holds.
func TestJobsWithSecret(t *testing.T) {
	l := newLab(t)
	for _, name := range []string{"a", "b", "c"} {
		s := secretive()
		s.Name = name
		l.put(s)
	}
	l.put(spec("c", 0))
	other := secretive()
	other.Namespace = "other"
	l.put(other)
	if got := l.view().JobsWithSecret("default", "db"); !slices.Equal(got, []string{"a", "b"}) {
		t.Errorf("%v", got)
	}
	if got := l.view().JobsWithSecret("default", "d"); got != nil {
		t.Errorf("of another secret: %v", got)
	}
}

// TestOldFormatsKnowNoSecrets: a log of theirs does what it did.
func TestOldFormatsKnowNoSecrets(t *testing.T) {
	l := emptyLab(t)
	put := func() error {
		s := spec("a", 0, model.Task{Name: "run", Command: "/bin/true", Env: map[string]string{"DB": "${secrets.db}"}})
		return l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: s}}}).Err
	}
	if err := put(); !errors.Is(err, model.ErrInvalid) {
		t.Errorf("in a log of format 1: %v", err)
	}
	l.must(model.OpRaiseFormat, RaiseFormat{Format: 3})
	if err := put(); err != nil {
		t.Error(err)
	}
}
