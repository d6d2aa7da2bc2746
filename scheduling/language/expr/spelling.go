package expr

import (
	"encoding/json"
	"iter"
	"strings"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"golang.org/x/text/unicode/norm"

	"github.com/rota-scheduler/rota/fsm/input"
)

// cty normalizes every string to Unicode NFC. That suits comparisons, but a file name that has "e" and a combining accent
// would name another file. An expression is therefore evaluated in NFC, and its result is spelled as its inputs were.

// spellings records how the inputs of one expression were spelled. Its zero value is ready for use.
type spellings struct {
	// values and characters map NFC to the original spelling, or to "" if there are several or it is lost.
	values, characters spellingTable
	// pending has the texts that are not in characters yet. Most expressions never need that table.
	pending []string
	// changed is set once an input differs from its string in cty.
	changed bool
}

type spellingTable map[string]string

func (t *spellingTable) add(normal, original string) {
	if *t == nil {
		*t = spellingTable{}
	}
	if known, ok := (*t)[normal]; ok && known != original {
		original = ""
	}
	(*t)[normal] = original
}

const inexact = "The result cannot be kept exact, because the values spell one character in several Unicode forms, or have half of a surrogate pair. " +
	"Pass the whole value to the task, and let the task compute the result."

// addValue records a string that may become the result as a whole.
func (s *spellings) addValue(text string) {
	normal := norm.NFC.String(text)
	if s.values[normal] != text {
		s.values.add(normal, text)
		s.addText(text)
	}
}

// addText records only the characters of a string.
func (s *spellings) addText(text string) {
	s.pending = append(s.pending, text)
	s.changed = s.changed || !norm.NFC.IsNormalString(text)
}

// addJSON records the strings of a document. exact is false if the document itself has been normalized. It returns the
// document with normalized strings, because cty refuses a key whose escapes are not in NFC.
func (s *spellings) addJSON(document string, exact bool) string {
	if !strings.Contains(document, `\u`) && utf8.RuneCountInString(document) == len(document) {
		return document // ASCII has only one spelling
	}
	return quotation().ReplaceAllStringFunc(document, func(quoted string) string {
		var text string
		switch {
		case json.Unmarshal([]byte(quoted), &text) != nil: // jsondecode reports it
		case input.LoneHalf([]byte(quoted)) != "":
			s.changed = true
			s.characters.add(string(utf8.RuneError), "")
			s.addText(text)
		case exact:
			s.addValue(text)
		default:
			s.addText(text)
		}
		if norm.NFC.IsNormalString(text) {
			return quoted
		}
		normal, _ := json.Marshal(norm.NFC.String(text)) // a string can always be encoded
		return string(normal)
	})
}

// charactersOf yields the pieces of a text that are normalized independently of each other.
func charactersOf(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for text != "" {
			n := max(norm.NFC.NextBoundaryInString(text, true), 1)
			if !yield(text[:n]) {
				return
			}
			text = text[n:]
		}
	}
}

// restore returns a string of cty in the spelling of the inputs, or unchanged and false if that is ambiguous. It adds
// its cost to work.
func (s *spellings) restore(normal string, work *int) (string, bool) {
	const bytesPerUnit = 4
	if !s.changed {
		return normal, true
	}
	if original := s.values[normal]; original != "" {
		return original, true
	}
	for _, text := range s.pending {
		*work += len(text) / bytesPerUnit
		s.addCharacters(text)
	}
	s.pending = nil
	*work += len(normal) / bytesPerUnit
	var b strings.Builder
	for c := range charactersOf(normal) {
		if original, known := s.characters[c]; known {
			c = original
		}
		if c == "" {
			return normal, false
		}
		b.WriteString(c)
	}
	return b.String(), true
}

func (s *spellings) addCharacters(text string) {
	for original := range charactersOf(text) {
		normal := norm.NFC.String(original)
		for c := range charactersOf(normal) {
			if c != normal { // normalization has divided the character
				original = ""
			}
			s.characters.add(c, original)
		}
	}
}

// addConstant records the strings that the author of an expression wrote.
func (s *spellings) addConstant(v cty.Value) {
	switch {
	case v.IsNull():
	case v.Type() == cty.String:
		s.addText(v.AsString())
	case v.CanIterateElements():
		for _, element := range v.AsValueSlice() {
			s.addConstant(element)
		}
	}
}

// rewriters are the functions that replace characters, so that their spelling could not be restored afterwards.
var rewriters = map[string]func(string) string{"lower": strings.ToLower, "upper": strings.ToUpper, "urlencode": urlEncode}

// exactCall is a call of jsondecode or of a rewriter. These need the original spelling of their argument.
type exactCall struct {
	*hclsyntax.FunctionCallExpr
	evaluator *Evaluator
}

func (n *exactCall) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	arg, diags := n.Args[0].Value(ctx)
	if diags.HasErrors() {
		return cty.DynamicVal, diags
	}
	if n.evaluator.checking || arg.IsNull() || arg.Type() != cty.String {
		return callWith(ctx, n.FunctionCallExpr, arg)
	}
	known := &n.evaluator.current.spellings
	text, exact := known.restore(arg.AsString(), &n.evaluator.work)
	rewrite := rewriters[n.Name]
	if rewrite == nil {
		return callWith(ctx, n.FunctionCallExpr, cty.StringVal(known.addJSON(text, exact)))
	}
	if !exact {
		return failure(inexact)
	}
	text = rewrite(text)
	known.addValue(text)
	return cty.StringVal(text), nil
}
