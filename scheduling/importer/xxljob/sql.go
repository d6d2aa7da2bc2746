package xxljob

import (
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

const table = "xxl_job_info"

// usualColumns are those of the table since version 2.3, for a dump that names none.
var usualColumns = strings.Fields(`id job_group job_desc add_time update_time author alarm_email schedule_type schedule_conf
	misfire_strategy executor_route_strategy executor_handler executor_param executor_block_strategy executor_timeout
	executor_fail_retry_count glue_type glue_source glue_remark glue_updatetime child_jobid trigger_status trigger_last_time trigger_next_time`)

// token is a word, a sign, or what stood in quotes.
type token struct {
	text   string
	quoted bool
}

func (t token) is(word string) bool { return !t.quoted && strings.EqualFold(t.text, word) }

// scanner reads SQL as MySQL does. After an error it is at the end.
type scanner struct {
	text       string
	at, start  int // offsets: behind the token, and of it
	line, seen int // the line of the offset seen
	token      token
	err        error
}

func (s *scanner) lineOfToken() int {
	s.line, s.seen = s.line+strings.Count(s.text[s.seen:s.start], "\n"), s.start
	return s.line
}

func (s *scanner) fail(format string, args ...any) {
	if s.err == nil {
		s.err = fmt.Errorf("line %d: %s", s.lineOfToken(), fmt.Sprintf(format, args...))
	}
	s.at, s.start, s.token = len(s.text), len(s.text), token{}
}

func (s *scanner) ended() bool { return s.start == len(s.text) }

func (s *scanner) skipComments() {
	for {
		rest := strings.TrimLeft(s.text[s.at:], " \t\r\n")
		s.at = len(s.text) - len(rest)
		switch {
		case strings.HasPrefix(rest, "--"), strings.HasPrefix(rest, "#"):
			_, rest, _ = strings.Cut(rest, "\n")
		case strings.HasPrefix(rest, "/*"):
			_, rest, _ = strings.Cut(rest[2:], "*/")
		default:
			return
		}
		s.at = len(s.text) - len(rest)
	}
}

func (s *scanner) next() {
	s.skipComments()
	s.start, s.token = s.at, token{}
	if s.ended() {
		return
	}
	if c := s.text[s.at]; c == '\'' || c == '"' || c == '`' {
		s.quoted(c)
		return
	}
	width := strings.IndexAny(s.text[s.at:], " \t\r\n(),;.'\"`")
	if width < 0 {
		width = len(s.text) - s.at
	}
	s.at += max(width, 1)
	s.token.text = s.text[s.start:s.at]
}

var escapes = map[byte]string{'0': "\x00", 'b': "\b", 'n': "\n", 'r': "\r", 't': "\t", 'Z': "\x1a", '%': `\%`, '_': `\_`}

func (s *scanner) quoted(quote byte) {
	var b strings.Builder
	for i := s.at + 1; i < len(s.text); i++ {
		c, more := s.text[i], i+1 < len(s.text)
		switch {
		case c == '\\' && more && quote != '`':
			if i++; escapes[s.text[i]] != "" {
				b.WriteString(escapes[s.text[i]])
				continue
			}
		case c == quote && more && s.text[i+1] == quote:
			i++
		case c == quote:
			s.at, s.token = i+1, token{b.String(), true}
			return
		}
		b.WriteByte(s.text[i])
	}
	s.fail("a text in quotes has no end")
}

// list reads from an opening parenthesis to its end, and returns the tokens between its commas. Of inner ones, only the end is kept.
func (s *scanner) list() (items [][]token) {
	items = [][]token{nil}
	for depth := 1; ; {
		switch s.next(); {
		case s.ended():
			s.fail("a parenthesis has no end")
			return nil
		case s.token.is("("):
			depth++
		case s.token.is(")"):
			if depth--; depth == 0 {
				return items
			} else if depth == 1 {
				items[len(items)-1] = append(items[len(items)-1], s.token)
			}
		case depth > 1:
		case s.token.is(","):
			items = append(items, nil)
		default:
			items[len(items)-1] = append(items[len(items)-1], s.token)
		}
	}
}

// columns reads the list of a CREATE TABLE or an INSERT.
func (s *scanner) columns() (names []string) {
	for _, item := range s.list() {
		if len(item) > 0 && !slices.ContainsFunc([]string{"PRIMARY", "KEY", "UNIQUE", "INDEX", "CONSTRAINT", "FOREIGN"}, item[0].is) {
			names = append(names, item[0].text)
		}
	}
	s.next()
	return names
}

// rows returns the rows that a dump inserts into the table of jobs. Other tables are passed over.
func rows(text string) (list []*tree.Node, err error) {
	s, created := &scanner{text: text, line: 1}, usualColumns
	var verb token
	for s.next(); !s.ended(); {
		word := s.token
		s.next()
		switch {
		case word.is(";"):
			verb = token{}
		case verb.text == "" || word.is("INSERT"):
			verb = word
		case !strings.EqualFold(word.text, table):
		case verb.is("CREATE") && s.token.is("("):
			created = s.columns()
		case verb.is("INSERT"), verb.is("REPLACE"):
			list = append(list, s.insert(created)...)
		}
	}
	return list, s.err
}

// insert reads what follows the name of the table.
func (s *scanner) insert(columns []string) (list []*tree.Node) {
	if s.token.is("(") {
		columns = s.columns()
	} else if !s.token.is("VALUES") && !s.token.is("VALUE") && !s.token.is("SET") {
		return nil // the name was a value in another table
	}
	if !s.token.is("VALUES") && !s.token.is("VALUE") {
		s.fail("want VALUES after INSERT INTO %s, as mysqldump writes it", table)
	}
	for s.next(); s.token.is("("); {
		row, start := &tree.Node{Line: s.lineOfToken()}, s.start
		values := s.list()
		if len(values) != len(columns) {
			s.fail("a row has %d values for %d columns: dump the table with its CREATE TABLE, or with --complete-insert", len(values), len(columns))
			return nil
		}
		for i, value := range values {
			text, plain := valueOf(value)
			if !plain && !strings.HasSuffix(strings.ToLower(columns[i]), "time") { // such as now(), and not read
				s.fail("%s is an expression: import a dump of the table, which has its value", columns[i])
				return nil
			}
			row.Children = append(row.Children, &tree.Node{Key: columns[i], Text: text})
		}
		row.Source, list = s.text[start:s.at], append(list, row)
		if s.next(); s.token.is(",") {
			s.next()
		}
	}
	return list
}

// valueOf returns a value as text, and whether it is a literal. A character set may stand before it.
func valueOf(tokens []token) (text string, plain bool) {
	if len(tokens) > 1 && !tokens[0].quoted && (tokens[0].text[0] == '_' || tokens[0].is("N") || tokens[0].is("B")) {
		tokens = tokens[1:]
	}
	if len(tokens) == 0 || tokens[0].is("NULL") {
		return "", true
	}
	last := tokens[len(tokens)-1]
	digits, isHex := strings.CutPrefix(last.text, "0x")
	if isHex && !last.quoted && len(tokens) == 1 || tokens[0].is("X") && len(tokens) == 2 {
		decoded, err := hex.DecodeString(digits)
		return string(decoded), err == nil
	}
	return last.text, len(tokens) == 1 && (last.quoted || !strings.HasPrefix(last.text, "@"))
}
