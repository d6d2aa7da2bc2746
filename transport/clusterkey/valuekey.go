package clusterkey

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// valueKeyIDSize is the length of the ID of a value key, with which a sealed value begins.
	valueKeyIDSize = 12
	valueKeySize   = 32
)

// errUnknownValueKey means that a value names a key which the cluster does not have.
var errUnknownValueKey = errors.New("the cluster no longer has the key that encrypted it: start a new run")

func valueKeyPurpose(id string) string { return "value key " + id }

// RenewValueKeys returns the value keys sealed with the first key of the ring, and reports whether they differ from the
// given ones. Keys that the ring cannot open stay as they are.
//
// It adds a key unless the last one is already sealed that way. Someone who has an earlier key file and an old backup can
// therefore open no value that is sealed from now on.
func (r *Ring) RenewValueKeys(keys []model.ValueKey) (renewed []model.ValueKey, changed bool, err error) {
	renewed, lastIsFresh := slices.Clone(keys), false
	for i, k := range keys {
		secret, unreadable := r.Open(valueKeyPurpose(k.ID), k.Sealed)
		lastIsFresh = unreadable == nil && r.Fresh(k.Sealed)
		if unreadable != nil || lastIsFresh {
			continue
		}
		renewed[i].Sealed, err = r.Seal(valueKeyPurpose(k.ID), secret)
		if err != nil {
			return nil, false, err
		}
		changed = true
	}
	if lastIsFresh {
		return renewed, changed, nil
	}
	added, secret := model.ValueKey{ID: rand.Text()[:valueKeyIDSize]}, make([]byte, valueKeySize)
	rand.Read(secret)
	added.Sealed, err = r.Seal(valueKeyPurpose(added.ID), secret)
	return append(renewed, added), true, err
}

func (r *Ring) openValueKey(k model.ValueKey) (*key, error) {
	secret, err := r.Open(valueKeyPurpose(k.ID), k.Sealed)
	return &key{seal: secret}, err
}

// SealValue encrypts a value with the last of the value keys. It returns [model.ErrNoValueKey] unless that key is sealed
// with the first key of the ring.
func (r *Ring) SealValue(keys []model.ValueKey, value []byte) ([]byte, error) {
	if len(keys) == 0 || !r.Fresh(keys[len(keys)-1].Sealed) {
		return nil, model.ErrNoValueKey
	}
	last := keys[len(keys)-1]
	k, err := r.openValueKey(last)
	if err != nil {
		return nil, err
	}
	aead, err := k.aead()
	if err != nil {
		return nil, err
	}
	return aead.Seal([]byte(last.ID), nil, value, nil), nil
}

// OpenValue decrypts the result of SealValue. The error wraps [ErrSealed] if the ring cannot open the value's key.
func (r *Ring) OpenValue(keys []model.ValueKey, sealed []byte) ([]byte, error) {
	id := string(sealed[:min(len(sealed), valueKeyIDSize)])
	i := slices.IndexFunc(keys, func(k model.ValueKey) bool { return k.ID == id })
	if i < 0 {
		return nil, errUnknownValueKey
	}
	k, err := r.openValueKey(keys[i])
	if err != nil {
		return nil, fmt.Errorf("its key %w", err)
	}
	aead, err := k.aead()
	if err != nil {
		return nil, err
	}
	return aead.Open(nil, nil, sealed[len(id):], nil)
}

// DeriveKey returns a key for a purpose, from the oldest value key that the ring can open. It returns nil if there is none.
func (r *Ring) DeriveKey(keys []model.ValueKey, purpose string) []byte {
	for _, candidate := range keys {
		if k, err := r.openValueKey(candidate); err == nil {
			mac := hmac.New(sha256.New, k.seal)
			mac.Write([]byte(purpose))
			return mac.Sum(nil)
		}
	}
	return nil
}
