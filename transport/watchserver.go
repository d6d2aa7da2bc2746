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

// PeerWatchConfig describes the side that is watched.
type PeerWatchConfig struct {
	// Identity is this node's.
	Identity string
	// Incarnation is this process's, and not 0.
	Incarnation uint64
	// Process is this process's Life.Process.
	Process string
	// Applied returns the log index that this node has applied; nil: it is not said.
	Applied func() uint64
	// Copied reports whether a watcher runs on a copy of another node's data dir, which is refused;
	// nil: none does.
	Copied func(Hello) bool
	// Interval is how often a line is sent. Default 2 s.
	Interval time.Duration
	// OnHello, if given, is told of each watcher as it comes (open) and goes.
	// It may be called concurrently and must not block.
	OnHello func(h Hello, open bool)
}

// ServePeerWatch returns the handler for WatchPath: it says its incarnation and
// holds the connection until the watcher goes or the server stops. The answer
// is never used for anything but its end, which the kernel sends when the
// process dies.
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

// sendLines sends a line each interval until either side goes, or the original of a copy is back.
func sendLines(w http.ResponseWriter, r *http.Request, cfg *PeerWatchConfig, hello Hello) {
	interval := cfg.Interval
	ctl := http.NewResponseController(w)
	for !cfg.Copied(hello) {
		// A watcher that reads nothing must not hold the handler.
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
	// A number that is no number is a watcher without one: it is for show only.
	incarnation, _ := strconv.ParseUint(r.Header.Get(IncarnationHeader), 10, 64)
	return Hello{Node: name[:min(len(name), maxNodeName)], Incarnation: incarnation, Process: r.Header.Get(processHeader)}
}
