package cron

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// zoneFile returns a TZif file of version 2 whose footer applies since 1970.
func zoneFile(footer string) string {
	header := "TZif2" + strings.Repeat("\x00", 27) + "\x00\x00\x00\x01\x00\x00\x00\x01\x00\x00\x00\x04"
	return header + strings.Repeat("\x00", 11) + "XYZ\x00" + header + strings.Repeat("\x00", 15) + "XYZ\x00\n" + footer + "\n"
}

func TestZonesFollowAnUpgrade(t *testing.T) {
	const name = "Europe/Berlin"
	dir := t.TempDir()
	t.Setenv("ZONEINFO", dir)
	if err := os.Mkdir(filepath.Join(dir, "Europe"), 0o700); err != nil {
		t.Fatal(err)
	}
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var cache zoneCache
	want := func(hours int, changes uint64, release string) {
		t.Helper()
		cache.refresh()
		zone, err := cache.load(name)
		if err != nil {
			t.Fatal(err)
		}
		_, offset := time.Unix(1e9, 0).In(zone).Zone()
		if inUse := *cache.inUse.Load(); offset != hours*3600 || cache.changes.Load() != changes || !strings.HasSuffix(inUse, release) {
			t.Fatalf("got offset %d, %d changes and %q, want %dh, %d and %q", offset, cache.changes.Load(), inUse, hours, changes, release)
		}
	}
	write(name, zoneFile("XYZ-5"))
	want(5, 0, "unknown")
	write("tzdata.zi", "# version 2098a\n")
	want(5, 0, "2098a")
	write("tzdata.zi", "# version 2099a\n")
	if err := os.Remove(filepath.Join(dir, name)); err != nil {
		t.Fatal(err)
	}
	upgraded := zoneFile("XYZ-6")
	for n := range len(upgraded) + 1 {
		want(5, 0, " (Europe/Berlin: 2098a)")
		write(name, upgraded[:n])
	}
	want(6, 1, "2099a")
}
