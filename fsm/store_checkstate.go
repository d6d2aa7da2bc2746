package fsm

import (
	"crypto/sha256"
	"encoding/hex"
	"hash"
)

// CheckState changes nothing. Each replica keeps its state at the end of this entry, so that
// all can be compared there while the log goes on.
type CheckState struct{}

func applyCheckState(c *change, _ *CheckState) (any, error) {
	c.draft.marked = true
	return nil, nil
}

// keepMarked keeps the state that an entry has marked.
func (s *Store) keepMarked(st *state) {
	if st.draft.marked {
		st.draft.marked = false
		v := st.view()
		s.checked.Store(&View{rows: v.rows, index: v.index})
	}
}

// TakeChecked returns the state at the entry with this index, if that was the last CheckState.
// The store lets go of it: what is kept costs memory as the newer state grows away from it.
func (s *Store) TakeChecked(index uint64) *View {
	v := s.checked.Load()
	if v == nil || v.index != index || !s.checked.CompareAndSwap(v, nil) {
		return nil
	}
	return v
}

// Hash returns a digest of the whole state and the index that it stands at.
// Nodes at the same index have the same digest. Its cost grows with the state.
func (s *Store) Hash() (index uint64, digest string) {
	v := s.Read()
	digest, err := v.Digest(func() error { return nil })
	if err != nil {
		return v.index, "unreadable: " + err.Error()
	}
	return v.index, digest
}

// Digest is Hash of a view. It calls pause after each few rows, where a caller may wait, or
// end it with an error.
func (v *View) Digest(pause func() error) (string, error) {
	h := &slicedHash{Hash: sha256.New(), pause: pause}
	if err := writeState(h, v, snapshotHeader{Version: snapshotVersion}); err != nil {
		return "", err
	}
	return hex.EncodeToString(h.Sum(nil)), nil
}

// digestSlice is how many bytes are hashed between two pauses: less than a millisecond's work.
const digestSlice = 64 << 10

type slicedHash struct {
	hash.Hash
	pause func() error
	since int
}

func (h *slicedHash) Write(p []byte) (int, error) {
	if h.since += len(p); h.since >= digestSlice {
		h.since = 0
		if err := h.pause(); err != nil {
			return 0, err
		}
	}
	return h.Hash.Write(p)
}
