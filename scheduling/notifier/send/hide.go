package send

import (
	"cmp"
	"errors"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
)

// open expands the secrets of the receiver, and collects all that no error may show.
func (t *try) open() error {
	spec, err := t.Receiver.ExpandSecrets(func(name string) (string, error) {
		value, err := t.sender.cfg.Secret(t.Receiver.Namespace, name)
		value = input.Decode(value) // The API stores a secret as it was sent.
		t.conceal(value)
		return value, err
	})
	if err != nil {
		return err
	}
	t.spec = spec
	t.conceal(spec.Secret.Reveal(), spec.RoutingKey.Reveal(), spec.Password.Reveal())
	t.conceal(slices.Collect(maps.Values(spec.Env))...)
	for _, value := range spec.Headers {
		_, credential, _ := strings.Cut(strings.TrimSpace(value), " ") // after a scheme such as Bearer
		t.conceal(value, credential)
	}
	if spec.Password != "" {
		t.conceal("\x00" + spec.Username + "\x00" + spec.Password.Reveal()) // as AUTH PLAIN has it
	}
	if spec.Kind == model.ReceiverEmail || spec.Kind == model.ReceiverCommand {
		return nil
	}
	address := spec.URL.Reveal()
	if spec.Kind == model.ReceiverPagerDuty && t.Receiver.URL == "" {
		address = model.PagerDutyURL
	}
	if t.url, err = parseURL(address); err != nil {
		return errors.New("url, with its secrets in place: " + err.Error())
	}
	t.conceal(mask.New(t.values).URLParts(strings.TrimSpace(address))...)
	t.concealURL()
	return nil
}

// parseURL's error does not repeat the address.
func parseURL(address string) (*url.URL, error) {
	u, err := url.Parse(strings.TrimSpace(address))
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
		return nil, errors.New("use a form such as https://host/path")
	}
	return u, nil
}

func (t *try) concealURL() {
	u := t.url
	t.conceal(u.RequestURI(), u.Path, u.EscapedPath(), u.RawQuery)
	for part := range strings.SplitSeq(u.Path, "/") {
		if len(part) >= 8 || strings.ContainsAny(part, "0123456789") { // others are words such as send
			t.conceal(part)
		}
	}
	for name, values := range u.Query() {
		t.conceal(cmp.Or(values[0], name))
		t.conceal(values[1:]...)
	}
	if u.User != nil {
		password, _ := u.User.Password()
		t.conceal(u.User.Username(), password, u.User.Username()+":"+password)
	}
	if t.spec.Destination() != t.Receiver.Destination() { // the host is a part of a secret
		t.conceal(u.Hostname())
	}
}

// conceal adds values to those that no error may show.
func (t *try) conceal(values ...string) {
	t.values = append(t.values, values...)
	t.masks, t.forms = nil, nil
}

// hide returns a text without the secrets, and without longer parts of them: it may have been cut within one.
func (t *try) hide(text string) string {
	const part = 12
	if t.masks == nil {
		t.masks = mask.New(t.values)
	}
	text = t.masks.Text(text)
	places := map[string][]int{}
	for i := 0; i+part <= len(text); i++ {
		places[text[i:i+part]] = append(places[text[i:i+part]], i)
	}
	secret := make([]bool, len(text))
	if t.forms == nil && len(places) > 0 {
		for _, value := range t.values {
			t.forms = append(t.forms, mask.Forms(value)...)
		}
	}
	for _, value := range t.forms {
		for i := 0; i+part <= len(value); i++ {
			for _, at := range places[value[i:i+part]] {
				copy(secret[at:], slices.Repeat([]bool{true}, part))
			}
			delete(places, value[i:i+part])
		}
	}
	var out strings.Builder
	for i := range len(text) {
		if !secret[i] {
			out.WriteByte(text[i])
		} else if i == 0 || !secret[i-1] {
			out.WriteString(model.RedactedSecret)
		}
	}
	return strings.ToValidUTF8(out.String(), "?")
}

// withoutSecrets hides them in the text of an error.
func (t *try) withoutSecrets(err error) error {
	if err == nil {
		return nil
	}
	text := model.Abridged(t.hide(err.Error()), model.MaxErrorText)
	if busy, ok := errors.AsType[*BusyError](err); ok {
		return &BusyError{errors.New(text), busy.After}
	}
	return &hidden{err, text}
}

// hidden is an error with another text.
type hidden struct {
	cause error
	text  string
}

func (e *hidden) Error() string { return e.text }
func (e *hidden) Unwrap() error { return e.cause }
