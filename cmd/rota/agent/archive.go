package agent

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport"
)

// pathArchive is where a server reports what its archive holds (GET), and sends records (POST).
const pathArchive = "/v1/internal/archive"

// maxArchiveResponse allows for a chunk with the largest run.
const maxArchiveResponse = 1 << 30

// archiveService connects a server's archive to the other servers.
type archiveService struct {
	*archive.Archive
	cluster *cluster
	// calls has connections of its own, so that fetching cannot delay a heartbeat.
	calls *transport.Caller
}

// openArchive must be called before Raft applies an entry.
func (a *Agent) openArchive() {
	s := &archiveService{cluster: a.cluster}
	s.calls = transport.NewCaller(transport.CallerConfig{Link: a.security.Link(), Dial: a.seams.Dial, Cluster: a.identity.ClusterID, MaxBodyBytes: maxArchiveResponse})
	cfg := archive.Config{
		Dir: a.cfg.HistoryDir(), Store: a.store, Now: a.clock.Now, Logger: a.logger, MaxAge: a.cfg.HistoryMaxAge, MaxSize: a.cfg.HistoryMaxSize,
		Peers: s.peers, NoteBulkWork: a.seams.NoteBulkWork, CheckRoom: a.seams.ArchiveRoom, NoSync: a.seams.Stores != nil,
	}
	if cfg.CheckRoom == nil && a.seams.Stores == nil { // a simulation has no disk
		cfg.CheckRoom = a.checkArchiveRoom
	}
	if a.seams.Stores == nil {
		// After a restore, operators copy files into the directory. The archive reports an error when it has to write.
		_ = os.MkdirAll(cfg.Dir, 0o700)
	}
	s.Archive = archive.Open(cfg)
	a.history = s
}

// checkArchiveRoom keeps the archive out of the space that is reserved for the Raft log.
func (a *Agent) checkArchiveRoom() error {
	disk, err := proc.ReadDisk(a.cfg.HistoryDir())
	if err != nil {
		disk, err = proc.ReadDisk(a.cfg.DataDir)
	}
	if err == nil && disk.Full() {
		return errors.New("the remaining disk space is reserved for the Raft log")
	}
	return nil
}

// peers includes the servers that are down, because they may have records that the others lack.
func (s *archiveService) peers() (peers []archive.Peer) {
	for m := range s.cluster.store.Read().Servers() {
		if m.ID == s.cluster.self.ID || m.Status == model.NodeLeft {
			continue
		}
		addr := transport.IdentifiedAddr(m.ID, m.HTTPAddr)
		peers = append(peers, archive.Peer{
			ID: m.ID,
			Holdings: func(ctx context.Context) (h archive.Holdings, err error) {
				err = s.calls.Call(ctx, addr, http.MethodGet, pathArchive, nil, &h)
				return h, err
			},
			Export: func(ctx context.Context, r archive.Request) (c archive.Chunk, err error) {
				err = s.calls.Call(ctx, addr, http.MethodPost, pathArchive, r, &c)
				return c, err
			},
		})
	}
	return peers
}

func (s *archiveService) serve(mux *http.ServeMux) {
	get(mux, pathArchive, func(*http.Request) (any, error) { return s.Holdings(), nil })
	post(mux, pathArchive, func(ctx context.Context, r archive.Request) (any, error) { return s.Export(ctx, r) })
}

func (s *archiveService) close(ctx context.Context) error {
	s.calls.Close()
	return s.Close(ctx)
}

// archiveChecks returns the checks for the lasting errors of the archive.
func (a *Agent) archiveChecks() []errorCheck {
	dir := a.cfg.HistoryDir()
	missing := func(until model.Time) error {
		if until != 0 {
			return fmt.Errorf("runs that ended before %s may be missing", until.Seconds())
		}
		return nil
	}
	checkLoss := func() error { return missing(a.history.RecentlyLostUntil()) }
	checkGaps := func() error {
		if checkLoss() != nil {
			return nil
		}
		return missing(a.history.UnfilledUntil())
	}
	const restore = `bring the records back with "rota backup restore FILE --archive-only"`
	return []errorCheck{
		{
			model.NodeErrorStorage, dir, memoryCheckEvery, a.history.Err,
			"the archive of past runs cannot be kept in " + dir, "jobs are not affected; check the free space, the permissions and the file system of that directory",
		},
		{
			model.NodeErrorArchiveGap, "", memoryCheckEvery, checkGaps,
			"the archive has a gap", "wait while the server fetches the records; if the warning stays, start any server that is down, or " + restore,
		},
		{
			model.NodeErrorArchiveLoss, "", memoryCheckEvery, checkLoss,
			"the archive has a gap that no server can fill", restore + "; otherwise this becomes a warning after a day",
		},
	}
}

// archivedRun returns the run with the given ID that has left the memory of a state, with its details. If there is none, it
// returns the time up to which this server may lack such runs, or 0.
func (a *Agent) archivedRun(v *fsm.View, id string) (record *fsm.Record, gapUntil model.Time) {
	reader := a.history.Read(v, a.clock.Now())
	if reader == nil {
		return nil, 0
	}
	found := slices.DeleteFunc(reader.Find(id), func(e archive.Entry) bool { return e.RunID != id })
	if records := reader.Load(found, true); len(records) > 0 && records[0].Run != nil {
		return &records[0], 0
	}
	return nil, reader.Loss().Gap
}

// archivedOutput returns the output of an attempt whose run is in the archive. ok is false if it is not.
//
// A supervisor from before output was masked has stored it unmasked, and the executor masks such output with the secrets
// of the run. An archived run no longer has them, so all secrets of its namespace are masked instead.
func (a *Agent) archivedOutput(ref model.AttemptRef) (files proc.Logs, ok bool, err error) {
	v := a.store.Read()
	if v.Run(ref.RunID) != nil {
		return files, false, nil
	}
	runs := (&report.State{View: v, Now: a.clock.Now(), Archive: a.history.Archive}).ArchivedRuns(ref.RunID)
	if len(runs) == 0 || runs[0].ID != ref.RunID {
		return files, false, nil
	}
	files, err = a.executor.StoredOfArchived(ref, runs[0])
	var values []string
	for secret := range v.Secrets() {
		if secret.Namespace != runs[0].Namespace {
			continue
		}
		if value, err := a.security.OpenSecret(v, secret.Namespace, secret.Name); err == nil {
			values = append(values, value)
		}
	}
	return files.Masked(mask.New(values), func() bool { return false }), true, err
}
