package notifier

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send"
)

// Bounds of what is under way at a time, see the package documentation.
const (
	inFlight    = 64
	perHost     = 8
	perReceiver = 4
	commands    = 4
)

// How long, and how often, a notification is tried.
const (
	firstPause = time.Second
	maxPause   = 10 * time.Minute
)

// Config configures a Notifier. All fields except Refresh, Dial and Proxy are required.
type Config struct {
	Store *fsm.Store
	// Propose puts a command into the log and returns what applying it answered.
	Propose func(ctx context.Context, op model.Opcode, command any) (value any, index uint64, err error)
	// Now is cluster time, Wall the machine's clock.
	Now  func() model.Time
	Wall func() time.Time
	// Exec runs a command on this node and waits for its end. It returns an error
	// unless it has exited with 0. It ends the command after its timeout, also if
	// this process is gone by then.
	Exec func(ctx context.Context, c model.Program) error
	// Secret opens a secret that the cluster keeps. Its error says what to do.
	Secret func(v *fsm.View, namespace, name string) (string, error)
	// Conditions returns the current problems that are due for an alert, and the names of the nodes that report to the leader.
	Conditions func(ctx context.Context) (found []model.Condition, reporting map[string]bool)
	// Refresh adds to the events of one message what is true at the time of sending.
	Refresh func(events []*model.Event)
	// Node is the name of this node, Address the URL of its web page without the path.
	Node    string
	Address func() string
	Dial    send.DialFunc
	Proxy   send.ProxyFunc
	Logger  *slog.Logger
}

// Notifier sends notifications from one node.
type Notifier struct {
	cfg    Config
	sender *send.Sender
	tests  chan struct{} // one for each that is under way
}

// New returns a Notifier that does nothing by itself.
func New(cfg Config) *Notifier {
	secret := func(namespace, name string) (string, error) { return cfg.Secret(cfg.Store.Read(), namespace, name) }
	return &Notifier{cfg: cfg, tests: make(chan struct{}, maxTests), sender: send.New(send.Config{Wall: cfg.Wall, Exec: cfg.Exec, Secret: secret, Dial: cfg.Dial, Proxy: cfg.Proxy})}
}

// Run delivers, and watches for late runs and problems of the cluster, until ctx ends. It is for one term of a
// leader. Tries under way are then cut off: the next leader makes them again.
func (n *Notifier) Run(ctx context.Context) error {
	defer n.sender.Close()
	var loops sync.WaitGroup
	loops.Go(func() { n.deliver(ctx) })
	loops.Go(func() { n.dispatch(ctx) })
	loops.Go(func() { n.watch(ctx) })
	loops.Go(func() { n.keepTime(ctx, model.OpAdvanceSilence, nextSilence) })
	loops.Go(func() { n.keepTime(ctx, model.OpRepeatAlerts, nextReminder) })
	loops.Wait()
	return nil
}

// pauseAfter is the pause after the n-th try that failed: a second, doubled with
// each, at most ten minutes, less up to a quarter by jitter (0 to 1).
func pauseAfter(n int, jitter float64) time.Duration {
	d := firstPause
	for try := 1; try < n && d < maxPause; try++ {
		d *= 2
	}
	d = min(d, maxPause)
	return d - time.Duration(float64(d)/4*jitter)
}
