package expr

import (
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A segment is a part of an expanded text: either text that the job's author wrote, or one value of the run.
type segment struct {
	text string
	// reference names the origin of a value. It is empty for the author's text.
	reference string
	// mixed is set for a value in which a function may have combined the author's text with other values.
	mixed bool
}

func joined(segments []segment) string {
	var b strings.Builder
	for _, s := range segments {
		b.WriteString(s.text)
	}
	return b.String()
}

// segments returns the text of a reference or an expression. A template has the same segments whether or not it is the
// result of a conditional.
func (e *Evaluator) segments(name string, secret func(name string) (string, error)) (segments []segment, _ error) {
	if e.task.Expr(name) == nil {
		read := e.required
		if _, isSecret := model.SecretReference(name); isSecret {
			read = secret
		}
		text, err := read(name)
		return []segment{{text: text, reference: name}}, err
	}
	r, err := e.evaluate(name)
	if err != nil {
		return nil, err
	}
	size := 0
	for _, part := range resultParts(r.root) {
		s := segment{mixed: part.joins}
		if !part.constant {
			s.reference = name
		}
		if s.text, err = e.textOf(name, part.value, part.constant); err != nil {
			return nil, err
		}
		if s.text, err = e.withSecrets(s.text, secret); err != nil {
			return nil, err
		}
		size += len(s.text)
		if size > MaxExpanded {
			return nil, errTooLong
		}
		segments = append(segments, s)
	}
	return segments, nil
}

// resultParts returns the parts of an evaluated expression whose values, one after the other, form its result.
func resultParts(n hclsyntax.Expression) (parts []*bounded) {
	switch n := n.(type) {
	case *recorded:
		return resultParts(n.Expression)
	case *formatted:
		return resultParts(n.Expression)
	case *conditional:
		return resultParts(n.chosen)
	case *hclsyntax.TemplateExpr:
		for _, part := range n.Parts {
			parts = append(parts, resultParts(part)...)
		}
	case *bounded:
		parts = resultParts(n.Expression)
		if parts == nil {
			return []*bounded{n}
		}
	}
	return parts
}
