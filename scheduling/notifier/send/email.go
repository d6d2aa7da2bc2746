package send

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/mail"
	"net/textproto"
	"os"
	"slices"
	"strings"

	gomail "github.com/wneessen/go-mail"
	"github.com/wneessen/go-mail/smtp"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	mailBytes = 32 << 10
	// maxMailAnswers bounds all that is read from a mail server in one try, in bytes.
	maxMailAnswers = 1 << 20
	// deferredTries is how many tries a recipient that is refused for the time being holds the mail up for all.
	deferredTries = 2
)

// email hands one mail to the server.
func (t *try) email(ctx context.Context) error {
	message, err := t.compose()
	if err != nil {
		return err
	}
	conn, err := t.sender.cfg.Dial(ctx, "tcp", t.spec.Server)
	if err == nil {
		defer conn.Close()
		defer context.AfterFunc(ctx, func() { _ = conn.Close() })() // it ends a read or a write at any stage
		err = t.submit(&limitedConn{conn, io.LimitReader(conn, maxMailAnswers)}, message)
	}
	switch {
	case err == nil:
		return nil
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return fmt.Errorf("no response within %s: check server, and that tls matches its port", t.spec.Limit())
	}
	return cmp.Or(ctx.Err(), err)
}

type limitedConn struct {
	net.Conn
	limited io.Reader
}

func (c *limitedConn) Read(p []byte) (int, error) { return c.limited.Read(p) }

func (t *try) compose() ([]byte, error) {
	n := t.note()
	m := gomail.NewMsg()
	if err := errors.Join(m.From(t.spec.From), m.To(t.spec.To...)); err != nil {
		return nil, fmt.Errorf("from and to must be addresses such as ops@example.com: %w", err)
	}
	from := bareAddress(t.spec.From)
	m.Subject(n.title)
	m.SetDateWithValue(t.now)
	m.SetMessageIDWithValue(t.id() + ".rota@" + from[strings.LastIndexByte(from, '@')+1:])
	m.SetUserAgent("rota")
	m.SetGenHeader("Auto-Submitted", "auto-generated") // no one is to answer that they are on holiday
	m.SetBodyString(gomail.TypeTextPlain, n.within(mailBytes, func(n *note) string { return n.title + "\n\n" + n.text() + "\n" }))
	var out bytes.Buffer
	if _, err := m.WriteTo(&out); err != nil {
		return nil, fmt.Errorf("writing the mail: %w", err)
	}
	return out.Bytes(), nil
}

// bareAddress returns an address without its name and brackets.
func bareAddress(text string) string {
	a, err := mail.ParseAddress(text)
	if err != nil {
		return text
	}
	return strings.Trim((&mail.Address{Address: a.Address}).String(), "<>")
}

// tlsOf returns how a connection to the receiver's server is encrypted.
func tlsOf(r *model.ReceiverSpec) string {
	if strings.HasSuffix(r.Server, ":465") {
		return cmp.Or(r.TLS, model.MailImplicit)
	}
	return cmp.Or(r.TLS, model.MailStartTLS)
}

var errPasswordInClear = errors.New(`a password is sent unencrypted only to this machine: remove tls = "none", or username and password`)

// exposesPassword reports whether a password would cross a network in clear.
func exposesPassword(r *model.ReceiverSpec) bool {
	host, _, _ := net.SplitHostPort(r.Server)
	return r.Username != "" && tlsOf(r) == model.MailNoTLS && host != "localhost" && !net.ParseIP(host).IsLoopback()
}

func (t *try) submit(conn net.Conn, message []byte) error {
	c, err := t.greet(conn)
	if err != nil {
		return err
	}
	if err := t.logIn(c); err != nil {
		return err
	}
	if err := c.Mail("<" + bareAddress(t.spec.From) + ">"); err != nil {
		return t.mailError("the sender was refused", err, "check from, and whether the server wants username and password")
	}
	if err := t.addRecipients(c); err != nil {
		return err
	}
	w, err := c.Data()
	if err != nil {
		return t.mailError("the mail was refused", err, "see the log of the mail server")
	}
	if _, err = w.Write(message); err == nil {
		err = w.Close()
	}
	if err != nil {
		failure := t.mailError("the mail was refused", err, "see the log of the mail server")
		switch reply, ok := errors.AsType[*textproto.Error](err); {
		case ok && mailBlamesContent(reply):
			return &RefusedError{failure}
		case ok:
			return suspectError{failure}
		}
		return failure
	}
	_ = c.Quit() // the server has taken the mail
	return nil
}

var (
	// enhancedStatus matches the status code of RFC 3463 at the start of a reply.
	enhancedStatus = lazyregexp.New(`^[245]\.\d{1,3}\.\d{1,3}\b`)
	contentWording = lazyregexp.New(`(?i)spam|content|virus|malware|phish`)
)

