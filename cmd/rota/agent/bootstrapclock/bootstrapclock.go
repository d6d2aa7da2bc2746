package bootstrapclock

import (
	"context"
	"log/slog"
	"net/http"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/fanout"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// syncWait is how long a node that bootstraps waits for its clock to be synchronised.
	syncWait = 10 * time.Second
	syncPoll = 500 * time.Millisecond
	// Path is where a node serves the result of Read.
	Path = "/v1/internal/clock"
	// clockTimeout bounds asking the other voters for theirs.
	// It leaves time for a new TLS connection to another region.
	clockTimeout = 2 * time.Second
	// maxClockError is where the kernel's estimate of a clock's error ends: nothing
	// disciplines a clock that has got there.
	maxClockError = 16_000_000 // microseconds
)

// KernelSynchronised reports whether something keeps this machine's clock right, by the
// kernel's account. chrony without rtcsync leaves the status at unsynchronised, and so does
// systemd-timesyncd at times, but not the error at its maximum. Machines whose hypervisor
// keeps the time may never count as synchronised.
func KernelSynchronised() bool {
	var t unix.Timex // no modes: it is read only
	state, err := unix.Adjtimex(&t)
	return err == nil && ((state != unix.TIME_ERROR && t.Status&unix.STA_UNSYNC == 0) || t.Maxerror < maxClockError)
}

// Config holds the dependencies of a Chooser.
type Config struct {
	NodeID string
	// Clock is the cluster clock whose initial time is chosen.
	Clock *clustertime.Clock
	// Wall reads this machine's wall clock.
	Wall func() time.Time
	// Synchronised reports whether the wall clock is synchronised. If it is nil, Choose does nothing.
	Synchronised func() bool
	// Machine identifies the machine that the wall clock belongs to.
	Machine string
	// LeaseExpiry is how long after an election the leases of earlier leaders have certainly expired.
	LeaseExpiry time.Duration
	// Loopback is true if this node, and therefore every other node, has a loopback address.
	Loopback bool
	// HasState reports whether this node already has Raft state.
	HasState func() bool
	// Member looks up a gossip member.
	Member func(id string) (membership.Member, bool)
	// Call sends an HTTP request to another node.
	Call   func(ctx context.Context, m membership.Member, method, path string, in, out any) error
	Logger *slog.Logger
}

// Chooser chooses cluster time from the clocks of the voters.
type Chooser struct{ cfg Config }

// NewChooser returns a Chooser.
func NewChooser(cfg Config) *Chooser { return &Chooser{cfg} }

// Reading is a node's clock as the others see it.
type Reading struct {
	Now          model.Time `json:"now"`
	Synchronised bool       `json:"synchronised"`
	// Machine names the machine and its uptime: nodes on one share its clock.
	Machine string `json:"machine"`
	// ClusterTime is the node's uncorrected cluster time. It is unset if the node has had none since it booted.
	ClusterTime model.Time `json:"cluster_time,omitzero"`
	// Doubt is the amount by which other nodes may be ahead of ClusterTime.
	Doubt model.Duration `json:"doubt,omitempty"`
	// Restarts is the number of restarts of cluster time that precede ClusterTime.
	Restarts uint32 `json:"restarts,omitempty"`
}

// Read returns the current reading of this node's clocks.
func (b *Chooser) Read() Reading {
	c := Reading{Now: model.At(b.cfg.Wall()), Machine: b.cfg.Machine, Restarts: b.cfg.Clock.Restarts()}
	c.Synchronised = b.cfg.Synchronised != nil && b.cfg.Synchronised()
	if b.cfg.Clock.Sampled() {
		_, doubt := b.cfg.Clock.Offset()
		c.ClusterTime, c.Doubt = b.cfg.Clock.Uncorrected().Now(), model.Duration(doubt)
	}
	return c
}

