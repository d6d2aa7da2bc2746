package jobspec

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// checkCharacters refuses a text that is not UTF-8, and characters that only look like
// those of the language. It reports the first of each alone: all that the parser would say of such a
// file follows from it.
func checkCharacters(src Source, tokens hclsyntax.Tokens) *hcl.Diagnostic {
	if problem := checkEncoding(src, tokens); problem != nil {
		return problem
	}
	if bytes.IndexByte(src.Bytes, '\r') >= 0 && bytes.IndexByte(src.Bytes, '\n') < 0 {
		return errorAt(fileStart(src), "Invalid line endings", "The lines end with CR only, so they are read as one line. Save the file with LF or CRLF line endings.")
	}
	var first *hcl.Diagnostic
	more := 0
	for i := range tokens {
		summary, detail := fault(tokens[i:])
		switch {
		case summary == "":
		case first == nil:
			first = &hcl.Diagnostic{Severity: hcl.DiagError, Summary: summary, Detail: detail, Subject: tokens[i].Range.Ptr()}
		case first.Summary == summary:
			more++
		}
	}
	if more > 0 {
		first.Detail += fmt.Sprintf(" There are %d such places in the file.", more+1)
	}
	return first
}

// fault explains the first of some tokens if it is one that makes what follows
// unreadable.
func fault(tokens hclsyntax.Tokens) (summary, detail string) {
	switch first := tokens[0]; {
	case first.Type == hclsyntax.TokenInvalid:
		return lookAlike(string(first.Bytes))
	case first.Type == hclsyntax.TokenQuotedLit:
		return checkEscapes(first.Bytes)
	case first.Type != hclsyntax.TokenLessThan, tokens[1].Type != hclsyntax.TokenLessThan: // the last one is the end of the file
		return "", ""
	}
	return "Invalid heredoc", "A multi-line string begins with <<WORD at the end of a line. Remove everything after the word, including spaces."
}

// lookAlike explains a character that only looks like one of the language.
func lookAlike(text string) (summary, detail string) {
	if text[0] < ' ' {
		return invisible, fmt.Sprintf("The file contains the control character U+%04X, which terminals use for colors. Remove it.", text[0])
	}
	like, ok := input.FindLookAlike(text)
	switch {
	case !ok:
		return "", ""
	case like.Blank:
		return invisible, sentence(like.String())
	}
	return "Invalid character", sentence(like.String())
}

const invisible = "Invisible character"

// halfCharacter finds the half of a character in UTF-16, for which the HCL library puts a
// replacement character. It takes two of them for no whole one.
var halfCharacter = lazyregexp.New(`(?:^|[^\\])(?:\\\\)*(\\u[dD][89a-fA-F][0-9a-fA-F]{2})`)

func checkEscapes(text []byte) (summary, detail string) {
	if !bytes.Contains(text, []byte(`\u`)) {
		return "", ""
	}
	half := halfCharacter().FindSubmatch(text)
	if half == nil {
		return "", ""
	}
	return "Invalid character", fmt.Sprintf(`%s is half of a surrogate pair. Write the character itself, or its full code point as in \U0001F600.`, half[1])
}

// checkEncoding leaves comments alone, of which nothing is kept.
func checkEncoding(src Source, tokens hclsyntax.Tokens) *hcl.Diagnostic {
	text := src.Bytes
	if !utf8.Valid(text) {
		text = slices.Clone(text)
		for i := range tokens {
			if tokens[i].Type == hclsyntax.TokenComment {
				blankOut(text[tokens[i].Range.Start.Byte:tokens[i].Range.End.Byte])
			}
		}
	}
	bad, ok := errors.AsType[*input.Error](input.CheckText(text))
	if !ok {
		return nil
	}
	return errorAt(inputPlace(src, bad), "Invalid character encoding", sentence(bad.Problem))
}

// inputPlace is where an error of package input stands.
func inputPlace(src Source, err *input.Error) hcl.Range {
	at := hcl.Pos{Line: err.Line, Column: err.Column, Byte: err.Offset}
	return hcl.Range{Filename: src.Name, Start: at, End: at}
}

func blankOut(text []byte) {
	for i, c := range text {
		if c >= utf8.RuneSelf {
			text[i] = ' '
		}
	}
}

// plainLineEnds takes the CR out of the line ends in texts of several lines: they are
// those of the file, and shells take a CR for a part of the command. One that is written
// as \r stays.
func plainLineEnds(root hclsyntax.Node, s section) {
	src, crlf := s.src.Bytes, []byte("\r\n")
	if !bytes.Contains(s.text(), crlf) {
		return
	}
	_ = hclsyntax.VisitAll(root, func(node hclsyntax.Node) hcl.Diagnostics {
		literal, ok := node.(*hclsyntax.LiteralValueExpr)
		if ok && literal.Val.Type() == cty.String && literal.SrcRange.CanSliceBytes(src) && bytes.Contains(literal.SrcRange.SliceBytes(src), crlf) {
			literal.Val = cty.StringVal(strings.ReplaceAll(literal.Val.AsString(), "\r\n", "\n"))
		}
		return nil
	})
}
