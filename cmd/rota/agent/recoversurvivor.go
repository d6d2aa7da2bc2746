package agent

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/config"
)

// pathSurvivor is where a node says how far its log goes, also without a leader.
const pathSurvivor = "/v1/internal/survivor"

// survivor is how far a node's log goes. Of a cluster that has lost its majority, the node whose
// log goes furthest has the most of what was acknowledged.
type survivor struct {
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

// survivor answers for a node that runs.
func (c *cluster) survivor() survivor {
	r := c.raft.Raft()
	stats := r.Stats()
	term := uint64(0)
	for _, of := range []string{"last_log_term", "last_snapshot_term"} {
		n, _ := strconv.ParseUint(stats[of], 10, 64) // raft has written it itself
		term = max(term, n)
	}
	leader, _ := c.raft.Leader()
	return survivor{
		Node: c.self.ID, Cluster: c.identity.clusterID(), Term: term, Index: r.LastIndex(), Leader: leader, Heard: r.LastContact(),
		RecoveredFrom: c.store.Read().Settings().RecoveredFrom,
	}
}

// compare orders survivors as an election does: by the last entry's term, then by its index.
func (s survivor) compare(other survivor) int {
	return cmp.Or(cmp.Compare(s.Term, other.Term), cmp.Compare(s.Index, other.Index))
}

// shortID is how much of a UUID stands in a line.
const shortID = 8

func short(id string) string { return id[:min(len(id), shortID)] }

// line is what a person carries from one survivor to another. Its last part is a checksum: it
// may be copied by hand.
func (s survivor) line() string {
	text := fmt.Sprintf("%s-%d-%d-%s", short(s.Node), s.Term, s.Index, short(s.Cluster))
	return text + "-" + lineSum(text)
}

func lineSum(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:2])
}

func parseSurvivor(line string) (survivor, error) {
	line = strings.ToLower(strings.TrimSpace(line))
	end := strings.LastIndexByte(line, '-')
	parts := strings.Split(line, "-")
	if len(parts) != 5 || lineSum(line[:end]) != parts[4] {
		return survivor{}, fmt.Errorf("%w: --survivor %.80q: this is no such line, or a character of it is wrong: copy the one that \"rota recover\" prints on that node", config.ErrBadConfig, line)
	}
	s := survivor{Node: parts[0], Cluster: parts[3]}
	var errTerm, errIndex error
	s.Term, errTerm = strconv.ParseUint(parts[1], 10, 64)
	s.Index, errIndex = strconv.ParseUint(parts[2], 10, 64)
	if errTerm != nil || errIndex != nil {
		return survivor{}, fmt.Errorf("%w: --survivor %.80q has no numbers where term and index belong", config.ErrBadConfig, line)
	}
	return s, nil
}
