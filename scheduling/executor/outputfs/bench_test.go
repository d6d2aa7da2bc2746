package outputfs

import (
	"flag"
	"fmt"
	"runtime"
	"slices"
	"syscall"
	"testing"
	"time"
)

var weekAttempts = flag.Int("week-attempts", 168_000, "the number of attempts in the week of BenchmarkWeek")

// BenchmarkWeek sweeps a week of one-line attempts every ten minutes for a day. Run it with -benchtime=1x.
func BenchmarkWeek(b *testing.B) {
	const week, sweeps = 7 * 24 * time.Hour, 144
	root, step, written := b.TempDir(), week/time.Duration(*weekAttempts), 0
	s := NewSweeper(root)
	fill := func(until time.Time, announce func(dir string)) {
		for at := epoch.Add(time.Duration(written) * step); at.Before(until); at = at.Add(step) {
			a := attempt(written)
			a.RunID = fmt.Sprintf("%026d", written)
			writePacked(b, a.Dir(root), at)
			announce(a.Dir(root))
			written++
		}
	}
	limits := Limits{MaxAge: week, Now: epoch.Add(week)}
	fill(limits.Now, func(string) {})
	heap, began := liveHeap(), processorTime(b)
	kept := sweep(b, s, limits).KeptBytes
	b.ReportMetric((processorTime(b) - began).Seconds(), "first-sweep-cpu-s")
	b.ReportMetric(float64(liveHeap()-heap)/(1<<20), "heap-MiB")
	b.ReportMetric(float64(kept)/(1<<20), "disk-MiB")

	var costs []time.Duration
	for range sweeps {
		limits.Now = limits.Now.Add(10 * time.Minute)
		fill(limits.Now, s.Open)
		began = processorTime(b)
		settle(b, s)
		sweep(b, s, limits)
		costs = append(costs, processorTime(b)-began)
	}
	var day time.Duration
	for _, cost := range costs {
		day += cost
	}
	slices.Sort(costs)
	b.ReportMetric(costs[sweeps/2].Seconds(), "median-sweep-cpu-s")
	b.ReportMetric(day.Seconds(), "day-cpu-s")
}

func liveHeap() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

func processorTime(b *testing.B) time.Duration {
	var used syscall.Rusage
	must(b, syscall.Getrusage(syscall.RUSAGE_SELF, &used))
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}
