package memstore

import (
	"fmt"
	"runtime"
	"slices"
	"testing"
)

func TestCompactHalvesTheNodes(t *testing.T) {
	live := func() (m runtime.MemStats) {
		runtime.GC()
		runtime.ReadMemStats(&m)
		return m
	}
	var keys []string
	var raw [][]byte
	for i := range 20_001 {
		keys, raw = append(keys, fmt.Sprintf("%06d", i)), append(raw, fmt.Appendf(nil, "%06d", i))
	}
	db, empty := New(1), live().HeapAlloc
	for _, key := range raw {
		db.Set(0, key, true)
	}
	loaded := live().HeapAlloc - empty
	db.Compact()
	db.Commit()
	if compact := live().HeapAlloc - empty; compact > loaded*2/3 {
		t.Errorf("%d bytes, and %d before", compact, loaded)
	}
	if got := keysOf(db.Snapshot().Ascend(0, nil, nil)); !slices.Equal(got, keys) {
		t.Errorf("%d keys, want %d", len(got), len(keys))
	}
	runtime.KeepAlive(raw)
}
