package fsm

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"

	"github.com/rota-scheduler/rota/fsm/model"
)

// What is wrong with a file that is no backup to be used. All are ErrInvalid too.
var (
	// ErrNoBackup: the file is of another kind.
	ErrNoBackup = fmt.Errorf("%w: this is not a rota backup", model.ErrInvalid)
	// ErrBackupCut: the end of the file is missing.
	ErrBackupCut = fmt.Errorf("%w: the backup is truncated", model.ErrInvalid)
	// ErrBackupDamaged: the file is not what was written.
	ErrBackupDamaged = fmt.Errorf("%w: the backup is damaged", model.ErrInvalid)
	// ErrBackupNewer: a newer version of rota has written it.
	ErrBackupNewer = fmt.Errorf("%w: the backup was made by a newer version of rota", model.ErrInvalid)
)

// BackupInfo is what there is in a backup.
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
	// Settings is the row of the cluster that it is of.
	Settings model.Settings `json:"settings"`
	// Newer is true if a newer version of rota made the backup. Only the header, Size and Checksum are then set.
	Newer bool `json:"newer,omitempty"`
}

// InspectBackup reads a whole backup, checks it, and says what is in it. An error that
// wraps ErrInvalid is about the backup, any other about the reading.
func InspectBackup(r io.Reader) (*BackupInfo, error) {
	info, err := VerifyBackup(r)
	if err == nil && info.Newer {
		return nil, checkBackupVersion(&info.BackupHeader)
	}
	return info, err
}

// VerifyBackup is like [InspectBackup], but also accepts a backup of a newer version if its checksum is correct.
func VerifyBackup(r io.Reader) (*BackupInfo, error) {
	var info BackupInfo
	b, err := readBackup(r, func(_ table, obj any) error {
		info.count(obj)
		return nil
	}, tableVersions, tableCursors, tableStats, tableTasks, tableShards, tableFollows, tableStaged) // most of the work
	info.Newer = errors.Is(err, ErrBackupNewer)
	if err != nil && !info.Newer {
		return nil, err
	}
	info.BackupHeader, info.Size, info.StateSize = b.BackupHeader, b.blocks.size, b.stateSize
	info.Checksum = hex.EncodeToString(b.blocks.sum.Sum(nil))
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
	}
}

// backup is a backup that is being read.
type backup struct {
	model.BackupHeader
	blocks    *blockReader
	stateSize int64
}

// readBackup hands over the rows of a backup one by one, each newly made. They count only
// once it has returned without an error: the checksum comes last.
func readBackup(r io.Reader, take func(table table, obj any) error, skip ...table) (*backup, error) {
	b := &backup{blocks: &blockReader{r: r, sum: sha256.New()}}
	if err := b.readHeader(); err != nil {
		return nil, err
	}
	err := b.readRows(take, skip)
	// The rest is read whatever the rows say: what they say of a damaged file, or of one that is
	// cut short, is not the cause.
	if _, rest := io.Copy(io.Discard, b.blocks); rest != nil {
		return nil, rest
	}
	if errors.Is(err, ErrMalformed) {
		return nil, fmt.Errorf("%w, though its checksum is right: %w", ErrBackupDamaged, err)
	}
	return b, err
}

func (b *backup) readHeader() error {
	magic := make([]byte, len(backupMagic))
	n, err := io.ReadFull(b.blocks.r, magic)
	switch {
	case !bytes.HasPrefix([]byte(backupMagic), magic[:n]) || n == 0 && errors.Is(err, io.EOF):
		return ErrNoBackup
	case err != nil:
		return b.blocks.ends(int64(n), err)
	}
	b.blocks.take(magic)
	if err := b.blocks.next(); err != nil {
		return err
	}
	if err := json.Unmarshal(b.blocks.rest, &b.BackupHeader); err != nil {
		return fmt.Errorf("%w: its header cannot be read", ErrBackupDamaged)
	}
	b.blocks.rest = nil
	return nil
}

func checkBackupVersion(h *model.BackupHeader) error {
	if h.Version > backupVersion || h.Format > model.Format {
		return fmt.Errorf("%w (%s, log format %d; this one knows %d): upgrade to that version first", ErrBackupNewer, h.RotaVersion, h.Format, model.Format)
	}
	return nil
}

func (b *backup) readRows(take func(table table, obj any) error, skip []table) error {
	if err := checkBackupVersion(&b.BackupHeader); err != nil {
		return err
	}
	packed, err := gzip.NewReader(b.blocks)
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

// blockReader reads what blockWriter wrote. It ends with io.EOF only if everything up to
// there is as it was written, and nothing follows.
type blockReader struct {
	r     io.Reader
	sum   hash.Hash
	size  int64 // bytes read so far
	block bytes.Buffer
	rest  []byte // of the block
	err   error
}

func (b *blockReader) Read(p []byte) (int, error) {
	for len(b.rest) == 0 {
		if err := b.next(); err != nil {
			return 0, err
		}
	}
	n := copy(p, b.rest)
	b.rest = b.rest[n:]
	return n, nil
}

// take counts bytes that were read.
func (b *blockReader) take(p []byte) {
	b.sum.Write(p)
	b.size += int64(len(p))
}

// next reads a block into rest. Its error stays.
func (b *blockReader) next() error {
	if b.err == nil {
		b.err = b.readBlock()
	}
	return b.err
}

func (b *blockReader) readBlock() error {
	var length [4]byte
	if read, err := io.ReadFull(b.r, length[:]); err != nil {
		return b.ends(int64(read), err)
	}
	b.take(length[:])
	n := binary.BigEndian.Uint32(length[:])
	if n == 0 {
		return b.finish()
	}
	if n > maxBackupBlock {
		return fmt.Errorf("%w at byte %d", ErrBackupDamaged, b.size-4)
	}
	b.block.Reset()
	if read, err := io.CopyN(&b.block, b.r, int64(n)); err != nil {
		return b.ends(read, err)
	}
	b.rest = b.block.Bytes()
	b.take(b.rest)
	return nil
}

// finish compares the checksum.
func (b *blockReader) finish() error {
	want := make([]byte, sha256.Size, sha256.Size+1)
	if read, err := io.ReadFull(b.r, want); err != nil {
		return b.ends(int64(read), err)
	}
	if !bytes.Equal(want, b.sum.Sum(nil)) {
		return fmt.Errorf("%w: its checksum is wrong", ErrBackupDamaged)
	}
	b.size += int64(len(want))
	switch n, err := io.ReadFull(b.r, want[:1]); {
	case n > 0:
		return fmt.Errorf("%w: unexpected data follows its end at byte %d", ErrBackupDamaged, b.size)
	case !errors.Is(err, io.EOF):
		return fmt.Errorf("reading the backup: %w", err)
	}
	return io.EOF
}

// ends says what an error of the reading means, which came so many bytes after the last that were
// counted.
func (b *blockReader) ends(read int64, err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return fmt.Errorf("%w: it has %d bytes, and more should follow; copy it again, or take another one", ErrBackupCut, b.size+read)
	}
	return fmt.Errorf("reading the backup: %w", err)
}
