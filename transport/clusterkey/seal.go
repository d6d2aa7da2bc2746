package clusterkey

import (
	"crypto/aes"
	"crypto/cipher"
	"errors"
	"fmt"
	"slices"
)

// ErrSealed: a value cannot be opened: it was sealed with a key that the file no longer has, for
// another purpose, or it is damaged.
var ErrSealed = errors.New("cannot be opened with the keys of the key file")

// idSize is the length of [Ring.ID], which stands before what is sealed.
const idSize = 4

func (k *key) aead() (cipher.AEAD, error) {
	block, err := aes.NewCipher(k.seal)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// ForSessions returns a ring that seals with keys of its own. Anyone who opens the login page can make a node seal a
// value, and that must not use up the random nonces of the key that protects secrets.
func (r *Ring) ForSessions() *Ring {
	other := &Ring{}
	for _, k := range r.keys {
		copied := *k
		copied.seal = k.sessions
		other.keys = append(other.keys, &copied)
	}
	return other
}

// Seal encrypts a value for a purpose, such as "secret default/db": only [Ring.Open] with the same
// one gives it back.
func (r *Ring) Seal(purpose string, value []byte) ([]byte, error) {
	aead, err := r.keys[0].aead()
	if err != nil {
		return nil, err
	}
	return aead.Seal([]byte(r.ID()), nil, value, []byte(purpose)), nil
}

// Open decrypts what any key of the ring has sealed. The error wraps [ErrSealed].
func (r *Ring) Open(purpose string, sealed []byte) ([]byte, error) {
	if len(sealed) < idSize {
		return nil, ErrSealed
	}
	for _, k := range slices.Concat(r.keys, r.retired) {
		if k.id != string(sealed[:idSize]) {
			continue
		}
		aead, err := k.aead()
		if err != nil {
			return nil, err
		}
		if value, err := aead.Open(nil, nil, sealed[idSize:], []byte(purpose)); err == nil {
			return value, nil
		}
	}
	return nil, fmt.Errorf("%w (sealed with %.4q, here %s)", ErrSealed, sealed[:idSize], r.ID())
}

// SealedWith names the key that a value is sealed with.
func SealedWith(sealed []byte) string { return string(sealed[:min(len(sealed), idSize)]) }

// Fresh reports whether a value is sealed with the key that is used now, and not with one that is
// about to go.
func (r *Ring) Fresh(sealed []byte) bool {
	return len(sealed) >= idSize && string(sealed[:idSize]) == r.ID()
}
