package jobspec

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Limits bound the time and memory that a server spends on the files of one request. They apply in addition to the
// limits of every call. Zero means no limit.
type Limits struct {
	// Tokens limits the result of CountTokens for all sources and inputs together. It does not apply to a single source
	// in JSON, whose decoder has its own limit.
	Tokens int
	// HeldTokens limits what is in memory at one time, counted in tokens: the syntax of the largest top-level block and
	// of all inputs, variables, local values, defaults and top-level dynamic blocks, the headers of the other top-level
	// blocks, the decoded tasks, and the blocks that dynamic blocks have generated for the current job.
	HeldTokens int
}

// These constants are the memory of other things than syntax, counted in tokens.
const (
	headerTokens    = 3
	taskTokens      = 5
	generatedTokens = 12
)

const (
	filesTooLarge    = "Files too large"
	parseLocallyHint = `Send fewer jobs at once, or use "rota apply", which parses files of up to 1 MiB each on your machine.`
)

// memory applies Limits.HeldTokens.
type memory struct {
	limit int
	// kept counts the tokens of the inputs, and those that the first pass has kept.
	kept int
	// deferred is the largest number of tokens that the first pass has deferred of any one section.
	deferred int
	// tasks counts the decoded tasks, and generated the generated blocks that are still in use.
	tasks, generated int
	reported         bool
}

func (m *memory) exceeded() bool {
	return m.limit > 0 && m.kept+m.deferred+m.tasks*taskTokens+m.generated*generatedTokens > m.limit
}

// stop reports an exceeded limit, after which no further job is decoded. Only the first call has an effect.
func (m *memory) stop(report *reporter, at hcl.Range, summary, format string, args ...any) {
	if !m.reported {
		report.errorf(at, summary, format, args...)
	}
	m.reported = true
}

// refuse reports that Limits.HeldTokens is exceeded at a place.
func (m *memory) refuse(report *reporter, at hcl.Range, advice string) {
	m.stop(report, at, filesTooLarge, "A node holds at most %d words and symbols of a request at one time, and that is exceeded here. "+
		"The largest block counts, as do all variables, local values and defaults, %d for each task, and %d for each generated block. %s",
		m.limit, taskTokens, generatedTokens, advice)
}

// checkTokens applies the limits that need no parsing, and decides whether the sources are parsed in sections.
func (d *decoder) checkTokens(sources []Source, inputs []Input) bool {
	if d.limits == (Limits{}) || len(sources) == 1 && len(inputs) == 0 && isJSON(sources[0]) {
		return true
	}
	held := &d.env.memory
	for _, input := range inputs {
		held.kept += CountTokens(input.Source)
	}
	total := held.kept + CountTokens(sources...)
	d.inSections = held.limit > 0 && total > d.sectionTokens
	refuse := func(what string, n, limit int) bool {
		if limit <= 0 || n <= limit {
			return false
		}
		d.refuseAll(filesTooLarge, fmt.Sprintf("The %s have %d words and symbols, and a node parses at most %d in one request. %s",
			what, n, limit, parseLocallyHint))
		return true
	}
	return !refuse("files", total, d.limits.Tokens) && !refuse("values of the variables", held.kept, held.limit)
}

// countTasks adds the tasks of a decoded job to the total. They take the place of the blocks that were generated for it.
func (d *decoder) countTasks(n int, at hcl.Range) {
	held := &d.env.memory
	if held.tasks, held.generated = held.tasks+n, d.generatedAtTop; held.exceeded() {
		held.refuse(d.report, at, "Send fewer jobs at once.")
	}
}

// countGenerated adds n blocks that a dynamic block is about to generate, and reports whether they fit.
func (e *env) countGenerated(n int, at hcl.Range) bool {
	if e.memory.generated += n; e.memory.exceeded() {
		e.memory.refuse(e.report, at, `Generate fewer blocks, or use "rota apply", which expands them on your machine.`)
	} else if e.memory.generated > maxGenerated {
		e.memory.stop(e.report, at, "Too many blocks", "Dynamic blocks and templates may generate at most %d blocks for a job. Split the job, or use shards.", maxGenerated)
	}
	return !e.memory.reported
}

const (
	// maxGenerated limits the generated blocks that are in use at one time: those of one job, and those at the top of its file.
	maxGenerated = 6 * model.MaxTasks
	// maxInnerBlocks limits the blocks directly within another block. No valid job has that many.
	maxInnerBlocks = 2 * model.MaxTasks
	// maxCountedProblems is the number of unreported problems after which inner blocks are no longer read.
	maxCountedProblems = 10_000
)

// limitBlocks discards the inner blocks if the file will be refused anyway. Decoding them would take about as much memory
// again as their syntax.
func (f *fields) limitBlocks() {
	if len(f.blocks) > maxInnerBlocks {
		advice := "Remove some of them."
		if f.kind == "job" {
			advice = fmt.Sprintf("A job has at most %d tasks. Split the job, or use shards.", model.MaxTasks)
		}
		f.report.errorf(f.header, "Too many blocks", "This %s block contains %d blocks, and the limit is %d. %s",
			f.kind, len(f.blocks), maxInnerBlocks, advice)
	} else if f.report.dropped <= maxCountedProblems {
		return
	}
	f.blocks = nil
	f.fail("")
}

// staticBlocks returns the number of blocks within a body at any depth, without the contents of dynamic blocks.
func staticBlocks(body *hclsyntax.Body) int {
	n := len(body.Blocks)
	for _, block := range body.Blocks {
		if block.Type != dynamicType {
			n += staticBlocks(block.Body)
		}
	}
	return n
}

// maxEmptyLines is a server's limit on a plain text that consists of empty lines. They leave no room for a filler (see
// longstrings.go), so HCL joins them in quadratic time.
const maxEmptyLines = 50_000

const stringTooLong = "String too long"

// CheckStrings reports a string in an HCL source that would take a server too long to parse. The caller must have limited
// the result of CountTokens.
func CheckStrings(src Source) *hcl.Diagnostic { return wholeOf(src).checkStrings() }

func (s section) checkStrings() *hcl.Diagnostic {
	if !bytes.Contains(s.text(), []byte("<<")) || bytes.Count(s.text(), []byte("\n")) <= maxEmptyLines {
		return nil
	}
	text, _ := s.withoutLongStrings(longStringPieces)
	filled := section{Source{Name: s.src.Name, Bytes: slices.Concat(s.src.Bytes[:s.start.Byte], text)}, s.start, s.end}
	l, empty := lex(filled), 0
	for i := range l.tokens {
		t := &l.tokens[i]
		empty++
		if !isPlainText(t) {
			empty = 0
		} else if empty > maxEmptyLines {
			return errorAt(t.Range, stringTooLong, fmt.Sprintf("A node parses at most %d consecutive empty lines of a string. "+
				"Use the command line, which parses the file on your machine.", maxEmptyLines))
		}
	}
	return nil
}

// stringsFit applies CheckStrings to an input that a server is about to parse, and reports the problem.
func (e *env) stringsFit(src Source) bool {
	if e.memory.limit <= 0 {
		return true
	}
	problem := CheckStrings(src)
	if problem != nil {
		e.report.add(problem)
	}
	return problem == nil
}
