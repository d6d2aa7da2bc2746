package membership

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"strconv"

	"github.com/google/uuid"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
)

const (
	nodeIDFile      = "node-id"
	incarnationFile = "incarnation"
	clusterFile     = "cluster-id"
	// formerClusterFile keeps the previous cluster ID after ForgetIdentity, until the node has joined a cluster again.
	formerClusterFile = "former-cluster-id"
)

// Identity identifies a node, its cluster and the current run of its agent.
type Identity struct {
	ID          string // a UUID, generated once for each data directory
	Incarnation uint64 // grows by at least one with every start
	Cluster     string // the UUID of the node's cluster, or empty if unknown
}

// LoadIdentity returns the identity stored in dir, after durably incrementing its incarnation. In a new directory, it
// creates an identity. hasState means that dir already holds replicated state. A missing identity is then reported as
// [ErrIdentityLost], because a node that votes under a second identity could help to form a second majority.
//
// Call it once at the start of the process, with exclusive access to the directory.
func LoadIdentity(dir string, hasState bool) (Identity, error) {
	id, err := readUUID(dir, nodeIDFile)
	if err != nil {
		return Identity{}, err
	}
	last, found, err := readIncarnation(dir)
	if err != nil {
		return Identity{}, err
	}
	cluster, err := readUUID(dir, clusterFile)
	if err != nil {
		return Identity{}, err
	}
	switch {
	case id == "" && hasState:
		return Identity{}, fmt.Errorf("%w: %s is missing in %s, which holds replicated state: restore the file, or empty the directory and let the node join as a new one",
			ErrIdentityLost, nodeIDFile, dir)
	case id != "" && !found:
		return Identity{}, fmt.Errorf("%w: %s is missing in %s: restore it with a number higher than any incarnation seen of node %s, or empty the directory and let the node join as a new one",
			ErrIdentityLost, incarnationFile, dir, id)
	case last == math.MaxUint64:
		return Identity{}, fmt.Errorf("%w: %s cannot grow past %d", ErrIdentityCorrupt, filepath.Join(dir, incarnationFile), last)
	}
	// Write the incarnation first. A crash between the two writes then leaves an incarnation without an ID, from which
	// the next start continues to count.
	next := Identity{ID: id, Incarnation: last + 1, Cluster: cluster}
	if err := WriteDurably(dir, incarnationFile, strconv.FormatUint(next.Incarnation, 10)); err != nil {
		return Identity{}, err
	}
	if id != "" {
		return next, nil
	}
	fresh, err := uuid.NewRandom()
	if err != nil {
		return Identity{}, fmt.Errorf("generate a node ID: %w", err)
	}
	next.ID = fresh.String()
	if err := WriteDurably(dir, nodeIDFile, next.ID); err != nil {
		return Identity{}, err
	}
	return next, nil
}

// ReadNodeID returns the identity kept in dir, and changes nothing.
func ReadNodeID(dir string) (string, error) {
	id, err := readUUID(dir, nodeIDFile)
	if err == nil && id == "" {
		err = fmt.Errorf("%w: %s is missing in %s", ErrIdentityLost, nodeIDFile, dir)
	}
	return id, err
}

// ReadCluster returns the cluster that the node in dir has joined, or "" if there is none. It changes nothing.
func ReadCluster(dir string) (string, error) { return readUUID(dir, clusterFile) }

// JoinCluster durably records the cluster to which the node in dir now belongs.
func JoinCluster(dir, cluster string) error {
	if err := WriteDurably(dir, clusterFile, cluster); err != nil {
		return err
	}
	if err := os.Remove(filepath.Join(dir, formerClusterFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("record the node's cluster: %w", err)
	}
	return nil
}

// ForgetIdentity discards the identity in dir, so that the node next starts as a new node without a cluster. It
// reports whether there was an identity.
func ForgetIdentity(dir string) (had bool, err error) {
	// Move the cluster ID away first, so that a new identity never inherits it after a crash.
	err = os.Rename(filepath.Join(dir, clusterFile), filepath.Join(dir, formerClusterFile))
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		err = os.Remove(filepath.Join(dir, nodeIDFile))
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, fmt.Errorf("forget the node's identity: %w", err)
	}
	return err == nil, nil
}

// FormerCluster returns the cluster that the node belonged to before ForgetIdentity, or "" if the node has joined a
// cluster since. It also returns the path of the file that stores this ID.
func FormerCluster(dir string) (cluster, path string, err error) {
	cluster, _, err = readIfPresent(dir, formerClusterFile)
	return cluster, filepath.Join(dir, formerClusterFile), err
}

// readUUID returns the UUID in dir/name, or "" if the file does not exist.
func readUUID(dir, name string) (string, error) {
	raw, found, err := readIfPresent(dir, name)
	if err != nil || !found {
		return "", err
	}
	if !validID(raw) {
		return "", fmt.Errorf("%w: %s does not hold a UUID: restore it, or empty the directory and let the node join as a new one",
			ErrIdentityCorrupt, filepath.Join(dir, name))
	}
	return raw, nil
}

func readIncarnation(dir string) (n uint64, found bool, err error) {
	raw, found, err := readIfPresent(dir, incarnationFile)
	if err != nil || !found {
		return 0, false, err
	}
	n, err = strconv.ParseUint(raw, 10, 64)
	if err != nil {
		return 0, false, fmt.Errorf("%w: %s does not hold a number: write one that is higher than any incarnation seen of this node",
			ErrIdentityCorrupt, filepath.Join(dir, incarnationFile))
	}
	return n, true, nil
}

func readIfPresent(dir, name string) (text string, found bool, err error) {
	raw, err := os.ReadFile(filepath.Join(dir, name))
	if errors.Is(err, fs.ErrNotExist) {
		return "", false, nil
	}
	if err != nil {
		return "", false, fmt.Errorf("read the node's identity: %w", err)
	}
	return string(bytes.TrimSpace(raw)), true, nil
}

// WriteDurably replaces dir/name so that after a crash at any time the file
// holds either the old text or the new.
func WriteDurably(dir, name, text string) error {
	if err := atomicfile.Write(filepath.Join(dir, name), []byte(text+"\n"), atomicfile.Options{Perm: 0o644, SingleWriter: true}); err != nil {
		return fmt.Errorf("write %s: %w", filepath.Join(dir, name), err)
	}
	return nil
}
