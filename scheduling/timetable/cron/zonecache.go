package cron

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// zones caches loaded zones, because a zone takes kilobytes and a file read, and a hundred thousand jobs share a few of
// them. It holds only names that exist, so the zone database bounds it.
var zones zoneCache

type zoneCache struct {
	loaded sync.Map // string -> *loadedZone
	// refreshing serializes refreshes. Readers never wait for it, so a slow disk does not delay them.
	refreshing sync.Mutex
	changes    atomic.Uint64
	inUse      atomic.Pointer[string]
}

// loadedZone is an immutable copy of a zone's rules. source and file are empty for a built-in zone.
type loadedZone struct {
	location        *time.Location
	source, release string
	file            []byte
}

func (c *zoneCache) load(name string) (*time.Location, error) {
	if known, ok := c.loaded.Load(name); ok {
		return known.(*loadedZone).location, nil
	}
	if err := checkZoneName(name); err != nil {
		return nil, err
	}
	zone := readZone(name, "")
	if zone == nil {
		location, err := time.LoadLocation(name)
		if err != nil {
			return nil, fmt.Errorf(`%q is not a known time zone: use an IANA name such as "Europe/Berlin", or "UTC": %w`, name, err)
		}
		zone = &loadedZone{location: location, release: BuiltInZones}
	}
	known, _ := c.loaded.LoadOrStore(name, zone)
	return known.(*loadedZone).location, nil
}

// RefreshZones reads the zones in use from the machine's database again, and returns the names of those that have
// changed. A zone whose file is missing or incomplete keeps its rules. Existing values of [Schedule] and
// [time.Location] do not change.
func RefreshZones() (changed []string) { return zones.refresh() }

func (c *zoneCache) refresh() (changed []string) {
	c.refreshing.Lock()
	defer c.refreshing.Unlock()
	release, exceptions := databaseRelease(), map[string]string{}
	for key, value := range c.loaded.Range {
		name, zone := key.(string), value.(*loadedZone)
		if fresh := readZone(name, zone.source); fresh != nil {
			if bytes.Equal(fresh.file, zone.file) {
				fresh.location = zone.location
			} else {
				changed = append(changed, name)
			}
			zone = fresh
			c.loaded.Store(name, zone)
		}
		if zone.release != release {
			exceptions[name] = zone.release
		}
	}
	release += describeExceptions(exceptions)
	c.inUse.Store(&release)
	c.changes.Add(uint64(len(changed)))
	slices.Sort(changed)
	return changed
}

// describeExceptions names the first of the zones that come from another release than the database has.
func describeExceptions(releases map[string]string) string {
	names := slices.Sorted(maps.Keys(releases))
	switch len(names) {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf(" (%s: %s)", names[0], releases[names[0]])
	}
	return fmt.Sprintf(" (%s: %s, +%d)", names[0], releases[names[0]], len(names)-1)
}

// ZoneChanges returns a number that rises whenever [RefreshZones] replaces a zone. A cache of compiled schedules is
// valid for as long as the number stays the same.
func ZoneChanges() uint64 { return zones.changes.Load() }

// ZonesInUse returns the release of the rules that this process uses, as of the last [RefreshZones]: a name such as
// "2026b", [BuiltInZones], or "unknown" for a database that does not state its release. If the database lacks a zone
// that is in use, the zone follows in parentheses, as in "2026b (US/Pacific: built in)".
func ZonesInUse() string {
	if zones.inUse.Load() == nil {
		zones.refresh()
	}
	return *zones.inUse.Load()
}
