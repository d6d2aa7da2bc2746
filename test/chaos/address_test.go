package chaos

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// newAddresses: every machine comes back at another address, and then two of them at each other's,
// which nobody but the machines themselves can tell.
func newAddresses(t *testing.T, r *rand.Rand) {
	useLoopback(t) // where an address is anybody's
	w := begin(t, r, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	for _, to := range []map[int]string{
		{0: "127.0.0.81", 1: "127.0.0.82", 2: "127.0.0.83"},
		{0: "127.0.0.82", 1: "127.0.0.81"},
	} {
		w.trouble(fmt.Sprintf("%d nodes get other addresses", len(to)), time.Second, func() {
			for i := range to {
				killTree(w.c.Nodes[i])
			}
		}, func() {
			w.c.Move(to)
			for i := range to {
				w.c.Nodes[i].Start()
			}
		})
	}
	w.judge()
}
