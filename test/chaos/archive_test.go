package chaos

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/check"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/cluster/record"
)

// briefJob returns a job of the load whose runs leave memory at once, so that its past is in the archive.
func briefJob(records *cluster.Records) model.JobSpec {
	spec := everySecond("brief", records)
	spec.History = model.History{Runs: 1}
	return spec
}

// judgeArchives checks that every server lists each run of the brief job once. A list may only lack the runs that had left
// memory before the cluster had an archive, and must say so.
func (w *world) judgeArchives() {
	w.t.Helper()
	key, started := model.JobKey{Namespace: model.DefaultNamespace, Name: "brief"}, map[string]model.Time{}
	for _, r := range w.load.brief.Read() {
		if r.Event == record.Begin {
			started[r.Run] = model.At(r.At)
		}
	}
	for _, n := range w.c.Up() {
		cluster.Eventually(w.t, patience, "the archive of "+n.Name, func() error {
			missing, err := check.ListedOnce(w.t.Context(), n.Client(), key, started)
			if err == nil && missing != nil && missing.CompleteFrom > w.archivedFrom {
				return fmt.Errorf("it is incomplete: %+v", missing)
			}
			return err
		})
	}
	w.t.Logf("every server lists the %d runs of job %s once", len(started), key)
}

// damagedArchive: the archive of a follower is cut short, or bits of it are turned.
func damagedArchive(t *testing.T, r *rand.Rand) {
	w := newWorld(t, r, cluster.Options{})
	for _, spoil := range []func(*testing.T, *rand.Rand, string){cutShort, turnBits} {
		n := w.someFollower()
		w.trouble("the archive of "+n.Name+" is damaged", time.Second, func() {
			n.Stop() // it writes its queue
			files, _ := filepath.Glob(filepath.Join(n.Dir, "history", "*.db"))
			if len(files) == 0 {
				t.Fatal("the archive has no file")
			}
			for _, path := range files {
				spoil(t, r, path)
			}
			n.Start()
		}, func() {})
	}
	w.judge()
}

// upgradeOfRelease is upgrade from the latest release.
func upgradeOfRelease(t *testing.T, r *rand.Rand) {
	upgradeFrom(t, r, cluster.LatestRelease.Program(t))
}
