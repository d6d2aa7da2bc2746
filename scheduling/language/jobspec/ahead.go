package jobspec

import (
	"iter"
	"sync"

	"github.com/hashicorp/hcl/v2"
)

// filesAhead is how many files are parsed in advance. Parsing takes about twice as long as decoding.
const filesAhead = 2

// parseFunc returns the result of Parse for one source.
type parseFunc func() (*hcl.File, hcl.Diagnostics)

// parseAhead yields each source with a function that returns its syntax. If spawn is not nil, parseAhead uses it to
// start on the following sources. A panic of the parser is raised in the caller of the yielded function.
func parseAhead(sources []Source, spawn func(func())) iter.Seq2[Source, parseFunc] {
	return func(yield func(Source, parseFunc) bool) {
		var queue []parseFunc // for the sources from i on
		for i, src := range sources {
			for next := i + len(queue); next < len(sources) && len(queue) <= filesAhead; next++ {
				parse := sync.OnceValues(func() (*hcl.File, hcl.Diagnostics) { return Parse(sources[next]) })
				if spawn != nil && next > i && !isJSON(sources[next]) {
					spawn(func() {
						defer func() { _ = recover() }() // OnceValues repeats the panic in later calls
						_, _ = parse()
					})
				}
				queue = append(queue, parse)
			}
			if !yield(src, queue[0]) {
				return
			}
			queue[0], queue = nil, queue[1:] // lets go of the syntax tree
		}
	}
}
