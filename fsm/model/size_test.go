package model

import (
	"testing"
	"unsafe"
)

// TestRowsOfARunKeepTheirSizeClass guards the memory of the history. Go rounds an allocation up to a size class, so one
// more field can add 64 bytes to every kept run. Put a small field next to other small fields, where it needs no padding.
func TestRowsOfARunKeepTheirSizeClass(t *testing.T) {
	const sizeClass, allocationHeader = 640, 8
	for name, size := range map[string]uintptr{"Run": unsafe.Sizeof(Run{}), "Shard": unsafe.Sizeof(Shard{})} {
		if size+allocationHeader > sizeClass {
			t.Errorf("a %s has %d bytes, want at most %d", name, size, sizeClass-allocationHeader)
		}
	}
}
