package bench

import (
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/test/cluster"
)

// tolerance is how many times worse than in the previous release a figure may be before the table marks it.
const tolerance = 1.05

// unit is the unit of a figure.
type unit struct {
	symbol         string
	higherIsBetter bool
	integer        bool
}

var (
	milliseconds = unit{symbol: " ms"}
	microseconds = unit{symbol: " µs"}
	kibibytes    = unit{symbol: " KiB"}
	mebibytes    = unit{symbol: " MiB"}
	ofCore       = unit{symbol: "% of a core"}
	count        = unit{}
	whole        = unit{integer: true}
	factor       = unit{symbol: " ×"}
	eachSecond   = unit{symbol: "/s", higherIsBetter: true}
	ofFloor      = unit{symbol: "%", higherIsBetter: true}
)

// format returns a value with at least three significant digits, and its unit.
func (u unit) format(value float64) string {
	decimals := 0
	if size := math.Abs(value); size > 0 && size < 100 && !u.integer {
		decimals = 2 - int(math.Floor(math.Log10(size)))
	}
	return strconv.FormatFloat(value, 'f', decimals, 64) + u.symbol
}

// figure is a measured quantity, with one value for each round of each build.
type figure struct {
	name   string
	unit   unit
	values [2][]float64 // indexed by build, or by peer
}

// ratios returns the value of the current build divided by that of the previous release, for each round, in
// ascending order. It omits rounds in which both are zero.
func (f *figure) ratios() (ratios []float64) {
	for i := range min(len(f.values[current]), len(f.values[previous])) {
		if ratio := f.values[current][i] / f.values[previous][i]; !math.IsNaN(ratio) {
			ratios = append(ratios, ratio)
		}
	}
	slices.Sort(ratios)
	return ratios
}

// cells returns the figure's row of the table.
func (f *figure) cells() []string {
	cells := []string{f.name, "", "", "", "", ""}
	for b, values := range f.values {
		if len(values) > 0 {
			cells[1+b] = f.unit.format(median(values))
		}
	}
	ratios := f.ratios()
	if len(ratios) == 0 {
		return cells
	}
	ratio := median(ratios)
	cells[3] = fmt.Sprintf("%.2f", ratio)
	cells[4] = fmt.Sprintf("%d: %.2f to %.2f", len(ratios), ratios[0], ratios[len(ratios)-1])
	// With few or scattered rounds, the median alone can be off by more than the tolerance. The quartile on the good
	// side shows whether most rounds agree.
	quartile := ratios[len(ratios)/4]
	if f.unit.higherIsBetter {
		ratio, quartile = 1/ratio, 1/ratios[len(ratios)-1-len(ratios)/4]
	}
	if ratio > tolerance {
		cells[5] = "unclear"
		if quartile > 1 && len(ratios) >= 3 {
			cells[5] = "WORSE"
		}
	}
	return cells
}

// median returns the median of values, which must not be empty.
func median[T time.Duration | float64](values []T) T {
	sorted := slices.Sorted(slices.Values(values))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

// table collects figures in the order of their first values. It is safe for concurrent use.
type table struct {
	mu      sync.Mutex
	figures []*figure
}

func (tb *table) add(column int, name string, value float64, u unit) {
	tb.mu.Lock()
	defer tb.mu.Unlock()
	i := slices.IndexFunc(tb.figures, func(f *figure) bool { return f.name == name })
	if i < 0 {
		i, tb.figures = len(tb.figures), append(tb.figures, &figure{name: name, unit: u})
	}
	tb.figures[i].values[column] = append(tb.figures[i].values[column], value)
}

func (tb *table) write(out io.Writer) error {
	tb.mu.Lock()
	defer tb.mu.Unlock()
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "FIGURE\tCURRENT\t%s\tRATIO\tROUNDS\t\n", previous)
	for _, f := range tb.figures {
		fmt.Fprintln(w, strings.Join(f.cells(), "\t"))
	}
	return w.Flush()
}

