package send

import (
	"errors"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/mail"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds that leave room for a message within the smallest limit of a service.
const (
	maxMentions = 20
	maxLink     = 256 // bytes
)

var (
	headerForm       = lazyregexp.New("^[A-Za-z0-9!#$%&'*+.^_`|~-]+$")
	labelForm        = lazyregexp.New(`^[A-Za-z_][A-Za-z0-9_]*$`)
	mentionForm      = lazyregexp.New(`^[\w+$][\w.@+$:=/-]{0,63}$`)
	slackMentionForm = lazyregexp.New(`^(all|here|[UWS][A-Z0-9]+)$`)
)

// Check returns what can be found wrong with a receiver without contacting it, and in which attribute. It leaves out
// what refers to secrets of the cluster. Its error shows no secret.
func Check(r *model.ReceiverSpec) (attribute string, err error) {
	for _, c := range []struct {
		attribute string
		check     func(*model.ReceiverSpec) error
	}{
		{"url", checkURL}, {"link", checkLink}, {"headers", checkHeaders}, {"template", checkTemplate}, {"mention", checkMentions},
		{"labels", checkLabels}, {"server", checkServer}, {"from", checkFrom}, {"to", checkTo}, {"tls", checkTLS},
	} {
		if err := c.check(r); err != nil {
			return c.attribute, err
		}
	}
	return "", nil
}

func checkURL(r *model.ReceiverSpec) error {
	if r.URL == "" || strings.Contains(r.URL.Reveal(), model.SecretOpen) {
		return nil
	}
	_, err := parseURL(r.URL.Reveal())
	return err
}

func checkLink(r *model.ReceiverSpec) error {
	if r.Link == "" {
		return nil
	}
	if _, err := parseURL(r.Link); err != nil || len(r.Link) > maxLink || strings.ContainsAny(r.Link, "?# \t\r\n") {
		return fmt.Errorf("use the address of the web UI, in at most %d bytes, such as https://rota.example.com", maxLink)
	}
	return nil
}

func checkHeaders(r *model.ReceiverSpec) error {
	seen := map[string]bool{}
	for _, name := range slices.Sorted(maps.Keys(r.Headers)) {
		key := http.CanonicalHeaderKey(name)
		switch {
		case !headerForm().MatchString(name):
			return fmt.Errorf("%q is not a valid header name: use letters, digits and '-'", name)
		case strings.HasPrefix(key, "Rota-"), slices.Contains([]string{"Host", "Content-Length", "Transfer-Encoding", "Connection"}, key):
			return fmt.Errorf("rota sets the header %s itself: remove it", name)
		case seen[key]:
			return fmt.Errorf("the header %s is set twice: remove one", key)
		case strings.ContainsFunc(strings.TrimSpace(r.Headers[name]), func(r rune) bool { return r != '\t' && unicode.IsControl(r) }):
			return fmt.Errorf("the value of %s has a line break or a control character: remove it", name)
		}
		seen[key] = true
	}
	return nil
}

// checkTemplate runs it for one event, for a group, and for an event without a job.
func checkTemplate(r *model.ReceiverSpec) error {
	if r.Template == "" {
		return nil
	}
	const at = model.Time(1772330400e9)
	failure := &model.Notification{Event: model.Event{
		ID: "01M1F9Q2W0V3N7Z9YQK5T2C4DB", Name: model.EventFailure, OccurredAt: at, ScheduledAt: at, Namespace: r.Namespace, Job: "nightly",
		RunID: "01M1F9BCG0Z2S1Y5T8R7Q4A9JE", State: "failed", Reason: `could not be started: "extract"`, Tail: []byte("two\n\"lines\"\n"),
		EventAttempt: &model.EventAttempt{Task: "extract", Attempt: 1, Node: "n2", ExitResult: model.ExitResult{ExitCode: 3}},
	}}
	test := &model.Notification{Event: model.Event{ID: failure.ID, Name: model.EventTest, OccurredAt: at, Namespace: r.Namespace, Reason: "A test."}}
	samples := [][]*model.Notification{{failure}, {test}}
	if r.Window() != 0 {
		samples = append(samples, []*model.Notification{failure, test})
	}
	for _, items := range samples {
		if _, err := (&Batch{Receiver: r, Items: items, Base: "https://rota.example.com", Try: 1}).fromTemplate(); err != nil {
			return err
		}
	}
	return nil
}

func checkMentions(r *model.ReceiverSpec) error {
	if len(r.Mention) > maxMentions {
		return fmt.Errorf("there are %d, and the limit is %d", len(r.Mention), maxMentions)
	}
	for _, id := range r.Mention {
		if r.Kind == model.ReceiverSlack && !slackMentionForm().MatchString(id) {
			return fmt.Errorf(`invalid value %q: use "all", "here", or the ID of a member or a user group, such as "U024BE7LH"`, id)
		}
		if !mentionForm().MatchString(id) {
			return fmt.Errorf(`invalid value %q: use "all", or an ID from the service, without a leading "@"`, id)
		}
	}
	return nil
}

func checkLabels(r *model.ReceiverSpec) error {
	for _, name := range slices.Sorted(maps.Keys(r.Labels)) {
		switch {
		case !labelForm().MatchString(name), strings.HasPrefix(name, "__"):
			return fmt.Errorf("%q is not a valid label name: use letters, digits and '_', and do not begin with a digit or '__'", name)
		case slices.Contains(identityLabels, name):
			return fmt.Errorf("rota sets the label %s itself: choose another name", name)
		case !utf8.ValidString(r.Labels[name]):
			return fmt.Errorf("the value of %s is not UTF-8", name)
		}
	}
	return nil
}

func checkServer(r *model.ReceiverSpec) error {
	if r.Server == "" {
		return nil
	}
	host, port, err := net.SplitHostPort(r.Server)
	if number, wrong := strconv.ParseUint(port, 10, 16); err != nil || wrong != nil || number == 0 || host == "" || strings.ContainsAny(host, "/@ \t\r\n") {
		return errors.New("use a host and a port, such as smtp.example.com:587")
	}
	return nil
}

func checkFrom(r *model.ReceiverSpec) error {
	if r.From == "" {
		return nil
	}
	return checkAddress(r.From)
}

func checkTo(r *model.ReceiverSpec) error {
	for _, to := range r.To {
		if err := checkAddress(to); err != nil {
			return err
		}
	}
	return nil
}

func checkAddress(text string) error {
	if _, err := mail.ParseAddress(text); err != nil || strings.ContainsFunc(text, unicode.IsControl) {
		return fmt.Errorf(`invalid value %q: use one address, such as "ops@example.com" or "Ops <ops@example.com>"`, text)
	}
	return nil
}

func checkTLS(r *model.ReceiverSpec) error {
	if exposesPassword(r) {
		return errPasswordInClear
	}
	return nil
}
