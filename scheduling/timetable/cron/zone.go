package cron

import (
	"errors"
	"fmt"
	"strings"
	"time"
	_ "time/tzdata" // machines without a zone database still know every zone

	"github.com/rota-scheduler/rota/fsm/input"
)

const maxZoneName = 64

// LoadZone returns the time zone of an IANA name, such as "Europe/Berlin". The empty name is UTC. Calls are cheap; do not
// keep the result for long, because [RefreshZones] may replace the zone's rules.
func LoadZone(name string) (*time.Location, error) {
	if name == "" || name == "UTC" {
		return time.UTC, nil
	}
	return zones.load(name)
}

// checkZoneName refuses names that the zone database would take but that mean
// something else on another machine, or name one zone in endless ways.
func checkZoneName(name string) error {
	if len(name) > maxZoneName {
		return fmt.Errorf(`the time zone name has %d bytes: use an IANA name such as "Europe/Berlin"`, len(name))
	}
	if err := input.Plain(name); err != nil {
		return fmt.Errorf("the time zone %w", err)
	}
	root, _, _ := strings.Cut(name, "/")
	switch strings.ToLower(root) {
	case "local", "localtime", "posixrules":
		return fmt.Errorf(`%q is a different time zone on each machine: use an IANA name such as "Europe/Berlin"`, name)
	case "posix", "right":
		return fmt.Errorf(`%q is a variant of a time zone: leave out %q`, name, root+"/")
	}
	for part := range strings.SplitSeq(name, "/") {
		if part == "" || strings.Trim(part, zoneNameChars) != "" {
			return errors.New(`a time zone is an IANA name such as "Europe/Berlin" or "Asia/Shanghai"`)
		}
	}
	return nil
}

const zoneNameChars = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_+-"
