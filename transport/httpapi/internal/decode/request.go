package decode

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// EveryNamespace as ?namespace= lists all of them.
const EveryNamespace = "*"

// MaxWait bounds ?wait=. A longer wait is cut to it.
const (
	// MaxWait is the longest time that a request may block.
	MaxWait     = 10 * time.Minute
	defaultWait = 30 * time.Second
)

// NamespaceOf returns ?namespace=, "default" if there is none.
func NamespaceOf(q url.Values) (string, error) {
	ns := q.Get("namespace")
	if ns == "" {
		return model.DefaultNamespace, nil
	}
	if err := model.CheckName(ns); err != nil {
		return "", model.Reason("invalid_namespace").Wrap(respond.BadRequest("namespace: %s", err))
	}
	return ns, nil
}

// NamespaceFilter is NamespaceOf for listings; "*" means all.
func NamespaceFilter(q url.Values) (string, error) {
	if q.Get("namespace") == EveryNamespace {
		return EveryNamespace, nil
	}
	return NamespaceOf(q)
}

// ClusterSelectorOf is SelectorOf for routes about the whole cluster: without a namespace or a job they are
// about all namespaces.
func ClusterSelectorOf(q url.Values) (model.Selector, error) {
	s, err := SelectorOf(q)
	if q.Get("namespace") == "" && s.Name == "" {
		s.Namespace = ""
	}
	return s, err
}

// JobKeyOf names the job of a path.
func JobKeyOf(r *http.Request) (model.JobKey, error) {
	ns, err := NamespaceOf(r.URL.Query())
	return model.JobKey{Namespace: ns, Name: r.PathValue("name")}, err
}

// WithKey passes the result of [JobKeyOf] to a handler, or refuses the request.
func WithKey(h func(http.ResponseWriter, *http.Request, model.JobKey) error) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		key, err := JobKeyOf(r)
		if err != nil {
			return err
		}
		return h(w, r, key)
	}
}

// FlagOf reads a parameter that is true when it stands there alone.
func FlagOf(q url.Values, name string) (bool, error) {
	if !q.Has(name) || q.Get(name) == "false" {
		return false, nil
	}
	if v := q.Get(name); v != "" && v != "true" {
		return false, respond.BadRequest("%s=%s: use true or false", name, v)
	}
	return true, nil
}

// NumberOf reads a parameter that is a number from 0 to limit.
func NumberOf(q url.Values, name string, fallback, limit int64) (int64, error) {
	v := q.Get(name)
	if v == "" {
		return fallback, nil
	}
	n, err := strconv.ParseInt(v, 10, 64)
	if err != nil || n < 0 || n > limit {
		return 0, respond.BadRequest("%s=%s: use a number from 0 to %d", name, v, limit)
	}
	return n, nil
}

// WaitOf reads ?wait=.
func WaitOf(q url.Values) (time.Duration, error) {
	v := q.Get("wait")
	if v == "" {
		return defaultWait, nil
	}
	d, err := input.Duration(v)
	if err != nil {
		return 0, respond.BadRequest("wait: %s", err)
	}
	if d < 0 {
		return 0, respond.BadRequest("wait=%s: use a duration of 0 or more", v)
	}
	return min(d, MaxWait), nil
}

// Body reads a JSON body into v and refuses what v has no place for. An
// empty body leaves v as it is.
func Body(r *http.Request, v any) error {
	_, err := BodyText(r, v)
	return err
}

// BodyText is like Body, and also returns the text of the body.
func BodyText(r *http.Request, v any) ([]byte, error) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, BodyError(err)
	}
	if len(bytes.TrimSpace(body)) == 0 {
		return nil, nil
	}
	body = input.Decode(body)
	return body, JSON(body, v)
}

// BodyError converts an error from reading the request body into an error for the client.
func BodyError(err error) error {
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return err
	}
	return respond.BadRequest("the request body was incomplete; send it again")
}

// JSON decodes body into v, rejects unknown fields, and normalizes the names in it.
func JSON(body []byte, v any) error {
	if err := input.JSON(body, v); errors.Is(err, input.ErrTooManyValues) {
		return fmt.Errorf("%w: %w", model.ErrTooLarge, err)
	} else if err != nil {
		return respond.BadBody(err)
	}
	normaliseBody(v)
	return nil
}

// NoBody refuses what a caller may take for parameters: without them, more would be changed than is meant.
func NoBody(r *http.Request) error {
	if Body(r, new(api.Empty)) != nil {
		return respond.BadRequest("this request takes no body: put its parameters in the URL")
	}
	return nil
}

// TaskNames checks the length of a field that names tasks. It normalizes and sorts the names in place, and removes duplicates.
func TaskNames(field string, names []string) ([]string, error) {
	if len(names) > api.MaxFromTasks {
		return nil, respond.BadRequest("%s has %d names, and at most %d are allowed", field, len(names), api.MaxFromTasks)
	}
	for i, name := range names {
		names[i] = input.Name(name)
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

// DryRun would be missed more than any other parameter where it is not known.
const DryRun = "dry_run"

// CheckOneLine refuses a reason or a label that could not be printed on one line.
func CheckOneLine(texts ...string) error {
	for _, text := range texts {
		if strings.ContainsFunc(text, unicode.IsControl) {
			return model.Reason("not_one_line").Errorf("%w: %.64q contains a line break or a control character: write it as one line of text", model.ErrInvalid, text)
		}
	}
	return nil
}

// CheckBy bounds the name of who asks.
func CheckBy(by string) error {
	if len(by) > model.MaxStatusBy || strings.ContainsFunc(by, unicode.IsControl) {
		return respond.BadRequest("by: use at most %d bytes without control characters", model.MaxStatusBy)
	}
	return nil
}

// AcceptedLanguage returns Chinese if that is the first language of the header Accept-Language, and otherwise English.
func AcceptedLanguage(r *http.Request) string {
	if strings.HasPrefix(r.Header.Get("Accept-Language"), model.LanguageChinese) {
		return model.LanguageChinese
	}
	return model.LanguageEnglish
}