// Choose has a new cluster begin with the right time: that of this wall clock once it is
// synchronised, or of most voters' clocks where this one differs. The cluster goes on from
// it for good. Nodes of one machine share its clock.
func (b *Chooser) Choose(ctx context.Context, voters []raft.Server) {
	if b.cfg.Synchronised == nil || b.cfg.Loopback {
		return
	}
	own := b.Read()
	others := b.askClocks(ctx, voters, nil)
	if len(others) > 0 && sameMachine(own, others) {
		return
	}
	if !own.Synchronised {
		b.awaitSync(ctx)
		own, others = b.Read(), b.askClocks(ctx, voters, nil)
	}
	ahead := aheadOf(own.Synchronised, others)
	if ahead != 0 {
		b.cfg.Logger.Warn("this machine's clock differs from those of the other servers, so the new cluster uses their time; check this machine's time synchronization",
			"others_ahead_by", ahead, "synchronised", own.Synchronised)
	}
	b.cfg.Clock.Begin(ahead)
}

// awaitSync returns once this machine's clock is synchronised, this node is in a cluster after
// all, or enough time has passed.
func (b *Chooser) awaitSync(ctx context.Context) {
	b.cfg.Logger.Info("waiting for this machine's clock to be synchronized before creating the cluster", "at_most", syncWait)
	limited, cancel := context.WithTimeout(ctx, syncWait)
	defer cancel()
	for !b.cfg.Synchronised() && !b.cfg.HasState() {
		if !tick.Sleep(limited, syncPoll) {
			if ctx.Err() == nil {
				b.cfg.Logger.Warn("creating the cluster although this machine's clock is not synchronized; check the clock with timedatectl, chronyc tracking or ntpq -p; " +
					`if its time is wrong, correct it and run "rota clock"; a virtual machine may get the right time from its host`)
			}
			return
		}
	}
}

// peerClock is how far the clock of another voter is ahead of this machine's.
type peerClock struct {
	ahead model.Duration
	Reading
	// sent and received are readings of the monotonic clock.
	sent, received int64
}

// askClocks asks the other voters for their clocks. Those that do not answer are left out. If suffices is not nil,
// the first reading that it accepts ends the wait for the others.
func (b *Chooser) askClocks(ctx context.Context, voters []raft.Server, suffices func(Reading) bool) []peerClock {
	ctx, cancel := context.WithTimeout(ctx, clockTimeout)
	defer cancel()
	var others []membership.Member
	for _, server := range voters {
		if m, known := b.cfg.Member(string(server.ID)); known && m.ID != b.cfg.NodeID {
			others = append(others, m)
		}
	}
	var clocks []peerClock
	for _, a := range fanout.Ask(others, func(m membership.Member) (peerClock, error) {
		c := peerClock{sent: b.cfg.Clock.Mono()}
		err := b.cfg.Call(ctx, m, http.MethodGet, Path, nil, &c.Reading)
		c.received = b.cfg.Clock.Mono()
		if err == nil && suffices != nil && suffices(c.Reading) {
			cancel()
		}
		return c, err
	}) {
		if c := a.Value; a.Err == nil {
			// The wall clock is read only now, because NTP may have stepped it during the requests.
			age := model.Duration(b.cfg.Clock.Mono() - (c.sent+c.received)/2)
			c.ahead = model.Duration(c.Now.Add(age) - model.At(b.cfg.Wall()))
			clocks = append(clocks, c)
		}
	}
	return clocks
}

func sameMachine(own Reading, others []peerClock) bool {
	for _, c := range others {
		if c.Machine == "" || c.Machine != own.Machine {
			return false
		}
	}
	return true
}

// aheadOf returns how far the time to begin with is ahead of this machine's clock; 0 where that
// is as good as any. Where some clocks are synchronised only those count. With two that differ
// and are worth the same it is uncertain which one is wrong.
func aheadOf(synchronised bool, others []peerClock) model.Duration {
	best := synchronised || slices.ContainsFunc(others, func(c peerClock) bool { return c.Synchronised })
	var count []model.Duration
	for _, c := range others {
		if c.Synchronised == best {
			count = append(count, c.ahead)
		}
	}
	own := synchronised == best
	if own {
		count = append(count, 0)
	}
	median, agreed := model.MostClocks(count, len(count))
	if !agreed || max(median, -median) <= model.ClocksAgree || (own && len(count) < 3) {
		return 0
	}
	return median
}
