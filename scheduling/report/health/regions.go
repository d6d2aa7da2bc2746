package health

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// regionLayout counts the members of Raft's configuration by region. Nodes without a region are counted under "".
type regionLayout struct {
	servers, voters map[string]int
	// named is the number of regions other than "".
	named        int
	leaderRegion string
}

func (h *Health) regionLayout() regionLayout {
	l := regionLayout{servers: map[string]int{}, voters: map[string]int{}}
	for _, p := range h.Peers {
		region := ""
		if n := h.View.Node(p.ID); n != nil {
			region = n.Region
		}
		if l.servers[region]++; l.servers[region] == 1 && region != "" {
			l.named++
		}
		if p.Voter {
			l.voters[region]++
		}
		if p.Name == h.Leader {
			l.leaderRegion = region
		}
	}
	return l
}

// CriticalRegions reports for each region with a voter whether its loss would lose the quorum. It is empty unless the
// cluster has at least two regions. Nodes without a region are listed under "".
func (h *Health) CriticalRegions() map[string]bool {
	l, critical := h.regionLayout(), map[string]bool{}
	if l.named > 1 {
		for region := range l.voters {
			critical[region] = l.isCritical(region, h.quorum())
		}
	}
	return critical
}

func (l regionLayout) isCritical(region string, q api.Quorum) bool {
	return q.Voters-l.voters[region] < q.Needed
}

// usesRegions reports whether the check of regions applies.
func (h *Health) usesRegions() bool {
	return h.regionLayout().named > 1 || h.View.Settings().LeaderRegion != ""
}

// checkRegions warns if the loss of one region would lose the quorum, or if the leader is not in its preferred region.
// Neither is a fault of a working cluster, and two regions can never avoid the first. The status is therefore info,
// which leaves the verdict and the exit code of `rota health` alone.
func (h *Health) checkRegions() api.Finding {
	l, f := h.regionLayout(), api.Finding{Status: api.HealthOK}
	var texts, advices []string
	add := func(text, advice string) {
		if text != "" {
			texts = append(texts, text)
		}
		if advice != "" {
			f.Status, advices = api.HealthInfo, append(advices, advice)
		}
	}
	add(h.describeVoters(l, h.quorum()))
	add(h.describeLeaderRegion(l))
	f.Text, f.Advice = strings.Join(texts, h.text("; ")), strings.Join(advices, h.text("; "))
	return f
}

// describeVoters returns advice only if some region is critical.
func (h *Health) describeVoters(l regionLayout, q api.Quorum) (text, advice string) {
	if l.named < 2 {
		return "", ""
	}
	var counts, critical []string
	for _, region := range slices.Sorted(maps.Keys(l.voters)) {
		counts = append(counts, h.text("%s %d", cmp.Or(region, h.text("no region")), l.voters[region]))
		if !l.isCritical(region, q) {
			continue
		}
		if region == "" {
			critical = append(critical, h.text("the nodes without a region"))
		} else {
			critical = append(critical, h.text("region %s", region))
		}
	}
	voters := h.text(" (voters: %s)", strings.Join(counts, h.text(", ")))
	switch {
	case len(critical) == 0:
		return h.text("the quorum survives the loss of any one region") + voters, ""
	case len(l.servers) < 3:
		advice = h.text("add a node in a third region; with two regions, one of them is always needed for the quorum")
	default:
		advice = h.text("the leader reassigns votes automatically once all voters, and a node in each of three regions, have been healthy for 30s")
	}
	return h.text("warning: losing %s would lose the quorum", strings.Join(critical, h.text(" or "))) + voters, advice
}

// describeLeaderRegion returns advice only if the leader is outside its preferred region.
func (h *Health) describeLeaderRegion(l regionLayout) (text, advice string) {
	settings := h.View.Settings()
	region, pause := settings.LeaderRegion, settings.HandoverPause
	if region == "" {
		return "", ""
	}
	if region == l.leaderRegion {
		return h.text("the leader is in the preferred region %s", region), ""
	}
	text = h.text("the leader is outside the preferred region %s", region)
	ready := slices.ContainsFunc(h.Nodes, func(n api.Node) bool { return !n.Worker && n.Region == region && n.Status == model.NodeReady })
	switch {
	case l.servers[region] == 0:
		return text + h.text(", which has no nodes"), h.text("add a node there, or choose another region with rota settings leader-region")
	case !ready:
		return text + h.text(", where no node is ready"), h.text("rota nodes shows the status of the nodes in %s", region)
	case pause != nil && h.Now < pause.Until:
		cause := h.text("the previous handover")
		if pause.Manual {
			cause = h.text("rota leader transfer")
		}
		return h.text("%s; handovers are paused for another %s because of %s", text, pause.Until.Sub(h.Now).Round(time.Second), cause),
			h.text("to move the leadership now, run rota leader transfer")
	}
	return text, h.text("the leader hands over once a voter in %s has been healthy and ready for 30s", region)
}
