package xxljob

import (
	"cmp"
	"encoding/hex"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

var mysqlEscapes = map[byte]string{'0': "\x00", 'b': "\b", 'n': "\n", 'r': "\r", 't': "\t", 'Z': "\x1a", '%': `\%`, '_': `\_`}

func unescapeMySQL(text string) string {
	if !strings.Contains(text, `\`) {
		return text
	}
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		if text[i] == '\\' && i+1 < len(text) {
			if i++; mysqlEscapes[text[i]] != "" {
				b.WriteString(mysqlEscapes[text[i]])
				continue
			}
		}
		b.WriteByte(text[i])
	}
	return b.String()
}

var (
	postgresEscape  = lazyregexp.New(`(?s)\\(?:[0-7]{1,3}|x[[:xdigit:]]{1,2}|u[[:xdigit:]]{4}|U[[:xdigit:]]{8}|.)`)
	postgresLetters = map[string]string{"b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}
	unicodeEscape   = lazyregexp.New(`\\(?:\\|u?[[:xdigit:]]{4})`)
)

// unescapePostgres translates the escapes of an E'…' string and of the rows of COPY.
func unescapePostgres(text string) string {
	return postgresEscape().ReplaceAllStringFunc(text, func(escape string) string {
		code := escape[1:]
		if n, err := strconv.ParseUint(code, 8, 8); err == nil {
			return string([]byte{byte(n)})
		}
		n, err := strconv.ParseUint(code[1:], 16, 31)
		switch {
		case err == nil && code[0] == 'x':
			return string([]byte{byte(n)})
		case err == nil && (code[0] == 'u' || code[0] == 'U'):
			return string(rune(n))
		}
		return cmp.Or(postgresLetters[code], code)
	})
}

// unescapeUnicode translates the escapes of UNISTR and of a U&'…' string.
func unescapeUnicode(text string) string {
	return unicodeEscape().ReplaceAllStringFunc(text, func(escape string) string {
		if n, err := strconv.ParseUint(strings.TrimPrefix(escape[1:], "u"), 16, 16); err == nil {
			return string(rune(n))
		}
		return `\`
	})
}

// maxNesting bounds the depth of function calls in a value.
const maxNesting = 20

// evaluator computes the constant expressions that dump programs write in place of a plain literal.
type evaluator struct {
	tokens []token
	syntax syntax
	depth  int
	failed bool
}

// valueOf returns a value as a string, and whether it is a constant. NULL is the empty string.
func valueOf(tokens []token, syntax syntax) (text string, constant bool) {
	e := evaluator{tokens: tokens, syntax: syntax}
	text = e.concatenation()
	return text, !e.failed && len(e.tokens) == 0
}

func (e *evaluator) take() (t token) {
	if len(e.tokens) == 0 {
		e.failed = true
		return t
	}
	t, e.tokens = e.tokens[0], e.tokens[1:]
	return t
}

func (e *evaluator) accept(word string) bool {
	found := len(e.tokens) > 0 && e.tokens[0].is(word)
	if found {
		e.take()
	}
	return found
}

// acceptTwice accepts an operator of two equal characters, which the scanner returns separately.
func (e *evaluator) acceptTwice(character string) bool {
	found := e.accept(character)
	if found && !e.accept(character) {
		e.failed = true
	}
	return found
}

// concatenation reads operands that are joined with || or, as in SQL Server, with +.
func (e *evaluator) concatenation() string {
	var b strings.Builder
	for !e.failed {
		if b.WriteString(e.operand()); e.acceptTwice(":") {
			e.skipType()
		}
		if e.syntax != standardSyntax || !e.accept("+") && !e.acceptTwice("|") {
			break
		}
	}
	return b.String()
}

// skipType skips the name of a type, such as "character varying(64)".
func (e *evaluator) skipType() {
	for depth := 0; len(e.tokens) > 0; e.take() {
		switch t := e.tokens[0]; {
		case t.is("("):
			depth++
		case depth == 0 && (t.is(")") || t.is(",") || t.is("|")):
			return
		case t.is(")"):
			depth--
		}
	}
}

var (
	integerForm = lazyregexp.New(`^-?\d+$`)
	// prefixForm matches a character set or a type before a string.
	prefixForm = lazyregexp.New(`(?i)^(_\w+|N|B|TIMESTAMP|DATE)$`)
)

func (e *evaluator) operand() string {
	t := e.take()
	if !t.quoted && len(e.tokens) > 0 && prefixForm().MatchString(t.text) {
		t = e.take()
	}
	switch {
	case t.quoted || integerForm().MatchString(t.text):
		return t.text
	case t.is("NULL") || t.is("DEFAULT"):
		return ""
	case t.is("TRUE") || t.is("FALSE"):
		return strings.ToLower(t.text)
	case t.is("U&"):
		return unescapeUnicode(e.take().text)
	case t.is("X"):
		return e.hexadecimal(e.take().text)
	case strings.HasPrefix(t.text, "0x"):
		return e.hexadecimal(t.text[2:])
	case e.accept("("):
		return e.call(strings.ToUpper(t.text), e.arguments())
	}
	e.failed = true
	return ""
}

func (e *evaluator) hexadecimal(digits string) string {
	decoded, err := hex.DecodeString(digits)
	e.failed = e.failed || err != nil
	return string(decoded)
}

// arguments reads the arguments of a call, and its closing parenthesis.
func (e *evaluator) arguments() (list []string) {
	e.depth++
	for e.failed = e.failed || e.depth > maxNesting; !e.failed && !e.accept(")"); e.accept(",") {
		if list = append(list, e.concatenation()); e.accept("AS") {
			e.skipType()
		}
	}
	e.depth--
	return list
}

func (e *evaluator) call(function string, args []string) string {
	switch signature := function + "/" + strconv.Itoa(len(args)); signature {
	case "EMPTY_CLOB/0":
		return ""
	case "CAST/1", "TO_CLOB/1", "TO_NCLOB/1", "TO_DATE/2", "TO_TIMESTAMP/2":
		return args[0]
	case "UNISTR/1":
		return unescapeUnicode(args[0])
	case "CHR/1", "CHAR/1", "NCHAR/1":
		if n, err := strconv.ParseUint(args[0], 10, 7); err == nil {
			return string(rune(n))
		}
	case "REPLACE/3": // SQLite writes line ends this way
		if args[1] != "" && len(args[2]) <= len(args[1]) {
			return strings.ReplaceAll(args[0], args[1], args[2])
		}
	}
	e.failed = true
	return ""
}
