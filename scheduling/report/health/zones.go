package health

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/transport/api"
)

// checkClocksAndZones adds differing releases of the time zone rules to the check of the clocks. They are only
// information, because they differ during every rolling upgrade, and most releases change few zones.
func (h *Health) checkClocksAndZones() api.Finding {
	f := h.checkTime()
	users := map[string][]string{}
	for i := range h.Nodes {
		if n := &h.Nodes[i]; n.Measured != nil && n.Measured.TimeZones != "" {
			users[n.Measured.TimeZones] = append(users[n.Measured.TimeZones], n.Name)
		}
	}
	if len(users) < 2 {
		return f
	}
	const maxNames, maxReleases = 3, 5
	var parts []string
	for _, release := range slices.Sorted(maps.Keys(users))[:min(len(users), maxReleases)] {
		names := users[release]
		if more := len(names) - maxNames; more > 0 {
			names = append(names[:maxNames], fmt.Sprintf("+%d", more))
		}
		parts = append(parts, strings.Join(names, h.text(", "))+": "+release)
	}
	f.Text += h.text("; time zone rules differ (%s)", strings.Join(parts, h.text("; ")))
	if f.Status == api.HealthOK {
		f.Status, f.Advice = api.HealthInfo, h.text("install the same release of tzdata on all nodes")
	}
	return f
}
