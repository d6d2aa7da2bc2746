package agent

import (
	"errors"
	"fmt"
	"io"

	"github.com/rota-scheduler/rota/cmd/rota/internal/backupfile"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/raftnode"
)

// raftFailed stops the node. If Raft's files are damaged, the state in memory may be the last copy of the cluster's
// jobs, so it is saved first.
func (a *Agent) raftFailed(cause error) {
	v := a.store.Read()
	if !errors.Is(cause, raftnode.ErrCorrupt) || a.store.Index() == 0 {
		a.fail(cause)
		return
	}
	now := a.clock.Now()
	header := model.BackupHeader{CreatedAt: now, Node: a.self.Name, RotaVersion: a.seams.Build.Version}
	path := backupfile.Series{Dir: a.cfg.DataDir, Node: a.self.Name, Cluster: v.Settings().Cluster}.Path(now.Time())
	if _, err := backupfile.Write(path, func(w io.Writer) error { return v.WriteBackup(w, header) }); err != nil {
		a.fail(fmt.Errorf("%w. The state in memory could not be saved: %v", cause, err)) //nolint:errorlint // only the cause decides the exit status
		return
	}
	a.fail(fmt.Errorf("%w. The state in memory has been saved as the backup %s", cause, path))
}
