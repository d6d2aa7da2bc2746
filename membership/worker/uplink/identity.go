package uplink

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// ErrIdentityCorrupt means that the identity file cannot be used.
var ErrIdentityCorrupt = errors.New("the worker's identity is damaged")

// identityFile is the content of datadir.WorkerFile.
type identityFile struct {
	// Key is the worker's private key.
	Key         []byte `json:"key"`
	Incarnation uint64 `json:"incarnation"`
	Membership
}

// Membership is what a worker knows of its cluster. It is empty until the worker has enrolled.
type Membership struct {
	// Pin identifies the key of the cluster's servers, and Cluster is the cluster's ID.
	Pin     string `json:"pin,omitempty"`
	Cluster string `json:"cluster,omitempty"`
	// Servers are the addresses of the servers.
	Servers []string `json:"servers,omitempty"`
}

// Identity is the key and the incarnation of a worker, and its membership. Any goroutine may use it.
type Identity struct {
	Key         *clusterkey.WorkerKey
	Incarnation uint64

	path string
	mu   sync.Mutex
	file identityFile
	// serversIndex is the log index of the list of servers, or 0 if it is unknown.
	serversIndex uint64
	// refusalMu serializes the changes of datadir.RefusalFile.
	refusalMu sync.Mutex
}

// ReadIdentity reads the identity in a data directory without changing it. It returns nil if there is none.
func ReadIdentity(dir string) (*Identity, error) {
	id := &Identity{path: filepath.Join(dir, datadir.WorkerFile)}
	data, err := os.ReadFile(id.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading the worker's identity: %w", err)
	}
	if err = json.Unmarshal(data, &id.file); err == nil {
		id.Key, err = clusterkey.ParseWorkerKey(id.file.Key)
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %s cannot be parsed: delete the file, so that the worker enrolls again with its token", ErrIdentityCorrupt, id.path)
	}
	id.Incarnation = id.file.Incarnation
	return id, nil
}

// StartIncarnation returns the identity in a data directory with a new incarnation, which is on disk before it returns
// (rule 1). It generates an identity if there is none. The caller must hold the lock of the directory.
func StartIncarnation(dir string) (*Identity, error) {
	id, err := ReadIdentity(dir)
	if err != nil {
		return nil, err
	}
	if id == nil {
		id = &Identity{path: filepath.Join(dir, datadir.WorkerFile)}
		if id.Key, err = clusterkey.NewWorkerKey(); err != nil {
			return nil, fmt.Errorf("generating the worker's key: %w", err)
		}
		if id.file.Key, err = id.Key.Bytes(); err != nil {
			return nil, fmt.Errorf("generating the worker's key: %w", err)
		}
	}
	id.file.Incarnation++
	id.Incarnation = id.file.Incarnation
	return id, id.write(&id.file)
}

func (id *Identity) write(file *identityFile) error {
	data, err := json.Marshal(file)
	if err == nil {
		err = atomicfile.Write(id.path, data, atomicfile.Options{Perm: 0o600, SingleWriter: true})
	}
	if err != nil {
		return fmt.Errorf("writing the worker's identity: %w", err)
	}
	return nil
}

// Membership returns what the worker knows of its cluster.
func (id *Identity) Membership() Membership {
	id.mu.Lock()
	defer id.mu.Unlock()
	return id.file.Membership
}

// setMembership records the membership, whose list of servers has the given log index. It keeps a newer list of the same
// cluster. After an error, the membership is known until the agent ends.
func (id *Identity) setMembership(m Membership, index uint64) error {
	id.mu.Lock()
	defer id.mu.Unlock()
	old := id.file.Membership
	if old.Cluster == m.Cluster && index != 0 && index < id.serversIndex {
		return nil
	}
	id.serversIndex = index
	if old.Pin == m.Pin && old.Cluster == m.Cluster && slices.Equal(old.Servers, m.Servers) {
		return nil
	}
	id.file.Membership = m
	return id.write(&id.file)
}

// Forget deletes the identity, so that the next start enrolls a new worker.
func (id *Identity) Forget() error { return os.Remove(id.path) }
