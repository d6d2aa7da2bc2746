package restore

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"log/slog"
	"testing"
	"testing/iotest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/membership/raftnode/proposer"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

// restoring is a leader, as far as a restore needs one. before sees each entry.
func restoring(t *testing.T, before func(entry []byte)) *Restorer {
	a := New(Config{
		Store: fsm.NewStore(func(err error) { t.Error(err) }), Now: clustertime.NewClock(time.Now, func() int64 { return 0 }).Now,
		MayWrite: func(model.Opcode, any) error { return nil }, OpensPin: func(*model.Security) string { return "" },
		Term: func() *leader.Leader { return nil }, Logger: slog.New(slog.DiscardHandler),
	})
	index := uint64(0)
	a.cfg.Proposer = proposer.New(a.cfg.Store, func() bool { return true }, func(model.Opcode, any) error { return nil }, httpapi.ActorOf, func(_ context.Context, entry []byte) (raftnode.Applied, error) {
		before(entry)
		index++
		return raftnode.Applied{Index: index, Response: a.cfg.Store.Apply(&raft.Log{Index: index, Type: raft.LogCommand, Data: entry})}, nil
	})
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- a.cfg.Proposer.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	return a
}

// TestDropStaged: what a leader that died has staged does not stay.
func TestDropStaged(t *testing.T) {
	a := restoring(t, func([]byte) {})
	if err := a.stage(t.Context(), "r", pieces{[]byte("a"), []byte("b")}); err != nil || !a.cfg.Store.Read().Staging() {
		t.Errorf("staged: %v", err)
	}
	a.DropStaged(t.Context())
	if a.cfg.Store.Read().Staging() {
		t.Error("the pieces are still there")
	}
}

// TestRefusedRestoreLeavesNothing: cluster time is set while the pieces are on their way, so that
// the last entry is refused.
func TestRefusedRestoreLeavesNothing(t *testing.T) {
	var a *Restorer
	a = restoring(t, func(entry []byte) {
		if binary.BigEndian.Uint16(entry[4:]) == uint16(model.OpRestoreBackup) {
			set := fsm.Encode(model.OpSetClock, fsm.SetClock{At: a.cfg.Now(), Correction: 1})
			if r := a.cfg.Store.Apply(&raft.Log{Index: 1, Type: raft.LogCommand, Data: set}).(fsm.Result); r.Err != nil {
				t.Error(r.Err)
			}
		}
	})
	if _, _, err := a.cfg.Proposer.Propose(t.Context(), model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format}); err != nil {
		t.Fatal(err)
	}
	var backup bytes.Buffer
	if err := a.cfg.Store.Read().WriteBackup(&backup, model.BackupHeader{CreatedAt: a.cfg.Now()}); err != nil {
		t.Fatal(err)
	}
	if _, _, err := a.Restore(t.Context(), &backup, model.RestoreOptions{}); !errors.Is(err, fsm.ErrClockSet) {
		t.Errorf("it ended with %v", err)
	}
	if a.cfg.Store.Read().Staging() {
		t.Error("the pieces stay in every node's memory")
	}
}

func TestPieces(t *testing.T) {
	data := bytes.Repeat([]byte("0123456789"), fsm.MaxStagedPiece/4)
	all, err := piecesOf(iotest.HalfReader(bytes.NewReader(data)))
	if err != nil || len(all) != 3 || len(all[0]) != fsm.MaxStagedPiece {
		t.Fatalf("%d pieces, %v", len(all), err)
	}
	if again, err := io.ReadAll(all.reader()); err != nil || !bytes.Equal(again, data) {
		t.Errorf("%d bytes of %d, %v", len(again), len(data), err)
	}
	broken := errors.New("broken")
	if _, err := piecesOf(io.MultiReader(bytes.NewReader(data), iotest.ErrReader(broken))); !errors.Is(err, broken) {
		t.Errorf("error %v", err)
	}
}
