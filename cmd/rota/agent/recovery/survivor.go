package recovery

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
)

// SurvivorPath is where a node says how far its log goes, also without a leader.
const SurvivorPath = "/v1/internal/survivor"

// Survivor is how far a node's log goes. Of a cluster that has lost its majority, the node whose
// log goes furthest has the most of what was acknowledged.
type Survivor struct {
	// Node and Cluster are UUIDs, or, read from a line, the first eight characters of them.
	Node    string `json:"node"`
	Cluster string `json:"cluster"`
	Term    uint64 `json:"term"`
	Index   uint64 `json:"index"`
	// Leader is the node that it follows; empty if there is none.
	Leader string `json:"leader,omitempty"`
	// Heard is when it last heard a leader, or when the leader wrote the last entry that it has.
	Heard time.Time `json:"heard,omitzero"`
	// RecoveredFrom is the cluster of which a recovery made this one, if any.
	RecoveredFrom string `json:"recovered_from,omitempty"`
}

// compare orders survivors as an election does: by the last entry's term, then by its index.
func (s Survivor) compare(other Survivor) int {
	return cmp.Or(cmp.Compare(s.Term, other.Term), cmp.Compare(s.Index, other.Index))
}

// shortID is how much of a UUID stands in a line.
const shortID = 8

// ShortID returns the prefix of a UUID that is shown to users.
func ShortID(id string) string { return id[:min(len(id), shortID)] }

// line is what a person carries from one survivor to another. Its last part is a checksum: it
// may be copied by hand.
func (s Survivor) line() string {
	text := fmt.Sprintf("%s-%d-%d-%s", ShortID(s.Node), s.Term, s.Index, ShortID(s.Cluster))
	return text + "-" + lineSum(text)
}

func lineSum(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:2])
}

func parseSurvivor(line string) (Survivor, error) {
	line = strings.ToLower(strings.TrimSpace(line))
	end := strings.LastIndexByte(line, '-')
	parts := strings.Split(line, "-")
	if len(parts) != 5 || lineSum(line[:end]) != parts[4] {
		return Survivor{}, fmt.Errorf(`%w: --survivor %.80q is incomplete or has a wrong character: copy the line that "rota recover" prints on that node`, config.ErrBadConfig, line)
	}
	s := Survivor{Node: parts[0], Cluster: parts[3]}
	var errTerm, errIndex error
	s.Term, errTerm = strconv.ParseUint(parts[1], 10, 64)
	s.Index, errIndex = strconv.ParseUint(parts[2], 10, 64)
	if errTerm != nil || errIndex != nil {
		return Survivor{}, fmt.Errorf("%w: --survivor %.80q does not contain a valid term and index", config.ErrBadConfig, line)
	}
	return s, nil
}
