package agent

import (
	"context"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestOnlyLargeTablesAreReused(t *testing.T) {
	for size, want := range map[int]int{largeTable - 1: 6, largeTable: 4} {
		synctest.Test(t, func(t *testing.T) {
			var cache tableCache[int]
			fetches := 0
			get := func(leader string, correction model.Duration) {
				cache.get(t.Context(), tableSource{leader, correction}, func(context.Context) map[string]int {
					fetches++
					rows := map[string]int{}
					for i := range size {
						rows[strconv.Itoa(i)] = i
					}
					return rows
				})
			}
			get("a", 0)
			get("a", 0)
			<-time.After(tableMaxAge) // advances the fake clock
			get("a", 0)
			get("a", 0)
			get("b", 0)
			get("b", 1e9) // cluster time was set
			if fetches != want {
				t.Errorf("a table of %d nodes was fetched %d times, want %d", size, fetches, want)
			}
		})
	}
}
