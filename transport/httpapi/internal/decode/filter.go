package decode

import (
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Limits of a selector.
const (
	maxLabels = 32
	maxWords  = 32
)

// SelectorOf reads the selectParameters.
func SelectorOf(q url.Values) (model.Selector, error) {
	namespace, err := NamespaceFilter(q)
	if namespace == EveryNamespace {
		namespace = ""
	}
	s := model.Selector{Namespace: namespace, Name: q.Get("job"), Text: q.Get("q"), Labels: q["label"]}
	if words := len(strings.Fields(s.Text)); s.Text != "" && (words == 0 || words > maxWords) {
		return s, respond.BadRequest("q=%.64q: use 1 to %d words", s.Text, maxWords)
	}
	if len(s.Labels) > maxLabels {
		return s, respond.BadRequest("label: %d were given, at most %d are allowed", len(s.Labels), maxLabels)
	}
	for _, label := range s.Labels {
		if label == "" || label[0] == '=' {
			return s, respond.BadRequest("label %.64q: use KEY=VALUE, or KEY for any value", label)
		}
	}
	return s, err
}

// FullKeyOf reads the value of a parameter that names a job as namespace/name.
func FullKeyOf(parameter, text string) (model.JobKey, error) {
	namespace, name, _ := strings.Cut(text, "/")
	if namespace == "" || name == "" {
		return model.JobKey{}, respond.BadRequest("%s=%.64s: use namespace/name, such as default/backup", parameter, text)
	}
	return model.JobKey{Namespace: namespace, Name: name}, nil
}

// BoundsOf reads ?first= and ?last=; the empty key for one that is missing.
func BoundsOf(q url.Values) (first, last model.JobKey, err error) {
	if text := q.Get("first"); text != "" {
		if first, err = FullKeyOf("first", text); err != nil {
			return first, last, err
		}
	}
	if text := q.Get("last"); text != "" {
		if last, err = FullKeyOf("last", text); err == nil && catalog.CompareKeys(first, last) > 0 {
			err = respond.BadRequest("first=%.64s comes after last=%.64s: jobs are ordered by namespace, then by name", q.Get("first"), text)
		}
	}
	return first, last, err
}

// TimeOf reads a parameter that is a time; unset if it is missing.
func TimeOf(q url.Values, name string, now model.Time, dir input.Direction) (model.Time, error) {
	text := q.Get(name)
	if text == "" {
		return 0, nil
	}
	if text[0] == ' ' { // a plus that was not escaped
		text = "+" + text[1:]
	}
	t, err := input.Time(text, now.Time(), dir)
	if err != nil {
		return 0, respond.BadRequest("%s: %s; in a URL, write a plus sign as %%2B", name, err)
	}
	return max(model.At(t), 1), nil
}

// RangeOf reads ?from= and ?to=.
func RangeOf(q url.Values, now model.Time, dir input.Direction) (r model.Range, err error) {
	if q.Has("since") && q.Get("from") == "" { // as the commands and the audit call it
		q = url.Values{"from": q["since"], "to": q["to"]}
		dir = input.Past
	}
	if r.From, err = TimeOf(q, "from", now, dir); err != nil {
		return r, err
	}
	if r.To, err = TimeOf(q, "to", now, dir); err == nil && r.From >= r.End() {
		err = model.Reason("empty_period").Wrap(respond.BadRequest("from %s is not before to %s", r.From.Seconds(), r.To.Seconds()))
	}
	return r, err
}

// ValuesOf reads a parameter whose values are separated by commas, or given by repeating it. It omits empty values.
func ValuesOf(q url.Values, name string) []string {
	return strings.FieldsFunc(strings.Join(q[name], ","), func(r rune) bool { return r == ',' })
}

// ChoicesOf reads a parameter that has some of the known values, separated by commas.
func ChoicesOf[T ~string](q url.Values, name string, known ...T) ([]T, error) {
	var chosen []T
	for value := range strings.SplitSeq(strings.Join(q[name], ","), ",") {
		switch {
		case value == "" || slices.Contains(chosen, T(value)):
		case slices.Contains(known, T(value)):
			chosen = append(chosen, T(value))
		default:
			return nil, badChoice(name, value, known)
		}
	}
	return chosen, nil
}

// ChoiceOf reads a parameter that has one of the known values, and returns its place; 0 if it is missing.
func ChoiceOf(q url.Values, name string, known ...string) (int, error) {
	i := slices.Index(known, q.Get(name))
	if i < 0 && q.Get(name) != "" {
		return 0, badChoice(name, q.Get(name), known)
	}
	return max(i, 0), nil
}

func badChoice[T ~string](name, value string, known []T) error {
	names := make([]string, len(known))
	for i := range known {
		names[i] = string(known[i])
	}
	return respond.BadRequest("%s=%.64s: use one of %s", name, value, strings.Join(names, ", "))
}

// AskerZone reads the name of a zone, or an offset; "" is UTC.
func AskerZone(text string) (*time.Location, error) {
	if t, err := time.Parse("Z07:00", strings.Replace(text, " ", "+", 1)); err == nil {
		_, offset := t.Zone()
		return time.FixedZone(text, offset), nil
	}
	// A client may take the name from its /etc/localtime, which can link to a variant of a zone.
	zone, err := cron.LoadZone(strings.TrimPrefix(strings.TrimPrefix(text, "posix/"), "right/"))
	if err != nil {
		return nil, respond.BadRequest("tz=%.64s: use a zone such as Europe/Berlin, or an offset such as -05:00", text)
	}
	return zone, nil
}
