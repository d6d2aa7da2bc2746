// Package lazyregexp compiles regular expressions on their first use.
//
// Every process of rota initializes all packages, but few use the importers or the checks of job files. Compiling
// their expressions in advance would cost each agent, supervisor and command about 2 MiB and several milliseconds.
package lazyregexp

import (
	"regexp"
	"sync"
	"testing"
)

// Regexp returns a compiled expression. It is safe for concurrent use.
type Regexp func() *regexp.Regexp

// New returns a Regexp for a constant pattern. An invalid pattern causes a panic on the first use. In a test binary
// it causes the panic at once, so that any test of the package finds it.
func New(pattern string) Regexp {
	compile := sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
	if testing.Testing() {
		compile()
	}
	return compile
}
