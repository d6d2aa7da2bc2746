package send

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"text/template"
	"text/template/parse"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of a template. Without recursion, and with loops over at most maxEvents that do not nest, they bound its work.
const (
	maxTemplateNodes = 2000
	// maxTemplateOutput bounds the body, in bytes.
	maxTemplateOutput = 256 << 10
	// maxTemplateWork bounds the bytes that all calls of functions take and make.
	maxTemplateWork = 2 << 20
	maxTemplateText = 8 << 10
)

// templateEvent and templateData are all that a template sees. They have no methods, and no secrets.
type templateEvent struct {
	ID, Event, Namespace, Job, Subject, RunID, State, Reason, Task, Node, OccurredAt, ScheduledAt string
	ExitCode                                                                                      int
}

type templateData struct {
	templateEvent
	Title, Text, Link, Output, Receiver, Cluster string
	Count, Omitted                               int
	Problem                                      bool
	Events                                       []templateEvent
}

func (b *Batch) templateData() templateData {
	n := b.note()
	d := templateData{
		Title: inert(n.title), Link: n.link, Output: strings.Join(n.output, "\n"), Receiver: b.Receiver.Name, Cluster: b.Cluster,
		Count: b.count(), Omitted: b.Omitted, Problem: n.bad,
	}
	d.Text = n.within(maxTemplateText, func(n *note) string { return n.body(inert) })
	for _, e := range b.Items[:min(len(b.Items), maxEvents)] {
		event := templateEvent{
			ID: e.ID, Event: e.Name, Namespace: e.Namespace, Job: e.Job, Subject: e.Subject, RunID: e.RunID, State: string(e.State),
			Reason: model.Abridged(oneLine(e.Reason), maxLine), OccurredAt: e.OccurredAt.String(), ScheduledAt: e.ScheduledAt.String(),
		}
		if a := e.EventAttempt; a != nil {
			event.Task, event.Node, event.ExitCode = a.Task, a.Node, a.ExitCode
		}
		d.Events = append(d.Events, event)
	}
	d.templateEvent = d.Events[0]
	return d
}

// fromTemplate returns the body that the receiver's template makes.
func (b *Batch) fromTemplate() ([]byte, error) {
	work := budget(maxTemplateWork)
	t, err := template.New("body").Funcs(work.functions()).Parse(b.Receiver.Template)
	if err != nil {
		return nil, err
	}
	if len(t.Templates()) > 1 || t.Tree == nil {
		return nil, errNoDefinitions
	}
	nodes := 0
	if err := checkNode(t.Root, false, &nodes); err != nil {
		return nil, err
	}
	var out boundedBuffer
	if err := t.Execute(&out, b.templateData()); err != nil {
		return nil, err
	}
	if wantsJSON(b.Receiver) && !json.Valid(out.body.Bytes()) {
		return nil, errors.New("the template does not produce valid JSON: write each string as {{json .Text}}, without quotes around it, or set Content-Type in headers")
	}
	return out.body.Bytes(), nil
}

func wantsJSON(r *model.ReceiverSpec) bool {
	for name, value := range r.Headers {
		if http.CanonicalHeaderKey(name) == "Content-Type" {
			value, _, _ = strings.Cut(strings.ToLower(value), ";")
			return strings.TrimSpace(value) == jsonType
		}
	}
	return true
}

var errNoDefinitions = errors.New("a template cannot have define, block or template: write the text in place")

// checkNode refuses what could run for long, and counts the nodes.
func checkNode(node parse.Node, inRange bool, count *int) error {
	if *count++; *count > maxTemplateNodes {
		return fmt.Errorf("the template has more than %d parts: shorten it", maxTemplateNodes)
	}
	switch n := node.(type) {
	case *parse.TemplateNode:
		return errNoDefinitions
	case *parse.RangeNode:
		over := n.Pipe.Cmds[0].String()
		if inRange || len(n.Pipe.Cmds) > 1 || over != ".Events" && over != "$.Events" {
			return errors.New("a template can range only over .Events, and not within another range")
		}
		inRange = true
	}
	for _, child := range childrenOf(node) {
		if err := checkNode(child, inRange, count); err != nil {
			return err
		}
	}
	return nil
}

func childrenOf(node parse.Node) (children []parse.Node) {
	branch := func(b *parse.BranchNode) []parse.Node {
		if b.ElseList == nil {
			return []parse.Node{b.Pipe, b.List}
		}
		return []parse.Node{b.Pipe, b.List, b.ElseList}
	}
	switch n := node.(type) {
	case *parse.ListNode:
		return n.Nodes
	case *parse.ActionNode:
		return []parse.Node{n.Pipe}
	case *parse.ChainNode:
		return []parse.Node{n.Node}
	case *parse.CommandNode:
		return n.Args
	case *parse.IfNode:
		return branch(&n.BranchNode)
	case *parse.WithNode:
		return branch(&n.BranchNode)
	case *parse.RangeNode:
		return branch(&n.BranchNode)
	case *parse.PipeNode:
		for _, command := range n.Cmds {
			children = append(children, command)
		}
	}
	return children
}

type boundedBuffer struct{ body bytes.Buffer }

func (b *boundedBuffer) Write(p []byte) (int, error) {
	if b.body.Len()+len(p) > maxTemplateOutput {
		return 0, fmt.Errorf("the template produces more than %d bytes: shorten it", maxTemplateOutput)
	}
	return b.body.Write(p)
}

// budget is how many bytes the functions of a template may still take and make.
type budget int

// functions returns json, and replacements for all built-in functions that make texts.
func (b *budget) functions() template.FuncMap {
	charged := func(f func(...any) string) func(...any) (string, error) {
		return func(args ...any) (string, error) { return b.call(f, args) }
	}
	return template.FuncMap{
		"print": charged(fmt.Sprint), "println": charged(fmt.Sprintln), "printf": b.printf,
		"html": charged(template.HTMLEscaper), "js": charged(template.JSEscaper), "urlquery": charged(template.URLQueryEscaper),
		"json": func(v any) (string, error) {
			return b.call(func(...any) string { return string(marshal(v)) }, []any{v})
		},
	}
}

// call charges for the arguments before f can multiply them.
func (b *budget) call(f func(...any) string, args []any) (string, error) {
	for _, arg := range args {
		if err := b.spend(fmt.Sprint(arg)); err != nil {
			return "", err
		}
	}
	out := f(args...)
	return out, b.spend(out)
}

func (b *budget) spend(text string) error {
	if *b -= budget(len(text)); *b < 0 {
		return fmt.Errorf("the template handles more than %d bytes of text: simplify it", maxTemplateWork)
	}
	return nil
}

// modestVerb has a small width and precision, and uses one argument once.
var modestVerb = lazyregexp.New(`%[-+# 0]*\d{0,2}(\.\d{0,3})?[a-zA-Z%]`)

func (b *budget) printf(format string, args ...any) (string, error) {
	if strings.Contains(modestVerb().ReplaceAllString(format, ""), "%") {
		return "", errors.New("use widths up to 99, precisions up to 999, and neither * nor [n]")
	}
	for _, arg := range args {
		switch arg.(type) {
		case string, int, float64, bool:
		default: // a width would hold for each of its fields
			return "", errors.New("only strings and numbers are accepted: use json for other values")
		}
	}
	return b.call(func(...any) string { return fmt.Sprintf(format, args...) }, append([]any{format}, args...))
}
