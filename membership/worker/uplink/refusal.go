package uplink

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

// ReadRefusal returns the reason why the cluster last refused the worker of a data directory. The reason is empty if the
// worker has had a session since, or if the file cannot be read.
func ReadRefusal(dir string) string {
	reason, _ := os.ReadFile(filepath.Join(dir, datadir.RefusalFile)) // the file is only a diagnostic aid
	return string(reason)
}

// saveRefusal keeps the reason of a refusal for "rota doctor". It ignores a temporary refusal while the worker has a
// session with another server.
func (u *Uplink) saveRefusal(refusal *wire.Refusal) {
	id := u.cfg.Identity
	id.refusalMu.Lock()
	defer id.refusalMu.Unlock()
	dir := filepath.Dir(id.path)
	if !refusal.Final && u.sessionCount() > 0 || ReadRefusal(dir) == refusal.Reason {
		return
	}
	if err := atomicfile.Write(filepath.Join(dir, datadir.RefusalFile), []byte(refusal.Reason), atomicfile.Options{Perm: 0o600, SingleWriter: true}); err != nil {
		u.warn(`cannot save why the cluster refused this worker; "rota doctor" will not show the reason`, "", err)
	}
}

// clearRefusal deletes the saved reason. The caller has adopted a session, so no slower attempt saves a temporary refusal
// afterwards.
func (u *Uplink) clearRefusal() {
	id := u.cfg.Identity
	id.refusalMu.Lock()
	defer id.refusalMu.Unlock()
	if err := os.Remove(filepath.Join(filepath.Dir(id.path), datadir.RefusalFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		u.warn(`cannot delete the record of an earlier refusal; "rota doctor" may still report that the cluster refuses this worker`, "", err)
	}
}
