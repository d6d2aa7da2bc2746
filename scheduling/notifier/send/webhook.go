package send

import (
	"bytes"
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Headers of a request.
const (
	HeaderEventID   = "Rota-Event-Id"
	HeaderEvent     = "Rota-Event"
	HeaderAttempt   = "Rota-Delivery-Attempt"
	HeaderTimestamp = "Rota-Timestamp"
	HeaderSignature = "Rota-Signature"
)

// post makes one try. The error holds neither the URL, which may be a secret, nor
// the secret, nor any of the secrets, also where the answer repeats them.
func (s *Sender) post(ctx context.Context, n *model.Notification, secrets *mask.Set) error {
	body, err := Encode(&n.Event)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, n.Target.URL, bytes.NewReader(body))
	if err != nil {
		return input.WithoutURL(err)
	}
	secret, err := s.secrets.of(ctx, n.Target)
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", jsonType)
	sign(req, &n.Event, n.Tries+1, body, secret, s.cfg.Wall())
	a, err := s.exchange(req, n.Target.Limit(), secrets.Text)
	if err != nil {
		return err
	}
	return webhookError(req.URL, a)
}

// webhook makes a try for a receiver of that kind.
func (t *try) webhook(ctx context.Context) error {
	encode := t.message
	if t.spec.Template != "" {
		encode = t.fromTemplate
	}
	body, err := encode()
	if err != nil {
		return &RefusedError{err} // the template worked when it was applied, so this content is the cause
	}
	req, err := t.request(ctx, t.url, jsonType, body)
	if err != nil {
		return err
	}
	sign(req, &t.Items[0].Event, t.Try, body, t.spec.Secret.Reveal(), t.now)
	a, err := t.sender.exchange(req, t.spec.Limit(), t.hide)
	if err != nil {
		return err
	}
	return classifyWebhook(req.URL, a)
}

// classifyWebhook is webhookError for a receiver. It also recognizes refused content, and the rate limits of chat robots.
func classifyWebhook(to *url.URL, a *answer) error {
	err := webhookError(to, a)
	if err == nil {
		return nil
	}
	if code := robotError(to.Hostname(), a.body); code != 0 {
		known := cmp.Or(dingtalkRobot.lookUp(code, a), wecomRobot.lookUp(code, a), feishuRobot.lookUp(code, a), &robotCode{})
		switch {
		case known.content && !a.isOverloaded():
			return &RefusedError{err}
		case known.pause > 0:
			return &BusyError{err, known.pause}
		case known.code == 0 && a.status == http.StatusOK:
			return suspectError{err}
		}
		return err
	}
	if blamesContent(a.status) {
		return a.refusedContent("")
	}
	return err
}

// webhookError returns nil if an answer is a success.
func webhookError(to *url.URL, a *answer) error {
	if a.status/100 != 2 {
		return a.refusal("", 0)
	}
	if code := robotError(to.Hostname(), a.body); code != 0 {
		return fmt.Errorf("responded %d with the error code %d: %s", a.status, code, a.shown)
	}
	return nil
}

// larkHosts are the domains of Feishu and Lark.
var larkHosts = []string{"feishu.cn", "larksuite.com"}

// robotError returns the error code in the answer of a chat robot, which comes with the
// status 200; it is 0 for a success. DingTalk and WeCom say errcode and errmsg, also
// through a proxy, whose host tells nothing. Feishu and Lark say code, which other servers
// use in their own ways.
func robotError(host string, answer []byte) int64 {
	var said map[string]json.RawMessage
	if json.Unmarshal(answer, &said) != nil {
		return 0
	}
	code := numberOf(said["errcode"])
	if said["errmsg"] == nil || code/100 == 2 { // a success of HTTP, and an error of no robot
		code = 0
	}
	host = strings.ToLower(strings.TrimSuffix(host, "."))
	for _, domain := range larkHosts {
		if host == domain || strings.HasSuffix(host, "."+domain) {
			code = cmp.Or(code, numberOf(said["code"]))
		}
	}
	return code
}

// numberOf reads a whole number, in quotes or not; 0 if it is none.
func numberOf(value json.RawMessage) int64 {
	n, err := strconv.ParseInt(strings.Trim(string(value), `"`), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// sign sets the headers of a request; now is the wall clock, which the receiver
// compares with its own. None is called Idempotency-Key: net/http would send the request
// again by itself when a reused connection breaks.
func sign(req *http.Request, e *model.Event, try int, body []byte, secret string, now time.Time) {
	timestamp := strconv.FormatInt(now.Unix(), 10)
	req.Header.Set(HeaderEventID, e.ID)
	req.Header.Set(HeaderEvent, e.Name)
	req.Header.Set(HeaderAttempt, strconv.Itoa(try))
	req.Header.Set(HeaderTimestamp, timestamp)
	if secret != "" {
		req.Header.Set(HeaderSignature, Sign(secret, timestamp, body))
	}
}

// Sign returns the value of the signature header: HMAC-SHA256 of the timestamp, a
// dot and the body. The timestamp keeps an old request from being replayed.
func Sign(secret, timestamp string, body []byte) string {
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(timestamp))
	mac.Write([]byte("."))
	mac.Write(body)
	return "v1=" + hex.EncodeToString(mac.Sum(nil))
}