// mailBlamesContent reports whether the reply to the body of a mail rejects that body. Servers also report exhausted
// quotas and missing permissions at this stage, and those affect every mail.
func mailBlamesContent(reply *textproto.Error) bool {
	status := enhancedStatus().FindString(reply.Msg)
	switch {
	case reply.Code < 500, status == "5.2.2": // 5.2.2 is a full mailbox, which some servers report with 552
		return false
	case reply.Code == 552, status == "5.3.4", strings.HasPrefix(status, "5.6."):
		return true
	}
	return strings.HasPrefix(status, "5.7.") && contentWording().MatchString(reply.Msg)
}

func (t *try) greet(conn net.Conn) (*smtp.Client, error) {
	host, _, _ := net.SplitHostPort(t.spec.Server)
	config, mode := &tls.Config{ServerName: host, RootCAs: t.sender.cfg.RootCAs}, tlsOf(t.spec)
	if mode == model.MailImplicit {
		conn = tls.Client(conn, config)
	}
	c, err := smtp.NewClient(conn, host)
	if err == nil {
		err = c.Hello(helloName())
	}
	if err != nil {
		return nil, t.mailError("no greeting", err, "check server, its certificate, and that tls suits its port")
	}
	if mode == model.MailImplicit || mode == model.MailNoTLS {
		return c, nil
	}
	if offered, _ := c.Extension("STARTTLS"); !offered {
		return nil, errors.New(`the server does not offer STARTTLS: use a port that does, or set tls = "none"`)
	}
	if err := c.StartTLS(config); err != nil {
		return nil, t.mailError("STARTTLS failed", err, "the certificate must be for the host in server, and trusted by this machine")
	}
	return c, nil
}

var hostForm = lazyregexp.New(`^[A-Za-z0-9][A-Za-z0-9.-]*$`)

// helloName is the name of this machine. Some relays refuse localhost.
func helloName() string {
	if name, err := os.Hostname(); err == nil && hostForm().MatchString(name) {
		return name
	}
	return "localhost"
}

func (t *try) logIn(c *smtp.Client) error {
	if t.spec.Username == "" {
		return nil
	}
	if exposesPassword(t.spec) {
		return errPasswordInClear
	}
	host, _, _ := net.SplitHostPort(t.spec.Server)
	_, offered := c.Extension("AUTH")
	var auth smtp.Auth
	switch mechanisms := strings.Fields(strings.ToUpper(offered)); {
	case slices.Contains(mechanisms, "PLAIN"):
		auth = smtp.PlainAuth("", t.spec.Username, t.spec.Password.Reveal(), host, true)
	case slices.Contains(mechanisms, "LOGIN"):
		auth = smtp.LoginAuth(t.spec.Username, t.spec.Password.Reveal(), host, true)
	default:
		return errors.New("the server offers neither AUTH PLAIN nor AUTH LOGIN: use its submission port, or remove username and password")
	}
	if err := c.Auth(auth); err != nil {
		return t.mailError("the login was refused", err, "check username and password")
	}
	return nil
}

// addRecipients returns nil if the mail is to go to those that were accepted. It fails only before anyone has the
// mail, so that no retry sends it twice. A test fails for any refusal, so that it is noticed.
func (t *try) addRecipients(c *smtp.Client) error {
	var refusal error
	accepted := 0
	for _, to := range t.spec.To {
		err := c.Rcpt("<" + bareAddress(to) + ">")
		if err == nil {
			accepted++
			continue
		}
		refusal = t.mailError("the recipient "+bareAddress(to)+" was refused", err, "check to")
		reply, ok := errors.AsType[*textproto.Error](err)
		if !ok || reply.Code/100 == 4 && t.Try <= deferredTries || t.Items[0].Name == model.EventTest {
			return refusal
		}
	}
	if accepted == 0 {
		return refusal
	}
	return nil
}

// passwordsDisabled matches the replies with which Microsoft 365 refuses even a correct password.
var passwordsDisabled = lazyregexp.New(`(?i)^5\.7\.(139|30)\b.*(SmtpClientAuthentication|basic authentication|security defaults|did not meet the criteria)`)

func (t *try) mailError(what string, err error, advice string) error {
	text := err.Error()
	if reply, ok := errors.AsType[*textproto.Error](err); ok {
		text = fmt.Sprintf("%d %s", reply.Code, reply.Msg)
		if passwordsDisabled().MatchString(reply.Msg) {
			advice = "Microsoft 365 does not accept passwords for SMTP by default: send through a relay or a connector, without username and password"
		}
	}
	return fmt.Errorf("%s: %s; %s", what, shown([]byte(t.hide(model.Clip(text, maxAnswer)))), advice)
}
