package sendtest

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Token is the credential in the URL of a Service, and the routing key of PagerDuty.
const Token = "0f1e2d3c4b5a69788796a5b4c3d2e1f0"

// Options are the settings of a Service. All are optional.
type Options struct {
	// Now is its clock; nil means time.Now.
	Now func() time.Time
	// Secret is what requests to DingTalk, Feishu or a webhook must be signed with.
	Secret string
	// Keyword is what messages to DingTalk or Feishu must contain.
	Keyword string
	// Forbidden is a word for which the service rejects the content of a message, each kind in its own way.
	Forbidden string
}

// Message is what a server has accepted: a message of a chat, a mail, an event, an alert or a ping.
type Message struct {
	At time.Time
	// Text is all that people read of it. Of a webhook and of a ping it is the body.
	Text string
	// Mentions are whom a chat has called on, with "all" for everyone.
	Mentions []string
	// Key is the dedup key of an event, the labels of an alert as "a=1,b=2", or the slug or UUID of a check.
	Key string
	// Action is trigger or resolve for events and alerts; start, success, fail, log or an exit code for pings.
	Action string
	// RunID is the rid of a ping.
	RunID string
	// To are the recipients of a mail that were accepted.
	To     []string
	Header http.Header
	Body   []byte
}

// record is what a server has accepted and refused.
type record struct {
	mu       sync.Mutex
	messages []Message
	refused  []string
}

// Messages returns what was accepted, oldest first.
func (r *record) Messages() []Message {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.messages)
}

// Texts returns the texts of Messages.
func (r *record) Texts() (texts []string) {
	for _, m := range r.Messages() {
		texts = append(texts, m.Text)
	}
	return texts
}

// Refused returns the answers to what was not accepted, also because of a rate limit.
func (r *record) Refused() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.refused)
}

// Service is the http.Handler of one robot, channel, integration or project.
type Service struct {
	record
	opts       Options
	kind, path string
	serve      func(*Service, *request) reply
	// recent are the times of accepted requests, by what they are limited for.
	recent      map[string][]time.Time
	silentUntil time.Time
	// open are incidents and alerts, with the times at which they end by themselves, if any.
	open   map[string]time.Time
	checks map[string]bool
}

type request struct {
	*http.Request
	body []byte
	now  time.Time
}

// reply has no messages if it is a refusal.
type reply struct {
	status     int
	body       string
	retryAfter string
	accepted   []Message
}

func refuse(status int, body string) reply { return reply{status: status, body: body} }

func accept(status int, body string, messages ...Message) reply {
	return reply{status: status, body: body, accepted: messages}
}

// New returns the service of a kind of receiver. It panics for email and command, and for what is no kind.
func New(kind string, opts Options) *Service {
	s := &Service{opts: opts, kind: kind, recent: map[string][]time.Time{}, open: map[string]time.Time{}, checks: map[string]bool{}}
	if opts.Now == nil {
		s.opts.Now = time.Now
	}
	switch kind {
	case model.ReceiverSlack:
		s.path, s.serve = "/services/T0000/B0000/"+Token, (*Service).slack
	case model.ReceiverDingTalk:
		s.path, s.serve = "/robot/send?access_token="+Token, (*Service).dingtalk
	case model.ReceiverFeishu:
		s.path, s.serve = "/open-apis/bot/v2/hook/"+Token, (*Service).feishu
	case model.ReceiverWeCom:
		s.path, s.serve = "/cgi-bin/webhook/send?key="+Token, (*Service).wecom
	case model.ReceiverPagerDuty:
		s.path, s.serve = "/v2/enqueue", (*Service).pagerduty
	case model.ReceiverAlertmanager:
		s.serve = (*Service).alertmanager
	case model.ReceiverHealthchecks:
		s.path, s.serve = "/"+Token, (*Service).healthchecks
	case model.ReceiverWebhook:
		s.path, s.serve = "/hooks/"+Token, (*Service).webhook
	default:
		panic("sendtest: no HTTP service of the kind " + kind)
	}
	return s
}

