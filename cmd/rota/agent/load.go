package agent

import (
	"context"
	"net/http"
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/meminfo"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
)

const (
	// measureEvery is how often a node looks at its own load: the kernel's
	// average changes every five seconds.
	measureEvery = 2 * time.Second
	// loadsTimeout bounds asking the leader for what it knows of the nodes.
	loadsTimeout = 500 * time.Millisecond
)

// pathLoads is where the leader says what it knows of the nodes' loads.
const pathLoads = "/v1/internal/loads"

// meter measures this machine. Heartbeats may be under way while a stop sends the
// last one, so its methods may be called concurrently.
type meter struct {
	mu   sync.Mutex
	at   int64
	load model.NodeLoad
}

// read returns the load of the machine as of at most two seconds ago.
func (m *meter) read(mono int64) model.NodeLoad {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.at == 0 || mono-m.at >= int64(measureEvery) {
		m.at, m.load = mono, measure()
	}
	return m.load
}

// measure reads the machine's load; what the system does not tell stays 0.
func measure() model.NodeLoad {
	l := model.NodeLoad{Cores: runtime.NumCPU()}
	if text, err := os.ReadFile("/proc/loadavg"); err == nil {
		first, _, _ := strings.Cut(string(text), " ")
		l.Average, _ = strconv.ParseFloat(first, 64)
	}
	l.MemoryTotal, l.MemoryAvailable = meminfo.Read()
	return l
}

// loads holds what the nodes said of their load in the last heartbeats. Its
// methods may be called concurrently.
type loads struct {
	mu    sync.Mutex
	nodes map[string]heardLoad
}

type heardLoad struct {
	model.NodeLoad
	at int64
}

// forgetLoad is how long a node's word on its load counts.
const forgetLoad = 10 * time.Second

func (l *loads) note(node string, load model.NodeLoad, mono int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.nodes == nil {
		l.nodes = map[string]heardLoad{}
	}
	l.nodes[node] = heardLoad{load, mono}
}

func (l *loads) of(node string, mono int64) (model.NodeLoad, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	heard, ok := l.nodes[node]
	return heard.NodeLoad, ok && mono-heard.at < int64(forgetLoad)
}

// all returns every load that counts, and forgets the others.
func (l *loads) all(mono int64) map[string]model.NodeLoad {
	l.mu.Lock()
	defer l.mu.Unlock()
	found := map[string]model.NodeLoad{}
	for id, heard := range l.nodes {
		if mono-heard.at >= int64(forgetLoad) {
			delete(l.nodes, id)
			continue
		}
		found[id] = heard.NodeLoad
	}
	return found
}

// heardLoads holds, on the leader, the loads that count.
func (c *cluster) heardLoads() map[string]model.NodeLoad {
	found := c.loads.all(c.clock.Mono())
	for id, load := range found {
		load.ClockOffset -= c.store.Clock().Correction
		found[id] = load
	}
	return found
}

// Loads holds, by node ID, the loads that the leader has heard of. It is empty when
// there is no leader to ask.
func (c *cluster) Loads(ctx context.Context) map[string]model.NodeLoad {
	return fromLeader(ctx, c, pathLoads, c.heardLoads)
}

// fromLeader returns a table of the leader's, which is local if this node leads; nil if there is no leader to ask.
func fromLeader[T any](ctx context.Context, c *cluster, path string, local func() map[string]T) (found map[string]T) {
	if c.IsLeader() {
		return local()
	}
	ctx, cancel := context.WithTimeout(ctx, loadsTimeout)
	defer cancel()
	leader, ok := c.Leader()
	if !ok || leader.ID == c.self.ID || c.caller.Call(ctx, transport.IdentifiedAddr(leader.ID, leader.HTTP), http.MethodGet, path, nil, &found) != nil {
		return nil
	}
	return found
}
