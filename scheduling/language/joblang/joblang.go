// Package joblang describes the language of job files: every block, attribute, function and reference.
//
// The description is the only list of the blocks and attributes. The decoder in package jobspec takes its schemas from
// it, so it accepts exactly the names that are described. Allowed values, and the drivers and receivers that accept an
// attribute, come from the tables in package model. Error messages, "rota explain" and the editors all read it.
//
// Entries are built once and never change. Callers must not modify them, and may read them concurrently.
package joblang

import (
	"slices"
	"strings"
	"sync"

	"github.com/hashicorp/hcl/v2"
)

// An Entry describes a block, an attribute, a function or a reference.
type Entry struct {
	Name string `json:"name"`
	// Type is the kind of an attribute's value, or "block", "function" or "reference".
	Type string `json:"type"`
	// Summary describes the entry in one or two sentences.
	Summary string `json:"summary"`
	// Default is the value, or a description of the value, that applies if the attribute is omitted.
	Default  string `json:"default,omitempty"`
	Required bool   `json:"required,omitempty"`
	// Values lists the allowed values of an attribute or of its elements, or those of a block's first label.
	Values []string `json:"values,omitempty"`
	// OnlyFor lists the drivers of a task, or the kinds of a block, that accept the entry. It is empty if all do.
	OnlyFor []string `json:"only_for,omitempty"`
	// Example is valid HCL.
	Example string `json:"example,omitempty"`
	// OtherNames are the names that other schedulers and CI systems use for it.
	OtherNames []string `json:"other_names,omitempty"`
	// Page is the page of the manual that describes it.
	Page string `json:"page,omitempty"`
	// Children are the attributes and blocks inside a block.
	Children []*Entry `json:"children,omitempty"`
	// NamesBlock is the type of the blocks whose names are the attribute's values or the block's label, such as "task"
	// for depends_on.
	NamesBlock string `json:"-"`

	labels []string
	// enforced is true if the HCL library reports the attribute as missing. Validation reports the others.
	enforced bool
	// refused is true if no kind of the block accepts the attribute. It is in the schema so that validation can explain that.
	refused bool
	// wrappers are blocks of other tools whose content belongs directly into this block.
	wrappers []string
	parent   *Entry
	schema   *hcl.BodySchema
}

// Types of entries.
const (
	Block     = "block"
	Function  = "function"
	Reference = "reference"

	String   = "string"
	Bool     = "bool"
	Number   = "number"
	Duration = "duration"
	Time     = "time"
	Size     = "size"
	List     = "list"
	Map      = "map"
	// OneOrList is a single value or a list of values.
	OneOrList = "value or list"
	// Any is a value whose type depends on its use.
	Any = "any"
)

var file = sync.OnceValue(func() *Entry { return fileBlock().link(nil) })

// File returns the entry of a whole file, whose children are the top-level blocks.
func File() *Entry { return file() }

// link connects an entry with its parent, and builds the schemas of its blocks.
func (e *Entry) link(parent *Entry) *Entry {
	e.parent = parent
	if e.Page == "" && parent != nil {
		e.Page = parent.Page
	}
	if !e.IsBlock() {
		return e
	}
	e.schema = &hcl.BodySchema{}
	for _, child := range e.Children {
		child.link(e)
		switch {
		case child.Name == dynamicName: // The decoder expands these before it applies the schema.
		case child.IsBlock():
			e.schema.Blocks = append(e.schema.Blocks, hcl.BlockHeaderSchema{Type: child.Name, LabelNames: child.labels})
		default:
			e.schema.Attributes = append(e.schema.Attributes, hcl.AttributeSchema{Name: child.Name, Required: child.enforced})
		}
	}
	return e
}

// IsBlock reports whether the entry describes a block.
func (e *Entry) IsBlock() bool { return e.Type == Block }

// Parent returns the block that contains the entry. It returns nil for the file, a function or a reference.
func (e *Entry) Parent() *Entry { return e.parent }

// Labels returns the number of labels that a block has.
func (e *Entry) Labels() int { return len(e.labels) }

// Schema returns the attributes and blocks that a block accepts.
func (e *Entry) Schema() *hcl.BodySchema { return e.schema }

// Child returns the attribute or block of the given name inside a block, or nil. e may be nil.
func (e *Entry) Child(name string) *Entry {
	if e == nil {
		return nil
	}
	return named(e.Children, name)
}

func named(entries []*Entry, name string) *Entry {
	if i := slices.IndexFunc(entries, func(e *Entry) bool { return e.Name == name }); i >= 0 {
		return entries[i]
	}
	return nil
}

// Path returns the names of the enclosing blocks and of the entry, as in "job.task.retry".
func (e *Entry) Path() string {
	if e.parent == nil || e.parent.parent == nil {
		return e.Name
	}
	return e.parent.Path() + "." + e.Name
}

// Find returns the entry that has the given path, or the function or reference of that name, or nil.
func Find(path string) *Entry {
	found := File()
	for name := range strings.SplitSeq(path, ".") {
		found = found.Child(name)
	}
	if found == nil {
		found = named(slices.Concat(Functions(), References()), path)
	}
	return found
}

// Search returns the blocks and attributes whose path ends with the given path. If there are none, it returns those
// that other tools know by that name. The contents of templates and defaults are left out, because they repeat others.
func Search(path string) (found []*Entry) {
	var known []*Entry
	for _, e := range File().descendants() {
		switch {
		case strings.HasSuffix("."+e.Path(), "."+path):
			found = append(found, e)
		case slices.Contains(e.OtherNames, normalName(path)):
			known = append(known, e)
		}
	}
	if len(found) == 0 {
		return known
	}
	return found
}

// descendants returns the entries inside a block, nearest first. It skips the blocks that repeat the contents of others.
func (e *Entry) descendants() []*Entry {
	all := slices.Clone(e.Children)
	for i := 0; i < len(all); i++ {
		if !slices.Contains([]string{templateName, "defaults", "heartbeat", dynamicName}, all[i].Name) {
			all = append(all, slices.DeleteFunc(slices.Clone(all[i].Children), func(c *Entry) bool { return c.Name == dynamicName })...)
		}
	}
	return all
}
