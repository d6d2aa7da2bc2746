package mask

import (
	"encoding/hex"
	"regexp"
	"slices"
	"strings"
)

// URLParts returns the distinct parts of the secrets in a URL that a server may repeat on their own, sorted.
//
// A secret is inserted into a URL without escaping, so its own characters may end the path, separate two parameters or
// begin a fragment, which is not sent. URLParts divides the URL as a server does, and returns the secret bytes of each
// component, both as they are written and decoded. If a secret is itself the beginning of the URL, its scheme, the names
// of its parameters and the short words in its path are not parts, because responses use these words for other reasons.
func (s *Set) URLParts(address string) []string {
	if s == nil {
		return nil
	}
	u := urlSplitter{text: address, secret: make([]bool, len(address))}
	for _, sp := range s.spans([]byte(address)) {
		for i := sp.start; i < sp.end; i++ {
			u.secret[i] = true
		}
		if sp.start == 0 {
			u.baseEnd = sp.end
		}
	}
	sent, _ := u.cut(span{0, len(address)}, "#")
	_, sent = u.cut(sent, "://")
	beforeQuery, query := u.cut(sent, "?")
	authority, _ := u.cut(beforeQuery, "/")
	path := span{authority.end, beforeQuery.end}
	u.add(sent, span{path.start, sent.end})
	u.addAuthority(authority)
	u.addPath(path)
	u.addQuery(query)
	slices.Sort(u.parts)
	return slices.Compact(u.parts)
}

// urlSplitter collects the secret parts of the components of a URL. It does not use package url, which does not report
// the positions of components.
type urlSplitter struct {
	text string
	// secret is true for each byte of text that belongs to a secret.
	secret []bool
	// baseEnd is the end of the secret with which text begins, or 0.
	baseEnd int
	parts   []string
}

func (u *urlSplitter) addAuthority(authority span) {
	host := authority
	if at := strings.LastIndexByte(u.textOf(authority), '@'); at >= 0 {
		credentials := span{authority.start, authority.start + at}
		user, password := u.cut(credentials, ":")
		u.add(credentials, user, password)
		host.start = credentials.end + 1
	}
	name, port := u.cut(host, ":")
	u.add(host, name)
	if port.end > u.baseEnd { // for example, a password with a slash
		u.add(port)
	}
}

func (u *urlSplitter) addPath(path span) {
	u.add(path)
	for _, segment := range u.split(path, "/") {
		if segment.end > u.baseEnd || !shortWord.MatchString(u.textOf(segment)) {
			u.add(segment)
			u.add(u.split(segment, ";")...)
		}
	}
}

func (u *urlSplitter) addQuery(query span) {
	u.add(query)
	// Some servers also end a parameter at a semicolon, and a space ends the URL in an HTTP/1 request.
	for _, parameter := range slices.Concat(u.split(query, "&"), u.split(query, "&; ")) {
		name, value := u.cut(parameter, "=")
		u.add(parameter, value)
		if name.end > u.baseEnd || value.start == value.end {
			u.add(name)
		}
	}
}

// add records each run of secret bytes in the components. Paths and queries differ in how they decode a plus sign.
func (u *urlSplitter) add(components ...span) {
	for _, c := range components {
		for start := c.start; start < c.end; start++ {
			end := start
			for end < c.end && u.secret[end] {
				end++
			}
			if part := u.text[start:end]; len(part) >= MinLength {
				u.parts = append(u.parts, part, unescape(part), unescape(strings.ReplaceAll(part, "+", " ")))
			}
			start = end
		}
	}
}

func (u *urlSplitter) textOf(sp span) string { return u.text[sp.start:sp.end] }

// cut is [strings.Cut] for a span.
func (u *urlSplitter) cut(sp span, separator string) (before, after span) {
	b, a, _ := strings.Cut(u.textOf(sp), separator)
	return span{sp.start, sp.start + len(b)}, span{sp.end - len(a), sp.end}
}

// split divides a span at each of the separators.
func (u *urlSplitter) split(sp span, separators string) (fields []span) {
	for {
		n := strings.IndexAny(u.textOf(sp), separators)
		if n < 0 {
			return append(fields, sp)
		}
		fields = append(fields, span{sp.start, sp.start + n})
		sp.start += n + 1
	}
}

var (
	shortWord     = regexp.MustCompile(`^[a-z]{1,8}$`)
	percentEscape = regexp.MustCompile(`%[0-9A-Fa-f]{2}`)
)

// unescape decodes percent escapes. Like many servers, it keeps a percent sign that does not begin an escape.
func unescape(s string) string {
	return percentEscape.ReplaceAllStringFunc(s, func(escape string) string {
		b, _ := hex.DecodeString(escape[1:]) // the pattern allows only hexadecimal digits
		return string(b)
	})
}
