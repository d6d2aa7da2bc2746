package health

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestHealthOfRegions(t *testing.T) {
	for _, tt := range []struct {
		// nodes has the region of each node: "-" is none, and "+" marks a non-voter. The first node leads.
		nodes, preferred string
		paused           bool
		want             string // "": the check is absent
	}{
		{nodes: "- - -"},
		{nodes: "eu eu eu"},
		{nodes: "eu eu -"},
		{nodes: "eu eu us us ap", want: "ok the quorum survives the loss of any one region (voters: ap 1, eu 2, us 2)"},
		{nodes: "eu eu us", want: "info warning: losing region eu would lose the quorum (voters: eu 2, us 1) add a node in a third region"},
		{nodes: "eu us", want: "info warning: losing region eu or region us would"},
		{nodes: "eu eu us +ap", want: "(voters: eu 2, us 1) the leader reassigns votes automatically"},
		{nodes: "- - - eu us", want: "losing the nodes without a region would"},
		{nodes: "eu eu eu", preferred: "eu", want: "ok the leader is in the preferred region eu"},
		{nodes: "eu eu eu", preferred: "us", want: "info the leader is outside the preferred region us, which has no nodes"},
		{nodes: "eu us ap", preferred: "us", want: "region us the leader hands over once"},
		{nodes: "eu us ap", preferred: "us", paused: true, want: "paused for another 1m0s because of rota leader transfer"},
	} {
		state := fsmtest.New(t)
		h := Health{Now: 100e9, Leader: "n0"}
		for i, word := range strings.Fields(tt.nodes) {
			name := fmt.Sprint("n", i)
			n := model.Node{ID: name, Name: name, Region: strings.Trim(word, "+-"), Incarnation: 1, Capacity: 1, Status: model.NodeReady}
			state.Do(model.OpRegisterNode, fsm.RegisterNode{At: 1, Node: n})
			h.Nodes = append(h.Nodes, api.Node{Node: n, Health: string(model.HealthOK), Measured: &api.NodeLoad{}})
			h.Peers = append(h.Peers, Peer{ID: name, Name: name, Voter: word[0] != '+'})
		}
		state.Do(model.OpPutSettings, fsm.PutSettings{At: 1, Settings: model.ClusterSettings{LeaderRegion: tt.preferred}})
		if tt.paused {
			state.Do(model.OpPauseHandover, fsm.PauseHandover{Region: tt.preferred, Pause: model.HandoverPause{Until: 160e9, Manual: true}})
		}
		h.View = state.Store.Read()
		health, got := h.Check(), ""
		if i := slices.IndexFunc(health.Findings, func(f api.Finding) bool { return f.Check == api.CheckRegions }); i >= 0 {
			got = health.Findings[i].Status + " " + health.Findings[i].Text + " " + health.Findings[i].Advice
		}
		if critical := slices.Contains(slices.Collect(maps.Values(h.CriticalRegions())), true); critical != strings.Contains(got, "warning") {
			t.Errorf("%+v: the critical regions are %v, and the finding is %q", tt, h.CriticalRegions(), got)
		}
		if health.Status != api.HealthOK || !strings.Contains(got, tt.want) || tt.want == "" && got != "" {
			t.Errorf("%+v: the cluster is %s, and the finding is %q", tt, health.Status, got)
		}
	}
}
