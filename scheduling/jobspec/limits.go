package jobspec

import (
	"fmt"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// Limits bound the time and memory that a server spends on the files of one request. They apply in addition to the
// limits of every call. Zero means no limit.
type Limits struct {
	// Tokens limits the result of CountTokens for all sources and inputs together. It does not apply to a single source
	// in JSON, whose decoder has its own limit.
	Tokens int
	// ParsedTokens limits the tokens whose syntax is in memory at one time: those of one top-level block, and those of
	// all inputs, variables, local values, defaults and top-level dynamic blocks.
	ParsedTokens int
	// GeneratedBlocks limits the blocks that dynamic blocks generate within one top-level block, together with the
	// top-level blocks that they generate in its file.
	GeneratedBlocks int
	// Tasks limits the tasks of all jobs together.
	Tasks int
}

const parseLocallyHint = `Send less at once, or use "rota apply", which parses the files on your machine.`

// checkTokens applies the limits that need no parsing, and decides whether the sources are parsed in sections.
func (d *decoder) checkTokens(sources []Source, inputs []Input) bool {
	if d.limits == (Limits{}) || len(sources) == 1 && len(inputs) == 0 && isJSON(sources[0]) {
		return true
	}
	for _, input := range inputs {
		d.keptTokens += CountTokens(input.Source)
	}
	total := d.keptTokens + CountTokens(sources...)
	d.inSections = d.limits.ParsedTokens > 0 && total > d.sectionTokens
	refuse := func(what string, n, limit int) bool {
		if limit <= 0 || n <= limit {
			return false
		}
		d.refuseAll("Files too large", fmt.Sprintf("The %s have %d words and symbols, and a node parses at most %d in one request. %s",
			what, n, limit, parseLocallyHint))
		return true
	}
	return !refuse("files", total, d.limits.Tokens) && !refuse("values of the variables", d.keptTokens, d.limits.ParsedTokens)
}

// countTasks adds the tasks of a job to the total, and reports the job that exceeds the limit.
func (d *decoder) countTasks(n int, at hcl.Range) {
	if d.tasks += n; d.tooManyTasks() {
		d.report.errorf(at, "Too many tasks", "A node accepts at most %d tasks in one request. Send fewer jobs at once.", d.limits.Tasks)
	}
}

func (d *decoder) tooManyTasks() bool { return d.limits.Tasks > 0 && d.tasks > d.limits.Tasks }

const blockTooLarge = "Block too large"

func (d *decoder) reportTooMuchSyntax(s section) {
	d.report.errorf(hcl.Range{Filename: s.src.Name, Start: s.start, End: s.start}, blockTooLarge,
		"A node parses at most %d words and symbols for one block and all variables, local values and defaults together. "+
			"The block that begins here exceeds that limit, or lacks its closing brace. %s", d.limits.ParsedTokens, parseLocallyHint)
}

// blockCounter applies Limits.GeneratedBlocks.
type blockCounter struct{ limit, count int }

// add counts n blocks, and ends the evaluation if there are too many.
func (c *blockCounter) add(n int, at hcl.Range) {
	switch c.count += n; {
	case c.limit <= 0 || c.count <= c.limit:
	case c.count-n > c.limit:
		panic(&abort{}) // It has been reported.
	default:
		stop(at, blockTooLarge, "A node generates at most %d blocks for one job. %s", c.limit, parseLocallyHint)
	}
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
