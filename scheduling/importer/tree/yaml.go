package tree

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// maxYAMLBytes bounds the texts of a file with its aliases resolved.
const maxYAMLBytes = 32 << 20

// maxTagDirectives bounds the %TAG directives, because the library compares each with all earlier ones.
const maxTagDirectives = 1000

// YAML returns the documents of a text that are not empty. Aliases and merge keys are resolved.
func YAML(text string) (documents []*Node, err error) {
	if estimateValues(text) > maxNodes || strings.Count(text, "%TAG") > maxTagDirectives {
		return nil, ErrTooComplex
	}
	decoder, r := yaml.NewDecoder(strings.NewReader(text)), &yamlReader{lines: strings.Split(text, "\n")}
	for {
		var document yaml.Node
		if err := decoder.Decode(&document); errors.Is(err, io.EOF) {
			return documents, nil
		} else if err != nil {
			if at := templateAction().FindStringIndex(text); at != nil {
				return nil, fmt.Errorf("%w (%w)", templateError(1+strings.Count(text[:at[0]], "\n")), err)
			}
			return nil, err
		}
		for _, top := range document.Content {
			n := r.convert(top, 0)
			if r.tooComplex {
				return nil, ErrTooComplex
			} else if r.template > 0 {
				return nil, templateError(r.template)
			}
			if !n.empty() {
				documents = append(documents, n)
			}
		}
	}
}

// estimateValues returns an upper bound for the number of keys, values and comments in a text, or its number of lines if
// that is greater. The YAML library builds a whole document before its size can be checked, and needs several hundred
// bytes for each value, so the limit must be applied to the text.
func estimateValues(text string) int {
	values := 0
	for i := range len(text) {
		switch text[i] {
		case '[', '#':
			values++
		case ',', '{', '?': // each can start a pair of a key and a value
			values += 2
		case '-', ':':
			if i+1 == len(text) || text[i+1] <= ' ' || text[i+1] >= utf8.RuneSelf { // YAML has line breaks outside ASCII
				values += 2
			}
		}
	}
	return max(values, strings.Count(text, "\n"))
}

var templateAction = lazyregexp.New(`\{\{-?\s*(\.Values|\.Release|if|range|with|include|toYaml)\b`)

func templateError(line int) error {
	return fmt.Errorf(`line %d: {{ … }} is a template that has not been rendered: import the output of "helm template" instead`, line)
}

type yamlReader struct {
	template     int // the first line with {{ … }}, which YAML reads as a mapping whose key is one
	lines        []string
	nodes, bytes int
	tooComplex   bool
}

func (r *yamlReader) convert(y *yaml.Node, depth int) *Node {
	n := &Node{Line: y.Line, IsList: y.Kind == yaml.SequenceNode}
	r.nodes, r.bytes = r.nodes+1, r.bytes+len(y.Value)
	if r.tooComplex = r.tooComplex || depth > maxDepth || r.nodes > maxNodes || r.bytes > maxYAMLBytes; r.tooComplex {
		return n
	}
	switch y.Kind {
	case yaml.AliasNode:
		return r.convert(y.Alias, depth+1)
	case yaml.SequenceNode:
		for _, item := range y.Content {
			n.Children = append(n.Children, r.convert(item, depth+1))
		}
	case yaml.MappingNode:
		r.members(n, y, depth)
	default:
		if y.Tag != "!!null" {
			n.Text, n.fromYAML = y.Value, true
		}
	}
	return n
}

func (r *yamlReader) members(n *Node, y *yaml.Node, depth int) {
	var merged []*Node
	own := map[string]bool{}
	n.Children = []*Node{}
	for pair := range slices.Chunk(y.Content, 2) {
		if pair[0].Kind == yaml.MappingNode {
			r.template = cmp.Or(r.template, pair[0].Line)
		}
		child := r.convert(pair[len(pair)-1], depth+1)
		switch child.Key = pair[0].Value; {
		case pair[0].Tag != "!!merge":
			n.Children, own[child.Key] = append(n.Children, child), true
		case child.IsList:
			merged = append(merged, child.Children...)
		default:
			merged = append(merged, child)
		}
	}
	for _, object := range merged {
		for _, child := range object.Children {
			if !own[child.Key] {
				n.Children, own[child.Key] = append(n.Children, child), true
			}
		}
	}
	if depth <= 2 && y.Style != yaml.FlowStyle { // a document, or an item of a list in it
		n.Source = r.source(y)
	}
}

// source returns the lines of a mapping: up to one that is indented less, or that ends the document.
func (r *yamlReader) source(y *yaml.Node) string {
	lines := r.lines[min(max(y.Line, 1), len(r.lines))-1:]
	end := 1 + slices.IndexFunc(lines[1:], func(line string) bool {
		rest := strings.TrimLeft(line, " ")
		return strings.HasPrefix(line, "---") || rest != "" && rest[0] != '#' && len(line)-len(rest) < y.Column-1
	})
	if end > 0 {
		lines = lines[:end]
	}
	text := strings.Join(lines, "\n")
	r.bytes += len(text) / 4 // a line is in up to three sources
	return text
}
