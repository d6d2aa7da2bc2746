package load

import (
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/meminfo"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

const (
	// measureEvery is how often a node looks at its own load: the kernel's
	// average changes every five seconds.
	measureEvery = 2 * time.Second
)

// Meter measures this machine. Heartbeats may be under way while a stop sends the
// last one, so its methods may be called concurrently.
type Meter struct {
	mu   sync.Mutex
	at   int64
	load model.NodeLoad
}

// Read returns the load of the machine as of at most two seconds ago.
func (m *Meter) Read(mono int64) model.NodeLoad {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.at == 0 || mono-m.at >= int64(measureEvery) {
		m.at, m.load = mono, measure()
	}
	return m.load
}

// measure reads the machine's load; what the system does not tell stays 0.
func measure() model.NodeLoad {
	l := model.NodeLoad{Cores: runtime.NumCPU(), TimeZones: cron.ZonesInUse()}
	if text, err := os.ReadFile("/proc/loadavg"); err == nil {
		first, _, _ := strings.Cut(string(text), " ")
		l.Average, _ = strconv.ParseFloat(first, 64)
	}
	l.MemoryTotal, l.MemoryAvailable = meminfo.Read()
	return l
}

// Table holds what the nodes said of their load in the last heartbeats. Its
// methods may be called concurrently.
type Table struct {
	mu    sync.Mutex
	nodes map[string]heardLoad
	// latest is the time of the latest note.
	latest int64
}

type heardLoad struct {
	model.NodeLoad
	at int64
}

// forgetLoad is how long a node's word on its load counts.
const forgetLoad = 10 * time.Second

// Note records the load that a node reported at the monotonic time mono.
func (l *Table) Note(node string, load model.NodeLoad, mono int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.nodes == nil {
		l.nodes = map[string]heardLoad{}
	}
	l.nodes[node], l.latest = heardLoad{load, mono}, max(l.latest, mono)
}

// Of returns the last load of a node, and whether it is recent enough to use. It is called for every node of a
// placement, so it does not read the clock but compares with the latest note. The leader notes its own load in every
// heartbeat interval.
func (l *Table) Of(node string) (model.NodeLoad, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	heard, ok := l.nodes[node]
	return heard.NodeLoad, ok && l.latest-heard.at < int64(forgetLoad)
}

// All returns every load that counts, and forgets the others.
func (l *Table) All(mono int64) map[string]model.NodeLoad {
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
