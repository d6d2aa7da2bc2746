package jobspec

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// sourceOf cuts a job's block out of its file, with the lines of comments directly above it.
func sourceOf(src []byte, block *hcl.Block) model.JobSource {
	source := model.JobSource{File: block.DefRange.Filename}
	body, native := block.Body.(*hclsyntax.Body)
	if !native {
		return source
	}
	start, end := block.DefRange.Start.Byte, body.SrcRange.End.Byte
	if end-start > model.MaxSourceText || !bytes.HasPrefix(src[start:], []byte(block.Type)) {
		return source // too large, or made by a dynamic block
	}
	if src[body.SrcRange.Start.Byte] != '{' { // the body of a block on one line excludes its braces
		end += bytes.IndexByte(src[end:], '}') + 1
	}
	for {
		above, found := bytes.CutSuffix(bytes.TrimRight(src[:start], " \t"), []byte("\n"))
		line := bytes.TrimLeft(above[bytes.LastIndexByte(above, '\n')+1:], " \t")
		if !found || !bytes.HasPrefix(line, []byte("#")) && !bytes.HasPrefix(line, []byte("//")) {
			break
		}
		start = len(above) - len(line)
	}
	source.Text = strings.ReplaceAll(string(src[start:end]), "\r\n", "\n") + "\n"
	return source
}

// sourceOfJob returns the source of a job, after the defaults of its file and the shared templates that it uses. Each job
// has its own copy of those, so the text is omitted if it is too large to be stored, or if the texts together are.
func (d *decoder) sourceOfJob(j *jobBlock, block *hcl.Block, defaults *fileDefaults) model.JobSource {
	source := sourceOf(j.src, block)
	var parts []string
	if defaults.text != "" {
		parts = append(parts, defaults.text)
	}
	for _, t := range j.templates {
		parts = append(parts, t.text)
	}
	parts = append(parts, source.Text)
	size := len(parts) - 1
	for _, part := range parts {
		size += len(part)
	}
	source.Text = ""
	if !slices.Contains(parts, "") && size <= min(model.MaxSourceText, MaxTotalBytes-d.textBytes) {
		source.Text = strings.Join(parts, "\n")
		d.textBytes += size
	}
	return source
}

// MaskSource returns the block of a job with everything masked that [model.JobSpec.Redacted] hides: the expressions
// that produce secrets, and comments that repeat or assign a secret. It returns "" if it cannot be sure that all
// secrets are masked. The text may be untrusted.
func MaskSource(text string, spec *model.JobSpec) string {
	secrets := secretLines(spec)
	if len(secrets) == 0 && !strings.Contains(text, "secret") {
		return text
	}
	body := parseJobSource(text, spec.Name)
	if body == nil {
		return ""
	}
	values, lists := secretRanges(body)
	if len(values) > 0 && hasReuse(body) && computesSecret(body) {
		return ""
	}
	text = maskComments(replaceRanges(text, append(values, lists...), ` "`+model.RedactedSecret+`"`), secrets)
	shown := string(model.Marshal(spec.Redacted()))
	if slices.ContainsFunc(secrets, func(s string) bool { return strings.Contains(text, s) && !strings.Contains(shown, s) }) {
		return ""
	}
	return text
}

// hasReuse reports whether a source has local values or templates. The parts of a secret can then be anywhere in it.
func hasReuse(body *hclsyntax.Body) bool {
	return slices.ContainsFunc(body.Blocks, func(b *hclsyntax.Block) bool { return slices.Contains(declarations, b.Type) || hasReuse(b.Body) })
}

// computesSecret reports whether an attribute named secret refers to a local value or an iterator.
func computesSecret(body *hclsyntax.Body) bool {
	if a := body.Attributes["secret"]; a != nil && slices.ContainsFunc(a.Expr.Variables(), func(t hcl.Traversal) bool { return t.RootName() != "var" }) {
		return true
	}
	return slices.ContainsFunc(body.Blocks, func(b *hclsyntax.Block) bool { return computesSecret(b.Body) })
}

// secretLines returns the lines of the secrets that a spec has in plain text.
func secretLines(spec *model.JobSpec) (lines []string) {
	for i := range spec.Notify {
		if secret := spec.Notify[i].Secret; secret.String() == model.RedactedSecret {
			for line := range strings.Lines(secret.Reveal()) {
				if line = strings.TrimSpace(line); line != "" {
					lines = append(lines, line)
				}
			}
		}
	}
	return lines
}

// parseJobSource returns nil unless the text is the block of a job of that name, after at most defaults and templates.
func parseJobSource(text, name string) *hclsyntax.Body {
	defer func() { _ = recover() }() // a fault in the HCL library
	file, diags := Parse(Source{Bytes: []byte(text)})
	if diags.HasErrors() {
		return nil
	}
	body := file.Body.(*hclsyntax.Body)
	blocks := slices.DeleteFunc(slices.Clone(body.Blocks), func(b *hclsyntax.Block) bool { return b.Type == templateBlock })
	if len(blocks) == 2 && blocks[0].Type == defaultsBlock {
		blocks = blocks[1:]
	}
	if len(body.Attributes) > 0 || len(blocks) != 1 || blocks[0].Type != "job" || !slices.Equal(blocks[0].Labels, []string{name}) {
		return nil
	}
	return body
}

