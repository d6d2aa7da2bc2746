package security

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/keyrecord"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
	"github.com/rota-scheduler/rota/transport/tick"
)

// recordPause is the shortest time between two searches for the keys that the data needs.
const recordPause = 500 * time.Millisecond

// openRecord checks the key file against the record of the data directory, adds the deleted keys that the record still
// holds, and records the file's keys.
func (s *Manager) openRecord() error {
	record, err := keyrecord.Read(s.cfg.DataDir)
	if err != nil {
		return err
	}
	if err := record.CheckStart(s.cfg.DataDir, s.cfg.Keys); err != nil {
		return err
	}
	s.cfg.Keys, s.record = record.Complete(s.cfg.Keys), record
	return s.recordNeeded(record.Needed)
}

// recordNeeded records that the stored data needs the keys with the given IDs. It adds the key in use, with which this
// agent may seal data at any moment.
func (s *Manager) recordNeeded(ids []string) error {
	ids = append(slices.Clone(ids), s.cfg.Keys.ID())
	slices.Sort(ids)
	ids = slices.Compact(ids)
	if slices.Equal(ids, s.record.Needed) && strings.Join(s.record.InFile, "+") == s.keyIDs {
		return nil
	}
	record, err := s.record.Updated(s.cfg.Keys, ids)
	if err == nil {
		err = record.Write(s.cfg.DataDir)
	}
	if err == nil {
		s.record = record
	}
	return err
}

// RecordKeys keeps the data directory's record of needed keys up to date, until ctx ends.
func (s *Manager) RecordKeys(ctx context.Context) error {
	for failing := false; s.link != nil && ctx.Err() == nil; {
		replayed := s.cfg.Replayed() // old entries may be sealed with a key that was replaced since
		v := s.cfg.Store.Watch()
		var needed []string
		for _, use := range s.KeyUses(v) {
			needed = append(needed, use.Key)
		}
		var err error
		if replayed {
			err = s.recordNeeded(needed)
		}
		if err != nil && !failing {
			s.cfg.Logger.Warn("cannot record in the data directory which cluster keys its data needs; trying again", "error", err)
		}
		failing = err != nil
		if replayed && !failing {
			_ = v.Wait(ctx) // the loop checks ctx
		}
		tick.Sleep(ctx, recordPause*s.cfg.Pace)
	}
	return nil
}

// KeyUses returns the keys with which the stored data is sealed, in the order of their IDs.
func (s *Manager) KeyUses(v *fsm.View) []api.KeyUse {
	uses := map[string]api.KeyUse{}
	for secret := range v.Secrets() {
		uses[clusterkey.SealedWith(secret.Sealed)] = api.KeyUse{Secrets: true}
	}
	for _, key := range v.Settings().ValueKeys {
		// A value key from a backup may never open here. That affects only retries of restored runs, which say so.
		if id := clusterkey.SealedWith(key.Sealed); s.secretKeys() != nil && s.secretKeys().Opens(id) {
			uses[id] = api.KeyUse{Secrets: true}
		}
	}
	if logged := &v.Settings().Security; logged.Pin != "" {
		id := clusterkey.SealedWith(logged.PublicKey)
		uses[id] = api.KeyUse{Secrets: uses[id].Secrets, Certificate: true}
	}
	var sorted []api.KeyUse
	for _, id := range slices.Sorted(maps.Keys(uses)) {
		use := uses[id]
		use.Key, use.Missing = id, s.secretKeys() == nil || !s.secretKeys().Opens(id)
		sorted = append(sorted, use)
	}
	return sorted
}

// CheckKeys returns an error if this node cannot open a secret, or the key that clients expect. The error names no
// secret, because all namespaces can see it.
func (s *Manager) CheckKeys() error {
	if s.cfg.Keys == nil || !s.cfg.Replayed() { // old entries may be sealed with a key that was replaced since
		return nil
	}
	var problems []string
	for _, use := range s.KeyUses(s.cfg.Store.Read()) {
		switch {
		case use.Missing && use.Certificate:
			problems = append(problems, "without key "+use.Key+", tokens and workers do not work on the node")
		case use.Missing:
			problems = append(problems, "without key "+use.Key+", some secrets cannot be decrypted, so the tasks and receivers that use them fail")
		}
	}
	if len(problems) == 0 {
		return nil
	}
	return errors.New(strings.Join(problems, "; "))
}