// Path returns what follows the server's address in the url of a receiver. That of Healthchecks serves as a check's,
// and as a ping key.
func (s *Service) Path() string { return s.path }

// Open returns the keys of the incidents or alerts that are open now, sorted.
func (s *Service) Open() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := s.opts.Now()
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.open)), func(key string) bool {
		return !s.open[key].IsZero() && !s.open[key].After(now)
	})
}

func (s *Service) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(io.LimitReader(r.Body, 32<<20))
	if err != nil {
		return
	}
	answer := s.answer(&request{r, body, s.opts.Now()})
	if answer.retryAfter != "" {
		w.Header().Set("Retry-After", answer.retryAfter)
	}
	w.WriteHeader(answer.status)
	fmt.Fprint(w, answer.body)
}

func (s *Service) answer(r *request) reply {
	s.mu.Lock()
	defer s.mu.Unlock()
	answer := refuse(http.StatusMethodNotAllowed, "want POST")
	if s.opts.Forbidden != "" && strings.Contains(string(r.body), s.opts.Forbidden) {
		answer = s.rejectContent()
	} else if r.Method == http.MethodPost {
		answer = s.serve(s, r)
	}
	if answer.accepted == nil {
		s.refused = append(s.refused, fmt.Sprint(answer.status, " ", answer.body))
	}
	for _, m := range answer.accepted {
		m.At, m.Header, m.Body = r.now, r.Header, r.body
		s.messages = append(s.messages, m)
	}
	return answer
}

func (s *Service) rejectContent() reply {
	switch s.kind {
	case model.ReceiverSlack:
		return refuse(http.StatusBadRequest, "invalid_blocks")
	case model.ReceiverDingTalk:
		return errcode(430102, "含有不合适的文本")
	case model.ReceiverFeishu:
		return refuse(http.StatusOK, `{"code":11246,"data":{},"msg":"invalid card"}`)
	case model.ReceiverWeCom:
		return errcode(40058, "invalid Request Parameter")
	case model.ReceiverPagerDuty:
		return refuse(http.StatusBadRequest, `{"status":"invalid event","message":"Event object is invalid"}`)
	case model.ReceiverHealthchecks:
		return refuse(http.StatusRequestEntityTooLarge, "too large")
	}
	return refuse(http.StatusUnprocessableEntity, "unacceptable content")
}

// admits counts a request, unless there were already so many within the window.
func (s *Service) admits(what string, now time.Time, most int, window time.Duration) bool {
	s.recent[what] = slices.DeleteFunc(s.recent[what], func(at time.Time) bool { return now.Sub(at) >= window })
	if len(s.recent[what]) >= most {
		return false
	}
	s.recent[what] = append(s.recent[what], now)
	return true
}

// decodes reports whether the request is JSON in UTF-8 that fits v.
func (r *request) decodes(v any) bool {
	return strings.HasPrefix(r.Header.Get("Content-Type"), "application/json") && utf8.Valid(r.body) && json.Unmarshal(r.body, v) == nil
}

func mac(key, message string) []byte {
	h := hmac.New(sha256.New, []byte(key))
	fmt.Fprint(h, message)
	return h.Sum(nil)
}

func (s *Service) webhook(r *request) reply {
	signature := "v1=" + hex.EncodeToString(mac(s.opts.Secret, r.Header.Get("Rota-Timestamp")+"."+string(r.body)))
	switch {
	case r.URL.Path != s.path:
		return refuse(http.StatusNotFound, "no hook at "+r.RequestURI)
	case s.opts.Secret != "" && r.Header.Get("Rota-Signature") != signature:
		return refuse(http.StatusUnauthorized, "wrong signature")
	}
	return accept(http.StatusOK, "", Message{Text: string(r.body)})
}
