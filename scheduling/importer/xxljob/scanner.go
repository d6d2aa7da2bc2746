package xxljob

import (
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// syntax is the way in which a database writes strings and names.
type syntax int

const (
	// mysqlSyntax has backslash escapes in strings, and comments that begin with #.
	mysqlSyntax syntax = iota
	// standardSyntax is that of PostgreSQL, Oracle, SQL Server, Dameng and SQLite: a backslash is an ordinary character.
	standardSyntax
)

// token is a word, a punctuation character, or the contents of a quoted string or name.
type token struct {
	text   string
	quoted bool
}

func (t token) is(word string) bool { return !t.quoted && strings.EqualFold(t.text, word) }

// scanner splits SQL into tokens. After an error it is at the end of the text.
type scanner struct {
	text       string
	syntax     syntax
	start, at  int // the offsets of the current token and of its end
	line, seen int // line is the number of the line at the offset seen
	token      token
	err        error
}

// lineAt returns the line number of an offset, which must not be before that of the previous call.
func (s *scanner) lineAt(offset int) int {
	s.line, s.seen = s.line+strings.Count(s.text[s.seen:offset], "\n"), offset
	return s.line
}

func (s *scanner) fail(format string, args ...any) {
	if s.err == nil {
		s.err = fmt.Errorf("line %d: %s", s.lineAt(max(s.start, s.seen)), fmt.Sprintf(format, args...))
	}
	s.at, s.start, s.token = len(s.text), len(s.text), token{}
}

func (s *scanner) ended() bool { return s.start == len(s.text) }

// accept advances if the current token is one of the words, and reports whether it was.
func (s *scanner) accept(words ...string) bool {
	for _, word := range words {
		if s.token.is(word) {
			s.next()
			return true
		}
	}
	return false
}

func (s *scanner) skipComments() {
	for {
		rest := strings.TrimLeft(s.text[s.at:], " \t\r\n")
		s.at = len(s.text) - len(rest)
		switch {
		case strings.HasPrefix(rest, "--"), strings.HasPrefix(rest, "#") && (s.syntax == mysqlSyntax || s.atLineStart()):
			_, rest, _ = strings.Cut(rest, "\n")
		case strings.HasPrefix(rest, "/*"):
			_, rest, _ = strings.Cut(rest[2:], "*/")
		default:
			return
		}
		s.at = len(s.text) - len(rest)
	}
}

func (s *scanner) atLineStart() bool { return s.at == 0 || s.text[s.at-1] == '\n' }

// dollarQuote matches the delimiter of a PostgreSQL string such as $body$…$body$.
var dollarQuote = lazyregexp.New(`^\$(?:[A-Za-z_]\w{0,62})?\$`)

func (s *scanner) next() {
	s.skipComments()
	s.start, s.token = s.at, token{}
	if s.ended() {
		return
	}
	rest, standard := s.text[s.at:], s.syntax == standardSyntax
	switch c := rest[0]; {
	case c == '`', standard && (c == '\'' || c == '"'):
		s.quoted(c, nil)
	case c == '\'' || c == '"':
		s.quoted(c, unescapeMySQL)
	case standard && c == '[':
		s.quoted(']', nil)
	case standard && (strings.HasPrefix(rest, "E'") || strings.HasPrefix(rest, "e'")):
		s.at++
		s.quoted('\'', unescapePostgres)
	case standard && c == '$' && dollarQuote().MatchString(rest):
		delimiter := dollarQuote().FindString(rest)
		body, _, closed := strings.Cut(rest[len(delimiter):], delimiter)
		if s.at, s.token = s.at+2*len(delimiter)+len(body), (token{body, true}); !closed {
			s.fail("%s", unclosedQuote)
		}
	default:
		width := strings.IndexAny(rest, " \t\r\n(),;.'\"`[|+:")
		if width < 0 {
			width = len(rest)
		}
		s.at += max(width, 1)
		s.token.text = s.text[s.start:s.at]
	}
}

const unclosedQuote = "a quoted string is not closed: the file may be truncated, so dump the tables again"

// quoted reads from an opening quote to the closing one. A doubled closing quote stands for itself. If unescape is
// not nil, it translates the contents, and a backslash protects the next character.
func (s *scanner) quoted(closing byte, unescape func(string) string) {
	var b strings.Builder
	for i := s.at + 1; i < len(s.text); i++ {
		c, more := s.text[i], i+1 < len(s.text)
		switch {
		case c == '\\' && more && unescape != nil:
			b.WriteByte(c)
			i++
		case c == closing && more && s.text[i+1] == closing:
			i++
		case c == closing:
			if s.at, s.token = i+1, (token{b.String(), true}); unescape != nil {
				s.token.text = unescape(s.token.text)
			}
			return
		}
		b.WriteByte(s.text[i])
	}
	s.fail("%s", unclosedQuote)
}

// list reads from an opening parenthesis to the closing one, and returns the tokens between its commas. The closing
// parenthesis is then the current token.
func (s *scanner) list() (items [][]token) {
	items = [][]token{nil}
	for depth, count := 1, 0; ; count++ {
		switch s.next(); {
		case s.ended() || count > maxListTokens:
			s.fail("a parenthesis is not closed: the file may be truncated, so dump the tables again")
			return nil
		case s.token.is(",") && depth == 1:
			items = append(items, nil)
			continue
		case s.token.is("("):
			depth++
		case s.token.is(")"):
			if depth--; depth == 0 {
				return items
			}
		}
		items[len(items)-1] = append(items[len(items)-1], s.token)
	}
}

// maxListTokens bounds the memory for one row.
const maxListTokens = 1 << 20
