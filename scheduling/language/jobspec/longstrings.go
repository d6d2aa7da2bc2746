package jobspec

import (
	"bytes"
	"math"
	"slices"
	"sort"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// HCL's lexer divides a string at each line end, $ and %, and its parser joins the pieces in quadratic time. The plain
// text of a long string is therefore joined here. The parser gets a filler that has few pieces, but as many bytes and
// lines, so that all positions stay valid. The text then replaces the filler in the syntax tree.

// longStringPieces is the number of pieces from which a string counts as long.
const longStringPieces = 1200

// plainText is the text of a string between two template sequences or delimiters.
type plainText struct {
	value string
	at    hcl.Range
	// placed is set once the text is in the syntax tree.
	placed bool
}

// longStrings holds the plain texts that were taken out of a section, in the order of their positions.
type longStrings []plainText

// withoutLongStrings returns the text of a section with fillers in the strings that have at least minPieces pieces.
func (s section) withoutLongStrings(minPieces int) (text []byte, taken longStrings) {
	text = s.text()
	if !mayHavePieces(text, minPieces) {
		return text, nil
	}
	take := func(tokens []*hclsyntax.Token) {
		if len(tokens) > minPieces {
			taken = append(taken, plainTexts(tokens)...)
		}
	}
	var open [][]*hclsyntax.Token // for each open string, its delimiter and the tokens that are directly within it
	tokens := lex(s).tokens
	for i := range tokens {
		t, last := &tokens[i], len(open)-1
		switch t.Type {
		case hclsyntax.TokenOQuote, hclsyntax.TokenOHeredoc:
			open = append(open, []*hclsyntax.Token{t})
		case hclsyntax.TokenQuotedLit, hclsyntax.TokenStringLit, hclsyntax.TokenTemplateInterp, hclsyntax.TokenTemplateControl, hclsyntax.TokenTemplateSeqEnd,
			hclsyntax.TokenQuotedNewline, hclsyntax.TokenInvalid, hclsyntax.TokenBadUTF8: // a filler must not cover a mistake
			if last >= 0 {
				open[last] = append(open[last], t)
			}
		case hclsyntax.TokenCQuote, hclsyntax.TokenCHeredoc:
			if last >= 0 {
				take(open[last])
				open = open[:last]
			}
		}
	}
	for _, unclosed := range open {
		take(unclosed)
	}
	slices.SortFunc(taken, func(a, b plainText) int { return a.at.Start.Byte - b.at.Start.Byte })
	text = slices.Clone(text)
	for _, p := range taken {
		overwrite(text[p.at.Start.Byte-s.start.Byte : p.at.End.Byte-s.start.Byte])
	}
	return text, taken
}

// mayHavePieces reports whether a string of a text may have n pieces to join. It saves most files from being lexed again.
func mayHavePieces(text []byte, n int) bool {
	count := func(s string) int { return bytes.Count(text, []byte(s)) }
	pieces := 1 + 2*(count("$")-count("${")+count("%"))
	if count("<<") > 0 {
		pieces += count("\n")
	}
	return pieces >= n
}

func isPlainText(t *hclsyntax.Token) bool {
	return t.Type == hclsyntax.TokenStringLit || t.Type == hclsyntax.TokenQuotedLit
}

// plainTexts returns the plain texts of a string, given its opening delimiter and its tokens.
func plainTexts(tokens []*hclsyntax.Token) (texts []plainText) {
	pieces := piecesOf(tokens)
	for start := 0; start < len(tokens); start++ {
		end := start
		for end < len(tokens) && isPlainText(tokens[end]) {
			end++
		}
		if end > start {
			texts = append(texts, plainText{value: strings.Join(pieces[start:end], ""), at: hcl.RangeBetween(tokens[start].Range, tokens[end-1].Range)})
		}
		start = end
	}
	return texts
}

// piecesOf returns the text of each token, without the white space that ~ and <<- remove.
func piecesOf(tokens []*hclsyntax.Token) []string {
	pieces := make([]string, len(tokens))
	strips := func(i int) bool {
		return i < len(tokens) && !isPlainText(tokens[i]) && bytes.ContainsRune(tokens[i].Bytes, '~')
	}
	for i := range tokens {
		if !isPlainText(tokens[i]) {
			continue
		}
		pieces[i], _ = hclsyntax.ParseStringLiteralToken(*tokens[i]) // the filler keeps an invalid escape for the parser
		if strips(i - 1) {
			pieces[i] = strings.TrimLeftFunc(pieces[i], unicode.IsSpace)
		}
		if strips(i + 1) {
			pieces[i] = strings.TrimRightFunc(pieces[i], unicode.IsSpace)
		}
	}
	if bytes.HasPrefix(tokens[0].Bytes, []byte("<<-")) {
		unindent(pieces[1:])
	}
	return pieces
}

// unindent removes the indentation that all lines have in common. It ignores blank lines.
func unindent(pieces []string) {
	var lines []int
	common := math.MaxInt
	for i, piece := range pieces {
		content := strings.TrimLeftFunc(piece, unicode.IsSpace)
		beginsLine := i == 0 || strings.HasSuffix(pieces[i-1], "\n")
		blank := content == "" && strings.HasSuffix(piece, "\n")
		if beginsLine && !blank {
			lines = append(lines, i)
			common = min(common, utf8.RuneCountInString(strings.TrimSuffix(piece, content)))
		}
	}
	for _, i := range lines {
		for range common {
			_, size := utf8.DecodeRuneInString(pieces[i])
			pieces[i] = pieces[i][size:]
		}
	}
}

// overwrite turns the source of a plain text into its filler. Whole lines become one interpolation, within which line
// ends divide nothing. The rest keeps its characters except $ and %, and with them its columns.
func overwrite(source []byte) {
	for i, c := range source {
		if c == '$' || c == '%' {
			source[i] = '.'
		}
	}
	lines := source[:max(bytes.LastIndexByte(source, '\n'), 0)]
	lineEnds := bytes.Count(lines, []byte("\n"))
	if blanks := len(lines) - lineEnds - len("${0}"); blanks >= 0 {
		copy(lines, "${0"+strings.Repeat(" ", blanks)+strings.Repeat("\n", lineEnds)+"}")
	}
}

// putBack replaces the fillers in a syntax tree. It refuses a long string that the parser has used as a label or a key.
func (l longStrings) putBack(root hclsyntax.Node) hcl.Diagnostics {
	if len(l) == 0 {
		return nil
	}
	_ = hclsyntax.VisitAll(root, func(node hclsyntax.Node) hcl.Diagnostics {
		if template, ok := node.(*hclsyntax.TemplateExpr); ok {
			template.Parts = l.replaceFillers(template.Parts)
		}
		return nil
	})
	if i := slices.IndexFunc(l, func(p plainText) bool { return !p.placed }); i >= 0 {
		return hcl.Diagnostics{errorAt(l[i].at, stringTooLong, "This string is too long for a name or a key. Use a shorter one.")}
	}
	return nil
}

// replaceFillers returns the parts of a template with one literal in place of the parts of each filler.
func (l longStrings) replaceFillers(parts []hclsyntax.Expression) (replaced []hclsyntax.Expression) {
	var previous *plainText
	for _, part := range parts {
		switch p := l.around(part.Range()); {
		case p != nil && !p.placed:
			p.placed, previous = true, p
			replaced = append(replaced, &hclsyntax.LiteralValueExpr{Val: cty.StringVal(p.value), SrcRange: p.at})
		case p == nil || p != previous:
			replaced = append(replaced, part)
		}
	}
	return replaced
}

// around returns the text whose filler contains a range, or nil.
func (l longStrings) around(at hcl.Range) *plainText {
	i := sort.Search(len(l), func(i int) bool { return l[i].at.End.Byte >= at.End.Byte })
	if i == len(l) || at.Start.Byte < l[i].at.Start.Byte || at.End.Byte == l[i].at.Start.Byte {
		return nil
	}
	return &l[i]
}

// parseSyntax is hclsyntax.ParseConfig in linear time.
func (s section) parseSyntax(minPieces int) (*hcl.File, hcl.Diagnostics) {
	text, taken := s.withoutLongStrings(minPieces)
	file, diags := hclsyntax.ParseConfig(text, s.src.Name, s.start)
	file.Bytes = s.text()
	if body, ok := file.Body.(*hclsyntax.Body); ok && !diags.HasErrors() {
		diags = append(diags, taken.putBack(body)...)
	}
	return file, diags
}
