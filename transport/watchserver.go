package transport

import (
	"cmp"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	defaultWatchInterval = 2 * time.Second
	maxNodeName          = 256
)

// PeerWatchConfig configures the handler that serves the watches of other nodes.
type PeerWatchConfig struct {
	// Identity is this node's ID.
	Identity string
	// Incarnation is the incarnation of this agent process. It must not be 0.
	Incarnation uint64
	// Process is the unique ID of this agent process.
	Process string
	// Applied returns the log index that this node has applied. If it is nil, the handler sends empty lines.
	Applied func() uint64
	// Copied reports whether a watcher runs on a copy of another node's data directory and must be refused. It may be nil.
	Copied func(Hello) bool
	// Interval is the time between the lines that keep the stream alive. The default is 2 s.
	Interval time.Duration
	// OnHello, if not nil, is called when a watcher connects (open is true) and when it disconnects. It may be called
	// concurrently and must not block.
	OnHello func(h Hello, open bool)
}

// ServePeerWatch returns the handler for WatchPath. The handler sends this node's incarnation and keeps the connection
// open until the watcher disconnects or the server stops. If this process dies, the kernel closes the connection,
// which notifies the watcher.
func ServePeerWatch(cfg PeerWatchConfig) http.Handler {
	cfg.Interval = cmp.Or(cfg.Interval, defaultWatchInterval)
	if cfg.OnHello == nil {
		cfg.OnHello = func(Hello, bool) {}
	}
	if cfg.Copied == nil {
		cfg.Copied = func(Hello) bool { return false }
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		hello := helloOf(r)
		if cfg.Copied(hello) {
			http.Error(w, ErrCopied.Error(), http.StatusConflict)
			return
		}
		w.Header().Set(IdentityHeader, cfg.Identity)
		w.Header().Set(IncarnationHeader, strconv.FormatUint(cfg.Incarnation, 10))
		w.Header().Set(processHeader, cfg.Process)
		w.Header().Set("Content-Type", "application/octet-stream")
		w.Header().Set("Cache-Control", "no-store")
		w.WriteHeader(http.StatusOK)
		cfg.OnHello(hello, true)
		defer cfg.OnHello(hello, false)
		sendLines(w, r, &cfg, hello)
	})
}

// sendLines sends keep-alive lines until the server stops, or the watcher disconnects or is found to use a copied data dir.
func sendLines(w http.ResponseWriter, r *http.Request, cfg *PeerWatchConfig, hello Hello) {
	interval := cfg.Interval
	ctl := http.NewResponseController(w)
	for !cfg.Copied(hello) {
		// The deadline keeps a watcher that does not read from blocking the handler forever.
		if err := ctl.SetWriteDeadline(time.Now().Add(3 * interval)); err != nil {
			return
		}
		var line []byte
		if cfg.Applied != nil {
			line = strconv.AppendUint(line, cfg.Applied(), 10)
		}
		if _, err := w.Write(append(line, '\n')); err != nil {
			return
		}
		if err := ctl.Flush(); err != nil {
			return
		}
		select {
		case <-tick.After(interval):
		case <-r.Context().Done():
			return
		case <-Closing(r.Context()):
			return
		}
	}
}

func helloOf(r *http.Request) Hello {
	name := r.Header.Get(NodeHeader)
	if plain, err := url.PathUnescape(name); err == nil {
		name = plain
	}
	// An invalid incarnation is treated as 0, which means that the watcher did not send one.
	incarnation, _ := strconv.ParseUint(r.Header.Get(IncarnationHeader), 10, 64)
	return Hello{Node: name[:min(len(name), maxNodeName)], Incarnation: incarnation, Process: r.Header.Get(processHeader)}
}
