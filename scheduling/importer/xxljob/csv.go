package xxljob

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// csvHeader matches a line of column names, which Excel's line that names the separator may precede.
var csvHeader = lazyregexp.New(`\A(\s*(?:sep=.\r?\n)?)("?\w+"?([,;\t|])(?:"?\w*"?[,;\t|]?)+)\r?(?:\n|\z)`)

// errNotCSV means that a file does not begin with the column names of a known table.
var errNotCSV = errors.New("the file is not CSV")

// readCSV visits the rows of one table that a database client has exported with its column names.
func readCSV(text string, visit func(*row)) error {
	m := csvHeader().FindStringSubmatch(text)
	if m == nil {
		return errNotCSV
	}
	skipped, header, separator := m[1], m[2], m[3]
	columns := strings.Split(strings.ReplaceAll(header, `"`, ""), separator)
	heading := newRow(otherTable, 0)
	heading.set(columns, columns)
	t := tableWith(heading.Node)
	if t == otherTable {
		return errNotCSV
	}
	body, firstLine := text[len(m[0]):], 2+strings.Count(skipped, "\n")
	if separator == "\t" && !strings.Contains(header, `"`) {
		return readTabbed(body, firstLine, t, columns, visit)
	}
	reader := csv.NewReader(strings.NewReader(body))
	reader.Comma, reader.FieldsPerRecord = rune(separator[0]), len(columns)
	for {
		start := reader.InputOffset()
		values, err := reader.Read()
		if bad, ok := errors.AsType[*csv.ParseError](err); ok {
			return invalidCSV(firstLine-1+bad.StartLine, bad.Err)
		} else if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		line, _ := reader.FieldPos(0)
		r := newRow(t, firstLine-1+line)
		r.Source = body[start:reader.InputOffset()]
		for i, value := range values {
			if (value == `\N` || value == "NULL") && !strings.Contains(r.Source, `"`+value+`"`) {
				values[i] = ""
			}
		}
		r.set(columns, values)
		visit(r)
	}
}

func invalidCSV(line int, err error) error {
	return fmt.Errorf("line %d: invalid CSV: %w: export the table again with quoted values, or as SQL", line, err)
}

// readTabbed reads the output of "mysql --batch". Other programs write the same layout with quotes or without
// escapes, so a row with a backslash or a quoted value is ambiguous.
func readTabbed(body string, line int, t table, columns []string, visit func(*row)) error {
	for text := range strings.SplitSeq(body, "\n") {
		r := newRow(t, line)
		if line++; strings.TrimSpace(text) == "" {
			continue
		}
		values := splitTabs(text, unescapeMySQL)
		if len(values) != len(columns) {
			return invalidCSV(r.Line, csv.ErrFieldCount)
		}
		for i := range values {
			if values[i] == "NULL" {
				values[i] = ""
			}
		}
		r.Source, r.ambiguous = text, strings.Contains(text, `\`) || strings.Contains(text, "\t\"")
		r.set(columns, values)
		visit(r)
	}
	return nil
}
