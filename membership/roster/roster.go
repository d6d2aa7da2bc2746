// Package roster remembers the other servers of this node's cluster, and their gossip addresses. Gossip uses the list to
// find them after a restart, even if every address in the join setting is gone.
//
// Raft's configuration decides which servers are listed. The list is only a hint, so a missing or damaged file is not
// an error.
package roster

import (
	"context"
	"encoding/json"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport/tick"
)

const fileName = "servers.json"

// Server is another server of the cluster.
type Server struct {
	ID string `json:"id"`
	// Name is empty if gossip has never seen the server.
	Name string `json:"name,omitempty"`
	// Gossip is the server's gossip address as ip:port.
	Gossip string `json:"gossip"`
}

// Read returns the servers that the agent of a data directory last knew. known is false if there is no such record.
func Read(dataDir string) (servers []Server, known bool) {
	data, err := os.ReadFile(filepath.Join(dataDir, fileName))
	if err != nil || json.Unmarshal(data, &servers) != nil {
		return nil, false
	}
	return servers, true
}

// Config holds the dependencies of a Roster.
type Config struct {
	// Self is the ID of this node, and GossipPort its gossip port.
	Self       string
	GossipPort int
	DataDir    string
	// Servers returns Raft's configuration, which is empty until this node belongs to a cluster.
	Servers func() []raft.Server
	Logger  *slog.Logger
}

// Roster keeps the list up to date. It is safe for concurrent use.
type Roster struct {
	cfg Config
	// saved is true if the file has the latest list. Only Run uses it.
	saved bool

	mu sync.Mutex
	// seen is the latest list.
	seen []Server
}

// Open returns the roster of a data directory.
func Open(cfg Config) *Roster {
	r := &Roster{cfg: cfg}
	r.seen, r.saved = Read(cfg.DataDir)
	return r
}

// Addresses returns the gossip addresses of the other servers, by their IDs.
func (r *Roster) Addresses() map[string]string {
	r.mu.Lock()
	defer r.mu.Unlock()
	addresses := map[string]string{}
	for _, s := range r.list(r.cfg.Servers(), nil) {
		addresses[s.ID] = s.Gossip
	}
	return addresses
}

// list describes the other servers of a configuration. A server that is not a member has its remembered port, or else
// this node's, like an entry of the join setting that names no port. The caller must hold the lock.
func (r *Roster) list(configured []raft.Server, members []membership.Member) []Server {
	servers := []Server{}
	for _, c := range configured {
		host, _, err := net.SplitHostPort(string(c.Address))
		if err != nil || string(c.ID) == r.cfg.Self {
			continue
		}
		s, port := Server{ID: string(c.ID)}, strconv.Itoa(r.cfg.GossipPort)
		if i := slices.IndexFunc(r.seen, func(old Server) bool { return old.ID == s.ID }); i >= 0 {
			s.Name = r.seen[i].Name
			_, port, _ = net.SplitHostPort(r.seen[i].Gossip) // a damaged address only fails to connect
		}
		s.Gossip = net.JoinHostPort(host, port)
		if i := slices.IndexFunc(members, func(m membership.Member) bool { return m.ID == s.ID }); i >= 0 {
			s.Name, s.Gossip = members[i].Name, members[i].Addr
		}
		servers = append(servers, s)
	}
	return servers
}

// Run saves the list when the members change, and checks Raft's configuration at the given interval, until ctx ends.
func (r *Roster) Run(ctx context.Context, gossip membership.MemberSource, interval time.Duration) error {
	for failing := false; ; {
		members, changed := gossip.Watch()
		err := r.save(members)
		if err != nil && !failing {
			r.cfg.Logger.Warn("cannot save the list of servers in the data directory; trying again", "error", err)
		}
		failing = err != nil
		select {
		case <-ctx.Done():
			return nil
		case <-changed:
		case <-tick.After(interval):
		}
	}
}

func (r *Roster) save(members []membership.Member) error {
	configured := r.cfg.Servers()
	r.mu.Lock()
	servers := r.list(configured, members)
	unchanged := r.saved && slices.Equal(servers, r.seen)
	r.seen = servers
	r.mu.Unlock()
	if unchanged || len(configured) == 0 {
		return nil
	}
	data, err := json.Marshal(servers)
	if err == nil {
		err = atomicfile.Write(filepath.Join(r.cfg.DataDir, fileName), data, atomicfile.Options{Perm: 0o600, SingleWriter: true})
	}
	r.saved = err == nil
	return err
}
