// Package zonetest gives tests a time zone whose rules they can change.
package zonetest

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// Name is the name of the zone.
const Name = "Changing"

// Install creates the zone with the offset 0, and returns a function that changes its offset for all times. It sets an
// environment variable, so the test cannot be parallel.
func Install(tb testing.TB) (setOffset func(time.Duration)) {
	tb.Helper()
	dir := tb.TempDir()
	tb.Setenv("ZONEINFO", dir)
	setOffset = func(offset time.Duration) {
		file := append([]byte("TZif"), make([]byte, 32)...)
		for _, n := range []uint32{1, 4, uint32(offset / time.Second)} { // one type, four bytes of names, and the type's offset
			file = binary.BigEndian.AppendUint32(file, n)
		}
		if err := os.WriteFile(filepath.Join(dir, Name), append(file, "\x00\x00XYZ\x00"...), 0o600); err != nil {
			tb.Error(err)
		}
		cron.RefreshZones()
	}
	setOffset(0)
	return setOffset
}
