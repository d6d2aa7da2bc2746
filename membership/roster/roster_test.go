package roster

import (
	"log/slog"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/membership"
)

func TestAddressesSurviveARestart(t *testing.T) {
	configured := []raft.Server{{ID: "self", Address: "192.0.2.1:7701"}, {ID: "a", Address: "192.0.2.2:8801"}, {ID: "gone", Address: "192.0.2.3:7701"}}
	cfg := Config{
		Self: "self", GossipPort: 7702, DataDir: t.TempDir(), Logger: slog.New(slog.DiscardHandler),
		Servers: func() []raft.Server { return configured },
	}
	if err := Open(cfg).save([]membership.Member{{ID: "a", Name: "n2", Addr: "192.0.2.2:8802"}}); err != nil {
		t.Fatal(err)
	}
	configured[2] = raft.Server{ID: "unseen", Address: "[2001:db8::4]:7701"}
	want := map[string]string{"a": "192.0.2.2:8802", "unseen": "[2001:db8::4]:7702"}
	if diff := cmp.Diff(want, Open(cfg).Addresses()); diff != "" {
		t.Errorf("addresses (-want +got):\n%s", diff)
	}
}
