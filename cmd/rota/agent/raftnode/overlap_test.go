package raftnode

import (
	"context"
	"errors"
	"slices"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// hangingLeader starts a cluster on the network whose leader's next write ends only with release.
func hangingLeader(t *testing.T, size int, result error) (c cluster, leader *member, release func()) {
	t.Helper()
	disks := map[string]*faultyLog{}
	c = startCluster(t, size, func(cfg *Config) {
		disk := &faultyLog{InmemStore: raft.NewInmemStore()}
		disks[cfg.ID], cfg.StallTimeout = disk, time.Minute
		cfg.Stores = &Stores{Log: disk, Stable: disk, Snapshots: raft.NewInmemSnapshotStore()}
	})
	c.apply(t, "first")
	leader = c.leader(t)
	_ = leader.log.await(everything)
	hang, release := context.WithCancel(t.Context())
	done := make(chan struct{})
	context.AfterFunc(hang, func() { close(done) })
	disks[leader.id].set(result, done)
	return c, leader, release
}

// notCommitted fails if a command is committed within a moment.
func notCommitted(t *testing.T, leader *member) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
	defer cancel()
	if _, err := leader.Apply(ctx, []byte("second")); err == nil {
		t.Fatal("an entry was committed that the leader has not stored")
	}
}

func TestFollowersWriteWhileTheLeaderDoes(t *testing.T) {
	c, leader, release := hangingLeader(t, 3, nil)
	index := leader.Raft().LastIndex() + 1
	notCommitted(t, leader)
	eventually(t, "the followers have the entry", func() bool {
		return !slices.ContainsFunc(c, func(m *member) bool { return m.Raft().LastIndex() < index })
	})
	release()
	c.converge(t, 2)
}

func TestASingleVoterCommitsAfterItsWrite(t *testing.T) {
	c, leader, release := hangingLeader(t, 1, nil)
	notCommitted(t, leader)
	release()
	c.converge(t, 2)
}

func TestAFailedOverlappedWriteCommitsNothing(t *testing.T) {
	_, leader, release := hangingLeader(t, 3, syscall.EIO)
	release()
	notCommitted(t, leader)
	if err := <-leader.fatal; !errors.Is(err, ErrWriteFailed) {
		t.Errorf("fatal: %v", err)
	}
}

func TestWhatWaitsForAnOverlappedWrite(t *testing.T) {
	for name, call := range map[string]func(*overlappedLog) error{
		"a new term":     func(l *overlappedLog) error { return (&overlappedStable{raft.NewInmemStore(), l}).SetUint64(nil, 2) },
		"the next write": func(l *overlappedLog) error { return l.StoreLog(&raft.Log{Index: 2}) },
		"a read":         func(l *overlappedLog) error { return l.GetLog(1, &raft.Log{}) },
		"a truncation":   func(l *overlappedLog) error { return l.DeleteRange(1, 1) },
		"the last index": func(l *overlappedLog) error { _, err := l.LastIndex(); return err },
	} {
		t.Run(name, func(t *testing.T) { waitsForTheDisk(t, raft.LogCommand, call) })
	}
	t.Run("a change of voters, for its own", func(t *testing.T) { waitsForTheDisk(t, raft.LogConfiguration, nil) })
}

// waitsForTheDisk stores an entry on a disk that hangs, and makes a call after that, if there is one.
func waitsForTheDisk(t *testing.T, kind raft.LogType, call func(*overlappedLog) error) {
	synctest.Test(t, func(t *testing.T) {
		disk, hang, done := &faultyLog{InmemStore: raft.NewInmemStore()}, make(chan struct{}), make(chan error, 1)
		disk.set(nil, hang)
		log := &overlappedLog{LogStore: disk, leadsOthers: func() bool { return true }}
		go func() {
			err := log.StoreLog(&raft.Log{Index: 1, Type: kind})
			if err == nil && call != nil {
				err = call(log)
			}
			done <- err
		}()
		if synctest.Wait(); len(done) > 0 {
			t.Error("it has not waited")
		}
		close(hang)
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}
