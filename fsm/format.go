package fsm

import (
	"github.com/rota-scheduler/rota/fsm/model"
)

// supportsFormat reports whether the log may hold commands of a format. What older
// commands do may change with a format as well: an entry written before it was raised
// must go on to do what it did then, or replicas of two programs would differ.
//
// With format 3
//   - a pause leaves manual runs alone;
//   - successes are kept for followers that are at work;
//   - late reports count, of runs that had ended in time;
//   - runs that wait for a node under overlap = "allow" are bounded;
//   - failures in a row are counted;
//   - per_node tasks wait for cut_tasks;
//   - no library reads a text within Apply, and texts are cut between characters;
//   - all that a node reports of an attempt is kept;
//   - names may have letters of every script. Which characters are letters is asked where a
//     name enters the cluster, as Unicode's tables change with the version of Go.
//
// With format 4 outcomes keep their causes and results, rows that are dropped are summed, and deleted jobs
// keep their history.
//
// All that format 5 changes needs a receiver, which only its own commands make. All that format 6 changes needs a
// command of its own, or a field that is refused before it.
//
// With format 7 shards have names, a part of a per_node task moves from a node that is away, and a follower
// knows the time that its upstream run was for.
func (v *View) supportsFormat(format int) bool {
	if v.format == 0 { // one command asks often, and only the last of its writes raises it
		v.format = v.Settings().Format
	}
	return v.format >= format
}

// RaiseFormat allows commands up to the given format from here on.
type RaiseFormat struct {
	Format int `codec:"f"`
}

// applyRaiseFormat never goes back: what the log holds already must be known.
func applyRaiseFormat(c *change, cmd *RaiseFormat) (any, error) {
	s := *c.Settings()
	if cmd.Format > s.Format {
		s.Format = cmd.Format
		c.putSettings(&s)
	}
	return nil, nil
}

// checkName is the rule of names for a command of the log.
func (v *View) checkName(s string) error {
	if v.supportsFormat(NameFormat) {
		return model.CheckLoggedName(s)
	}
	if err := v.Settings().CheckName(s); err != nil && model.CheckLoggedName(s) == nil {
		return err
	}
	return model.CheckID(s)
}
