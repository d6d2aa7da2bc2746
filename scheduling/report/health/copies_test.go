package health

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestCopiesCheck(t *testing.T) {
	const brief, long = model.Duration(time.Second), model.Duration(time.Hour)
	for want, copies := range map[string]model.OutputCopies{
		"is being copied":                 {Waiting: 3, Delay: brief, Error: "a restart", StoreDelay: brief},
		"(attempts waiting: 3): no room":  {Waiting: 3, Delay: long, Error: "no room"},
		"1h0m0s behind":                   {Waiting: 3, Delay: long},
		"on its own disk: AccessDenied":   {StoreError: "AccessDenied"},
		"the output store is slow":        {StoreDelay: long},
		"larger than half of a server's ": {TooLarge: true},
	} {
		h := Health{Nodes: []api.Node{{Node: model.Node{Name: "n1", Status: model.NodeReady}, Health: string(model.HealthOK), Measured: &model.NodeLoad{Copies: &copies}}}}
		if got := h.checkCopies(); !strings.Contains(got.Text, want) || (got.Status == api.HealthOK) != (want == "is being copied") {
			t.Errorf("%+v: %s, %q", copies, got.Status, got.Text)
		}
	}
}
