package joblang

import (
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2/hclwrite"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file has the functions with which the other files declare entries.

// attr declares an attribute. If package model lists the words that an attribute of this name accepts, they are its values.
func attr(name, valueType, example, summary string) *Entry {
	return &Entry{Name: name, Type: valueType, Summary: summary, Example: name + " = " + example, Values: model.Choices(name)}
}

// block declares a block. header is an example of its type and labels, and body an example of its content, with a
// semicolon between lines. A block that can contain blocks can also contain dynamic blocks.
func block(header, body, page, summary string, children ...*Entry) *Entry {
	name, _, _ := strings.Cut(header, " ")
	e := &Entry{Name: name, Type: Block, Summary: summary, Page: page, Children: children, Example: blockExample(header, body)}
	if slices.ContainsFunc(children, (*Entry).IsBlock) && name != dynamicName {
		e.Children = append(slices.Clip(children), dynamicBlock())
	}
	if strings.Contains(header, `"`) {
		e.labels = []string{"name"}
	}
	return e
}

func blockExample(header, body string) string {
	if !strings.Contains(body, ";") && !strings.Contains(body, "{") {
		return header + " { " + body + " }"
	}
	return string(hclwrite.Format([]byte(header + " {\n" + strings.ReplaceAll(body, ";", "\n") + "\n}")))
}

// kinds makes the first label of a block select one of the given kinds. more names its further labels.
func (e *Entry) kinds(kinds []string, more ...string) *Entry {
	e.Values, e.labels = kinds, append([]string{"kind"}, more...)
	return e
}

func (e *Entry) byDefault(value string) *Entry {
	e.Default = value
	return e
}

func (e *Entry) required() *Entry {
	e.Required = true
	return e
}

func (e *Entry) enforce() *Entry {
	e.Required, e.enforced = true, true
	return e
}

func (e *Entry) oneOf(values ...string) *Entry {
	e.Values = values
	return e
}

func (e *Entry) onlyFor(kinds ...string) *Entry {
	e.OnlyFor = kinds
	return e
}

// elsewhere sets the names that other tools use, separated by spaces.
func (e *Entry) elsewhere(names string) *Entry {
	e.OtherNames = strings.Fields(names)
	return e
}

func (e *Entry) names(blockType string) *Entry {
	e.NamesBlock = blockType
	return e
}

func (e *Entry) unwrap(names string) *Entry {
	e.wrappers = strings.Fields(names)
	return e
}

// seePage sets the page of the manual, which is otherwise that of the enclosing block.
func (e *Entry) seePage(page string) *Entry {
	e.Page = page
	return e
}

// onPage sets the page of the manual for several entries.
func onPage(page string, entries ...*Entry) []*Entry {
	for _, e := range entries {
		e.seePage(page)
	}
	return entries
}

func number(n int) string { return strconv.Itoa(n) }
