package jobspec

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// lexed is the result of lexing a section.
type lexed struct {
	tokens hclsyntax.Tokens
	errors hcl.Diagnostics
	// inComment is true if the section ends within a comment, which is then the last token before the end.
	inComment bool
}

// lex returns the tokens of a section.
//
// HCL's lexer reads to the end of the text for each "/*" that is not closed, and then treats it as code, which takes
// quadratic time. lex therefore closes such a comment first.
func lex(s section) lexed {
	text := s.text()
	if last := bytes.LastIndex(text, []byte("/*")); last >= 0 && !bytes.Contains(text[last+2:], []byte("*/")) {
		tokens, diags := hclsyntax.LexConfig(slices.Concat(text, []byte(" */")), s.src.Name, s.start)
		comment, end := &tokens[len(tokens)-2], &tokens[len(tokens)-1]
		if comment.Type == hclsyntax.TokenComment && bytes.HasPrefix(comment.Bytes, []byte("/*")) {
			comment.Range.End.Byte, end.Range.Start.Byte, end.Range.End.Byte = s.end, s.end, s.end
			return lexed{tokens, diags, true}
		}
	}
	tokens, diags := hclsyntax.LexConfig(text, s.src.Name, s.start)
	return lexed{tokens, diags, false}
}

// unclosed reports a comment or heredoc that is still open at the end. The parser would take quadratic time for it, and
// would report the end of the file.
func (l lexed) unclosed() *hcl.Diagnostic {
	var open []*hclsyntax.Token // heredocs, and the template sequences within them
	var suspect *hclsyntax.Token
	for i := range l.tokens {
		switch t := &l.tokens[i]; {
		case t.Type == hclsyntax.TokenOHeredoc, len(open) > 0 && closers[t.Type] == hclsyntax.TokenTemplateSeqEnd:
			open = append(open, t)
		case len(open) > 1 && t.Type == hclsyntax.TokenTemplateSeqEnd:
			open = open[:len(open)-1]
		case len(open) > 1 && suspect == nil && t.Type == hclsyntax.TokenIdent && bytes.Equal(t.Bytes, markerOf(open[0])):
			suspect = open[1] // A sequence that lacks its brace has read the end of the heredoc as a name.
		case len(open) > 0 && t.Type == hclsyntax.TokenCHeredoc:
			open, suspect = open[:len(open)-1], nil
		}
	}
	switch {
	case len(open) > 0 && suspect != nil:
		return openSequence(suspect)
	case len(open) > 1:
		return openSequence(open[1])
	case l.inComment:
		return errorAt(part(l.tokens[len(l.tokens)-2].Range, 0, 2), "Unclosed comment",
			"This comment is not closed. Close it with */, or put the text in quotes if it is a path.")
	case len(open) == 1:
		return errorAt(part(open[0].Range, 0, 2), "Unclosed heredoc", fmt.Sprintf(
			"This multi-line string is not closed. End it with a line that has only %s, followed by a line break.", markerOf(open[0])))
	}
	return nil
}

func markerOf(heredoc *hclsyntax.Token) []byte { return bytes.Trim(heredoc.Bytes, "<-\r\n") }

func openSequence(opener *hclsyntax.Token) *hcl.Diagnostic {
	return errorAt(opener.Range, "Unclosed template sequence", fmt.Sprintf(
		"This %[1]s{ has no closing brace; a # or // within it begins a comment. If it is meant for the shell, write %[1]s%[1]s{.", opener.Bytes[:1]))
}

// mistakeBefore returns the first invalid character, open string or mismatched bracket before an offset, or nil. After
// such a mistake the tokens are not what the author meant, so it is the cause of any later problem.
func (l lexed) mistakeBefore(offset int) *hcl.Diagnostic {
	var first *hcl.Diagnostic
	if len(l.errors) > 0 && l.errors[0].Subject.Start.Byte < offset {
		first, offset = l.errors[0], l.errors[0].Subject.Start.Byte
	}
	var open []*hclsyntax.Token
	for i := 0; i < len(l.tokens) && l.tokens[i].Range.Start.Byte < offset; i++ {
		switch t := &l.tokens[i]; {
		case closers[t.Type] != 0:
			open = append(open, t)
		case !isCloser(t.Type) || len(open) == 0:
		case closers[open[len(open)-1].Type] == t.Type:
			open = open[:len(open)-1]
		default:
			opener := open[len(open)-1]
			return errorAt(opener.Range, "Mismatched bracket", fmt.Sprintf("This %s is not closed before the next unmatched %s.", opener.Bytes, t.Bytes))
		}
	}
	return first
}

func isCloser(t hclsyntax.TokenType) bool {
	return t == hclsyntax.TokenCBrace || t == hclsyntax.TokenCBrack || t == hclsyntax.TokenCParen || t == hclsyntax.TokenTemplateSeqEnd
}

func errorAt(at hcl.Range, summary, detail string) *hcl.Diagnostic {
	return &hcl.Diagnostic{Severity: hcl.DiagError, Summary: summary, Detail: detail, Subject: &at}
}
