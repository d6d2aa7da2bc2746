// Package auth identifies the caller of an API request and decides what the caller may do: roles, sessions,
// the namespaces of a token, cross-site requests, and the loss of access during a long request.
package auth

import (
	"context"
	"log/slog"
	"net/netip"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/clusterkey"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

// Config holds the dependencies of a [Guard].
type Config struct {
	// Access is nil if the cluster has no key file.
	Access Access
	// Origins are the names by which browsers reach this node; see [CheckOrigin].
	Origins []string
	Store   *fsm.Store
	// Clock returns cluster time.
	Clock    func() model.Time
	Logger   *slog.Logger
	NodeName string
	Limits   *limits.Limits
	// Replayed returns nil once the store holds everything that was committed before this process
	// started. Until then the store may hold tokens that have since been revoked.
	Replayed func(context.Context) error
	// OpenSecret returns the value of a secret. It may be nil.
	OpenSecret func(v *fsm.View, namespace, name string) (string, error)
	SignIn
}

// SignIn holds the settings for sessions and reverse proxies.
type SignIn struct {
	// SessionKeys seal sessions. If it is nil, there are no sessions.
	SessionKeys     *clusterkey.Ring
	SessionLifetime time.Duration
	TrustedProxies  []netip.Prefix
}

// Guard admits or rejects requests. It is safe for concurrent use.
type Guard struct {
	Config
	sites     *sites
	anonymous anonymous
}

// NewGuard returns a Guard. Invalid origins are logged and ignored.
func NewGuard(cfg Config) *Guard {
	if cfg.Access == nil {
		cfg.Access = openCluster{}
	}
	return &Guard{Config: cfg, sites: newSites(cfg.Origins, cfg.Logger)}
}
