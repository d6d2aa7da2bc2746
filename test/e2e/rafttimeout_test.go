package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestRaftTimeout sets Raft's timeout, finds it on every node and in the reports, and returns to automatic timings.
//
//rota:suite long
func TestRaftTimeout(t *testing.T) {
	t.Parallel()
	key := cluster.NewKeyFile(t)
	c := cluster.Start(t, cluster.Options{KeyFile: key})
	prints := func(want string, args ...string) {
		t.Helper()
		cluster.Eventually(t, time.Minute, "rota "+strings.Join(args, " "), func() error {
			if r := c.CLI(c.Nodes[0], args...); !strings.Contains(r.Stdout+r.Stderr, want) {
				return fmt.Errorf("want %q, got %+v", want, r)
			}
			return nil
		})
	}
	inForce := func(want bool) {
		t.Helper()
		cluster.Eventually(t, time.Minute, "the timeout on every node", func() error {
			for _, n := range c.Nodes {
				metrics, err := n.Metrics(t.Context())
				if err != nil {
					return err
				}
				if got := metrics["rota_raft_heartbeat_timeout_seconds"]; (got == 2.5) != want {
					return fmt.Errorf("%s uses %v s", n.Name, got)
				}
			}
			return nil
		})
	}
	prints("2.5s", "settings", "raft-timeout", "2500ms")
	inForce(true)
	const described = "heartbeat timeout 2.5s, election timeout 2.5s (set by an operator)"
	prints(described, "health", "--all")
	prints(described, "doctor", "-o", "json", "--config", writeFile(t, settingsOf(t, c, "n2", c.Nodes[1].IP, c.Nodes[1].Dir, key)))
	prints("must be between 300ms and 5s", "settings", "raft-timeout", "1m")
	prints("auto, now", "settings", "raft-timeout", "auto")
	inForce(false)
}
