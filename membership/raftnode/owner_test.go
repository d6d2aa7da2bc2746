package raftnode

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"
)

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func wantCorrupt(t *testing.T, err error, text string) {
	t.Helper()
	if !errors.Is(err, ErrCorrupt) || !strings.Contains(err.Error(), text) || !strings.Contains(err.Error(), remedy) {
		t.Errorf("got %v, want ErrCorrupt with %q and the remedy", err, text)
	}
}

// removeRecords makes the stores of a stopped member look like those of version 0.5.0.
func removeRecords(t *testing.T, m *member) {
	t.Helper()
	db, err := bbolt.Open(filepath.Join(m.dir, boltName), 0o600, nil)
	must(t, err)
	must(t, db.Update(func(tx *bbolt.Tx) error {
		values := tx.Bucket([]byte("conf"))
		return errors.Join(values.Delete([]byte(ownerKey)), values.Delete([]byte(snapshotKey)))
	}), db.Close())
}

func TestExists(t *testing.T) {
	tests := map[string]struct {
		files                  []string
		joined, found, refused bool
	}{
		"no directory":                  {joined: true},
		"first start was interrupted":   {files: []string{lockName, boltName + ".new"}},
		"log":                           {files: []string{boltName}, joined: true, found: true},
		"emptied after joining":         {files: []string{"lost+found/x"}, joined: true, refused: true},
		"snapshots without the log":     {files: []string{"snapshots/1-2-3/meta.json"}, refused: true},
		"log without a known cluster":   {files: []string{boltName}, found: true},
		"deleted log without snapshots": {files: []string{lockName}, joined: true, refused: true},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "raft")
			for _, file := range tt.files {
				path := filepath.Join(dir, file)
				must(t, os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, nil, 0o600))
			}
			found, err := Exists(dir, nil, tt.joined)
			if tt.refused {
				wantCorrupt(t, err, filepath.Join(dir, boltName))
			} else if found != tt.found || err != nil {
				t.Errorf("Exists = %t, %v; want %t", found, err, tt.found)
			}
		})
	}
	t.Run("link to a missing disk", func(t *testing.T) {
		dir := filepath.Join(t.TempDir(), "raft")
		must(t, os.Symlink(dir+".unmounted", dir))
		_, err := Exists(dir, nil, true)
		wantCorrupt(t, err, "mount it")
	})
}

func TestStateBelongsToOneNode(t *testing.T) {
	for name, earlier := range map[string]bool{"this version": false, "earlier version": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := startCluster(t, 1, nil)
				c.apply(t, "x")
				owner := c[0]
				owner.stop(t)
				owner.mod = func(cfg *Config) { cfg.Joined = true }
				if earlier {
					removeRecords(t, owner)
					must(t, tryOpen(t, owner))
				}
				other := newMember(t, owner.network, "other")
				other.dir = owner.dir
				wantCorrupt(t, tryOpen(t, other), "belongs to node "+owner.id)
				_, err := OpenOffline(owner.dir, Owner{ID: other.id}, testLogger(t), nil)
				wantCorrupt(t, err, "belongs to node "+owner.id)
				must(t, tryOpen(t, owner))
			})
		})
	}
}

// A node records its cluster before it receives its first entry.
func TestJoinedNodeWithoutEntries(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMember(t, &pipeNetwork{}, "new")
		must(t, tryOpen(t, m))
		m.mod = func(cfg *Config) { cfg.Joined = true }
		must(t, tryOpen(t, m))

		// An earlier version creates such a file in an emptied directory.
		removeRecords(t, m)
		wantCorrupt(t, tryOpen(t, m), errStateLost.Error())
	})
}

// withoutLog returns a stopped member that has two snapshots and no entries, like one that has just received a snapshot.
// It also returns the directory of the newer snapshot.
func withoutLog(t *testing.T) (*member, string) {
	t.Helper()
	c := startCluster(t, 1, nil)
	m := c[0]
	for _, item := range []string{"x", "y"} {
		c.apply(t, item)
		must(t, m.Snapshot(t.Context()))
	}
	list, err := m.snapshots.List()
	must(t, err, m.snapshots.log.DeleteRange(0, list[0].Index))
	m.stop(t)
	return m, filepath.Join(m.dir, snapshotDir, list[0].ID)
}

