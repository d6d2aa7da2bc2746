package e2e

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestOddNodeStaysDown: a node is told that its state is not that of the others. It ends, and so
// does each later start, until its state is moved away; then it joins as a new node. How the odd
// one is found is tested in test/sim.
//
//rota:suite long
func TestOddNodeStaysDown(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	odd, leader := c.Followers()[0], c.Leader()
	id := nodesNamed(t, leader, odd.Name)[0].ID
	verdict := fmt.Sprintf(`{"index": 7, "groups": [["a", "b"], [%q]], "majority": true, "stop": %q}`, id, id)
	resp, err := http.Post(odd.Addr(c)+"/v1/internal/compared", "application/json", strings.NewReader(verdict))
	if err == nil { // the answer may be lost with its node
		resp.Body.Close()
	}
	odd.Gone()
	first := odd.ExitCode()
	odd.Start()
	odd.Gone()
	if second := odd.ExitCode(); first != 3 || second != 3 {
		t.Errorf("the exit statuses are %d and %d, want 3, after which nobody starts it again", first, second)
	}
	raft := filepath.Join(odd.Dir, "raft")
	if !strings.Contains(odd.Log(), "move "+raft+" aside") {
		t.Error("the log does not say what to do")
	}
	if err := os.Rename(raft, filepath.Join(odd.Dir, "kept")); err != nil {
		t.Fatal(err)
	}
	odd.Start()
	cluster.Eventually(t, settleWithin, "it to begin as a new node", func() error {
		if !strings.Contains(odd.Log(), "the raft state of this node is gone; it joins as a new node") {
			return errors.New("its log does not say so")
		}
		return nil
	})
}
