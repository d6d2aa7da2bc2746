package jobspec

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
)

// maxDiagnostics bounds the problems that one call reports. The rest are counted.
const maxDiagnostics = 100

// reporter collects the problems of one call.
type reporter struct {
	diags   hcl.Diagnostics
	dropped int
	// detach makes add drop all references to syntax trees, so that a problem does not keep a tree in memory.
	detach bool
	// distinct makes add drop repeated problems, which each use of a template would cause.
	distinct bool
	// sawUnknownName is true once such a name was reported, which suggests that the author is used to another tool.
	sawUnknownName bool
	// earlyWarnings counts the diagnostics of reportEarlyWarnings.
	earlyWarnings int
}

func (r *reporter) add(diags ...*hcl.Diagnostic) {
	for _, d := range diags {
		switch d = shortened(d); {
		case r.distinct && r.has(d):
		case len(r.diags) >= maxDiagnostics:
			r.dropped++
		case r.detach:
			r.diags = append(r.diags, detached(explain(d)))
		default:
			r.diags = append(r.diags, explain(d))
		}
	}
}

// maxDetail bounds the text of a problem, which may quote a name or a value of any length.
const maxDetail = 4 << 10

// shortened omits the middle of a long text, because its end usually says what to do.
func shortened(d *hcl.Diagnostic) *hcl.Diagnostic {
	if len(d.Detail) <= maxDetail {
		return d
	}
	const kept = 400
	short := *d
	short.Detail = strings.ToValidUTF8(d.Detail[:kept]+" […] "+d.Detail[len(d.Detail)-kept:], "")
	return &short
}

func (r *reporter) has(d *hcl.Diagnostic) bool {
	return slices.ContainsFunc(r.diags, func(known *hcl.Diagnostic) bool {
		return subject(known) == subject(d) && (known.Detail == d.Detail || strings.HasPrefix(known.Detail, d.Detail+usedBy))
	})
}

func detached(d *hcl.Diagnostic) *hcl.Diagnostic {
	copied := &hcl.Diagnostic{Severity: d.Severity, Summary: d.Summary, Detail: d.Detail}
	if d.Subject != nil {
		copied.Subject = d.Subject.Ptr()
	}
	return copied
}

func (r *reporter) errorf(at hcl.Range, summary, format string, args ...any) {
	r.add(errorAt(at, summary, fmt.Sprintf(format, args...)))
}

// result returns the problems in the order of the sources and of their lines:
// the HCL library reports attributes in random order.
func (r *reporter) result(sources []Source) hcl.Diagnostics {
	order := make(map[string]int, len(sources))
	for i, s := range sources {
		order[s.Name] = i
	}
	slices.SortStableFunc(r.diags, func(a, b *hcl.Diagnostic) int {
		x, y := subject(a), subject(b)
		return cmp.Or(
			cmp.Compare(order[x.Filename], order[y.Filename]),
			cmp.Compare(x.Start.Byte, y.Start.Byte),
			cmp.Compare(a.Detail, b.Detail),
		)
	})
	if r.dropped > 0 {
		count := strconv.Itoa(r.dropped)
		if r.dropped > maxCountedProblems {
			count = "at least " + count
		}
		return append(r.diags, &hcl.Diagnostic{
			Severity: hcl.DiagError,
			Summary:  "Too many problems",
			Detail:   fmt.Sprintf("There are %s more problems. Fix the ones above first.", count),
		})
	}
	return r.diags
}

// subject is where a problem stands; the zero range stands for no file.
func subject(d *hcl.Diagnostic) hcl.Range {
	if d.Subject == nil {
		return hcl.Range{}
	}
	return *d.Subject
}
