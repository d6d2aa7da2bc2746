package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// SecuredFile says, in the data dir, that the node belongs to a secured cluster. With it and
// without a key the node does not start: a key that is lost never opens a node.
const SecuredFile = "secured"

// ErrNoKey means that the cluster of this node is secured, and there is no key file.
var ErrNoKey = errors.New("this node belongs to a secured cluster, and has no key file")

// NoKey returns an error that wraps ErrNoKey and explains how to supply the key file.
func NoKey() error {
	return fmt.Errorf("%w: copy %s from another node to this machine, or name the file with --key-file", ErrNoKey, clusterkey.DefaultPath)
}

// WasSecured reports whether the node of a data dir belongs to a secured cluster, which takes a key.
func WasSecured(dir string, keys *clusterkey.Ring) (bool, error) {
	_, err := os.Stat(filepath.Join(dir, SecuredFile))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("check whether this node's cluster is secured: %w", err)
	case keys == nil:
		return true, NoKey()
	}
	return true, nil
}
