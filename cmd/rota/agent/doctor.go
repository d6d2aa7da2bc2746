package agent

import (
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/keyrecord"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/clusterkey"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

// What "rota doctor" needs to know of an agent, whether one runs or not. Nothing here changes anything.

// LinkOf returns how an agent on this data dir would connect to others with these keys; nil: in plain.
// The error wraps ErrNoKey if it would not start without any.
func LinkOf(dataDir string, keys *clusterkey.Ring) (*transport.Link, error) {
	secured, err := datadir.WasSecured(dataDir, keys)
	if err != nil || keys == nil {
		return nil, err
	}
	link := transport.NewLink(keys, nil)
	_, err = os.Stat(filepath.Join(dataDir, "raft", "raft.db"))
	if isNew := errors.Is(err, fs.ErrNotExist); isNew || secured {
		link.Secure()
	}
	return link, nil
}

// RaftDamage returns the reason for which an agent would refuse its Raft data as corrupt, or "". The agent must not be
// running.
func RaftDamage(cfg *Config) (string, error) { return raftnode.Damage((*config.Config)(cfg).RaftDir()) }

// MissingKeys returns the IDs of the keys that the data in a directory needed when its agent last ran, and that an agent
// with the given key file would lack.
func MissingKeys(dataDir string, keys *clusterkey.Ring) ([]string, error) {
	record, err := keyrecord.Read(dataDir)
	return record.Missing(keys), err
}

// OIDCOf returns the OIDC provider of a configuration, or nil if it has none. It reads the files that the oidc block names.
func OIDCOf(cfg *Config) (*httpapi.OIDC, error) {
	settings, err := (*config.Config)(cfg).SignIn()
	return settings.OIDC, err
}

// CertificatesOf returns the validity of the certificate files that a configuration names.
func CertificatesOf(cfg *Config) []model.Validity { return (*config.Config)(cfg).Certificates() }

// CheckOutputStore returns the error with which an agent would refuse the output_store block. It makes no request.
func CheckOutputStore(cfg *Config) error {
	_, err := (*config.Config)(cfg).OpenOutputStore()
	return err
}

// Runs reports whether an agent holds the data dir. The error wraps fs.ErrPermission if this user may
// not know.
func Runs(dataDir string) (bool, error) {
	f, err := os.Open(filepath.Join(dataDir, datadir.LockName))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("check whether an agent is running: %w", err)
	}
	defer f.Close()
	// An agent that starts at this very moment asks for its lock again.
	err = unix.Flock(int(f.Fd()), unix.LOCK_SH|unix.LOCK_NB)
	if errors.Is(err, unix.EWOULDBLOCK) {
		return true, nil
	}
	return false, err
}

// dialBack answers a machine that wants to know whether this node can connect to it.
func (s *nodeService) dialBack() http.HandlerFunc {
	dialer := transport.NewBackDialer(s.dial)
	return func(w http.ResponseWriter, r *http.Request) {
		var q transport.DialBack
		r.Body = http.MaxBytesReader(w, r.Body, maxDialBackBody)
		answerJSON(w, r, &q, func() (any, error) {
			answer, err := dialer.Try(r.Context(), r.RemoteAddr, q)
			if errors.Is(err, transport.ErrDialBack) {
				err = fmt.Errorf("%w: %w", model.ErrInvalid, err)
			}
			answer.Node, answer.Zones = s.self.Name, cron.ZonesInUse()
			return answer, err
		})
	}
}

const maxDialBackBody = 4 << 10
