package xxljob

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// syntaxSign matches text that only one kind of database writes. Its first group matches for MySQL. The first sign in
// a file decides, because it comes before any script that could imitate one.
var syntaxSign = lazyregexp.New("(?i)(-- (?:MySQL|MariaDB) dump|/\\*!\\d{5}|`xxl[_-]job|\\bENGINE ?= ?InnoDB|standard_conforming_strings = '?off)|" +
	`-- PostgreSQL database dump|standard_conforming_strings = '?on|PRAGMA foreign_keys|\bVARCHAR2\b|\bCOMMENT ON (?:TABLE|COLUMN)\b|\[xxl_job_|` +
	`\b(?:public|dbo)\.xxl_job_|\bCOPY \S*xxl_job_|(?:INSERT INTO|CREATE TABLE|IF NOT EXISTS) +(?:\S{1,64}\.)?"xxl_job_`)

// signsWithin is the number of bytes at the beginning of a file that are searched for a sign.
const signsWithin = 1 << 20

// syntaxOf returns the syntax of a dump, and whether it is certain.
func syntaxOf(text string) (_ syntax, certain bool) {
	if m := syntaxSign().FindStringSubmatch(text[:min(len(text), signsWithin)]); m != nil && m[1] != "" {
		return mysqlSyntax, true
	} else if m != nil {
		return standardSyntax, true
	}
	ignore := func(*row) {}
	asMySQL, asStandard := scanDump(text, mysqlSyntax, ignore), scanDump(text, standardSyntax, ignore)
	if asMySQL != nil && asStandard == nil {
		return standardSyntax, true
	}
	return mysqlSyntax, asStandard != nil
}

// readDump visits the rows that SQL statements insert into the tables of jobs, executors and triggers.
func readDump(text string, visit func(*row)) error {
	syntax, certain := syntaxOf(text)
	return scanDump(text, syntax, func(r *row) {
		r.ambiguous = !certain && strings.Contains(r.Source, `\`)
		visit(r)
	})
}

// dump reads the statements of a file. It looks for their first words anywhere, because not every database ends a
// statement with a semicolon.
type dump struct {
	scanner
	// created has the columns of the tables whose CREATE TABLE was read.
	created map[table][]string
	visit   func(*row)
}

func scanDump(text string, syntax syntax, visit func(*row)) error {
	d := &dump{scanner: scanner{text: text, syntax: syntax, line: 1}, created: map[table][]string{}, visit: visit}
	for d.next(); !d.ended(); {
		switch {
		case d.accept("INSERT", "REPLACE"):
			for d.accept("OR", "REPLACE", "IGNORE", "DELAYED", "LOW_PRIORITY", "INTO") {
			}
			d.insert()
		case d.accept("CREATE"):
			for d.accept("UNLOGGED", "TABLE", "IF", "NOT", "EXISTS") {
			}
			if t := d.table(); t != otherTable && d.token.is("(") {
				d.created[t] = d.columns()
			}
		case d.accept("COPY"):
			d.copyRows()
		case d.accept("UPDATE", "DELETE"):
			line := d.lineAt(d.start)
			if d.accept("FROM"); d.table() == jobTable {
				visit(&row{Node: &tree.Node{Line: line}, table: jobChange})
			}
		default:
			d.next()
		}
	}
	return d.err
}

// table reads the name of a table, which the names of a database and a schema may precede.
func (d *dump) table() table {
	for {
		name := d.token.text
		if d.next(); !d.accept(".") {
			return tablesByName[strings.ToLower(name)]
		}
	}
}

// columns reads the list of a CREATE TABLE, an INSERT or a COPY.
func (d *dump) columns() (names []string) {
	for _, item := range d.list() {
		if len(item) > 0 && !slices.ContainsFunc([]string{"PRIMARY", "KEY", "UNIQUE", "INDEX", "CONSTRAINT", "FOREIGN", "CHECK", "FULLTEXT", "CLUSTER", "NOT"}, item[0].is) {
			names = append(names, item[0].text)
		}
	}
	d.next()
	return names
}

// insert reads the rest of an INSERT statement, from the name of the table.
func (d *dump) insert() {
	t := d.table()
	if t == otherTable {
		return
	}
	columns := d.created[t]
	if d.token.is("(") {
		columns = d.columns()
	}
	for d.accept("OVERRIDING", "SYSTEM") {
	}
	if !d.accept("VALUES", "VALUE") {
		d.fail("only INSERT statements with VALUES are supported for %s: load the file into a database and dump the table", t)
	}
	d.accept("VALUES") // after OVERRIDING SYSTEM VALUE
	for d.token.is("(") {
		r, start := newRow(t, d.lineAt(d.start)), d.start
		items := d.list()
		values, computed := make([]string, len(items)), make([]bool, len(items))
		for i, item := range items {
			text, constant := valueOf(item, d.syntax)
			if computed[i] = !constant; constant {
				values[i] = text
			}
		}
		r.Source = d.text[start:d.at]
		d.add(r, columns, values, computed)
		d.next()
		d.accept(",")
	}
}

// add completes a row and visits it. computed, which may be nil, marks the values that only a database can evaluate.
func (d *dump) add(r *row, columns, values []string, computed []bool) {
	if columns == nil {
		columns = usualColumns(r.table, values)
	}
	if d.err == nil && len(values) != len(columns) {
		d.fail("a row has %d values for %d columns of %s: dump the table together with its CREATE TABLE statement, or with column names",
			len(values), len(columns), r.table)
	}
	if d.err != nil {
		return
	}
	r.set(columns, values)
	for i := range computed {
		if name := strings.ToLower(columns[i]); computed[i] && !strings.HasSuffix(name, "time") && name != "id" && name != "job_group" {
			r.computed = name
		}
	}
	d.visit(r)
}

// copyRows reads PostgreSQL's COPY … FROM stdin. Its rows are lines, which must be skipped for other tables too.
func (d *dump) copyRows() {
	t := d.table()
	columns := d.created[t]
	if d.token.is("(") {
		columns = d.columns()
	}
	if !d.accept("FROM") || !d.token.is("stdin") {
		return
	}
	options, rest, _ := strings.Cut(d.text[d.at:], "\n")
	if strings.TrimSpace(options) != ";" && t != otherTable {
		d.fail("COPY with options is not supported: dump the tables with pg_dump")
	}
	for d.err == nil {
		d.start = len(d.text) - len(rest)
		line, after, _ := strings.Cut(rest, "\n")
		switch rest = after; {
		case strings.TrimSuffix(line, "\r") == `\.`:
			d.at = len(d.text) - len(rest)
			d.next()
			return
		case rest == "":
			d.fail(`the rows of COPY do not end with \.: the file may be truncated, so dump the tables again`)
		case t != otherTable:
			r := newRow(t, d.lineAt(d.start))
			r.Source = line
			d.add(r, columns, splitTabs(line, unescapePostgres), nil)
		}
	}
}

// splitTabs returns the values of a line in which tabs separate escaped values and \N stands for NULL.
func splitTabs(line string, unescape func(string) string) []string {
	values := strings.Split(strings.TrimSuffix(line, "\r"), "\t")
	for i, value := range values {
		if values[i] = unescape(value); value == `\N` {
			values[i] = ""
		}
	}
	return values
}
