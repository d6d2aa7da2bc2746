package config

import (
	"errors"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// SyncFiles flushes the configuration file and the files that it names to disk. Programs such as scp and sed leave new
// contents in memory for half a minute. A power cut in that time could destroy a key that the cluster already uses.
func (c *Config) SyncFiles() (err error) {
	paths := []string{c.File, c.TokenFile, c.HTTPCert, c.HTTPKey}
	if !c.Worker {
		keyFile, _ := clusterkey.Path(c.KeyFile)
		paths = append(paths, keyFile)
	}
	if c.OIDC != nil {
		paths = append(paths, c.OIDC.ClientSecretFile, c.OIDC.CAFile)
	}
	if c.OutputStore != nil {
		paths = append(paths, c.OutputStore.CredentialsFile)
	}
	for _, path := range paths {
		err = errors.Join(err, atomicfile.Sync(path))
	}
	return err
}