// writeRounds writes the value of every round, under the given headings.
func (tb *table) writeRounds(out io.Writer, headings ...string) error {
	tb.mu.Lock()
	defer tb.mu.Unlock()
	w := tabwriter.NewWriter(out, 0, 0, 3, ' ', 0)
	fmt.Fprintf(w, "\nFIGURE, IN EACH ROUND\t%s\n", strings.Join(headings, "\t"))
	for _, f := range tb.figures {
		cells := []string{f.name}
		for _, values := range f.values {
			var rounds []string
			for _, value := range values {
				rounds = append(rounds, f.unit.format(value))
			}
			cells = append(cells, strings.Join(rounds, ", "))
		}
		fmt.Fprintln(w, strings.Join(cells, "\t"))
	}
	return w.Flush()
}

// results has the figures of all tests. TestMain prints it.
var results table

// record adds one value of a figure. Both builds must use the same name.
func (b build) record(t *testing.T, name string, value float64, u unit) {
	t.Helper()
	t.Logf("%s: %s: %s", b, name, u.format(value))
	results.add(int(b), name, value, u)
}

func (b build) recordTime(t *testing.T, name string, d time.Duration) {
	t.Helper()
	b.record(t, name, 1000*d.Seconds(), milliseconds)
}

// recordSpread records the median and the 99th percentile of durations.
func (b build) recordSpread(t *testing.T, name string, durations []time.Duration) {
	t.Helper()
	if len(durations) == 0 {
		t.Logf("%s: no samples", name)
		return
	}
	sorted := slices.Sorted(slices.Values(durations))
	b.recordTime(t, name+", median", median(sorted))
	b.recordTime(t, name+", 99th percentile", sorted[len(sorted)*99/100])
}

func TestMain(m *testing.M) {
	code := cluster.Main(m)
	if testing.Verbose() && len(results.figures) > 0 {
		fmt.Println()
		if err := results.write(os.Stdout); err != nil {
			fmt.Fprintln(os.Stderr, "printing the figures:", err)
		}
	}
	os.Exit(code)
}

func TestFigureCells(t *testing.T) {
	for name, c := range map[string]struct {
		unit        unit
		now, before []float64
		want        []string
	}{
		"slower":           {milliseconds, []float64{10.6, 10.6, 10.6}, []float64{10, 10, 10}, []string{"10.6 ms", "10.0 ms", "1.06", "3: 1.06 to 1.06", "WORSE"}},
		"too few rounds":   {milliseconds, []float64{10.6}, []float64{10}, []string{"10.6 ms", "10.0 ms", "1.06", "1: 1.06 to 1.06", "unclear"}},
		"within tolerance": {milliseconds, []float64{104}, []float64{100}, []string{"104 ms", "100 ms", "1.04", "1: 1.04 to 1.04", ""}},
		"lower rate":       {eachSecond, []float64{900, 900, 900}, []float64{1000, 1000, 1000}, []string{"900/s", "1000/s", "0.90", "3: 0.90 to 0.90", "WORSE"}},
		"higher rate":      {eachSecond, []float64{1300}, []float64{1000}, []string{"1300/s", "1000/s", "1.30", "1: 1.30 to 1.30", ""}},
		"paired by round":  {factor, []float64{1, 4, 0.9}, []float64{2, 2, 1}, []string{"1.00 ×", "2.00 ×", "0.90", "3: 0.50 to 2.00", ""}},
		"rounds disagree":  {factor, []float64{1, 4, 2.2}, []float64{2, 2, 2}, []string{"2.20 ×", "2.00 ×", "1.10", "3: 0.50 to 2.00", "unclear"}},
		"rates disagree":   {eachSecond, []float64{1, 4, 1.8}, []float64{2, 2, 2}, []string{"1.80/s", "2.00/s", "0.90", "3: 0.50 to 2.00", "unclear"}},
		"new feature":      {mebibytes, []float64{0.25}, nil, []string{"0.250 MiB", "", "", "", ""}},
		"zero in both":     {count, []float64{0}, []float64{0}, []string{"0", "0", "", "", ""}},
		"no longer zero":   {count, []float64{100}, []float64{0}, []string{"100", "0", "+Inf", "1: +Inf to +Inf", "unclear"}},
	} {
		f := figure{unit: c.unit, values: [2][]float64{current: c.now, previous: c.before}}
		if diff := cmp.Diff(c.want, f.cells()[1:]); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