// secretRanges finds the values of the attributes named secret, and the lists of the dynamic blocks around
// them, from which they may be computed.
func secretRanges(body *hclsyntax.Body) (values, lists []hcl.Range) {
	valueOf := func(a *hclsyntax.Attribute) hcl.Range {
		return hcl.Range{Start: a.EqualsRange.End, End: a.SrcRange.End}
	}
	if a := body.Attributes["secret"]; a != nil {
		if call, ok := a.Expr.(*hclsyntax.FunctionCallExpr); !ok || call.Name != secretFunction {
			values = append(values, valueOf(a))
		}
	}
	for _, block := range body.Blocks {
		v, l := secretRanges(block.Body)
		values, lists = append(values, v...), append(lists, l...)
	}
	if a := body.Attributes["for_each"]; a != nil && len(values) > 0 {
		lists = append(lists, valueOf(a))
	}
	return values, lists
}

// secretAssignment finds a secret that is commented out: it may be that of an older version.
var secretAssignment = lazyregexp.New(`secret"?\s*=\s*(<<)?`)

func maskComments(text string, secrets []string) string {
	tokens, _ := hclsyntax.LexConfig([]byte(text), "", hcl.InitialPos) // it has been parsed
	var masked []hcl.Range
	heredoc := false // one is commented out, and may go on in the comments that follow
	for _, token := range tokens {
		if token.Type != hclsyntax.TokenComment {
			heredoc = heredoc && token.Type == hclsyntax.TokenNewline
			continue
		}
		comment := strings.TrimSuffix(string(token.Bytes), "\n")
		assigned := secretAssignment().FindString(comment)
		heredoc = heredoc || strings.HasSuffix(assigned, "<<")
		if heredoc || assigned != "" || slices.ContainsFunc(secrets, func(s string) bool { return strings.Contains(comment, s) }) {
			token.Range.End.Byte = token.Range.Start.Byte + len(comment)
			masked = append(masked, token.Range)
		}
	}
	return replaceRanges(text, masked, "/* "+model.RedactedSecret+" */")
}

// replaceRanges replaces parts of a text that do not overlap.
func replaceRanges(text string, ranges []hcl.Range, with string) string {
	slices.SortFunc(ranges, func(a, b hcl.Range) int { return a.Start.Byte - b.Start.Byte })
	var b strings.Builder
	done := 0
	for _, r := range ranges {
		b.WriteString(text[done:r.Start.Byte] + with)
		done = r.End.Byte
	}
	return b.String() + text[done:]
}

// VerifySource reports whether a block that MaskSource has returned evaluates to the spec that it belongs to, apart from
// secrets. That is not so if it uses variables, files or the defaults of its namespace, or if a default has changed since.
func VerifySource(text string, spec *model.JobSpec) bool {
	body := parseJobSource(text, spec.Name)
	if body == nil {
		return false
	}
	values, lists := secretRanges(body)
	own := hclsyntax.Attributes{}
	for _, locals := range blocksOf(blocksOf(body, "job")[0].Body, "locals") {
		maps.Copy(own, locals.Body.Attributes)
	}
	if len(lists) > 0 || usesDeclarations(body, own) {
		return false
	}
	text = replaceRanges(text, values, ` "any"`) // the mask itself is refused as a secret
	content, diags := Decode([]Source{{Bytes: []byte(text)}}, Options{Namespace: spec.Namespace, NoInputs: true, IsStored: AssumeStored})
	if diags.HasErrors() || len(content.Jobs) != 1 {
		return false
	}
	got := content.Jobs[0].Redacted()
	for i := range min(len(got.Notify), len(spec.Notify)) {
		if got.Notify[i].Secret == model.RedactedSecret {
			got.Notify[i].Secret = spec.Notify[i].Secret
		}
	}
	for i := range min(len(got.Schedules), len(spec.Schedules)) {
		got.Schedules[i].Calendar, got.Schedules[i].Pins = spec.Schedules[i].Calendar, spec.Schedules[i].Pins // the cluster adds these
	}
	got.AfterTimezone = cmp.Or(got.AfterTimezone, spec.AfterTimezone) // the cluster adds this too
	return bytes.Equal(model.Marshal(got.WithDefaults()), model.Marshal(spec))
}

// usesDeclarations reports whether a body refers to variables, files, or local values other than the job's own.
func usesDeclarations(body *hclsyntax.Body, own hclsyntax.Attributes) bool {
	isOutside := func(t hcl.Traversal) bool {
		name, _ := secondName(t)
		return t.RootName() == "var" || t.RootName() == "local" && own[name] == nil
	}
	for _, a := range body.Attributes {
		if slices.ContainsFunc(a.Expr.Variables(), isOutside) || readsFile(a.Expr) {
			return true
		}
	}
	return slices.ContainsFunc(body.Blocks, func(b *hclsyntax.Block) bool { return usesDeclarations(b.Body, own) })
}

func readsFile(source hclsyntax.Expression) (found bool) {
	_ = hclsyntax.VisitAll(source, func(n hclsyntax.Node) hcl.Diagnostics { // the function reports nothing
		call, ok := n.(*hclsyntax.FunctionCallExpr)
		found = found || ok && call.Name == fileFunction
		return nil
	})
	return found
}
