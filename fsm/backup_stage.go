package fsm

import (
	"bytes"
	"fmt"
	"io"
	"iter"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A backup comes to the nodes through the log, in pieces, and takes effect by one last
// entry: whatever dies in between, either every node has restored it or none.

// MaxStagedPiece is how much of a backup one entry carries. Raft keeps the latest entries in
// memory, however large they are.
const MaxStagedPiece = 256 << 10

// StagedPiece is a piece of a backup that waits for the last one.
type StagedPiece struct {
	// ID names the restore, and Piece counts its pieces from 0.
	ID    string `codec:"id"`
	Piece int    `codec:"p"`
	Data  []byte `codec:"d"`
	// End is how many bytes there are with this piece.
	End int `codec:"e"`
}

// StageBackup adds a piece to what is staged. The first piece of an ID takes the place of
// whatever was there; without an ID it leaves nothing there.
type StageBackup struct {
	ID    string `codec:"id"`
	Piece int    `codec:"p,omitempty"`
	Data  []byte `codec:"d"`
}

// applyStageBackup takes a piece that has come already once more: who sent it may not know.
func applyStageBackup(c *change, cmd *StageBackup) (any, error) {
	last := c.lastStaged()
	if last != nil && cmd.ID == last.ID && cmd.Piece == last.Piece && bytes.Equal(cmd.Data, last.Data) {
		return nil, nil
	}
	next := &StagedPiece{ID: cmd.ID, Piece: cmd.Piece, Data: cmd.Data, End: len(cmd.Data)}
	switch {
	case cmd.Piece == 0:
		for p := range c.staged() {
			c.remove(tableStaged, p)
		}
		if cmd.ID == "" {
			return nil, nil
		}
	case last == nil || last.ID != cmd.ID || last.Piece+1 != cmd.Piece:
		return nil, fmt.Errorf("%w: another restore has begun; nothing was changed by this one", model.ErrStale)
	default:
		next.End += last.End
	}
	if next.End > MaxStateBytes {
		return nil, fmt.Errorf("%w: the backup has more than %d bytes", model.ErrInvalid, MaxStateBytes)
	}
	c.put(tableStaged, next)
	return nil, nil
}

func (v *View) staged() iter.Seq[*StagedPiece] {
	return scan[StagedPiece](v, tableStaged, indexID, nil)
}

// Staging reports whether pieces of a backup wait to be restored.
func (v *View) Staging() bool { return v.lastStaged() != nil }

// lastStaged returns the latest piece, or nil.
func (v *View) lastStaged() *StagedPiece {
	if v.draft == nil {
		return First(backFrom[StagedPiece](v, tableStaged, indexID, nil))
	}
	var last *StagedPiece
	for p := range v.staged() {
		last = p
	}
	return last
}

// stagedBackup returns the backup that is staged under an ID, if all of it is there.
func (v *View) stagedBackup(id string, pieces int) (io.Reader, error) {
	var all []io.Reader
	for p := range v.staged() {
		if p.ID == id {
			all = append(all, bytes.NewReader(p.Data))
		}
	}
	if len(all) != pieces || pieces == 0 {
		return nil, fmt.Errorf("%w: %d of %d pieces of the backup are there: repeat the restore", model.ErrStale, len(all), pieces)
	}
	return io.MultiReader(all...), nil
}