func TestLostSnapshotIsRefused(t *testing.T) {
	tests := map[string]func(newest string) error{
		"all deleted":      func(newest string) error { return os.RemoveAll(filepath.Dir(newest)) },
		"newest deleted":   os.RemoveAll,
		"newest truncated": func(newest string) error { return os.Truncate(filepath.Join(newest, snapshotState), 3) },
		"no description":   func(newest string) error { return os.Truncate(filepath.Join(newest, "meta.json"), 0) },
	}
	for name, damage := range tests {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				m, newest := withoutLog(t)
				must(t, damage(newest))
				wantCorrupt(t, tryOpen(t, m), snapshotDir+"/")
			})
		})
	}
}

func TestSnapshotOfAnotherNodeIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, foreign := withoutLog(t)
		m := newMember(t, &pipeNetwork{}, "other")
		m.start(t)
		must(t, os.Rename(foreign, filepath.Join(m.dir, snapshotDir, filepath.Base(foreign))))
		select {
		case err := <-m.fatal:
			wantCorrupt(t, err, "is from node node-0")
		case <-time.After(snapshotCheckEvery + time.Second):
			t.Error("the node keeps running")
		}
		m.stop(t)
		wantCorrupt(t, tryOpen(t, m), "is from node node-0")
	})
}

func TestCompleteLogNeedsNoSnapshot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := startCluster(t, 1, nil)
		c.apply(t, "x")
		must(t, c[0].Snapshot(t.Context()))
		c[0].stop(t)
		must(t, os.RemoveAll(filepath.Join(c[0].dir, snapshotDir)), tryOpen(t, c[0]))
	})
}

func TestRunningNodeReplacesLostSnapshot(t *testing.T) {
	tests := map[string]func(newest string) error{
		"deleted":   func(newest string) error { return os.RemoveAll(filepath.Dir(newest)) },
		"truncated": func(newest string) error { return os.Truncate(filepath.Join(newest, snapshotState), 3) },
	}
	for name, damage := range tests {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				m, newest := withoutLog(t)
				m.start(t)
				cluster{m}.apply(t, "z")
				must(t, damage(newest))
				time.Sleep(snapshotCheckEvery + time.Second)
				m.stop(t)
				m.start(t)
				if got := m.fsm.list(); !slices.Equal(got, []string{"x", "y", "z"}) {
					t.Errorf("the state is %q", got)
				}
			})
		})
	}
}

func TestRunningNodeNoticesDamagedLog(t *testing.T) {
	tests := map[string]func(path, other string) error{
		"deleted or moved": func(path, _ string) error { return os.RemoveAll(filepath.Dir(path)) },
		"replaced":         func(path, other string) error { return os.Rename(other, path) },
		"truncated":        func(path, _ string) error { return os.Truncate(path, 0) },
		"overwritten": func(path, other string) error {
			content, readErr := os.ReadFile(other)
			file, openErr := os.OpenFile(path, os.O_WRONLY, 0)
			_, writeErr := file.Write(content)
			return errors.Join(readErr, openErr, writeErr, file.Close())
		},
	}
	for how, damage := range tests {
		for state, writes := range map[string]bool{"idle": false, "writing": true} {
			t.Run(how+"/"+state, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					other := newMember(t, &pipeNetwork{}, "other")
					must(t, tryOpen(t, other))
					c := startCluster(t, 1, nil)
					c.apply(t, "x")
					synctest.Wait()
					path := filepath.Join(c[0].dir, boltName)
					must(t, damage(path, filepath.Join(other.dir, boltName)))
					if writes {
						if _, err := c[0].Apply(t.Context(), []byte("y")); err == nil {
							t.Error("an entry was acknowledged after the damage")
						}
					}
					select {
					case err := <-c[0].fatal:
						wantCorrupt(t, err, path+": the file was "+how)
					case <-time.After(logCheckEvery + time.Second):
						t.Error("the node keeps running")
					}
				})
			})
		}
	}
}

// deletingLog deletes a file in the middle of each write.
type deletingLog struct {
	raft.LogStore
	path string
}

func (l deletingLog) StoreLogs([]*raft.Log) error { return os.Remove(l.path) }

func TestLogDeletedDuringWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMember(t, &pipeNetwork{}, "n")
		m.start(t)
		log := &guardedLog{deletingLog{path: filepath.Join(m.dir, boltName)}, m.guard}
		wantCorrupt(t, log.StoreLog(&raft.Log{Index: 1}), "deleted")
	})
}
