package jobspec

import (
	"bytes"
	"slices"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// A section is a part of a source that can be parsed by itself: the whole source, or some of its top-level blocks.
type section struct {
	src   Source
	start hcl.Pos
	end   int
}

func wholeOf(src Source) section { return section{src, hcl.InitialPos, len(src.Bytes)} }

func (s section) text() []byte { return s.src.Bytes[s.start.Byte:s.end] }

// check applies checkShape to a section that starts at the beginning of a line.
func (s section) check() *hcl.Diagnostic {
	problem := checkShape(Source{Name: s.src.Name, Bytes: s.text()})
	if problem == nil || s.start.Byte == 0 {
		return problem
	}
	// Check again with one blank line in place of the preceding text, so that the report has the offsets of the source.
	padded := slices.Concat(bytes.Repeat([]byte(" "), s.start.Byte-1), []byte("\n"), s.text())
	if again := checkShape(Source{Name: s.src.Name, Bytes: padded}); again != nil && again.Subject.Start.Line > 1 {
		again.Subject.Start.Line += s.start.Line - 2
		again.Subject.End.Line += s.start.Line - 2
		return again
	}
	problem.Subject = &hcl.Range{Filename: s.src.Name, Start: s.start, End: s.start}
	return problem
}

// parse returns the syntax of a section that has passed check. All positions in it refer to the whole source.
func (s section) parse() (*hcl.File, hcl.Diagnostics) {
	file, diags := s.parseSyntax(longStringPieces)
	if body, ok := file.Body.(*hclsyntax.Body); ok && !diags.HasErrors() {
		plainLineEnds(body, s)
		diags = append(diags, normaliseNames(body, s.text())...)
	}
	return file, diags
}

// nextSection returns the section that begins at start, and the number of its tokens. It takes as many top-level blocks
// as fit into size tokens, but at least one. fits is false if that block has more than limit tokens. limit must not be
// less than size.
//
// Even the tokens of a large file take too much memory, so nextSection lexes only a window, which grows until it
// contains the end of a block.
func nextSection(src Source, start hcl.Pos, size, limit int) (_ section, tokens int, fits bool) {
	window := section{src, start, start.Byte}
	for step := size; ; step = min(4*step, max(limit-tokens, 10*size)) {
		window.end = skipTokens(src.Bytes, window.end, step)
		lexed := lex(window)
		tokens = len(lexed.tokens)
		atEnd := window.end == len(src.Bytes)
		if atEnd && tokens <= size {
			return window, tokens, true
		}
		if n := boundary(src, lexed.tokens, size); n > 0 {
			window.end = lexed.tokens[n-1].Range.End.Byte
			return window, n, n <= limit
		}
		if atEnd || tokens > limit || len(lexed.errors) > maxDiagnostics { // Each error takes as much memory as several tokens.
			return window, tokens, tokens <= limit
		}
	}
}

// after returns the position that follows a section which ends with a line.
func (s section) after() hcl.Pos {
	return hcl.Pos{Line: s.start.Line + bytes.Count(s.text(), []byte("\n")), Column: 1, Byte: s.end}
}

// skipTokens returns the offset up to which the text after from has about n tokens. It does not divide a character.
func skipTokens(text []byte, from, n int) int {
	end := from
	for n > 0 && end < len(text) {
		next := min(end+n, len(text)) // No byte is more than one token.
		n -= tokensAtMost(text[end:next])
		end = next
	}
	for limit := min(end+utf8.UTFMax, len(text)); end < limit && !utf8.RuneStart(text[end]); {
		end++
	}
	return end
}

// boundary returns the number of tokens after which a section can end: the largest up to size, or else the smallest. It
// returns 0 if there is none. A section can end with any line that is outside all brackets and strings.
func boundary(src Source, tokens hclsyntax.Tokens, size int) (found int) {
	depth := 0
	for i := range tokens {
		if found > 0 && i >= size {
			break
		}
		switch t := &tokens[i]; t.Type {
		case hclsyntax.TokenOBrace, hclsyntax.TokenOBrack, hclsyntax.TokenOParen, hclsyntax.TokenOQuote, hclsyntax.TokenOHeredoc:
			depth++
		case hclsyntax.TokenCBrace, hclsyntax.TokenCBrack, hclsyntax.TokenCParen, hclsyntax.TokenCQuote, hclsyntax.TokenCHeredoc:
			depth = max(depth-1, 0)
		case hclsyntax.TokenNewline, hclsyntax.TokenComment:
			if depth == 0 && bytes.HasSuffix(t.Bytes, []byte("\n")) && canStartSection(src.Bytes[t.Range.End.Byte:]) {
				found = i + 1
			}
		}
	}
	return found
}

// canStartSection reports whether the rest of a source is read in the same way when it is parsed by itself. A byte order
// mark is ignored only at the start of a text, and a text without any LF is checked for CR line ends.
func canStartSection(rest []byte) bool {
	return !bytes.HasPrefix(rest, []byte("\uFEFF")) && bytes.IndexByte(rest, '\n') >= 0
}
