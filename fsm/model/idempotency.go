package model

import (
	"encoding/binary"
	"iter"
	"slices"
)

const (
	// KeyLifetime is how long an idempotency key is remembered at least.
	KeyLifetime = Day
	// MaxKeys is the number of idempotency keys that a namespace can remember.
	MaxKeys = 1_000_000
)

// KeyHash identifies an idempotency key and its job within a namespace.
type KeyHash [12]byte

// Page returns the number of the page that holds the key, which is below 4096.
func (h KeyHash) Page() uint64 { return uint64(binary.BigEndian.Uint16(h[:]) >> 4) }

// KeyUse records that a request with an idempotency key has started a run.
type KeyUse struct {
	Key KeyHash `codec:"k"`
	// Run is the binary form of the run's ID.
	Run [16]byte `codec:"r"`
	// Request is a digest of everything else in the request.
	Request [8]byte `codec:"q"`
	At      Time    `codec:"at"`
}

// keyUseBytes is the size of a KeyUse in a page.
const keyUseBytes = 12 + 16 + 8 + 8

// KeyPage holds some of the idempotency keys of a namespace. A row for each key would take several times as much memory.
type KeyPage struct {
	Namespace string `codec:"ns"`
	Number    uint64 `codec:"n"`
	// Uses has the fields of each KeyUse, in the order in which they were added.
	Uses []byte `codec:"u"`
}

// Len returns the number of keys.
func (p *KeyPage) Len() int { return len(p.Uses) / keyUseBytes }

// All yields the keys, beginning with the oldest.
func (p *KeyPage) All() iter.Seq[KeyUse] {
	return func(yield func(KeyUse) bool) {
		for b := p.Uses; len(b) >= keyUseBytes; b = b[keyUseBytes:] {
			at := Time(binary.BigEndian.Uint64(b[36:])) //nolint:gosec // it was a Time
			if !yield(KeyUse{KeyHash(b), [16]byte(b[12:]), [8]byte(b[28:]), at}) {
				return
			}
		}
	}
}

// With returns a copy of the page with more keys. Each replaces any earlier use of the same key.
func (p *KeyPage) With(added ...KeyUse) *KeyPage {
	uses := make([]byte, 0, len(p.Uses)+len(added)*keyUseBytes)
	isAdded := make(map[KeyHash]bool, len(added))
	for _, use := range added {
		isAdded[use.Key] = true
	}
	for old := range slices.Chunk(p.Uses[:p.Len()*keyUseBytes], keyUseBytes) {
		if !isAdded[KeyHash(old)] {
			uses = append(uses, old...)
		}
	}
	for _, use := range added {
		uses = append(append(append(uses, use.Key[:]...), use.Run[:]...), use.Request[:]...)
		uses = binary.BigEndian.AppendUint64(uses, uint64(use.At)) //nolint:gosec // All reverses it
	}
	return &KeyPage{p.Namespace, p.Number, uses}
}

// WithoutOldest returns the page without its n oldest keys. The result shares memory with p.
func (p *KeyPage) WithoutOldest(n int) *KeyPage {
	return &KeyPage{p.Namespace, p.Number, p.Uses[n*keyUseBytes:]}
}
