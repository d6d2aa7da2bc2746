package cgroup

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

// TestOnlyOwnKillsCount lets a process in a nested group use too much memory, and removes that group as runc does. A
// neighbor below the same parent must not be blamed, whichever limit was reached.
//
//rota:suite system
func TestOnlyOwnKillsCount(t *testing.T) {
	const small, large = 32 << 20, 1 << 30
	for name, limits := range map[string]struct{ own, parent int64 }{"its own limit": {small, large}, "the parent's limit": {large, small}} {
		t.Run(name, func(t *testing.T) {
			tree := openTree(t, t.TempDir(), flavours(t)["as it is"])
			needLimits(t, tree, "memory")
			newGroup := func(name string) *Group {
				g, err := tree.NewNesting(name, Limits{Memory: limits.own})
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(func() { eventually(t, "the removal of "+name, g.Remove) })
				return g
			}
			hog, neighbor := newGroup("hog"), newGroup("neighbor")
			parentLimit, nested := filepath.Join(hog.memory, "../memory.limit_in_bytes"), filepath.Join(hog.memory, "nested")
			if !exists(parentLimit) {
				parentLimit = filepath.Join(hog.memory, "../memory.max")
			}
			if err := write(parentLimit, fmt.Sprint(limits.parent)); err != nil {
				t.Fatal(err)
			}
			_ = spawn(t, hog, fmt.Sprintf("mkdir %[1]s && echo $$ >%[1]s/cgroup.procs && exec tail /dev/zero", nested)).Wait()
			if limits.own == large && hog.nested != nil {
				eventually(t, "a sample of the counter", hog.nested.counted.Load)
			}
			eventually(t, "the removal of the nested group", func() bool { return os.Remove(nested) == nil })
			if got := hog.Verdict(); got != (Verdict{OOM: true, AtLimit: limits.own == small}) {
				t.Errorf("the victim: %+v", got)
			}
			if got := neighbor.Verdict(); got.OOM {
				t.Errorf("the neighbor: %+v", got)
			}
		})
	}
}
