package agent

import (
	"context"
	"strconv"
	"testing"
	"testing/synctest"
	"time"
)

func TestOnlyLargeTablesAreReused(t *testing.T) {
	for size, want := range map[int]int{largeTable - 1: 5, largeTable: 3} {
		synctest.Test(t, func(t *testing.T) {
			var cache tableCache[int]
			fetches := 0
			get := func(leader string) {
				cache.get(t.Context(), leader, func(context.Context) map[string]int {
					fetches++
					rows := map[string]int{}
					for i := range size {
						rows[strconv.Itoa(i)] = i
					}
					return rows
				})
			}
			get("a")
			get("a")
			<-time.After(tableMaxAge) // advances the fake clock
			get("a")
			get("a")
			get("b")
			if fetches != want {
				t.Errorf("a table of %d nodes was fetched %d times, want %d", size, fetches, want)
			}
		})
	}
}
