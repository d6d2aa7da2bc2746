package fsm

import (
	"cmp"
	"compress/gzip"
	"errors"
	"fmt"
	"io"

	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/model"
)

// BackupInfo describes the contents of a backup.
type BackupInfo struct {
	model.BackupHeader
	// Size is that of the file, StateSize that of the state in it before it was
	// compressed; both in bytes.
	Size      int64  `json:"size"`
	StateSize int64  `json:"state_size"`
	Checksum  string `json:"sha256"`
	// Nodes are the names of the servers that were members.
	Nodes []string `json:"nodes"`
	// Workers is the number of workers that were members.
	Workers       int `json:"workers,omitempty"`
	Jobs          int `json:"jobs"`
	Paused        int `json:"paused"`
	Pools         int `json:"pools"`
	Runs          int `json:"runs"`
	ActiveRuns    int `json:"active_runs"`
	Fires         int `json:"fires"`
	Notifications int `json:"notifications"`
	Secrets       int `json:"secrets"`
	Tokens        int `json:"tokens"`
	// Settings is the row of the cluster that it is of.
	Settings model.Settings `json:"settings"`
	// Archive describes the archived records. It is nil if the backup has only the state.
	Archive *backup.Summary `json:"archive,omitempty"`
	// Newer is true if a newer version of rota made the backup. Only the header, Size and Checksum are then set.
	Newer bool `json:"newer,omitempty"`
}

// InspectBackup reads and verifies a whole backup with its parts, and describes it. An error that is caused by the
// content wraps model.ErrInvalid.
func InspectBackup(r io.Reader, parts backup.Parts) (*BackupInfo, error) {
	info, err := describeBackup(r, parts)
	if err == nil && info.Newer {
		return nil, checkBackupVersion(&info.BackupHeader)
	}
	return info, err
}

// VerifyBackup is like [InspectBackup], but reads no other file, and accepts a backup of a newer version if its checksum
// is correct.
func VerifyBackup(r io.Reader) (*BackupInfo, error) {
	return describeBackup(r, backup.Parts{Optional: true})
}

func describeBackup(r io.Reader, parts backup.Parts) (*BackupInfo, error) {
	whole, err := backup.NewReader(r, parts)
	if err != nil {
		return nil, err
	}
	info := BackupInfo{BackupHeader: whole.Header}
	state, err := readBackup(whole, func(_ table, obj any) error {
		info.count(obj)
		return nil
	}, tableVersions, tableCursors, tableStats, tableTasks, tableShards, tableFollows, tableStaged) // most of the work
	info.Newer = errors.Is(err, backup.ErrNewer)
	if err != nil && !info.Newer {
		return nil, err
	}
	if err := whole.EachChunk(func(*backup.Chunk) error { return nil }); err != nil {
		return nil, err
	}
	envelope := cmp.Or(whole.Envelope(), state.Decoder)
	info.Size, info.Checksum, info.StateSize, info.Archive = envelope.Size(), envelope.Checksum(), state.stateSize, whole.Summary()
	return &info, nil
}

func (i *BackupInfo) count(obj any) {
	switch row := obj.(type) {
	case *model.Settings:
		i.Settings = *row
	case *model.Node:
		switch {
		case row.Status == model.NodeLeft:
		case row.Worker:
			i.Workers++
		default:
			i.Nodes = append(i.Nodes, row.Name)
		}
	case *model.Job:
		i.Jobs++
		if row.Paused {
			i.Paused++
		}
	case *model.Pool:
		i.Pools++
	case *model.Run:
		i.Runs++
		if !row.State.Ended() {
			i.ActiveRuns++
		}
	case *model.Fire:
		i.Fires++
	case *model.Notification:
		i.Notifications++
	case *model.StoredSecret:
		i.Secrets++
	case *model.Token:
		i.Tokens++
	}
}

// stateReader reads a backup of backup.StateVersion.
type stateReader struct {
	*backup.Decoder
	stateSize int64
}

// readBackup passes the rows of a backup of backup.StateVersion to take, each newly allocated. They are valid only if it
// returns no error, because the checksum comes last.
func readBackup(r io.Reader, take func(table table, obj any) error, skip ...table) (*stateReader, error) {
	envelope, err := backup.NewDecoder(r)
	if err != nil {
		return nil, err
	}
	b := &stateReader{Decoder: envelope}
	err = b.readRows(take, skip)
	// If the file is damaged or truncated, that is the cause of any error in the rows.
	if _, rest := io.Copy(io.Discard, b); rest != nil {
		return nil, rest
	}
	if errors.Is(err, ErrMalformed) {
		return nil, fmt.Errorf("%w, though its checksum is right: %w", backup.ErrDamaged, err)
	}
	return b, err
}

func checkBackupVersion(h *model.BackupHeader) error {
	if h.Version > backup.StateVersion || h.Format > model.Format {
		return fmt.Errorf("%w (%s, log format %d; this one knows %d): upgrade to that version first", backup.ErrNewer, h.RotaVersion, h.Format, model.Format)
	}
	return nil
}

func (b *stateReader) readRows(take func(table table, obj any) error, skip []table) error {
	if err := checkBackupVersion(&b.Header); err != nil {
		return err
	}
	packed, err := gzip.NewReader(b)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	counted := &countingReader{r: packed}
	_, err = readRows(counted, take, skip...)
	b.stateSize = counted.n
	return err
}

type countingReader struct {
	r io.Reader
	n int64
}

func (c *countingReader) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	c.n += int64(n)
	return n, err
}
