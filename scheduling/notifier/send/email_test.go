package send

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http/httptest"
	"net/textproto"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
)

func listen(t *testing.T) net.Listener {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	return l
}

// mailRig has a receiver that is set up rightly for a server; mode is its tls.
func mailRig(t *testing.T, mode string, opts sendtest.MailOptions) (*rig, *sendtest.Mail) {
	r := newRig(t, "email")
	if mode != "none" {
		lender := httptest.NewTLSServer(nil) // of a certificate
		lender.Close()
		opts.TLS, opts.Implicit = &tls.Config{Certificates: lender.TLS.Certificates}, mode == "implicit"
		r.sender.cfg.RootCAs = x509.NewCertPool()
		r.sender.cfg.RootCAs.AddCert(lender.Certificate())
	}
	server := sendtest.NewMail(listen(t), opts)
	t.Cleanup(server.Close)
	r.spec.Server, r.spec.TLS, r.spec.From, r.spec.To = server.Addr(), mode, "调度 <rota@example.com>", []string{"a@example.com", "B <b@example.com>"}
	r.spec.Username, r.spec.Password = opts.Username, model.Secret(opts.Password)
	return r, server
}

func TestMail(t *testing.T) {
	for _, c := range [][2]string{{"", "PLAIN"}, {"starttls", "LOGIN"}, {"implicit", "PLAIN"}, {"none", "LOGIN"}} {
		r, server := mailRig(t, c[0], sendtest.MailOptions{Username: "rota", Password: "s3cret", Mechanism: c[1]})
		n := failure(strings.Repeat("报表", 20))
		n.Node, n.Tail = "n2\r\nBcc: x@example.com", []byte(".\r\nQUIT\r\n"+strings.Repeat("长", 1000))
		again := r.batch(n)
		again.Try = 2
		for _, b := range []*Batch{r.batch(n), again, r.batch(n, failure("b"))} {
			if err := r.sender.Send(t.Context(), b); err != nil {
				t.Fatalf("%v: %v", c, err)
			}
			r.pass(time.Minute)
		}
		got := server.Messages()
		id := func(i int) string { return got[i].Header.Get("Message-Id") }
		contains(t, got[0].Text, "rota: "+n.Job+" failed on n2 Bcc: x@example.com\nrota: ", "exit code 3", "  QUIT\n", base+"/ui/runs/R1")
		if !slices.Equal(got[0].To, []string{"a@example.com", "b@example.com"}) || got[0].Header.Get("Bcc") != "" || id(0) != id(1) || id(0) == id(2) {
			t.Errorf("%v: to %v, IDs %s %s %s:\n%s", c, got[0].To, id(0), id(1), id(2), got[0].Body)
		}
	}
}

func TestMailThatIsNotSent(t *testing.T) {
	for _, c := range []struct {
		mode, mechanism string
		spoil           func(*rig)
		want            string
	}{
		{"none", "", func(r *rig) { r.spec.TLS = "" }, "does not offer STARTTLS"},
		{"starttls", "", func(r *rig) { r.sender.cfg.RootCAs = x509.NewCertPool() }, "certificate signed by unknown"},
		{"implicit", "", func(r *rig) { r.sender.cfg.RootCAs = x509.NewCertPool() }, "certificate signed by unknown"},
		{"starttls", "", func(r *rig) { r.spec.Password = "HUSH" }, `password (redacted)"; check username and password`},
		{"starttls", "", func(r *rig) { r.spec.Username = "" }, "wants username and password"},
		{"starttls", "GSSAPI", func(*rig) {}, "neither AUTH PLAIN"},
		{"none", "", func(r *rig) {
			server := r.spec.Server
			r.spec.Server = "mail.example:25"
			r.sender.cfg.Dial = func(ctx context.Context, network, _ string) (net.Conn, error) {
				return dialLoopback(ctx, network, server)
			}
		}, "only to this machine"},
	} {
		r, server := mailRig(t, c.mode, sendtest.MailOptions{Username: "rota", Password: "s3cret", Mechanism: c.mechanism})
		c.spoil(r)
		if fails(t, r.send(failure("a")), c.want); len(server.Messages()) != 0 {
			t.Errorf("%s: it was sent", c.want)
		}
	}
}

func TestARefusedRecipient(t *testing.T) {
	for _, c := range []struct {
		a, b, try int
		event     string
		sent      bool
	}{
		{550, 0, 1, "failure", true}, {550, 550, 9, "failure", false}, {550, 0, 1, "test", false},
		{0, 451, 2, "failure", false}, {0, 451, 3, "failure", true},
	} {
		r, server := mailRig(t, "none", sendtest.MailOptions{Refuse: map[string]int{"a@example.com": c.a, "b@example.com": c.b}})
		b := r.batch(event(c.event, "j"))
		b.Try = c.try
		if err := r.sender.Send(t.Context(), b); (err == nil) != c.sent || (len(server.Messages()) == 1) != c.sent {
			t.Errorf("%+v: %v, %d mails", c, err, len(server.Messages()))
		}
	}
}

// TestAMailServerThatStalls: it gives so many answers, and then none.
func TestAMailServerThatStalls(t *testing.T) {
	answers := []string{"220 hello", "250-hello\r\n250 AUTH PLAIN", "235 in", "250 from", "250 to", "354 go on", "250 taken"}
	for count := range len(answers) + 1 {
		r, l := newRig(t, "email"), listen(t)
		r.spec.Server, r.spec.TLS, r.spec.Username, r.spec.From, r.spec.To = l.Addr().String(), "none", "u", "a@example.com", []string{"b@example.com"}
		ctx, cancel := context.WithCancel(t.Context())
		go func() {
			defer cancel()
			conn, err := l.Accept()
			if err != nil {
				return
			}
			defer conn.Close()
			lines := bufio.NewScanner(conn)
			for _, answer := range answers[:count] {
				fmt.Fprint(conn, answer+"\r\n")
				for lines.Scan() && answer == "354 go on" && lines.Text() != "." {
					continue
				}
			}
			if count > 0 {
				cancel()
			}
			io.Copy(io.Discard, conn)
		}()
		if count == 0 {
			r.spec.Timeout = model.Duration(50 * time.Millisecond)
		}
		switch err := r.sender.Send(ctx, r.batch(failure("a"))); {
		case count == 0:
			fails(t, err, "no response within 50ms")
		case count < len(answers):
			fails(t, err, "canceled")
		case err != nil:
			t.Errorf("the mail was taken: %v", err)
		}
	}
}

func TestDisabledPasswordsAreNotBlamedOnThePassword(t *testing.T) {
	attempt := &try{spec: &model.ReceiverSpec{}}
	for reply, disabled := range map[string]bool{
		"5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled for the Tenant.": true,
		"5.7.30 Basic authentication is not supported for Client Submission.":                       true,
		"5.7.139 Authentication unsuccessful, the user credentials were incorrect.":                 false,
		"5.7.8 Error: authentication failed":                                                        false,
	} {
		got := attempt.mailError("the login was refused", &textproto.Error{Code: 535, Msg: reply}, "check the password").Error()
		if strings.Contains(got, "through a relay") != disabled || strings.Contains(got, "check the password") == disabled {
			t.Errorf("%s: %s", reply, got)
		}
	}
}
