package lsp

import (
	"fmt"
	"strings"

	"github.com/tliron/glsp"
	protocol "github.com/tliron/glsp/protocol_3_16"

	"github.com/rota-scheduler/rota/scheduling/language/jobedit"
	"github.com/rota-scheduler/rota/scheduling/language/joblang"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

var itemKinds = map[jobedit.Kind]protocol.CompletionItemKind{
	jobedit.Attribute: protocol.CompletionItemKindProperty,
	jobedit.Block:     protocol.CompletionItemKindStruct,
	jobedit.Value:     protocol.CompletionItemKindValue,
	jobedit.Function:  protocol.CompletionItemKindFunction,
	jobedit.Reference: protocol.CompletionItemKindVariable,
}

func (s *server) complete(_ *glsp.Context, params *protocol.CompletionParams) (any, error) {
	d, err := s.document(params.TextDocument.URI)
	if err != nil {
		return nil, err
	}
	offset := d.offset(params.Position)
	start, items, more := jobedit.Complete(d.text, offset, s.workspace.namesFor(d))
	list, word := protocol.CompletionList{IsIncomplete: more, Items: make([]protocol.CompletionItem, len(items))}, d.span(start, offset)
	for i, item := range items {
		list.Items[i] = protocol.CompletionItem{Label: item.Label, Kind: new(itemKinds[item.Kind]), TextEdit: protocol.TextEdit{Range: word, NewText: item.Insert}}
		if item.About != nil {
			list.Items[i].Documentation = markdown(item.About)
		}
	}
	return list, nil
}

func (s *server) hover(_ *glsp.Context, params *protocol.HoverParams) (*protocol.Hover, error) {
	d, err := s.document(params.TextDocument.URI)
	if err != nil {
		return nil, err
	}
	start, end, about := jobedit.Help(d.text, d.offset(params.Position))
	if about == nil {
		return nil, nil
	}
	return &protocol.Hover{Contents: markdown(about), Range: new(d.span(start, end))}, nil
}

func markdown(e *joblang.Entry) protocol.MarkupContent {
	var b strings.Builder
	fmt.Fprintf(&b, "`%s`\n\n%s\n\n", e.Path(), strings.ReplaceAll(e.Summary, "$", `\$`))
	for _, fact := range e.Facts() {
		fmt.Fprintf(&b, "- %s: %s\n", fact.Name, fact.Value)
	}
	if e.Example != "" {
		fmt.Fprintf(&b, "\n```hcl\n%s\n```\n", e.Example)
	}
	return protocol.MarkupContent{Kind: protocol.MarkupKindMarkdown, Value: b.String()}
}

// format leaves a document with a syntax error unchanged. Its diagnostics already show the error.
func (s *server) format(_ *glsp.Context, params *protocol.DocumentFormattingParams) ([]protocol.TextEdit, error) {
	d, err := s.document(params.TextDocument.URI)
	if err != nil {
		return nil, err
	}
	formatted, diags := jobspec.Format(d.source())
	if diags.HasErrors() || string(formatted) == d.text {
		return []protocol.TextEdit{}, nil
	}
	return []protocol.TextEdit{{Range: d.span(0, len(d.text)), NewText: string(formatted)}}, nil
}
