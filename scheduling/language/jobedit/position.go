package jobedit

import (
	"bytes"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rota-scheduler/rota/scheduling/language/joblang"
)

// maxLexed bounds the text that is read to find a position, from the header of its job or task.
const maxLexed = 128 << 10

// A position describes the syntax at an offset. It is found from the tokens before the offset, because the parser does
// not accept a file that is being typed.
type position struct {
	frame
	outer []frame
	statement
	// unknown is true in a comment, and if the position is too far from a header.
	unknown bool
}

// A frame is a block that is open. block is nil if the language has no such block.
type frame struct {
	block *joblang.Entry
	label string
}

// A statement is the beginning of an attribute, or of the header of a block.
type statement struct {
	// first is its first word, and attribute is the same word once an equals sign has followed.
	first, attribute string
	// firstLabel is the first label of a header, and labels counts those that are complete.
	firstLabel string
	labels     int
	// open holds the brackets, quotes and interpolations that are not closed.
	open []hclsyntax.TokenType
}

// isAtName reports whether the name of an attribute or the type of a block begins at the position.
func (p *position) isAtName() bool { return !p.unknown && p.first == "" && len(p.open) == 0 }

func (p *position) inside(opening hclsyntax.TokenType) bool {
	return len(p.open) > 0 && p.open[len(p.open)-1] == opening
}

// locate returns the position at an offset. It begins at the nearest header of a job or a task, so that a mistake in
// an earlier block has no effect.
func locate(text string, offset int) *position {
	p := &position{frame: frame{block: joblang.File()}}
	start, blockType := lastHeader(text[:offset])
	if blockType == "task" {
		p.enter("job", "")
	}
	if offset-start > maxLexed {
		return &position{unknown: true}
	}
	// The lexer takes quadratic time for comments that are not closed, so the text gets an end for them.
	tokens, _ := hclsyntax.LexConfig([]byte(text[start:offset]+" */"), "", hcl.InitialPos) // An incomplete text has errors.
	for _, token := range tokens {
		if token.Range.Start.Byte >= offset-start {
			break
		}
		p.read(token)
		p.unknown = token.Type == hclsyntax.TokenComment && token.Range.End.Byte > offset-start
	}
	return p
}

// lastHeader returns the offset and the type of the last line that begins a job or a task. It returns 0 if there is none.
func lastHeader(text string) (offset int, blockType string) {
	for offset = len(text); offset > 0; {
		offset = strings.LastIndexByte(text[:offset-1], '\n') + 1
		if found, _ := headerOf(text[offset:]); found == "job" || found == "task" {
			return offset, found
		}
	}
	return 0, ""
}

func (p *position) read(token hclsyntax.Token) {
	switch token.Type {
	case hclsyntax.TokenComment:
		if bytes.HasSuffix(token.Bytes, []byte("\n")) {
			p.endLine()
		}
	case hclsyntax.TokenNewline:
		p.endLine()
	case hclsyntax.TokenEqual:
		p.attribute = p.first
	case hclsyntax.TokenIdent:
		if p.first == "" {
			p.first = string(token.Bytes)
		}
	case hclsyntax.TokenQuotedLit:
		if p.labels == 0 {
			p.firstLabel = string(token.Bytes)
		}
	default:
		p.readBracket(token.Type)
	}
}

func (p *position) endLine() {
	if len(p.open) == 0 {
		p.statement = statement{}
	}
}

func (p *position) readBracket(bracket hclsyntax.TokenType) {
	switch bracket {
	case hclsyntax.TokenOBrace, hclsyntax.TokenOBrack, hclsyntax.TokenOParen, hclsyntax.TokenOQuote, hclsyntax.TokenOHeredoc,
		hclsyntax.TokenTemplateInterp, hclsyntax.TokenTemplateControl:
		if bracket == hclsyntax.TokenOBrace && p.attribute == "" && len(p.open) == 0 {
			p.enter(p.first, p.firstLabel)
			return
		}
		p.open = append(p.open, bracket)
	case hclsyntax.TokenCBrace, hclsyntax.TokenCBrack, hclsyntax.TokenCParen, hclsyntax.TokenCQuote, hclsyntax.TokenCHeredoc,
		hclsyntax.TokenTemplateSeqEnd:
		if len(p.open) > 0 {
			p.open, p.labels = p.open[:len(p.open)-1], p.labels+1
		} else if bracket == hclsyntax.TokenCBrace && len(p.outer) > 0 {
			last := len(p.outer) - 1
			p.frame, p.outer, p.statement = p.outer[last], p.outer[:last], statement{}
		}
	default:
	}
}

// enter opens a block inside the current one.
func (p *position) enter(blockType, label string) {
	block := p.block.Child(blockType)
	if block != nil && blockType == "content" { // It has the attributes of the blocks that its dynamic block creates.
		block = p.outer[len(p.outer)-1].block.Child(p.label)
	}
	p.outer = append(p.outer, p.frame)
	p.frame, p.statement = frame{block, label}, statement{}
}
