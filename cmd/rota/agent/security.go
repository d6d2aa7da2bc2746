package agent

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/datadir"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// plainFor is how long a node whose cluster has just been secured takes plain connections: the
// others apply that entry a moment later.
const plainFor = 5 * time.Second

// tendEvery is the longest pause between the leader's checks of the sealed keys and secrets.
const tendEvery = 2 * time.Second

// publicKeyPurpose is what the key that people see is sealed for.
const publicKeyPurpose = "public key"

// security is this node's part in securing the cluster: its key file, its connections, and what the key file
// seals and opens in the log.
type security struct {
	*cluster
	keys        *clusterkey.Ring // nil: there is no key file
	link        *transport.Link  // nil without keys
	dataDir     string
	unreachable bool // from other machines: an open cluster is no danger
	// closePlain closes the connections without TLS that stand.
	closePlain func()
	// anonymous returns who calls this node without a credential.
	anonymous func() []api.Caller
}

// openLink decides how this node makes connections: with a key a node that is new calls with TLS from
// the start, and one that was in an open cluster goes on as before until that is secured.
func (s *security) openLink(isNew bool, certificate *tls.Certificate) error {
	keys := s.keys
	secured, err := datadir.WasSecured(s.dataDir, keys)
	if err != nil || keys == nil {
		return err
	}
	s.link = transport.NewLink(keys, certificate)
	s.self.Key = keys.IDs()
	if !secured && !isNew {
		return nil
	}
	s.link.Secure()
	s.link.RefusePlain()
	return s.noteSecured()
}

// noteSecured writes the file that keeps the node from starting without a key.
func (s *security) noteSecured() error {
	if err := membership.WriteDurably(s.dataDir, datadir.SecuredFile, s.keys.ID()); err != nil {
		return fmt.Errorf("noting that the cluster is secured: %w", err)
	}
	return nil
}

// gossipKeys returns what encrypts gossip from the start.
func (s *security) gossipKeys() [][]byte {
	if !s.link.Secured() {
		return nil
	}
	return s.keys.Gossip()
}

// follow secures this node's connections as soon as the cluster is, and shows people the key
// that the log holds.
func (s *security) follow(ctx context.Context) error {
	shown := ""
	for ctx.Err() == nil {
		replayed := s.hasReplayed()
		v := s.store.Watch()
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
				s.logger.Error("tokens do not work on this node", "error", err)
			default: // an entry that this node has yet to apply may have it sealed with the key file's keys
				again = time.Second * s.pace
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
func (s *security) awaitCall(ctx context.Context, v *fsm.View, limit time.Duration) bool {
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
func (s *security) showPeople(logged *model.Security) error {
	key, err := openPublicKey(s.keys, logged)
	if err == nil {
		s.link.ShowPeople(key)
	}
	return err
}

func openPublicKey(keys *clusterkey.Ring, s *model.Security) (*clusterkey.PublicKey, error) {
	raw, err := keys.Open(publicKeyPurpose, s.PublicKey)
	if err != nil {
		return nil, fmt.Errorf("the key that people's connections see %w: put the missing line back into the key file, and reload this agent", err)
	}
	return clusterkey.ParsePublicKey(raw)
}

// opensPin returns the pin of a backup's cluster if this node's key file opens the key behind it.
func (s *security) opensPin(backup *model.Security) string {
	if s.keys == nil || backup.Pin == "" {
		return ""
	}
	if _, err := openPublicKey(s.keys, backup); err != nil {
		return ""
	}
	return backup.Pin
}

// secure has this node use TLS, and some time later refuse everything else.
func (s *security) secure(ctx context.Context, why string) error {
	s.link.Secure()
	if err := errors.Join(s.gossip.Encrypt(s.keys.Gossip()), s.noteSecured()); err != nil {
		return err
	}
	s.logger.Info("using TLS from now on", "reason", why, "key", s.keys.ID())
	select {
	case <-ctx.Done():
		return nil
	case <-time.After(plainFor * s.pace):
	}
	s.link.RefusePlain()
	s.closePlain()
	s.logger.Info("plain connections are refused from now on")
	return nil
}

// tend, on the leader, puts into the log what the key file opens there.
func (s *security) tend(ctx context.Context) error {
	if s.link == nil {
		return nil
	}
	lost := 0
	for ctx.Err() == nil {
		v := s.store.Watch()
		settings := v.Settings()
		if settings.Supports(model.FeatureClusterSecurity) {
			err := s.tendPublicKey(ctx, &settings.Security)
			if err == nil && s.link.RefusesPlain() && !settings.Secured {
				// It was bootstrapped with the key. The others could not have joined without.
				_, _, err = s.proposer.Propose(ctx, model.OpSecureCluster, fsm.SecureCluster{At: s.clock.Now(), By: s.self.Name, Key: s.self.Key})
			}
			var sealing error
			lost, sealing = s.tendSecrets(ctx, v, lost)
			if err = errors.Join(err, sealing); err != nil && ctx.Err() == nil {
				s.logger.Warn("the cluster's security is not settled yet; trying again", "error", err)
			}
		}
		wait, cancel := context.WithTimeout(ctx, tendEvery*s.pace)
		_ = v.Wait(wait) // the loop looks itself
		cancel()
	}
	return nil
}

// tendPublicKey makes the key that people see, or reseals it after the key file has changed.
func (s *security) tendPublicKey(ctx context.Context, logged *model.Security) error {
	if logged.Pin != "" && s.keys.Fresh(logged.PublicKey) {
		return nil
	}
	var key *clusterkey.PublicKey
	var err error
	if logged.Pin == "" {
		key, err = clusterkey.NewPublicKey()
	} else {
		key, err = openPublicKey(s.keys, logged)
	}
	if err != nil {
		return err
	}
	raw, err := key.Bytes()
	if err != nil {
		return err
	}
	sealed, err := s.keys.Seal(publicKeyPurpose, raw)
	if err != nil {
		return err
	}
	_, _, err = s.proposer.Propose(ctx, model.OpKeepPublicKey, fsm.KeepPublicKey{Pin: key.Pin(), Sealed: sealed, Was: logged.Pin})
	return err
}

// warnOfOpen logs, at each start, what to do about an open cluster that others can reach.
func (s *security) warnOfOpen() {
	if advice := s.Advice(); advice != "" {
		s.logger.Warn(advice)
	}
}

// Advice returns what to do where the other nodes have another key, or where the cluster is not secured
// and others reach this node; "" if there is nothing.
func (s *security) Advice() string {
	if other := s.link.Stranger(); other != nil {
		if leader, _ := s.raft.Leader(); leader == "" {
			return s.self.Name + " does not get through to another node: " + other.Error()
		}
	}
	if s.link.Secured() || s.unreachable {
		return ""
	}
	return "this cluster is open: anyone who reaches its ports can run programs on its machines; \"rota secure\" says how to change that"
}
