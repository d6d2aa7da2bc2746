package jobspec

import (
	"bytes"
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// A syntax tree takes up to 450 bytes for each token, which is a hundred times the size of a typical file. A server
// therefore reads large files in two passes. The first parses one section at a time, and keeps only the headers of the
// blocks and the blocks that others depend on. The second parses each remaining block again when it is decoded.

// file is a source and its syntax. The body of a source in JSON is empty.
type file struct {
	src  Source
	body *hclsyntax.Body
	// deferred maps the empty body of each block that was left for the second pass to the text of the block.
	deferred map[hcl.Body]section
}

// sectionsInLimit is the ratio of Limits.HeldTokens to the usual size of a section.
const sectionsInLimit = 40

// Parse parses the HCL syntax of a file, applying the limits of job files. It is also used for the agent's
// configuration file.
func Parse(src Source) (*hcl.File, hcl.Diagnostics) {
	if problem := checkSize(src); problem != nil {
		return nil, hcl.Diagnostics{problem}
	}
	if problem := checkShape(src); problem != nil {
		return nil, hcl.Diagnostics{problem}
	}
	return wholeOf(src).parse()
}

func checkSize(src Source) *hcl.Diagnostic {
	if len(src.Bytes) <= MaxSourceBytes {
		return nil
	}
	return errorAt(fileStart(src), "File too large", fmt.Sprintf("%s has %d bytes: use at most %d, or several files.", src.Name, len(src.Bytes), MaxSourceBytes))
}

// open reads the syntax of one source, and adds the source to d.files if the syntax is valid.
func (d *decoder) open(src Source, syntax parseFunc) {
	f := file{src: src, body: &hclsyntax.Body{}}
	switch problem := checkSize(src); {
	case d.env.memory.reported:
		return
	case isJSON(src):
	case problem != nil:
		d.syntaxProblems(src, problem)
		return
	case d.inSections:
		if !d.openSections(&f) {
			return
		}
	default:
		parsed, diags := syntax()
		if f.body = d.bodyOf(wholeOf(src), parsed, diags); f.body == nil {
			return
		}
	}
	d.files = append(d.files, f)
}

// parse checks and parses a section in the first pass. It returns nil after it has reported an error.
func (d *decoder) parse(s section) *hclsyntax.Body {
	problem := s.check()
	if problem == nil {
		problem = s.checkStrings()
	}
	if problem != nil {
		d.syntaxProblems(s.src, problem)
		return nil
	}
	return d.parseChecked(s)
}

func (d *decoder) parseChecked(s section) *hclsyntax.Body {
	parsed, diags := s.parse()
	return d.bodyOf(s, parsed, diags)
}

// bodyOf reports the problems of a parsed section, and returns its body, or nil if an error makes it unusable.
func (d *decoder) bodyOf(s section, parsed *hcl.File, diags hcl.Diagnostics) *hclsyntax.Body {
	usable := !diags.HasErrors()
	if !usable && !d.inSections && parsed != nil {
		parsed, diags = parseDespiteHabits(s, parsed, diags)
		usable = parsed != nil
	}
	if d.syntaxProblems(s.src, diags...); !usable {
		return nil
	}
	body, ok := parsed.Body.(*hclsyntax.Body)
	if !ok {
		d.report.errorf(fileStart(s.src), unreadable, "Job files are written in HCL's native syntax.")
		return nil
	}
	d.report.add(d.env.written.read(body, s)...)
	return body
}

func (d *decoder) syntaxProblems(src Source, diags ...*hcl.Diagnostic) {
	if hcl.Diagnostics(diags).HasErrors() {
		hintAtImport(diags, src.Bytes)
	}
	d.report.add(diags...)
}

// openSections is the first pass over a file. It stops at the first section that has an error.
func (d *decoder) openSections(f *file) bool {
	f.body.Attributes, f.deferred = hclsyntax.Attributes{}, map[hcl.Body]section{}
	held := &d.env.memory
	for start := hcl.InitialPos; start.Byte < len(f.src.Bytes); {
		// A section may always have the usual size, because many tiny ones would take too much time.
		s, tokens, fits := nextSection(f.src, start, d.sectionTokens, max(held.limit-held.kept-held.tasks*taskTokens, d.sectionTokens))
		at := hcl.Range{Filename: f.src.Name, Start: start, End: start}
		if !fits {
			// The end of s may divide a token, which then looks like a mistake.
			if mistake := lex(s).mistakeBefore(s.start.Byte + bytes.LastIndexByte(s.text(), '\n')); mistake != nil {
				d.syntaxProblems(f.src, mistake)
			} else {
				held.refuse(d.report, at, "Check that this block has its closing brace. "+parseLocallyHint)
			}
			return false
		}
		body := d.parse(s)
		if body == nil {
			return false
		}
		kept := min(tokens, f.keep(body))
		if held.kept, held.deferred = held.kept+kept, max(held.deferred, tokens-kept); held.exceeded() {
			held.refuse(d.report, at, parseLocallyHint)
			return false
		}
		start = s.after()
	}
	return true
}

// keep adds the contents of a section to the file, without the bodies of the blocks that can be deferred. It returns an
// upper bound on the tokens that it has kept.
func (f *file) keep(body *hclsyntax.Body) (tokens int) {
	maps.Copy(f.body.Attributes, body.Attributes)
	for _, attr := range body.Attributes {
		tokens += tokensAtMost(attr.SrcRange.SliceBytes(f.src.Bytes))
	}
	for _, block := range body.Blocks {
		text := section{f.src, block.TypeRange.Start, block.CloseBraceRange.End.Byte}
		if block.Type == defaultsBlock || block.Type == dynamicType || slices.Contains(declarations, block.Type) {
			tokens += tokensAtMost(text.text())
		} else {
			block.Body = &hclsyntax.Body{SrcRange: block.Body.SrcRange, EndRange: block.Body.EndRange}
			f.deferred[block.Body] = text
			tokens += headerTokens + len(block.Labels)
		}
		f.body.Blocks = append(f.body.Blocks, block)
	}
	return tokens
}

// load returns a top-level block with its body, which is parsed again if the first pass has deferred it.
func (d *decoder) load(f file, block *hcl.Block) *hcl.Block {
	text, deferred := f.deferred[block.Body]
	if !deferred {
		return block
	}
	if body := d.parseChecked(text); body != nil {
		return body.Blocks[0].AsHCLBlock()
	}
	return block
}
