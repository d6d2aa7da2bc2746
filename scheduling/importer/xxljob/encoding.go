package xxljob

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/htmlindex"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// declaredCharset matches the statement with which a dump declares its character set.
var declaredCharset = lazyregexp.New(`(?i)\bSET (?:NAMES|client_encoding =) '?(\w+)`)

// standardCharsets maps names of MySQL and PostgreSQL to those of the WHATWG Encoding Standard, where they differ.
var standardCharsets = map[string]string{"utf8mb3": "utf-8", "utf8mb4": "utf-8", "euc-cn": "gbk", "win1252": "windows-1252"}

// readFile is like readRows for a file that is UTF-8 or declares its character set. The conversion must come before
// parsing, because the second byte of a Chinese character can look like a backslash.
func readFile(text string, visit func(*row)) error {
	notUTF8 := input.CheckText([]byte(text))
	if notUTF8 == nil { // A dump that was converted with iconv still declares its old character set.
		return readRows(text, visit)
	}
	declared := declaredCharset().FindStringSubmatch(text)
	if declared == nil {
		return notUTF8
	}
	name := strings.ReplaceAll(strings.ToLower(declared[1]), "_", "-")
	charset, err := htmlindex.Get(cmp.Or(standardCharsets[name], name))
	if err != nil {
		return notUTF8
	}
	if text, err = charset.NewDecoder().String(text); err != nil {
		return fmt.Errorf("decoding the file as %s: %w", declared[1], err)
	}
	// Other tables may have binary columns, so only the rows that are used must be valid.
	var invalid error
	err = readRows(text, func(r *row) {
		if invalid == nil && r.table != otherTable && r.table != jobChange && slices.ContainsFunc(r.Children, isUndecodable) {
			invalid = fmt.Errorf("line %d: the row is not in the character set %s, which the file declares: convert the file to UTF-8 with iconv", r.Line, declared[1])
		}
		visit(r)
	})
	return cmp.Or(invalid, err)
}

func isUndecodable(column *tree.Node) bool { return strings.ContainsRune(column.Text, utf8.RuneError) }
