package expr

import (
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// urlEncode writes a space as %20, which unlike + means the same in a path and in a query.
func urlEncode(text string) string { return strings.ReplaceAll(url.QueryEscape(text), "+", "%20") }

var urlEncodeFunc = function.New(&function.Spec{
	Params: []function.Parameter{{Name: "str", Type: cty.String}},
	Type:   function.StaticReturnType(cty.String),
	Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) {
		return cty.StringVal(urlEncode(args[0].AsString())), nil
	},
})

// RequestURL returns the URL of an expanded call, with the parameters of its query appended in the order of their names.
func RequestURL(call *model.HTTPCall) string {
	if len(call.Query) == 0 {
		return call.URL
	}
	sent, _, _ := strings.Cut(call.URL, "#")
	address, query, _ := strings.Cut(sent, "?")
	var parameters []string
	if query != "" {
		parameters = append(parameters, strings.TrimSuffix(query, "&"))
	}
	for _, name := range slices.Sorted(maps.Keys(call.Query)) {
		parameters = append(parameters, urlEncode(name)+"="+urlEncode(call.Query[name]))
	}
	return address + "?" + strings.Join(parameters, "&")
}

// expandURL replaces the references in a URL. A value may be a whole URL, a path, several parameters, or already encoded,
// so only those characters are encoded that none of these would contain at the value's place.
func (e *Evaluator) expandURL(text string) (string, error) {
	segments, err := e.segmentsIn(text)
	if err != nil {
		return "", err
	}
	var b urlBuilder
	rest := joined(segments)
	for _, s := range segments {
		rest = rest[len(s.text):]
		if s.reference == "" {
			b.write(s.text)
			continue
		}
		if sign := b.cutBy(s, rest); sign != "" {
			return "", &Error{Source: e.shown(e.task.Show("${" + s.reference + "}")), Detail: fmt.Sprintf(
				"The value contains %q, which would cut off the rest of the URL. Encode the value with urlencode, or move it into query.", sign)}
		}
		encoded := b.writeValue(s.text)
		if encoded != s.text && e.scope.Encoded != nil {
			e.scope.Encoded(s.text, encoded)
		}
	}
	if b.text.Len() > e.left {
		return "", errTooLong
	}
	return b.text.String(), nil
}

// segmentsIn returns the segments of a whole text.
func (e *Evaluator) segmentsIn(text string) (all []segment, _ error) {
	spans, err := model.ScanText(text)
	if err != nil {
		return nil, err
	}
	size := 0
	for _, span := range spans {
		segments := []segment{{text: span.Text}}
		if span.Ref {
			if segments, err = e.segments(span.Text, e.scope.Value); err != nil {
				return nil, err
			}
		}
		size += len(joined(segments))
		if size > e.left {
			return nil, errTooLong
		}
		all = append(all, segments...)
	}
	return all, nil
}

// urlBuilder tracks the part of a URL in which its text ends.
type urlBuilder struct {
	text strings.Builder
	// inValue is set between the equals sign of a query parameter and the next ampersand.
	inQuery, inValue bool
}

func (b *urlBuilder) write(text string) {
	b.text.WriteString(text)
	for _, c := range []byte(text) {
		switch c {
		case '?':
			b.inQuery = true
		case '=':
			b.inValue = b.inQuery
		case '&':
			b.inValue = false
		}
	}
}

// cutBy returns the character with which a value would change the meaning of the rest of the URL, or "". Such a
// character cannot be encoded, because it may also be meant as a separator.
func (b *urlBuilder) cutBy(value segment, rest string) string {
	if b.text.Len() == 0 && strings.Contains(value.text, "#") && (rest != "" || value.mixed) {
		return "#"
	}
	_, query, opensQuery := strings.Cut(value.text, "?")
	if b.inQuery || !opensQuery {
		return ""
	}
	if value.mixed && secondQuery().MatchString(query) {
		return "?"
	}
	if rest == "" || rest[0] == '&' || rest[0] == '#' {
		return ""
	}
	if b.text.Len() == 0 && rest[0] == '/' && !strings.Contains(rest, "?") && routeInQuery().MatchString(query) {
		return ""
	}
	endsWithSeparator := strings.TrimRight(value.text, "?&=") != value.text
	if endsWithSeparator && rest[0] != '/' && rest[0] != '?' {
		return ""
	}
	return "?"
}

var (
	// routeInQuery matches the query of a base URL that a path continues, as in "index.php?/api/v2" or "?r=api".
	routeInQuery = lazyregexp.New(`^(?:$|(?:\w+=)?/|(?:r|route)=)[^&]*$`)
	// secondQuery matches a query whose first parameter has a question mark in its name.
	secondQuery = lazyregexp.New(`^[^=]*\?`)
	// zoneOffset matches a positive offset that stands alone or follows a time of day. Any other plus sign may be an
	// encoded space.
	zoneOffset = lazyregexp.New(`(^|(?:T\d{4,6}|\d:\d\d)(?:\.\d+)? ?)\+([01]\d:?[034][05])\b`)
	percent    = lazyregexp.New(`%(?:[0-9A-Fa-f]{2})?`)
)

// writeValue appends a value of the run, and returns it as it was written.
func (b *urlBuilder) writeValue(value string) string {
	start := b.text.Len()
	if start > 0 {
		value = percent().ReplaceAllStringFunc(value, func(escape string) string {
			if escape == "%" {
				return "%25"
			}
			return escape
		})
		value = strings.ReplaceAll(value, "#", "%23")
	}
	if !b.inQuery {
		path, _, _ := strings.Cut(value, "?")
		b.write(path)
		value = value[len(path):]
	}
	if b.inValue && !b.addsParameters(value) {
		value = strings.ReplaceAll(value, "&", "%26")
	}
	b.write(strings.ReplaceAll(zoneOffset().ReplaceAllString(value, "${1}%2B${2}"), " ", "%20"))
	return b.text.String()[start:]
}

// addsParameters reports whether the ampersands of a value are separators, as in "1&id=2", or in "&verbose" after a
// complete parameter.
func (b *urlBuilder) addsParameters(value string) bool {
	first, others, _ := strings.Cut(value, "&")
	return strings.Contains(others, "=") || first == "" && !strings.HasSuffix(b.text.String(), "=")
}
