package membership

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/google/uuid"
	"github.com/hashicorp/memberlist"
)

// metaVersion is the first byte of a node's metadata; the rest is JSON. A later version may add fields, but must keep
// the meaning of existing fields, so that older nodes can still read them.
const metaVersion = 1

// meta is the node metadata that memberlist distributes. The JSON keys are short because of the limit of 512 bytes.
// The node's ID is omitted, because it is memberlist's node name.
type meta struct {
	Name        string `json:"n"`
	Incarnation uint64 `json:"i,omitempty"`
	// Started is the agent's start time in Unix seconds by its own clock, or 0 if unknown. It lets a node that has
	// restarted determine which of two members came first.
	Started int64 `json:"s,omitempty"`
	Attributes
	// PackedCluster is Attributes.Cluster in base64, which takes 22 characters instead of 36.
	PackedCluster string `json:"k,omitempty"`
	// Leaving is announced just before a graceful leave, because memberlist's callbacks do not distinguish leaves from failures.
	Leaving bool `json:"x,omitempty"`
}

func (m meta) encode() ([]byte, error) {
	if id, err := uuid.Parse(m.Cluster); err == nil {
		m.PackedCluster = base64.RawURLEncoding.EncodeToString(id[:])
		// These fields are needed only until the cluster exists. Clearing them makes room for the cluster ID.
		m.BootstrapExpect, m.BootstrapView = 0, ""
	}
	body, err := json.Marshal(m)
	if err != nil {
		return nil, fmt.Errorf("encode node metadata: %w", err)
	}
	if size := len(body) + 1; size > memberlist.MetaMaxSize {
		return nil, fmt.Errorf("%w: %d bytes, at most %d fit: use a shorter name, region or zone",
			ErrMetaTooLarge, size, memberlist.MetaMaxSize)
	}
	return append([]byte{metaVersion}, body...), nil
}

// CheckRoom assumes these maximum values for the metadata fields that change during a node's lifetime.
const (
	mostStarts    = 9_999_999_999 // the assumed maximum of both meta.Incarnation and meta.Started
	longestFormat = 999
	longestView   = 16
	// longestVersion is the assumed maximum length of a version string. It leaves room for a Go pseudo-version.
	longestVersion = 48
)

// CheckRoom returns [ErrMetaTooLarge] if the metadata of a node with this name and these attributes could ever exceed
// the size limit. Without this check, a node could create a cluster and then be unable to restart.
func CheckRoom(name string, a Attributes) error {
	a.Version, a.FormatVersion = strings.Repeat("v", longestVersion), longestFormat
	a.Bootstrapped, a.BootstrapView = true, strings.Repeat("0", longestView)
	said := meta{Name: name, Incarnation: mostStarts, Started: mostStarts, Attributes: a, Leaving: true}
	_, founding := said.encode()
	said.Cluster = uuid.Max.String()
	_, founded := said.encode()
	return errors.Join(founding, founded)
}

func decodeMeta(raw []byte) (meta, error) {
	if len(raw) < 2 || raw[0] < metaVersion {
		return meta{}, fmt.Errorf("%w: no version byte", ErrMetaInvalid)
	}
	var m meta
	if err := json.Unmarshal(raw[1:], &m); err != nil {
		return meta{}, fmt.Errorf("%w: version %d: %w", ErrMetaInvalid, raw[0], err)
	}
	if m.Name == "" {
		return meta{}, fmt.Errorf("%w: version %d has no name", ErrMetaInvalid, raw[0])
	}
	if m.PackedCluster != "" {
		packed, err := base64.RawURLEncoding.DecodeString(m.PackedCluster)
		id, wrong := uuid.FromBytes(packed)
		if err := errors.Join(err, wrong); err != nil {
			return meta{}, fmt.Errorf("%w: version %d: cluster: %w", ErrMetaInvalid, raw[0], err)
		}
		m.Cluster = id.String()
	}
	return m, nil
}

func validID(id string) bool {
	parsed, err := uuid.Parse(id)
	return err == nil && parsed.String() == id
}
