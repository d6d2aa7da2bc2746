package send

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
)

func TestWebhookBodies(t *testing.T) {
	r := serviceRig(t, "webhook", sendtest.Options{Secret: "s3cret"})
	r.spec.Headers = map[string]string{"X-Team": "data"}
	items := failures(2000)
	m := r.deliver(items[0])[0]
	if want, _ := Encode(&items[0].Event); m.Text != string(want) || m.Header.Get("X-Team") != "data" || m.Header.Get(HeaderEventID) != items[0].ID {
		t.Errorf("%v\n%s", m.Header, m.Text)
	}
	items[1].Repeats = 5
	var group, smaller GroupMessage
	if err := errors.Join(json.Unmarshal(r.deliver(items...)[0].Body, &group), json.Unmarshal(r.deliver(items[:2]...)[0].Body, &smaller)); err != nil {
		t.Fatal(err)
	}
	if group.Job != "job0" || group.Summary != "rota: 2000 jobs failed on n2, first job0" || len(group.Events) != 100 || group.EventCount != 2005 ||
		group.Events[1].Repeats != 5 || group.GroupID == smaller.GroupID {
		t.Errorf("%s, %q, %d of %d events, %s", group.Job, group.Summary, len(group.Events), group.EventCount, group.GroupID)
	}
}

func TestTemplates(t *testing.T) {
	r := serviceRig(t, "webhook", sendtest.Options{Secret: "s3cret"})
	r.spec.Template = `{"t":{{json .Title}},"l":{{json .Link}},"n":{{printf "%2d" .Count}},"j":"{{range .Events}}{{.Job}}={{.ExitCode}} {{end}}"}`
	want := `{"t":"rota: 2 jobs failed on n2, first job0","l":"` + base + `/ui/runs?state=failed","n": 2,"j":"job0=3 job1=3 "}`
	if m := r.deliver(failures(2)...)[0]; m.Text != want || m.Header.Get("Content-Type") != jsonType {
		t.Errorf("%s: %s", m.Header.Get("Content-Type"), m.Text)
	}
	r.spec.Template = `{{.Job}} on {{.Node}}: {{urlquery .Reason}}`
	fails(t, r.send(failure("a")), "{{json .Text}}")
	r.spec.Headers = map[string]string{"content-type": "text/plain"}
	if m := r.deliver(failure("a"))[0]; m.Text != "a on n2: exit+code+3" || m.Header.Get("Content-Type") != "text/plain" {
		t.Errorf("%s: %s", m.Header.Get("Content-Type"), m.Text)
	}
}

func TestTemplatesAreBounded(t *testing.T) {
	doubled := func(f string) string { return `{{$a := "<\"x"}}` + strings.Repeat(`{{$a = `+f+`}}`, 64) }
	for template, want := range map[string]string{
		`{{range 999999999999}}{{end}}`:                                      "only over .Events",
		`{{$n := 999999999999}}{{if 0}}{{else}}{{range $n}}{{end}}{{end}}`:   "only over .Events",
		`{{range .Events | len}}{{end}}`:                                     "only over .Events",
		`{{range .Events}}{{with 1}}{{range $.Events}}{{end}}{{end}}{{end}}`: "not within",
		`{{template "body"}}{{template "body"}}`:                             "cannot have define",
		`{{define "a"}}x{{end}}`:                                             "cannot have define",
		`{{printf "%999999d" 1}}`:                                            "widths up to",
		`{{printf "%*d" 999999 1}}`:                                          "widths up to",
		`{{printf "%[1]s%[1]s" .Text}}`:                                      "widths up to",
		`{{printf "%99v" .}}`:                                                "strings and numbers",
		doubled(`print $a $a`):                                               "simplify",
		doubled(`println $a $a`):                                             "simplify",
		doubled(`printf "%s%s" $a $a`):                                       "simplify",
		doubled(`json $a`):                                                   "simplify",
		doubled(`js $a`):                                                     "simplify",
		doubled(`html $a $a`):                                                "simplify",
		doubled(`urlquery $a $a`):                                            "simplify",
		`{{range .Events}}{{$}}{{end}}`:                                      "produces more than",
		`{{eq ` + strings.Repeat("1 ", 5000) + `}}`:                          "parts",
	} {
		_, err := (&Batch{Receiver: &model.ReceiverSpec{Template: template}, Items: failures(100)}).fromTemplate()
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.80s: %v, want %q", template, err, want)
		}
	}
}

func TestCommand(t *testing.T) {
	r := newRig(t, "command")
	r.spec.Command, r.spec.Args, r.spec.User, r.secrets["key"] = "/bin/page", []string{"-v"}, "ops", "HUSH-1"
	r.spec.Env = map[string]string{"KEY": "${secrets.key}", "OTHER": "HUSH-2", "ROTA_COUNT": "mine"}
	var got model.Program
	r.sender.cfg.Exec = func(_ context.Context, p model.Program) error {
		got = p
		return errors.New("exit code 1: HUSH-1 HUSH-2")
	}
	items := failures(2000)
	for _, n := range items[:200] {
		n.Reason, n.Error, n.Tail = strings.Repeat("\x00", 1024), strings.Repeat("\x01", 1024), make([]byte, model.MaxTail)
	}
	fails(t, r.send(items...), "exit code 1: (redacted) (redacted)")
	contains(t, strings.Join(got.Env, "\n")+"\n", "KEY=HUSH-1\n", "ROTA_RECEIVER=ops\n", "ROTA_COUNT=2000\n", "ROTA_JOB=job0\n",
		"ROTA_TITLE=rota: 2000 jobs failed", "ROTA_TEXT=Time", `"event_count":2000`)
	for _, variable := range got.Env {
		if len(variable) >= 128<<10 || strings.Contains(variable, "\x00") {
			t.Errorf("%.20s has %d bytes", variable, len(variable))
		}
	}
	if strings.Join(got.Argv, " ") != "/bin/page -v" || got.User != "ops" || got.Timeout != 10*time.Second {
		t.Errorf("%v as %s for %s", got.Argv, got.User, got.Timeout)
	}
}
