package main

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/mitchellh/go-wordwrap"
)

// listWidth is the column at which a list of test names is wrapped.
const listWidth = 110

// An allowance permits skips in strict mode. It names the reason too, so that a test which starts
// to skip for another reason is noticed.
type allowance struct {
	pkg    string
	reason string // a part of the message that was passed to t.Skip
}

// allowed lists the skips that CI accepts. A missing tool, privilege or commit is never a reason to
// add a row: make the tool available to CI instead.
var allowed = []allowance{
	// Another stage or a long suite runs these tests.
	{"test/model", "make test-long runs it"},
	{"test/sim", "make test-long runs it"},
	{"test/sim", "the test runs without -race"},
	{"test/e2e", "make e2e runs it"},
	{"test/bench", "make bench runs it"},
	{"test/bench", "make bench-peers runs it"},
	{"scheduling/executor/proc/cgroup", "make machines runs it"},
	{"test/machines", "make machines runs it"},
}

func isAllowed(list []allowance, skip result) bool {
	return slices.ContainsFunc(list, func(a allowance) bool {
		return a.pkg == skip.pkg && strings.Contains(skip.reason, a.reason)
	})
}

// printSkips lists the skipped tests, grouped by package and reason. It returns the number of skips
// that the list does not allow, and marks them if strict is set.
func printSkips(out io.Writer, skips []result, list []allowance, strict bool) (unexpected int) {
	if len(skips) == 0 {
		fmt.Fprintln(out, "\nNo test was skipped.")
		return 0
	}
	groups := map[result][]string{}
	for _, skip := range skips {
		key := result{pkg: skip.pkg, reason: skip.reason}
		groups[key] = append(groups[key], skip.test)
	}
	fmt.Fprintln(out, "\nSkipped tests:")
	for _, key := range slices.SortedFunc(maps.Keys(groups), func(a, b result) int {
		return cmp.Or(cmp.Compare(a.pkg, b.pkg), cmp.Compare(a.reason, b.reason))
	}) {
		mark := ""
		if !isAllowed(list, key) {
			unexpected += len(groups[key])
			if strict {
				mark = "NOT ALLOWED: "
			}
		}
		slices.Sort(groups[key])
		tests := wordwrap.WrapString(strings.Join(groups[key], ", "), listWidth)
		fmt.Fprintf(out, "  %s%s: %s\n      %s\n", mark, key.pkg, key.reason, strings.ReplaceAll(tests, "\n", "\n      "))
	}
	return unexpected
}
