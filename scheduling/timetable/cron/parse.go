package cron

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
)

// MaxExprLen is the maximum length of an expression, in bytes.
const MaxExprLen = 256

var macros = map[string]string{
	"@hourly":   "0 * * * *",
	"@daily":    "0 0 * * *",
	"@midnight": "0 0 * * *",
	"@weekly":   "0 0 * * 0",
	"@monthly":  "0 0 1 * *",
	"@yearly":   "0 0 1 1 *",
	"@annually": "0 0 1 1 *",
}

const (
	fieldsForm = "write five fields (minute hour day-of-month month day-of-week), six with seconds first, or seven with seconds first and the year last"
	macrosForm = "use @hourly, @daily, @midnight, @weekly, @monthly, @yearly or @annually"
)

// Parse parses a cron expression. The values of H and ~ are derived from the empty name. The error is always a
// *SyntaxError.
func Parse(expr string) (Expr, error) { return ParseFor(expr, "") }

// ParseFor is like Parse, but derives the values of H and ~ from a name, which should be the job's full name.
func ParseFor(expr, name string) (Expr, error) {
	if len(expr) > MaxExprLen {
		return Expr{}, &SyntaxError{
			Expr: expr[:32] + "…", Offset: MaxExprLen,
			Problem: fmt.Sprintf("the expression has %d bytes: use at most %d", len(expr), MaxExprLen),
		}
	}
	if like, ok := input.FindLookAlike(expr); ok {
		return Expr{}, wholeError(expr, token{like.Text, like.Offset}, like.Problem)
	}
	fields := splitFields(expr)
	if len(fields) > 0 && strings.HasPrefix(fields[0].text, "@") {
		return parseMacro(expr, fields)
	}
	return parseFields(expr, fields, name)
}

// splitFields cuts an expression at its spaces and tabs. Other white space is
// left in place, where no field accepts it.
func splitFields(expr string) []token {
	fields := make([]token, 0, 7) // the most that a valid expression has
	for start := 0; start < len(expr); {
		rest := expr[start:]
		width := strings.IndexAny(rest, " \t")
		if width < 0 {
			width = len(rest)
		}
		if width > 0 {
			fields = append(fields, token{rest[:width], start})
		}
		start += width + 1
	}
	return fields
}

func parseMacro(source string, fields []token) (Expr, error) {
	meaning, known := macros[strings.ToLower(fields[0].text)]
	switch {
	case strings.EqualFold(fields[0].text, "@every"):
		return Expr{}, wholeError(source, fields[0], `is not supported here: use the attribute every, such as every = "30s"`)
	case !known:
		return Expr{}, wholeError(source, fields[0], "is not known: "+macrosForm)
	case len(fields) > 1:
		return Expr{}, wholeError(source, fields[1], "follows "+fields[0].text+", which stands alone")
	}
	expr, err := parseFields(meaning, splitFields(meaning), "")
	expr.source = source
	return expr, err
}

func wholeError(expr string, at token, problem string) error {
	return &SyntaxError{Expr: expr, Offset: at.offset, Text: at.text, Problem: problem}
}

// commandForm is a path, or a word that is longer than the names of days.
var commandForm = regexp.MustCompile(`^[/.~$]+[A-Za-z]|^[a-z][a-z0-9_.]{3,}$`)

// commandError refuses a line of a crontab, whose sixth field begins a command. It is for
// what is wrong anyhow, and nil for all else.
func commandError(source string, fields []token) error {
	isCommand := func(t token) bool { return commandForm.MatchString(t.text) && !strings.HasSuffix(t.text, "day") }
	if len(fields) < 6 || !slices.ContainsFunc(fields[5:], isCommand) {
		return nil
	}
	return wholeError(source, fields[5], "looks like the start of a command, but an expression contains only times: put the command in a task block")
}

// checkShape refuses what is wrong before any field is read.
func checkShape(source string, fields []token) error {
	if len(fields) == 0 {
		return wholeError(source, token{}, "the expression is empty: "+fieldsForm)
	}
	if strings.Contains(fields[0].text, "=") {
		return wholeError(source, fields[0], "does not belong in an expression: set the time zone with the attribute timezone")
	}
	if len(fields) < 5 {
		end := token{offset: len(source)}
		return wholeError(source, end, fmt.Sprintf("the expression has %d of 5 fields: %s", len(fields), fieldsForm))
	}
	if len(fields) > 7 {
		if err := commandError(source, fields); err != nil {
			return err
		}
		return wholeError(source, fields[7], "is an eighth field: "+fieldsForm)
	}
	return nil
}

func parseFields(source string, fields []token, seed string) (Expr, error) {
	if err := checkShape(source, fields); err != nil {
		return Expr{}, err
	}
	specs := []fieldSpec{secondField, minuteField, hourField, dayOfMonthField, monthField, dayOfWeekField}
	sets := []fieldSet{{bits: 1}, {}, {}, {}, {}, {}} // second 0, unless the field is given
	skip := max(len(specs)-len(fields), 0)
	parser := fieldParser{expr: source, seed: seed}
	var years *yearSet
	for i, field := range fields {
		var err error
		if i == len(specs) {
			parser.fieldSpec = yearField
			years, err = parser.parseYears(field)
		} else {
			parser.fieldSpec = specs[skip+i]
			sets[skip+i], err = parser.parse(field)
		}
		if err != nil {
			return Expr{}, cmp.Or(commandError(source, fields), err)
		}
	}
	expr := newExpr(source, sets)
	expr.years, expr.hashed = years, parser.hashed
	if !expr.possible() {
		day := 3
		if sets[3].star && len(sets[5].specials) > 0 {
			day = 5
		}
		parser.fieldSpec = specs[day]
		return Expr{}, parser.errorf(fields[day-skip], "never comes: no month of the expression has such a day")
	}
	return expr, nil
}
