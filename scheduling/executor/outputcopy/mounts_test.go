package outputcopy

import (
	"path/filepath"
	"testing"

	"github.com/rota-scheduler/rota/fsm/disk/dirtree/mounttest"
)

func TestRetentionStopsAtAMountedBucket(t *testing.T) {
	mounttest.Run(t, func(dir string) {
		h := newHolder(t, 1<<20)
		c := &storedCopy{dir: filepath.Join(h.bucketDir(0), "copy"), hasDir: true}
		mounttest.Write(t, dir+"/copy/data")
		mounttest.Bind(t, dir, h.bucketDir(0))
		defer mounttest.Unmount(t, h.bucketDir(0))
		if h.remove(c) || !mounttest.Exists(dir+"/copy/data") {
			t.Error("a directory was removed from the mounted file system")
		}
	})
}
