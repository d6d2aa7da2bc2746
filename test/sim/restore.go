package sim

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/check"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// operatorPatience is how long the operator keeps trying to save or restore a backup.
	operatorPatience = 12 * time.Second
	// operatorPause is the time between two such attempts.
	operatorPause = 300 * time.Millisecond
)

// restorer is the state of the operator who saves and restores a backup. A schedule can restore once.
type restorer struct {
	saved  atomic.Pointer[savedBackup]
	giveUp atomic.Bool // set when the schedule has ended
	began  bool
	// used and catchUp are the backup and the option of the restore. Read them only after all calls have returned.
	used    *savedBackup
	catchUp bool
}

// savedBackup is a backup with the times of the call that has returned it.
type savedBackup struct {
	model.BackupHeader
	data       []byte
	begin, end time.Time
}

// insist calls try through one server after another, beginning with first, until it returns true or the operator gives
// up.
func (p *player) insist(first *Node, try func(ctx context.Context, node string) (done bool)) {
	deadline := time.Now().Add(operatorPatience)
	for i := max(slices.Index(p.c.nodes, first), 0); time.Now().Before(deadline) && !p.restorer.giveUp.Load(); i++ {
		ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
		done := try(ctx, p.c.nodes[i%len(p.c.nodes)].Name)
		cancel()
		if done {
			return
		}
		time.Sleep(operatorPause)
	}
}

// saveBackup is the step "backup NODE".
func saveBackup(p *player, n *Node, _ []string) error {
	p.clients.wg.Go(func() {
		p.insist(n, func(ctx context.Context, node string) bool {
			saved, err := p.download(ctx, node)
			if p.c.Trace.Note(node, "api backup: %v", err); err == nil {
				p.restorer.saved.Store(saved)
			}
			return err == nil
		})
	})
	return nil
}

func (p *player) download(ctx context.Context, node string) (*savedBackup, error) {
	begin := time.Now()
	body, err := p.clients.apis[node].Backup(ctx, false)
	if err != nil {
		return nil, err
	}
	defer body.Close()
	data, err := io.ReadAll(body)
	if err != nil {
		return nil, err
	}
	info, err := fsm.VerifyBackup(bytes.NewReader(data))
	if err != nil {
		p.c.t.Errorf("%s has returned a damaged backup without an error: %v", node, err)
		return nil, err
	}
	return &savedBackup{info.BackupHeader, data, begin, time.Now()}, nil
}

// restoreBackup is the step "restore NODE [catch-up]". It follows the manual: it drains every node by force, restores the
// latest backup as soon as the cluster accepts that, and makes the nodes ready again.
func restoreBackup(p *player, n *Node, args []string) error {
	r := &p.restorer
	if r.began {
		return fmt.Errorf("%w: a schedule can restore only once", ErrMalformed)
	}
	r.began, r.catchUp = true, slices.Contains(args, "catch-up")
	p.clients.wg.Go(func() {
		p.insist(n, p.tryRestore)
		p.forEachHost(p.makeReady)
	})
	return nil
}

// tryRestore reports whether the backup was restored, or may have been.
func (p *player) tryRestore(ctx context.Context, node string) bool {
	r, client := &p.restorer, p.clients.apis[node]
	if r.used = r.saved.Load(); r.used == nil {
		return false
	}
	p.forEachHost(func(host string) {
		_, _ = client.SetNodeStatus(ctx, host, api.NodeStatus{Status: model.NodeDraining, Force: true}) // the restore is refused while a node has work
	})
	if ctx.Err() != nil {
		return false
	}
	_, err := client.Restore(ctx, bytes.NewReader(r.used.data), model.RestoreOptions{Force: true, CatchUp: r.catchUp})
	p.c.Trace.Note(node, "api restore of index %d: %v", r.used.Index, err)
	return check.FateOf("restore", err) != check.NotDone
}

// forEachHost calls do concurrently with the name of each host, and waits for the calls.
func (p *player) forEachHost(do func(name string)) {
	var wg sync.WaitGroup
	for _, n := range p.c.hosts() {
		wg.Go(func() { do(n.Name) })
	}
	wg.Wait()
}

// splitEpoch divides the evidence of a whole schedule at its restore. The first epoch leads to the state that was
// replaced. The second leads from the beginning to the backup, and continues after the restore.
func (p *player) splitEpoch(all epoch, restored *replacement) (first, second epoch) {
	p.c.Trace.count(Restored)
	backup, index := p.restorer.used, restored.before.Index()
	first.state, second.state = restored.before, all.state
	second.restore = &check.Restore{Index: index, CatchUp: p.restorer.catchUp}
	for _, s := range all.starts {
		if s.Fence <= index {
			first.starts = append(first.starts, s)
		}
		// An attempt is armed ahead of its time, so the backup may have one that was not due yet.
		if process := s.process(); s.Fence > index || s.Fence <= backup.Index && process.ScheduledAt <= backup.CreatedAt {
			second.starts = append(second.starts, s)
		} else {
			second.restore.Forgotten = append(second.restore.Forgotten, process)
		}
	}
	for _, call := range all.calls {
		open := call
		if call.Fate == check.Done {
			open.Fate, open.End = check.Unknown, time.Time{}
		}
		switch answered := call.Fate == check.Done; {
		case call.Begin.After(restored.at):
			second.calls = append(second.calls, call)
		case !answered || !call.End.Before(restored.at):
			first.calls, second.calls = append(first.calls, open), append(second.calls, open)
		case call.End.Before(backup.begin):
			first.calls, second.calls = append(first.calls, call), append(second.calls, call)
		case call.Begin.After(backup.end):
			first.calls = append(first.calls, call)
		default:
			first.calls, second.calls = append(first.calls, call), append(second.calls, open)
		}
	}
	return first, second
}

// decidedUntil returns the time before which a state has decided all scheduled times of a job. The later ones were still
// to come, or were waiting for a node.
func decidedUntil(v *fsm.View, job model.JobKey) time.Time {
	until := model.At(time.Now())
	for cursor := range v.Cursors(job) {
		until = min(until, cursor.Next)
	}
	for f := range v.Fires(job) {
		if f.Outcome == "" {
			until = min(until, f.ScheduledAt)
		}
	}
	return until.Time()
}
