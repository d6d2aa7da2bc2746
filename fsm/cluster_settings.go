package fsm

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// PutSettings replaces what operators may set. Index, if not 0, is the
// ModifyIndex that they were read at.
type PutSettings struct {
	At       model.Time            `codec:"at"`
	By       string                `codec:"by"`
	Index    uint64                `codec:"i,omitempty"`
	Settings model.ClusterSettings `codec:"s"`
}

func applyPutSettings(c *change, cmd *PutSettings) (any, error) {
	old := c.Settings()
	if cmd.Index != 0 && cmd.Index != old.ModifyIndex {
		return nil, fmt.Errorf("%w: the settings were changed meanwhile, at index %d: read them again and repeat the change", model.ErrConflict, old.ModifyIndex)
	}
	next := cmd.Settings.Normalise()
	if err := next.ValidateLogged(c.checkName); err != nil {
		return nil, err
	}
	s := *old
	if next.LeaderRegion != old.LeaderRegion {
		s.HandoverPause = nil
	}
	s.ClusterSettings, s.SetBy, s.SetAt, s.ModifyIndex = next, model.Clip(cmd.By, model.MaxStatusBy), cmd.At, c.index
	c.putSettings(&s)
	return nil, nil
}

// NameCluster gives the cluster its UUID.
type NameCluster struct {
	Cluster string `codec:"c"`
}

// applyNameCluster answers with the name that holds: the first one, for ever.
func applyNameCluster(c *change, cmd *NameCluster) (any, error) {
	s := *c.Settings()
	if s.Cluster == "" {
		s.Cluster = cmd.Cluster
		beginArchive(&s, c.index)
		c.putSettings(&s)
	}
	return s.Cluster, nil
}

// dropRunOf counts an ended run that is forgotten, or taken up again.
func dropRunOf(s *model.JobStats, r *model.Run) {
	s.Runs--
	s.Bytes -= r.Bytes
}
