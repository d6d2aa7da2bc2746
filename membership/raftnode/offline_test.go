package raftnode

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// survivor returns a member of a cluster of three whose nodes are all down, and what it had.
func survivor(t *testing.T) (*member, []string) {
	t.Helper()
	c := startCluster(t, 3, nil)
	for _, item := range []string{"a", "b", "c"} {
		c.apply(t, item)
	}
	c.converge(t, 3)
	for _, m := range c {
		m.stop(t)
	}
	return c[0], c[0].fsm.list()
}

func openOffline(t *testing.T, m *member) (*Offline, *listFSM, Position) {
	t.Helper()
	o, err := OpenOffline(m.dir, Owner{ID: m.id}, testLogger(t), nil)
	if err != nil {
		t.Fatal(err)
	}
	machine := &listFSM{}
	p, err := o.Replay(machine)
	if err != nil {
		t.Fatal(err)
	}
	return o, machine, p
}

func (m *member) server() raft.Server {
	return raft.Server{ID: raft.ServerID(m.id), Address: raft.ServerAddress(m.addr)}
}

// leadsAlone starts the node, which must lead a cluster of its own that has these items.
func leadsAlone(t *testing.T, m *member, items []string) {
	t.Helper()
	m.start(t)
	c := cluster{m}
	c.apply(t, "after")
	if got := m.fsm.list(); !slices.Equal(got, append(slices.Clone(items), "after")) {
		t.Errorf("the new cluster has %v, before there were %v", got, items)
	}
	if s := m.Raft().GetConfiguration().Configuration().Servers; len(s) != 1 || s[0].ID != raft.ServerID(m.id) {
		t.Errorf("its servers are %v", s)
	}
}

func TestBeginAnew(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, items := survivor(t)
		o, machine, p := openOffline(t, m)
		if len(p.Servers) != 3 || p.Index == 0 || p.Term == 0 || p.Written.IsZero() || !slices.Equal(machine.list(), items) {
			t.Errorf("position %+v, state %v; want three servers and %v", p, machine.list(), items)
		}
		if _, err := OpenOffline(m.dir, Owner{ID: m.id}, testLogger(t), nil); !errors.Is(err, ErrLocked) {
			t.Errorf("a folder in use: %v", err)
		}
		if err := errors.Join(o.BeginAnew(machine, p, m.server()), o.Close()); err != nil {
			t.Fatal(err)
		}
		leadsAlone(t, m, items)
	})
}

// TestBeginAnewCutShort: the process dies before the new snapshot has its name, or right after.
func TestBeginAnewCutShort(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, items := survivor(t)
		o, _, _ := openOffline(t, m)
		half := filepath.Join(m.dir, snapshotDir, "9-9-9.tmp")
		if err := errors.Join(os.MkdirAll(half, 0o700), o.Close()); err != nil {
			t.Fatal(err)
		}
		o, machine, p := openOffline(t, m)
		if len(p.Servers) != 3 || !slices.Equal(machine.list(), items) {
			t.Errorf("before the new state was whole: %+v, %v", p, machine.list())
		}
		if err := errors.Join(o.writeSnapshot(machine, p.Index, p.Term+5, m.server()), o.Close()); err != nil {
			t.Fatal(err)
		}
		leadsAlone(t, m, items)
	})
}

func TestOfflineNeedsAState(t *testing.T) {
	dir := tempDir(t)
	if _, err := OpenOffline(dir, Owner{ID: "n"}, testLogger(t), nil); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("an empty folder: %v", err)
	}
	if err := os.WriteFile(filepath.Join(dir, boltName), []byte("damaged"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := OpenOffline(dir, Owner{ID: "n"}, testLogger(t), nil); !errors.Is(err, ErrCorrupt) {
		t.Errorf("a damaged log: %v", err)
	}
}

// TestBeginAnewAfterAClockStep: the old cluster's snapshot ends at the same entry and seems to be
// newer, since the wall clock was ahead when it was made.
func TestBeginAnewAfterAClockStep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, items := survivor(t)
		o, machine, p := openOffline(t, m)
		if err := o.writeSnapshot(machine, p.Index, p.Term, raft.Server{ID: "old", Address: "127.0.0.1:1"}); err != nil {
			t.Fatal(err)
		}
		list, err := o.stores.Snapshots.List()
		if err != nil || len(list) != 1 {
			t.Fatalf("%d snapshots, %v", len(list), err)
		}
		old, later := list[0].ID, fmt.Sprintf("%d-%d-9%d", p.Term, p.Index, time.Now().UnixMilli())
		dir := filepath.Join(m.dir, snapshotDir)
		meta, err := os.ReadFile(filepath.Join(dir, old, "meta.json"))
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, old, "meta.json"), bytes.ReplaceAll(meta, []byte(old), []byte(later)), 0o600)
		}
		if err := errors.Join(err, os.Rename(filepath.Join(dir, old), filepath.Join(dir, later)), o.Close()); err != nil {
			t.Fatal(err)
		}
		o, machine, p = openOffline(t, m)
		if err := errors.Join(o.BeginAnew(machine, p, m.server()), o.Close()); err != nil {
			t.Fatal(err)
		}
		leadsAlone(t, m, items)
	})
}
