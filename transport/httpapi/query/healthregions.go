package query

import (
	"cmp"
	"fmt"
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
	add(l.describeVoters(h.quorum()))
	add(h.describeLeaderRegion(l))
	f.Text, f.Advice = strings.Join(texts, "; "), strings.Join(advices, "; ")
	return f
}

// describeVoters returns advice only if some region is critical.
func (l regionLayout) describeVoters(q api.Quorum) (text, advice string) {
	if l.named < 2 {
		return "", ""
	}
	var counts, critical []string
	for _, region := range slices.Sorted(maps.Keys(l.voters)) {
		counts = append(counts, fmt.Sprintf("%s %d", cmp.Or(region, "no region"), l.voters[region]))
		if !l.isCritical(region, q) {
			continue
		}
		if region == "" {
			critical = append(critical, "the nodes without a region")
		} else {
			critical = append(critical, "region "+region)
		}
	}
	voters := " (voters: " + strings.Join(counts, ", ") + ")"
	switch {
	case len(critical) == 0:
		return "the quorum survives the loss of any one region" + voters, ""
	case len(l.servers) < 3:
		advice = "add a node in a third region; with two regions, one of them is always needed for the quorum"
	default:
		advice = "the leader reassigns votes automatically once all voters, and a node in each of three regions, have been healthy for 30s"
	}
	return "warning: losing " + strings.Join(critical, " or ") + " would lose the quorum" + voters, advice
}

// describeLeaderRegion returns advice only if the leader is outside its preferred region.
func (h *Health) describeLeaderRegion(l regionLayout) (text, advice string) {
	settings := h.View.Settings()
	region, pause := settings.LeaderRegion, settings.HandoverPause
	if region == "" {
		return "", ""
	}
	if region == l.leaderRegion {
		return "the leader is in the preferred region " + region, ""
	}
	text = "the leader is outside the preferred region " + region
	ready := slices.ContainsFunc(h.Nodes, func(n api.Node) bool { return !n.Worker && n.Region == region && n.Status == model.NodeReady })
	switch {
	case l.servers[region] == 0:
		return text + ", which has no nodes", "add a node there, or choose another region with rota settings leader-region"
	case !ready:
		return text + ", where no node is ready", "rota nodes shows the status of the nodes in " + region
	case pause != nil && h.Now < pause.Until:
		cause := "the previous handover"
		if pause.Manual {
			cause = "rota leader transfer"
		}
		return fmt.Sprintf("%s; handovers are paused for another %s because of %s", text, pause.Until.Sub(h.Now).Round(time.Second), cause),
			"to move the leadership now, run rota leader transfer"
	}
	return text, "the leader hands over once a voter in " + region + " has been healthy and ready for 30s"
}
