package jobspec

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// HCL reads the ${…} and %{…} of a pasted script as its own syntax. It evaluates ${1} to a number, and begins a comment at
// the # of ${f#a}. This file finds such sequences among the tokens, before they can confuse the parser. A plain ${NAME} is
// left to the preparer, which knows the names that exist.

const useFile = ` A script that is included with file("PATH") needs no escaping.`

// escapeHint says how to write a sequence that is not meant for HCL.
func escapeHint(sequence string) string {
	escaped := strings.NewReplacer("${", "$${", "%{", "%%{").Replace(sequence)
	return fmt.Sprintf("If %s is meant for the shell or another program, write %s.", sequence, escaped) + useFile
}

// These match the text after ${.
var (
	// onlyShell matches the expansions that have no use in HCL, such as ${1}, ${@}, ${#a}, ${a[@]}, ${f%.gz} and ${x:-y}.
	onlyShell = lazyregexp.New(`^(?:[@*?$]|#\S|[-!][}:]|(?:!?\d+|true|false)\}|!?\w+(?:[:#^,@]|=[^=]|\[[@$]|%[%.*/]|/[/#%*]|\*\}))`)
	// eitherLanguage matches the expansions that HCL can read as an operation, such as ${1-2}, ${x/a/b}, ${a[0]} and ${!x}.
	eitherLanguage = lazyregexp.New(`^(?:!?(?:\d+|[A-Za-z_]\w*)[-+/%?=\[]|!\w+\})`)
)

// checkShellSyntax refuses the first template sequence that is meant for a shell or another program.
func checkShellSyntax(text []byte, tokens hclsyntax.Tokens) *hcl.Diagnostic {
	var bound map[string]bool
	for i := range tokens {
		opener, isForeign := &tokens[i], false
		switch rest := text[min(opener.Range.End.Byte, len(text)):]; {
		case opener.Type == hclsyntax.TokenTemplateControl:
			isForeign = !beginsDirective(tokens[i+1:])
		case opener.Type != hclsyntax.TokenTemplateInterp:
		case onlyShell().Match(rest):
			isForeign = true
		case eitherLanguage().Match(rest):
			if bound == nil {
				bound = loopVariables(tokens)
			}
			isForeign = !usesJobValue(tokens[i+1:], bound)
		}
		if isForeign {
			detail := fmt.Sprintf("In a string, %s begins a template sequence of HCL. ", opener.Bytes[:2])
			return errorAt(opener.Range, "Unescaped shell syntax", detail+escapeHint(sequenceAt(text[opener.Range.Start.Byte:])))
		}
	}
	return nil
}

// beginsDirective reports whether the tokens after %{ begin with a keyword of templates.
func beginsDirective(tokens hclsyntax.Tokens) bool {
	i := slices.IndexFunc(tokens, func(t hclsyntax.Token) bool {
		return t.Type != hclsyntax.TokenNewline && t.Type != hclsyntax.TokenComment
	})
	return slices.Contains([]string{"if", "else", "endif", "for", "endfor"}, string(tokens[i].Bytes)) // the last token is the end of the file
}

// loopVariables returns the names that the for expressions and directives of a text declare.
func loopVariables(tokens hclsyntax.Tokens) map[string]bool {
	names := map[string]bool{}
	for i := range len(tokens) - 3 {
		if tokens[i].Type == hclsyntax.TokenIdent && string(tokens[i].Bytes) == "for" {
			names[string(tokens[i+1].Bytes)] = true
			if tokens[i+2].Type == hclsyntax.TokenComma {
				names[string(tokens[i+3].Bytes)] = true
			}
		}
	}
	return names
}

// usesJobValue reports whether the tokens after ${ refer to a value or a function of the job file. It reads up to the end
// of the sequence, or to the start of a nested one.
func usesJobValue(tokens hclsyntax.Tokens, bound map[string]bool) bool {
	for i := 0; i+3 < len(tokens) && tokens[i].Type != hclsyntax.TokenTemplateSeqEnd && tokens[i].Type != hclsyntax.TokenTemplateInterp; i++ {
		if tokens[i].Type != hclsyntax.TokenIdent {
			continue
		}
		name, next, member := string(tokens[i].Bytes), tokens[i+1].Type, string(tokens[i+2].Bytes)
		if member == `"` {
			member = string(tokens[i+3].Bytes)
		}
		isSelected := next == hclsyntax.TokenDot || next == hclsyntax.TokenOBrack
		isIterator := isSelected && (member == "key" || member == "value") // of a dynamic block
		if bound[name] || next == hclsyntax.TokenOParen || isIterator || isSelected && slices.Contains(reservedNames, name) {
			return true
		}
	}
	return false
}

// sequenceAt returns the sequence with which a text begins, as a shell would delimit it. For a long one it returns only the opener.
func sequenceAt(text []byte) string {
	const limit = 120
	line, _, _ := bytes.Cut(text[:min(len(text), limit)], []byte("\n"))
	depth := 0
	for i, c := range line {
		switch {
		case c == '{':
			depth++
		case c == '}' && depth == 1:
			return string(line[:i+1])
		case c == '}':
			depth--
		}
	}
	return string(text[:2])
}
