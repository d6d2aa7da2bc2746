// Package jobedit provides completion and help for a job file that is being edited. The language server and the web UI
// both use it.
//
// It accepts any text, however incomplete, and evaluates nothing. Its time and memory are proportional to the text. It
// keeps no state, and is safe for concurrent use.
package jobedit

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rota-scheduler/rota/scheduling/language/joblang"
)

// An Item is something that can be written at a position.
type Item struct {
	// Label is the word itself, and Insert the text that completes it.
	Label, Insert string
	Kind          Kind
	// About describes the word. For a value, it describes the attribute. It is nil for a name that the files declare.
	About *joblang.Entry
}

// Kind is the kind of an [Item].
type Kind string

// Kinds of items.
const (
	Attribute Kind = "attribute"
	Block     Kind = "block"
	Value     Kind = "value"
	Function  Kind = "function"
	Reference Kind = "reference"
)

// maxItems bounds the result of Complete.
const maxItems = 500

// Complete returns the items that can replace the text from start to the given byte offset. shared holds the names that
// other files declare, and may be nil. more is true if there are further items, which a longer word would find.
func Complete(text string, offset int, shared Names) (start int, items []Item, more bool) {
	offset = min(max(offset, 0), len(text))
	start = wordStart(text, offset)
	word := strings.ToLower(text[start:offset])
	items = slices.DeleteFunc(candidates(text, start, shared), func(item Item) bool { return !strings.Contains(strings.ToLower(item.Label), word) })
	if rest := strings.TrimLeftFunc(text[offset:], func(r rune) bool { return r == ' ' || !isSeparator(r) }); rest != "" && strings.Contains("=({", rest[:1]) {
		for i := range items { // The word is being corrected, and already has what follows it.
			if items[i].Kind != Value && items[i].Kind != Reference {
				items[i].Insert = items[i].Label
			}
		}
	}
	return start, items[:min(len(items), maxItems)], len(items) > maxItems
}

// Help returns the description of the word at a byte offset, and the offsets of that word. It returns nil if the word
// has none.
func Help(text string, offset int) (start, end int, about *joblang.Entry) {
	offset = min(max(offset, 0), len(text))
	start, end = wordStart(text, offset), len(text)
	if length := strings.IndexFunc(text[offset:], isSeparator); length >= 0 {
		end = offset + length
	}
	word := text[start:end]
	if at := locate(text, start); at.isAtName() {
		return start, end, at.block.Child(word) // even if the driver does not accept it
	}
	for _, item := range candidates(text, start, nil) {
		if item.Label == word && (item.Kind != Function || strings.HasPrefix(text[end:], "(")) {
			return start, end, item.About
		}
	}
	return start, end, nil
}

func isSeparator(r rune) bool {
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("_-.", r)
}

func wordStart(text string, offset int) int {
	i := strings.LastIndexFunc(text[:offset], isSeparator)
	if i < 0 {
		return 0
	}
	_, size := utf8.DecodeRuneInString(text[i:offset])
	return i + size
}

// candidates returns all items that can begin at an offset.
func candidates(text string, offset int, shared Names) []Item {
	at := locate(text, offset)
	if at.unknown {
		return nil
	}
	scope := scopeAt(text, offset, shared)
	switch {
	case at.isAtName():
		return nameItems(at, scope)
	case at.attribute == "":
		return labelItems(at, scope)
	case at.inside(hclsyntax.TokenOQuote):
		return valueItems(at, scope, false)
	case at.inside(hclsyntax.TokenOHeredoc):
		return nil
	case slices.Contains(at.open, hclsyntax.TokenTemplateInterp):
		return expressionItems(scope)
	}
	return append(valueItems(at, scope, true), expressionItems(scope)...)
}

func nameItems(at *position, scope *scope) (items []Item) {
	if at.block == nil {
		return nil
	}
	kind := ""
	if len(at.block.Values) > 0 {
		kind = at.label
	} else if at.block.Name == "task" {
		kind = scope.driver
	}
	for _, e := range at.block.Accepted(kind) {
		if e.IsBlock() {
			items = append(items, Item{e.Name, e.Name + " ", Block, e})
		} else {
			items = append(items, Item{e.Name, e.Name + " = ", Attribute, e})
		}
	}
	return items
}

// labelItems returns the items for the first label of a block.
func labelItems(at *position, scope *scope) []Item {
	block := at.block.Child(at.first)
	if block == nil || !at.inside(hclsyntax.TokenOQuote) || at.labels > 0 {
		return nil
	}
	if block.Name != "dynamic" {
		return wordItems(slices.Concat(block.Values, scope.names[block.NamesBlock]), block, false)
	}
	var items []Item
	for _, e := range at.block.Children {
		if e.IsBlock() && e != block {
			items = append(items, Item{e.Name, e.Name, Block, e})
		}
	}
	return items
}

// valueItems returns the words and names that an attribute accepts.
func valueItems(at *position, scope *scope, quoted bool) []Item {
	e := at.block.Child(at.attribute)
	switch {
	case e == nil:
		return nil
	case e.Type == joblang.Bool && quoted:
		return wordItems([]string{"true", "false"}, e, false)
	}
	names := slices.DeleteFunc(slices.Clone(scope.names[e.NamesBlock]), func(name string) bool { return e.NamesBlock == "task" && name == scope.task })
	return append(wordItems(e.Values, e, quoted), wordItems(names, nil, quoted)...)
}

func wordItems(words []string, about *joblang.Entry, quoted bool) []Item {
	items := make([]Item, len(words))
	for i, word := range words {
		items[i] = Item{word, word, Value, about}
		if quoted {
			items[i].Insert = strconv.Quote(word)
		}
	}
	return items
}

// expressionItems returns the references and functions.
func expressionItems(scope *scope) (items []Item) {
	add := func(form string, names []string, about *joblang.Entry) {
		for _, name := range names {
			label := strings.Replace(form, "NAME", name, 1)
			items = append(items, Item{label, label, Reference, about})
		}
	}
	add("var.NAME", scope.names["variable"], nil)
	add("local.NAME", scope.names["locals"], nil)
	for _, e := range joblang.References() {
		switch root, _, _ := strings.Cut(e.Name, "."); root {
		case "params":
			add(e.Name, scope.names["param"], e)
		case "tasks":
			add(e.Name, slices.DeleteFunc(slices.Clone(scope.names["task"]), func(name string) bool { return name == scope.task }), e)
		default:
			items = append(items, Item{e.Name, strings.TrimSuffix(e.Name, "KEY"), Reference, e})
		}
	}
	for _, e := range joblang.Functions() {
		items = append(items, Item{e.Name, e.Name + "(", Function, e})
	}
	return items
}
