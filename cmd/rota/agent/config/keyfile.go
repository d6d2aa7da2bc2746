package config

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// KeyFileUsage describes --key-file.
const KeyFileUsage = "`FILE` with the cluster's key, or none (default: $" + clusterkey.PathVariable + ", then " + clusterkey.DefaultPath + " if it exists)"

// Keys reads the key file, and what browsers are to be shown; each is nil if there is none.
func (c *Config) Keys() (*clusterkey.Ring, *tls.Certificate, error) {
	given := c.KeyFile
	if c.Dev && given == "" {
		given = clusterkey.None // a throw-away node has no cluster to keep out of
	}
	keys, err := clusterkey.Load(given)
	if errors.Is(err, fs.ErrPermission) {
		err = fmt.Errorf("%w; run the agent as a user who can read it, or without a key by using --key-file none", err)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("%w: %w", ErrBadConfig, err)
	}
	switch {
	case c.HTTPCert == "" && c.HTTPKey == "":
		return keys, nil, nil
	case c.HTTPCert == "" || c.HTTPKey == "":
		return nil, nil, badFlag("--http-cert", "and --http-key must be set together")
	case keys == nil:
		return nil, nil, c.blameFile(badFlag("--http-cert", `requires a key file: create one with "rota keygen"`))
	}
	certificate, err := tls.LoadX509KeyPair(c.HTTPCert, c.HTTPKey)
	if err != nil {
		return nil, nil, badFlag("--http-cert", "%s, --http-key %s: %w", c.HTTPCert, c.HTTPKey, err)
	}
	return keys, &certificate, nil
}

const devKeyFlag = "dev-key-file"

// DevKeys reads the throwaway key of "rota dev", and returns nil if there is none. Such a node accepts secrets without
// TLS, so it must be unreachable from other machines and have no real key.
func (c *Config) DevKeys() (*clusterkey.Ring, error) {
	if c.DevKeyFile == "" {
		return nil, nil
	}
	if !c.Loopback() || c.KeyFile != clusterkey.None {
		return nil, fmt.Errorf("%w: --%s needs a loopback address as --bind, and --key-file none: use \"rota dev\", which sets them", ErrBadConfig, devKeyFlag)
	}
	keys, err := clusterkey.Load(c.DevKeyFile)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrBadConfig, err)
	}
	return keys, nil
}
