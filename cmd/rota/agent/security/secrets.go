package security

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// sealedAtOnce is how many secrets a new leader reseals at a time.
const sealedAtOnce = 16

// secretKeys returns the keys that encrypt secrets, or nil.
func (s *Manager) secretKeys() *clusterkey.Ring { return cmp.Or(s.cfg.Keys, s.cfg.DevKeys) }

// Dev reports whether the node belongs to "rota dev".
func (s *Manager) Dev() bool { return s.cfg.DevKeys != nil }

// OpenSecret opens a secret for a job or a receiver, with the key file of this node. It refuses the token of an executor
// app, with which a job could run any script on the executors.
func (s *Manager) OpenSecret(v *fsm.View, namespace, name string) (string, error) {
	if app := v.AppWithToken(namespace, name); app != nil {
		return "", fmt.Errorf("secret %s is the access token of executor app %s, so jobs and receivers cannot read it: use another secret", name, app.Name)
	}
	return s.open(v, namespace, name)
}

// AppToken returns the access token of an executor app.
func (s *Manager) AppToken(v *fsm.View, app *model.ExecutorApp) (string, error) {
	token, err := s.open(v, app.Namespace, app.TokenSecret)
	if token = strings.TrimSpace(token); err == nil && token == "" {
		err = fmt.Errorf(`secret %s is empty: set it with "rota secret put"`, app.TokenSecret)
	}
	if err != nil {
		return "", fmt.Errorf("the token of executor app %s: %w", app.Key(), err)
	}
	return token, nil
}

func (s *Manager) open(v *fsm.View, namespace, name string) (string, error) {
	secret := v.Secret(namespace, name)
	switch {
	case secret == nil:
		return "", model.NoSecret(namespace, name)
	case s.secretKeys() == nil:
		return "", fmt.Errorf("secret %s: %s has no key file to decrypt it: copy %s there from another node, and reload the agent", name, s.cfg.NodeName, clusterkey.DefaultPath)
	}
	value, err := s.secretKeys().Open(model.SecretPurpose(namespace, name), secret.Sealed)
	if err != nil {
		return "", fmt.Errorf("secret %s: on %s it %w: add that key to the key file (after a restore, it is the key that was in use when the backup was made) and reload the agent, "+
			`or set the secret again with "rota secret put"`, name, s.cfg.NodeName, err)
	}
	return string(value), nil
}

// Seal implements httpapi.Security.
func (s *Manager) Seal(namespace, name, value string) ([]byte, error) {
	return s.secretKeys().Seal(model.SecretPurpose(namespace, name), []byte(value))
}

// tendSecrets reseals what is not sealed with the first key of the key file, so that the others can be
// deleted there. It returns how many secrets no key of the file opens; was is what it returned before.
func (s *Manager) tendSecrets(ctx context.Context, v *fsm.View, was int) (lost int, err error) {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(sealedAtOnce)
	for secret := range v.Secrets() {
		if ctx.Err() != nil {
			break
		}
		if s.cfg.Keys.Fresh(secret.Sealed) {
			continue
		}
		purpose := model.SecretPurpose(secret.Namespace, secret.Name)
		value, err := s.cfg.Keys.Open(purpose, secret.Sealed)
		if err != nil {
			lost++
			continue
		}
		sealed, err := s.cfg.Keys.Seal(purpose, value)
		if err != nil {
			return lost, errors.Join(err, group.Wait())
		}
		group.Go(func() error {
			_, _, err := s.cfg.Propose(ctx, model.OpPutSecret, fsm.PutSecret{
				At: s.cfg.Now(), Namespace: secret.Namespace, Name: secret.Name, Sealed: sealed, Was: secret.Sealed,
			})
			if errors.Is(err, model.ErrStale) {
				return nil // somebody has put or deleted it meanwhile
			}
			return err
		})
	}
	if lost > was {
		s.cfg.Logger.Error(`this node's key file cannot decrypt some secrets; add the key that "rota secret list" shows for them, or store them again`, "secrets", lost)
	}
	return lost, group.Wait()
}
