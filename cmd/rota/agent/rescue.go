package agent

import (
	"context"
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
	if errors.Is(cause, raftnode.ErrCorrupt) && a.store.Index() != 0 {
		cause = fmt.Errorf("%w. %s", cause, a.rescueState())
	}
	a.fail(cause)
}

// rescueState saves the state in memory as a backup, and describes the result. Adding the archive can take minutes, so
// only a cluster's only server does that, and only after the state is safe.
func (a *Agent) rescueState() string {
	v, now := a.store.Read(), a.clock.Now()
	header := model.BackupHeader{CreatedAt: now, Node: a.self.Name, RotaVersion: a.seams.Build.Version}
	path := backupfile.Series{Dir: a.cfg.DataDir, Node: a.self.Name, Cluster: v.Settings().Cluster}.Path(now.Time())
	if _, err := backupfile.Write(path, func(w io.Writer) error { return v.WriteBackup(w, header) }); err != nil {
		return "The state in memory could not be saved: " + err.Error()
	}
	if len(a.history.peers()) == 0 {
		a.logger.Warn("the state in memory has been saved; adding the archive to that backup before the agent stops", "file", path)
		write := backupWriter(v, header, a.history.Archive)
		info, err := backupfile.Write(path, func(w io.Writer) error { return write(context.Background(), w) })
		if err == nil && info.Archive.GapUntil == 0 {
			return "The state in memory and the archive have been saved as the backup " + path + " in the data directory, so copy it elsewhere"
		}
	}
	return fmt.Sprintf("The state in memory has been saved as the backup %s without the whole archive, so keep %s if you restore it", path, a.cfg.HistoryDir())
}
