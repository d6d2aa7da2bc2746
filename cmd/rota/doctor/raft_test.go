package doctor

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestRaftRepeatsTheClustersFindings(t *testing.T) {
	m := &machine{cluster: cluster{health: []api.Finding{
		{Check: api.CheckLogWrite, Status: api.HealthDegraded, Text: "a slow disk", Advice: "move it"},
		{Check: api.CheckNodes, Status: api.HealthDegraded, Text: "a node is down"},
		{Check: api.CheckElections, Status: api.HealthOK, Text: "none"},
		{Check: api.CheckTimings, Status: api.HealthOK, Text: "the timings"},
	}}}
	if diff := cmp.Diff([]Finding{ok("the timings"), warn("move it", "a slow disk")}, checkRaft(t.Context(), m)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if got := checkRaft(t.Context(), &machine{}); got != nil {
		t.Errorf("without a cluster: %v", got)
	}
}

func TestCorruptRaftLog(t *testing.T) {
	dir := t.TempDir()
	log := filepath.Join(dir, "raft", "raft.db")
	if err := errors.Join(
		os.WriteFile(filepath.Join(dir, "node-id"), []byte("33333333-3333-4333-8333-333333333333\n"), 0o600), os.Mkdir(filepath.Dir(log), 0o700),
	); err != nil {
		t.Fatal(err)
	}
	file := settings(t, freePorts(t, "127.0.0.1"), fmt.Sprintf("data_dir = %q", dir))
	want(t, look(t, file, healthy()), "raft-data", OK)
	if entries, _ := os.ReadDir(filepath.Dir(log)); len(entries) > 0 {
		t.Errorf("the check has created %v", entries)
	}
	if err := os.WriteFile(log, make([]byte, 20_000), 0o600); err != nil {
		t.Fatal(err)
	}
	want(t, look(t, file, healthy()), "raft-data", Fail, "raft data is corrupt: "+log, "move "+filepath.Dir(log)+" away")

	if err := errors.Join(os.Remove(log), membership.JoinCluster(dir, "44444444-4444-4444-8444-444444444444")); err != nil {
		t.Fatal(err)
	}
	want(t, look(t, file, healthy()), "raft-data", Fail, log+": the log and the vote of this node are missing")
}
