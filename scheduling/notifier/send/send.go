package send

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
)

// execMargin is how long the end of a command is waited for after its timeout.
const execMargin = 10 * time.Second

// Config is what a Sender needs. Wall, Exec and Secret are required.
type Config struct {
	// Wall is the machine's clock.
	Wall func() time.Time
	// Exec runs a command on this node and waits for its end. It returns an error unless it has exited with 0.
	// The error of a command that exited with another code wraps a *model.ExitError.
	Exec func(context.Context, model.Program) error
	// Secret opens a secret that the cluster keeps. Its error says what to do.
	Secret func(namespace, name string) (string, error)
	Dial   DialFunc
	// Proxy applies to HTTP requests. Mail is always sent directly.
	Proxy ProxyFunc
	// RootCAs verify servers; nil means the trust store of the machine.
	RootCAs *x509.CertPool
}

// Sender makes tries. It is safe for concurrent use.
type Sender struct {
	cfg      Config
	client   *http.Client
	secrets  *secrets
	progress progress
}

// New returns a Sender. It contacts nothing.
func New(cfg Config) *Sender {
	if cfg.Dial == nil {
		cfg.Dial = (&net.Dialer{}).DialContext
	}
	return &Sender{cfg: cfg, client: newClient(cfg.Dial, cfg.Proxy, cfg.RootCAs), secrets: newSecrets()}
}

// Close closes the connections that are idle. The Sender can still be used.
func (s *Sender) Close() { s.client.CloseIdleConnections() }

// Notify makes one try for a notify block, within the block's timeout.
func (s *Sender) Notify(ctx context.Context, n *model.Notification) error {
	limit := time.Duration(n.Target.Limit())
	if n.Kind == model.NotifyExec {
		limit += execMargin
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	n, values, err := s.open(n)
	if err != nil {
		return err
	}
	if n.Kind != model.NotifyExec {
		secrets := mask.New(values)
		return secrets.Error(s.post(ctx, n, secrets))
	}
	command, err := commandOf(n)
	if err != nil {
		return err
	}
	command.Secrets = values
	return mask.New(values).Error(s.cfg.Exec(ctx, command))
}

// try is one try at a receiver.
type try struct {
	*Batch
	sender *Sender
	// spec is the receiver with its secrets expanded. url is nil for a kind that has none.
	spec *model.ReceiverSpec
	url  *url.URL
	// values are what no error may show.
	values []string
	// masks and forms are derived from values when hide first needs them. They cost more than the rest of a try.
	masks *mask.Set
	forms []string
	// now is the wall clock at its start.
	now time.Time
}

// Send makes one try for a receiver, within the receiver's timeout. Its error shows no secret. It is a
// *BusyError if the service asks for a pause, and wraps a *RefusedError if the service rejects the content.
func (s *Sender) Send(ctx context.Context, b *Batch) (err error) {
	if b == nil || b.Receiver == nil || len(b.Items) == 0 || slices.Contains(b.Items, nil) {
		return errors.New("a batch needs a receiver and notifications")
	}
	t := &try{Batch: b.shortened(), sender: s, now: s.cfg.Wall()}
	defer func() {
		if p := recover(); p != nil { // the next leader would make the same try, and end too
			err = fmt.Errorf("internal error in rota, please report it: %v", p)
		}
		err = t.withoutSecrets(err)
	}()
	limit := time.Duration(b.Receiver.Limit())
	if b.Receiver.Kind == model.ReceiverCommand {
		limit += execMargin
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	if err := t.open(); err != nil {
		return err
	}
	return t.deliver(ctx)
}

func (t *try) deliver(ctx context.Context) error {
	switch t.spec.Kind {
	case model.ReceiverSlack:
		return t.slack(ctx)
	case model.ReceiverDingTalk:
		return t.dingtalk(ctx)
	case model.ReceiverFeishu:
		return t.feishu(ctx)
	case model.ReceiverWeCom:
		return t.wecom(ctx)
	case model.ReceiverEmail:
		return t.email(ctx)
	case model.ReceiverPagerDuty:
		return t.pagerduty(ctx)
	case model.ReceiverAlertmanager:
		return t.alertmanager(ctx)
	case model.ReceiverHealthchecks:
		return t.healthchecks(ctx)
	case model.ReceiverWebhook:
		return t.webhook(ctx)
	case model.ReceiverCommand:
		return t.command(ctx)
	}
	return fmt.Errorf("this node does not know receivers of the kind %q: upgrade it", t.spec.Kind)
}
