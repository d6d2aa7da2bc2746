package security

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/keyrecord"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/clusterkey"
	"github.com/rota-scheduler/rota/transport/tick"
)

// plainFor is how long a node whose cluster has just been secured takes plain connections: the
// others apply that entry a moment later.
const plainFor = 5 * time.Second

// tendEvery is the longest pause between the leader's checks of the sealed keys and secrets.
const tendEvery = 2 * time.Second

// reportKeysWithin is how long the servers of a new cluster may take to report their keys before the leader warns.
const reportKeysWithin = 30 * time.Second

// publicKeyPurpose is what the key that people see is sealed for.
const publicKeyPurpose = "public key"

// Config holds the settings of a Manager and its dependencies.
type Config struct {
	// Keys is nil if the node has no key file.
	Keys *clusterkey.Ring
	// DevKeys, if set, take the place of Keys for secrets, and for nothing else.
	DevKeys  *clusterkey.Ring
	NodeName string
	DataDir  string
	// Unreachable is true if other machines cannot reach this node, so that an open cluster is no danger.
	Unreachable bool
	Store       *fsm.Store
	Now         func() model.Time
	Propose     func(ctx context.Context, op model.Opcode, command any) (any, uint64, error)
	// Replayed reports whether the store has caught up since the process started.
	Replayed func() bool
	// KnowsLeader reports whether Raft knows a leader.
	KnowsLeader func() bool
	// EncryptGossip switches gossip to the given keys.
	EncryptGossip func(keys [][]byte) error
	// ClosePlain closes the open connections that do not use TLS.
	ClosePlain func()
	// Pace multiplies all intervals; it is 1 outside simulations.
	Pace   time.Duration
	Logger *slog.Logger
}

// Manager is this node's part in securing the cluster: its key file, its connections, and what the key file
// seals and opens in the log.
type Manager struct {
	cfg    Config
	link   *transport.Link // nil without keys
	keyIDs string          // empty without keys
	// record is the content of the data directory's record of keys. After OpenLink, only RecordKeys uses it.
	record keyrecord.Record
}

// New returns a Manager. The caller must call OpenLink before the node makes or accepts connections.
func New(cfg Config) *Manager { return &Manager{cfg: cfg} }

// Link returns the TLS state of this node's connections, or nil if the node has no key file.
func (s *Manager) Link() *transport.Link { return s.link }

// OpenLink decides how this node makes connections: with a key a node that is new calls with TLS from
// the start, and one that was in an open cluster goes on as before until that is secured.
func (s *Manager) OpenLink(isNew bool, certificate *tls.Certificate) error {
	keys := s.cfg.Keys
	secured, err := datadir.WasSecured(s.cfg.DataDir, keys)
	if err != nil || keys == nil {
		return err
	}
	s.keyIDs = keys.IDs()
	if err := s.openRecord(); err != nil {
		return err
	}
	s.link = transport.NewLink(keys, certificate)
	if !secured && !isNew {
		return nil
	}
	s.link.Secure()
	s.link.RefusePlain()
	return s.noteSecured()
}

// noteSecured writes the file that keeps the node from starting without a key.
func (s *Manager) noteSecured() error {
	if err := membership.WriteDurably(s.cfg.DataDir, datadir.SecuredFile, s.cfg.Keys.ID()); err != nil {
		return fmt.Errorf("noting that the cluster is secured: %w", err)
	}
	return nil
}

// GossipKeys returns what encrypts gossip from the start.
func (s *Manager) GossipKeys() [][]byte {
	if !s.link.Secured() {
		return nil
	}
	return s.cfg.Keys.Gossip()
}

// Follow secures this node's connections as soon as the cluster is, and shows people the key
// that the log holds.
func (s *Manager) Follow(ctx context.Context) error {
	shown := ""
	for ctx.Err() == nil {
		replayed := s.cfg.Replayed()
		v := s.cfg.Store.Watch()
		settings := v.Settings()
		if settings.Secured && s.link == nil {
			return datadir.NoKey()
		}
		var again time.Duration
		if settings.Pin != shown && s.link != nil {
			err := s.showPeople(&settings.Security)
			switch {
			case err == nil:
				shown = settings.Pin
			case replayed:
				s.cfg.Logger.Error("this node's key file cannot decrypt the key of the cluster's own certificate, so this node cannot accept tokens", "error", err)
			default: // an entry that this node has yet to apply may have it sealed with the key file's keys
				again = time.Second * s.cfg.Pace
			}
		}
		if settings.Secured {
			s.link.Settle()
		}
		if settings.Secured && !s.link.Secured() {
			if err := s.secure(ctx, "the cluster is secured"); err != nil {
				return err
			}
			continue
		}
		if s.awaitCall(ctx, v, again) {
			if err := s.secure(ctx, "another node uses TLS already"); err != nil {
				return err
			}
		}
	}
	return nil
}

// awaitCall waits for a change of what v has read, no longer than limit if that is set. It reports whether
// another node has called this one with TLS while it is not secured.
func (s *Manager) awaitCall(ctx context.Context, v *fsm.View, limit time.Duration) bool {
	var again <-chan time.Time
	if limit > 0 {
		again = time.After(limit)
	}
	var called <-chan struct{}
	if !s.link.Secured() {
		called = s.link.Called()
	}
	ctx, cancel := context.WithCancel(ctx)
	var waiting sync.WaitGroup
	defer waiting.Wait()
	defer cancel()
	waiting.Go(func() {
		_ = v.Wait(ctx) // the caller looks itself
		cancel()
	})
	select {
	case <-called:
		return true
	case <-again:
	case <-ctx.Done():
	}
	return false
}

