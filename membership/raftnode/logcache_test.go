package raftnode

import (
	"reflect"
	"testing"

	"github.com/hashicorp/raft"
	"pgregory.net/rapid"
)

// TestLogCache: whatever is appended, overwritten and deleted, it answers as its store does, within its bounds.
func TestLogCache(t *testing.T) {
	data := make([]byte, 2*cacheBytes)
	rapid.Check(t, func(t *rapid.T) {
		store := raft.NewInmemStore()
		cache, last := &logCache{LogStore: store}, uint64(0)
		for term := range rapid.Uint64Range(1, 12).Draw(t, "steps") {
			index := rapid.Uint64Range(1, last+3).Draw(t, "index")
			switch rapid.IntRange(0, 4).Draw(t, "action") {
			case 0:
				_ = cache.DeleteRange(index, index+rapid.Uint64Range(0, 100).Draw(t, "deleted"))
			case 1:
				last = index - 1
			}
			size := rapid.SampledFrom([]int{1, cacheBytes / 5, len(data)}).Draw(t, "size")
			for range rapid.SampledFrom([]int{0, 1, 3, cacheEntries + 5}).Draw(t, "entries") {
				last++
				_ = cache.StoreLog(&raft.Log{Index: last, Term: term, Data: data[:size]})
			}
			for i := range last + 5 {
				var got, want raft.Log
				if missing := cache.GetLog(i, &got) != nil; missing != (store.GetLog(i, &want) != nil) || !reflect.DeepEqual(got, want) {
					t.Fatalf("entry %d is of term %d, want %d", i, got.Term, want.Term)
				}
			}
			if n := len(cache.entries); n > cacheEntries || n > 1 && cache.bytes > cacheBytes {
				t.Fatalf("%d entries of %d bytes are kept", n, cache.bytes)
			}
		}
	})
}
