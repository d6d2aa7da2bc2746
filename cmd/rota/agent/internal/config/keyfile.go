package config

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// KeyFileUsage describes --key-file.
const KeyFileUsage = "`FILE` with the cluster's key, or none (default: $" + clusterkey.PathVariable + ", then " + clusterkey.DefaultPath + " if it is there)"

// Keys reads the key file, and what browsers are to be shown; each is nil if there is none.
func (c *Config) Keys() (*clusterkey.Ring, *tls.Certificate, error) {
	given := c.KeyFile
	if c.Dev && given == "" {
		given = clusterkey.None // a throw-away node has no cluster to keep out of
	}
	keys, err := clusterkey.Load(given)
	if errors.Is(err, fs.ErrPermission) {
		err = fmt.Errorf("%w; run the agent as a user who may read it, or without a key by --key-file none", err)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("%w: %w", ErrBadConfig, err)
	}
	switch {
	case c.HTTPCert == "" && c.HTTPKey == "":
		return keys, nil, nil
	case c.HTTPCert == "" || c.HTTPKey == "":
		return nil, nil, fmt.Errorf("%w: --http-cert and --http-key belong together: give both", ErrBadConfig)
	case keys == nil:
		return nil, nil, fmt.Errorf("%w: --http-cert needs a key file: make one with \"rota keygen\"", ErrBadConfig)
	}
	certificate, err := tls.LoadX509KeyPair(c.HTTPCert, c.HTTPKey)
	if err != nil {
		return nil, nil, fmt.Errorf("%w: --http-cert %s, --http-key %s: %w", ErrBadConfig, c.HTTPCert, c.HTTPKey, err)
	}
	return keys, &certificate, nil
}