// showPeople shows people's connections the key of the log.
func (s *Manager) showPeople(logged *model.Security) error {
	key, err := openPublicKey(s.cfg.Keys, logged)
	if err == nil {
		s.link.ShowPeople(key)
	}
	return err
}

func openPublicKey(keys *clusterkey.Ring, s *model.Security) (*clusterkey.PublicKey, error) {
	raw, err := keys.Open(publicKeyPurpose, s.PublicKey)
	if err != nil {
		return nil, fmt.Errorf("the key that secures connections from clients %w: put the missing line back into the key file, and reload this agent", err)
	}
	return clusterkey.ParsePublicKey(raw)
}

// OpensPin returns the pin of a backup's cluster if this node's key file opens the key behind it.
func (s *Manager) OpensPin(backup *model.Security) string {
	if s.cfg.Keys == nil || backup.Pin == "" {
		return ""
	}
	if _, err := openPublicKey(s.cfg.Keys, backup); err != nil {
		return ""
	}
	return backup.Pin
}

// secure has this node use TLS, and some time later refuse everything else.
func (s *Manager) secure(ctx context.Context, why string) error {
	s.link.Secure()
	if err := errors.Join(s.cfg.EncryptGossip(s.cfg.Keys.Gossip()), s.noteSecured()); err != nil {
		return err
	}
	s.cfg.Logger.Info("using TLS from now on", "reason", why, "key", s.cfg.Keys.ID())
	if !tick.Sleep(ctx, plainFor*s.cfg.Pace) {
		return nil
	}
	s.link.RefusePlain()
	s.cfg.ClosePlain()
	s.cfg.Logger.Info("connections without TLS are refused from now on")
	return nil
}

// Tend runs on the leader and puts into the log what the key file opens there.
func (s *Manager) Tend(ctx context.Context) error {
	if s.secretKeys() == nil {
		return nil
	}
	lost, began := 0, time.Now()
	for ctx.Err() == nil {
		v := s.cfg.Store.Watch()
		settings := v.Settings()
		err := s.tendValueKeys(ctx, settings)
		if s.link != nil {
			securing := s.tendPublicKey(ctx, &settings.Security)
			if securing == nil && s.link.RefusesPlain() && !settings.Secured {
				securing = s.markSecured(ctx, time.Since(began))
			}
			var sealing error
			lost, sealing = s.tendSecrets(ctx, v, lost)
			err = errors.Join(err, securing, sealing)
		}
		if err != nil && ctx.Err() == nil {
			s.cfg.Logger.Warn("cannot finish securing the cluster or replacing its key; trying again; keep all keys in the key file meanwhile", "error", err)
		}
		wait, cancel := context.WithTimeout(ctx, tendEvery*s.cfg.Pace)
		_ = v.Wait(wait) // the loop looks itself
		cancel()
	}
	return nil
}

// markSecured records that a cluster which was bootstrapped with a key is secured. The log refuses that until every
// server has reported its key. This is normal while the cluster forms, so the refusal is an error only after this node
// has led for reportKeysWithin.
func (s *Manager) markSecured(ctx context.Context, led time.Duration) error {
	_, _, err := s.cfg.Propose(ctx, model.OpSecureCluster, fsm.SecureCluster{At: s.cfg.Now(), By: s.cfg.NodeName, Key: s.keyIDs})
	if errors.Is(err, model.ErrConflict) && led < reportKeysWithin*s.cfg.Pace {
		s.cfg.Logger.Debug("waiting for all servers to confirm that they have the key file, before marking the cluster as secured")
		return nil
	}
	return err
}

// tendPublicKey makes the key that people see, or reseals it after the key file has changed.
func (s *Manager) tendPublicKey(ctx context.Context, logged *model.Security) error {
	if logged.Pin != "" && s.cfg.Keys.Fresh(logged.PublicKey) {
		return nil
	}
	var key *clusterkey.PublicKey
	var err error
	if logged.Pin == "" {
		key, err = clusterkey.NewPublicKey()
	} else {
		key, err = openPublicKey(s.cfg.Keys, logged)
	}
	if err != nil {
		return err
	}
	raw, err := key.Bytes()
	if err != nil {
		return err
	}
	sealed, err := s.cfg.Keys.Seal(publicKeyPurpose, raw)
	if err != nil {
		return err
	}
	_, _, err = s.cfg.Propose(ctx, model.OpKeepPublicKey, fsm.KeepPublicKey{Pin: key.Pin(), Sealed: sealed, Was: logged.Pin})
	return err
}

// WarnOfOpen logs, at each start, what to do about an open cluster that others can reach.
func (s *Manager) WarnOfOpen() {
	if advice := s.Advice(); advice != "" {
		s.cfg.Logger.Warn(advice)
	}
}

// Advice returns what to do where the other nodes have another key, or where the cluster is not secured
// and others reach this node; "" if there is nothing.
func (s *Manager) Advice() string {
	if other := s.link.Stranger(); other != nil {
		if !s.cfg.KnowsLeader() {
			return s.cfg.NodeName + " does not get through to another node: " + other.Error()
		}
	}
	if s.link.Secured() || s.cfg.Unreachable {
		return ""
	}
	return "this cluster is open: anyone who reaches its ports can run programs on its machines; \"rota secure\" says how to change that"
}

// Key implements httpapi.Security.
func (s *Manager) Key() string { return s.keyIDs }

// Certificate implements httpapi.Security.
func (s *Manager) Certificate() []byte {
	logged := s.cfg.Store.Read().Settings().Security
	if s.link == nil || logged.Pin == "" {
		return nil
	}
	key, err := openPublicKey(s.cfg.Keys, &logged)
	if err != nil {
		return nil // the log says so already
	}
	return key.Certificate()
}
