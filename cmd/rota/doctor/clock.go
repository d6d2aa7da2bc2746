package doctor

import (
	"context"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

func checkClock(_ context.Context, m *machine) []Finding {
	const cure = "timedatectl set-ntp true; with chrony: chronyc tracking, chronyc makestep"
	unsynchronised := warn(cure+"; no action is needed if the host of this virtual machine sets its clock", "the kernel reports that the clock is not synchronised")
	synchronised := m.synchronised()
	switch {
	case m.isAlone() && synchronised:
		return []Finding{ok("synchronised")}
	case m.cluster.ahead == nil && synchronised:
		return []Finding{ok("synchronised; it was not compared with other nodes: %s", m.untold())}
	case m.isAlone(), m.cluster.ahead == nil:
		return []Finding{unsynchronised}
	}
	ahead := *m.cluster.ahead
	off := ahead.Abs() - m.cluster.within // what the network's delay does not explain
	way := "ahead of"
	if ahead < 0 {
		way = "behind"
	}
	switch {
	case off > time.Duration(model.ClocksAgree):
		return []Finding{fail(cure, "it is %s %s the clocks of the other nodes: a node gets no work if the difference is %s or more",
			render.Span(ahead.Abs()), way, render.Span(time.Duration(model.ClocksAgree)))}
	case off > clustertime.WallTolerance:
		return []Finding{warn(cure, "it is %s %s the clocks of the other nodes", render.Span(ahead.Abs()), way)}
	case !synchronised:
		unsynchronised.Text += ", but it matches the clocks of the other nodes"
		return []Finding{unsynchronised}
	}
	return []Finding{ok("synchronised, and matches the clocks of the other nodes")}
}

// sampleZones are in the database of every machine that has one, and have changed in many releases.
var sampleZones = [...]string{"Europe/Berlin", "America/New_York", "Asia/Tokyo"}

func checkZones(_ context.Context, m *machine) []Finding {
	const cure = "install or upgrade the package tzdata"
	for _, name := range sampleZones {
		if _, err := cron.LoadZone(name); err != nil {
			return []Finding{fail(cure, "%v", err)}
		}
	}
	own := m.zones()
	using := "release " + own
	if own == cron.BuiltInZones {
		using = "using this program's built-in zones"
	}
	var differ []string
	if m.settingsErr == nil {
		for _, a := range answered(m.back()) {
			if a.Zones != "" && a.Zones != own {
				differ = append(differ, a.Node+" has "+a.Zones)
			}
		}
	}
	if len(differ) > 0 {
		return []Finding{warn(cure+", to the same release on all nodes",
			"%s; %s: if a zone's rules differ between these releases, scheduled times shift when the leader changes", using, strings.Join(differ, ", "))}
	}
	if own == cron.BuiltInZones {
		return []Finding{warn(cure, "%s, which may be outdated: the machine has no time zone database", using)}
	}
	return []Finding{ok("%s", using)}
}
