package sendtest

import (
	"bytes"
	"crypto/tls"
	"fmt"
	"io"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/http"
	"net/mail"
	"strings"
	"time"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"
)

// MailOptions are the settings of a Mail. All are optional.
type MailOptions struct {
	// TLS has the certificate. Without it the server does not offer STARTTLS.
	TLS *tls.Config
	// Implicit: connections begin with TLS.
	Implicit bool
	// Username and Password are required of senders, if set. Mechanism is PLAIN, the default, or LOGIN.
	Username, Password, Mechanism string
	// Refuse has the codes with which it answers to some recipients.
	Refuse map[string]int
	// RefuseContent, if set, is the code with which it responds to the content of every mail.
	RefuseContent int
}

// Mail is a mail server. The Text of its messages is the subject, a line break and the body.
type Mail struct {
	record
	opts     MailOptions
	listener net.Listener
	server   *smtp.Server
	done     chan struct{}
}

// NewMail serves on a listener until Close.
func NewMail(l net.Listener, opts MailOptions) *Mail {
	if opts.Implicit {
		l = tls.NewListener(l, opts.TLS)
	}
	m := &Mail{opts: opts, listener: l, done: make(chan struct{})}
	m.server = smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) { return &mailConn{mail: m}, nil }))
	m.server.Domain, m.server.TLSConfig, m.server.ErrorLog = "mail.example", opts.TLS, noLog{}
	m.server.AllowInsecureAuth, m.server.MaxLineLength = true, 1000
	go func() {
		defer close(m.done)
		_ = m.server.Serve(l) // it ends by Close
	}()
	return m
}

// Addr returns the server of a receiver.
func (m *Mail) Addr() string { return m.listener.Addr().String() }

// Close ends the server and its connections.
func (m *Mail) Close() {
	_ = m.server.Close()
	_ = m.listener.Close() // the server may not have it yet
	<-m.done
}

type noLog struct{}

func (noLog) Printf(string, ...any) {}
func (noLog) Println(...any)        {}

// mailConn is the state of one connection.
type mailConn struct {
	mail     *Mail
	loggedIn bool
	to       []string
}

func (c *mailConn) refuse(code int, text string) error {
	c.mail.mu.Lock()
	defer c.mail.mu.Unlock()
	c.mail.refused = append(c.mail.refused, fmt.Sprint(code, " ", text))
	return &smtp.SMTPError{Code: code, Message: text}
}

func (c *mailConn) Reset()        { c.to = nil }
func (c *mailConn) Logout() error { return nil }

func (c *mailConn) AuthMechanisms() []string {
	if c.mail.opts.Mechanism == "" {
		return []string{sasl.Plain}
	}
	return []string{c.mail.opts.Mechanism}
}

func (c *mailConn) Auth(mechanism string) (sasl.Server, error) {
	check := func(_, username, password string) error {
		if username != c.mail.opts.Username || password != c.mail.opts.Password {
			return c.refuse(535, "no user "+username+" with the password "+password) // as a careless server might
		}
		c.loggedIn = true
		return nil
	}
	switch {
	case mechanism != c.AuthMechanisms()[0]:
		return nil, c.refuse(504, "unknown mechanism")
	case mechanism == sasl.Login:
		return &login{check: check}, nil
	}
	return sasl.NewPlainServer(check), nil
}

// login is the server's side of AUTH LOGIN.
type login struct {
	check    func(identity, username, password string) error
	username []byte
}

func (l *login) Next(response []byte) (challenge []byte, done bool, err error) {
	switch {
	case l.username != nil:
		return nil, true, l.check("", string(l.username), string(response))
	case len(response) == 0:
		return []byte("Username:"), false, nil
	}
	l.username = response
	return []byte("Password:"), false, nil
}

func (c *mailConn) Mail(string, *smtp.MailOptions) error {
	if c.mail.opts.Username != "" && !c.loggedIn {
		return c.refuse(530, "authentication required")
	}
	return nil
}

func (c *mailConn) Rcpt(to string, _ *smtp.RcptOptions) error {
	if code := c.mail.opts.Refuse[to]; code != 0 {
		return c.refuse(code, "no mailbox")
	}
	c.to = append(c.to, to)
	return nil
}

func (c *mailConn) Data(r io.Reader) error {
	raw, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	if code := c.mail.opts.RefuseContent; code != 0 {
		return c.refuse(code, "content rejected")
	}
	m, err := mail.ReadMessage(bytes.NewReader(raw))
	if err != nil {
		return c.refuse(554, err.Error())
	}
	if _, err = m.Header.Date(); err != nil || m.Header.Get("From") == "" || bytes.ContainsFunc(raw, func(r rune) bool { return r > '~' }) {
		return c.refuse(554, "want Date, From, and 7 bits")
	}
	if strings.EqualFold(m.Header.Get("Content-Transfer-Encoding"), "quoted-printable") {
		m.Body = quotedprintable.NewReader(m.Body)
	}
	body, err := io.ReadAll(m.Body)
	subject, wrong := new(mime.WordDecoder).DecodeHeader(m.Header.Get("Subject"))
	if err != nil || wrong != nil {
		return c.refuse(554, "wrongly encoded")
	}
	text := subject + "\n" + strings.ReplaceAll(string(body), "\r\n", "\n")
	c.mail.mu.Lock()
	defer c.mail.mu.Unlock()
	c.mail.messages = append(c.mail.messages, Message{At: time.Now(), Text: text, To: c.to, Header: http.Header(m.Header), Body: raw})
	return nil
}
