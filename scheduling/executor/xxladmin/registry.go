package xxladmin

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

// Request is a message from a listener to the leader. It holds either a change or callbacks.
type Request struct {
	Change *fsm.ExecutorRegistration `json:"change,omitempty"`
	// Apps are those whose token the sender of the callbacks has. The protocol does not name the app of a callback.
	Apps      []model.JobKey `json:"apps,omitempty"`
	Callbacks []fsm.Callback `json:"callbacks,omitempty"`
}

// Response is the leader's response to a Request.
type Response struct {
	// Refusal explains why a change was not made.
	Refusal string `json:"refusal,omitempty"`
	// Ignored lists the logIds of the callbacks that no attempt awaits.
	Ignored []int64 `json:"ignored,omitempty"`
}

// RegistryConfig configures a registry. All fields are required.
type RegistryConfig struct {
	Store   *fsm.Store
	Now     func() model.Time
	Propose func(ctx context.Context, op model.Opcode, command any) (any, uint64, error)
	// Barrier returns once the store has applied every committed entry. It fails unless this node leads.
	Barrier func(ctx context.Context) error
	Logger  *slog.Logger
}

// Registry is the leader's part. It is safe for concurrent use.
type Registry struct {
	cfg RegistryConfig

	mu      sync.Mutex
	renewed map[fsm.ExecutorRegistration]time.Time
}

const (
	// expireEvery is how often the leader looks for executors that have not renewed their registration.
	expireEvery = 5 * time.Second
	// maxItems bounds one command.
	maxItems = 200
)

// NewRegistry returns a registry that expires nothing before Run.
func NewRegistry(cfg RegistryConfig) *Registry {
	return &Registry{cfg: cfg, renewed: map[fsm.ExecutorRegistration]time.Time{}}
}

// Take handles a request on the leader. After an error it is safe to repeat the request.
func (r *Registry) Take(ctx context.Context, req *Request) (Response, error) {
	if req.Change != nil {
		return r.change(ctx, *req.Change)
	}
	return r.record(ctx, req)
}

func (r *Registry) change(ctx context.Context, change fsm.ExecutorRegistration) (Response, error) {
	v := r.cfg.Store.Read()
	switch registered := v.Executor(change.App, change.Address) != nil; {
	case registered && !change.Remove:
		r.mu.Lock()
		defer r.mu.Unlock()
		r.renewed[change] = time.Now()
		return Response{}, nil
	case !registered && change.Remove:
		return Response{}, nil
	case !registered:
		if err := v.CheckRoomForExecutor(change.App); err != nil {
			return refusalOf(err), nil
		}
	}
	value, _, err := r.cfg.Propose(ctx, model.OpChangeExecutors, fsm.ChangeExecutors{At: r.cfg.Now(), Changes: []fsm.ExecutorRegistration{change}})
	if err != nil {
		return Response{}, err
	}
	errs, _ := value.([]error)
	if err := errors.Join(errs...); errors.Is(err, fsm.ErrEntryFull) {
		return Response{}, err
	} else if err != nil {
		return refusalOf(err), nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.renewed, fsm.ExecutorRegistration{App: change.App, Address: change.Address}) // the time is that of an earlier registration
	return Response{}, nil
}

func refusalOf(err error) Response { return Response{Refusal: err.Error()} }

func (r *Registry) record(ctx context.Context, req *Request) (Response, error) {
	awaited, ignored := r.sort(req)
	if len(ignored) > 0 { // a fast handler can call back before the leader has applied the entry that armed it
		if err := r.cfg.Barrier(ctx); err != nil {
			return Response{}, err
		}
		awaited, ignored = r.sort(req)
	}
	v := r.cfg.Store.Read()
	for i := range awaited {
		if err := v.SealCallback(&awaited[i]); err != nil {
			return Response{}, err
		}
	}
	for len(awaited) > 0 {
		batch := awaited[:min(len(awaited), maxItems)]
		value, _, err := r.cfg.Propose(ctx, model.OpRecordCallbacks, fsm.RecordCallbacks{At: r.cfg.Now(), Callbacks: batch})
		if err != nil {
			return Response{}, err
		}
		errs, _ := value.([]error)
		applied := fsm.ItemsApplied(value, len(batch))
		for i, err := range errs[:min(applied, len(errs))] {
			if errors.Is(err, fsm.ErrEntryFull) {
				return Response{}, err
			} else if err != nil {
				ignored = append(ignored, batch[i].LogID)
			}
		}
		awaited = awaited[applied:]
	}
	return Response{Ignored: ignored}, nil
}

// sort returns the callbacks that an attempt awaits, each with its app, and the logIds of the others.
func (r *Registry) sort(req *Request) (awaited []fsm.Callback, ignored []int64) {
	v := r.cfg.Store.Read()
	for _, callback := range req.Callbacks {
		if i := slices.IndexFunc(req.Apps, func(app model.JobKey) bool { return v.AwaitsCallback(app, callback.LogID) }); i >= 0 {
			callback.App = req.Apps[i]
			awaited = append(awaited, callback)
		} else {
			ignored = append(ignored, callback.LogID)
		}
	}
	return awaited, ignored
}

// Run removes the executors that stop renewing their registration, for as long as this node leads. It returns nil when
// ctx ends, and sleeps while no executor is registered.
func (r *Registry) Run(ctx context.Context) error {
	r.mu.Lock()
	clear(r.renewed) // other leaders may have had the renewals since
	r.mu.Unlock()
	for {
		v := r.cfg.Store.Watch()
		if !hasExecutors(v) {
			_ = v.Wait(ctx) // its error is that of ctx
		}
		for batch := range slices.Chunk(r.expired(), maxItems) {
			r.cfg.Logger.Warn("removing XXL-JOB executors that have not renewed their registration; they get no calls until they register again",
				"executors", len(batch), "app", batch[0].App, "first", batch[0].Address)
			_, _, _ = r.cfg.Propose(ctx, model.OpChangeExecutors, fsm.ChangeExecutors{At: r.cfg.Now(), Changes: batch}) // the next round repeats it
		}
		if !tick.Wait(ctx, expireEvery) {
			return nil
		}
	}
}

func hasExecutors(v *fsm.View) bool {
	for range v.Executors() {
		return true
	}
	return false
}

// expired returns the removals that are due. An executor without a known renewal counts as renewed now.
func (r *Registry) expired() (removals []fsm.ExecutorRegistration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	now, kept := time.Now(), make(map[fsm.ExecutorRegistration]time.Time, len(r.renewed))
	for e := range r.cfg.Store.Read().Executors() {
		key := fsm.ExecutorRegistration{App: e.Key(), Address: e.Address}
		kept[key] = cmp.Or(r.renewed[key], now)
		if now.Sub(kept[key]) >= model.ExecutorExpiry {
			key.Remove = true
			removals = append(removals, key)
		}
	}
	r.renewed = kept
	return removals
}
