package recovery

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
)

// ErrNotRecovered: the state of a node was left as it is.
var ErrNotRecovered = errors.New("nothing was changed")

// What is known of a server of a cluster that is to be recovered.
const (
	hereSelf    = "this node"
	hereAnswers = "answers"
	hereStopped = "stopped, by its line"
	hereLost    = "lost"
	hereOther   = "in another cluster"
	hereSilent  = "no answer"
)

// rosterEntry is one server of the configuration that a survivor has.
type rosterEntry struct {
	ID    string `json:"id"`
	Name  string `json:"name"`
	Voter bool   `json:"voter"`
	// Here is one of the constants above, Log how far the node is if that is known.
	Here string    `json:"here"`
	Log  *Survivor `json:"log,omitempty"`
	// NewCluster is the UUID of another cluster, of which the node at its address is a member:
	// most likely somebody has recovered there.
	NewCluster string `json:"new_cluster,omitempty"`
	// Recovered: that cluster was surely made of this one.
	Recovered bool `json:"recovered,omitempty"`
}

// roster is who belonged to a cluster, as one survivor sees it. It decides nothing by itself about
// nodes that do not answer: a person has to say that they are lost.
type roster struct {
	Cluster string        `json:"cluster"`
	Self    Survivor      `json:"self"`
	Servers []rosterEntry `json:"servers"`
}

// find returns the server that a person names, by its name, its ID or the beginning of that.
func (r *roster) find(name string) *rosterEntry {
	i := slices.IndexFunc(r.Servers, func(e rosterEntry) bool { return e.Name == name })
	if i < 0 && len(name) >= shortID {
		i = slices.IndexFunc(r.Servers, func(e rosterEntry) bool { return strings.HasPrefix(e.ID, name) })
	}
	if i < 0 {
		return nil
	}
	return &r.Servers[i]
}

// addStopped takes in the line of a survivor whose agent does not run.
func (r *roster) addStopped(s Survivor) error {
	e := r.find(s.Node)
	switch {
	case e != nil && s.Cluster != "" && r.Cluster != "" && s.Cluster != ShortID(r.Cluster):
		return fmt.Errorf("%w: the line %s says that %s is now a member of cluster %s, which was recovered from this one: %s", config.ErrBadConfig, s.line(), e.Name, s.Cluster, startOverHere)
	case s.Cluster != ShortID(r.Cluster):
		return fmt.Errorf("%w: the line %s comes from a node of another cluster", config.ErrBadConfig, s.line())
	case e == nil:
		return fmt.Errorf("%w: the line %s comes from a node that this node does not know as a member", config.ErrBadConfig, s.line())
	case e.Here != hereSelf && e.Here != hereAnswers:
		e.Here, e.Log = hereStopped, &s
	}
	return nil
}

// addLost takes a person's word that a node is gone for good.
func (r *roster) addLost(name string) error {
	e := r.find(name)
	switch {
	case e == nil:
		return fmt.Errorf("%w: --lost %s: the cluster has no such member; use one of %s", config.ErrBadConfig, name, strings.Join(r.names(nil), ", "))
	case e.Here != hereSilent && e.Here != hereOther:
		return fmt.Errorf("%w: --lost %s: that node is not lost: %s", config.ErrBadConfig, name, e.Here)
	}
	e.Here = hereLost
	return nil
}

func (r *roster) names(which func(*rosterEntry) bool) (names []string) {
	for i := range r.Servers {
		if which == nil || which(&r.Servers[i]) {
			names = append(names, r.Servers[i].Name)
		}
	}
	return names
}

// furthest returns the survivor whose log goes furthest: this node, if none goes further.
func (r *roster) furthest() Survivor {
	best := r.Self
	for _, e := range r.Servers {
		if e.Log != nil && e.Log.compare(best) > 0 {
			best = *e.Log
		}
	}
	return best
}

// there: its disk has survived.
func (e *rosterEntry) there() bool {
	return e.Here == hereSelf || e.Here == hereAnswers || e.Here == hereStopped
}

// startOverHere is all there is to do with an old disk once a new cluster was made of its own.
const startOverHere = "never start an agent on an old disk, because a majority of such agents would continue as the old cluster and run all jobs a second time. " +
	`Instead, move the state aside here and on every other old disk, so that each machine joins the new cluster as a new node: "rota recover --data-dir DIR --start-over --yes"`

// recovered returns why only the new cluster that was made of this one may go on, or empty text.
func (r *roster) recovered() string {
	for _, e := range r.Servers {
		if e.Recovered {
			return fmt.Sprintf("%s is now a member of cluster %s, which was recovered from this one: %s", e.Name, e.NewCluster, startOverHere)
		}
	}
	return ""
}

// led returns why the cluster is at work, or empty text.
func (r *roster) led() string {
	for _, e := range r.Servers {
		if e.Log != nil && e.Log.Leader != "" {
			leader := e.Log.Leader
			if l := r.find(leader); l != nil {
				leader = l.Name
			}
			return fmt.Sprintf("the cluster has a leader, %s, according to %s: start the agent of this node, and it rejoins", leader, e.Name)
		}
	}
	return ""
}

// refusal returns why no cluster is to be made of this node, with what to do. Force overrules
// what may be right all the same.
func (r *roster) refusal(force bool) error {
	refuse := func(format string, args ...any) error {
		return fmt.Errorf("%w: %s", ErrNotRecovered, fmt.Sprintf(format, args...))
	}
	if why := cmp.Or(r.recovered(), r.led()); why != "" {
		return refuse("%s", why)
	}
	if i := slices.IndexFunc(r.Servers, func(e rosterEntry) bool { return e.NewCluster != "" }); i >= 0 && !force {
		return refuse("%s is now a member of cluster %s. If that cluster was recovered from this one, %s. Add --force only if the two clusters are unrelated",
			r.Servers[i].Name, r.Servers[i].NewCluster, startOverHere)
	}
	votes := func(e *rosterEntry) bool { return e.Voter }
	voters := r.names(votes)
	there := r.names(func(e *rosterEntry) bool { return e.Voter && e.there() })
	if len(there) > len(voters)/2 {
		return refuse("%d of %d voters have survived (%s), which is a majority: start their agents, and the cluster continues without any loss%s",
			len(there), len(voters), strings.Join(there, ", "), r.unlessRecovered())
	}
	if !slices.ContainsFunc(r.Servers, func(e rosterEntry) bool { return e.Here == hereSelf }) {
		return refuse("this node was no longer a member of its cluster: recover from another node")
	}
	if open := r.names(func(e *rosterEntry) bool { return e.Voter && !e.there() && e.Here != hereLost }); len(open) > 0 {
		return refuse(`it is not known whether %s survived: if its disk still exists, run "rota recover" on that machine and add the --survivor that it prints to this command; `+
			"if it is permanently lost, add --lost %s", strings.Join(open, ", "), strings.Join(open, " --lost "))
	}
	if force {
		return nil
	}
	if best := r.furthest(); best.compare(r.Self) > 0 {
		name := best.Node
		if e := r.find(best.Node); e != nil {
			name = e.Name
		}
		return refuse("the log of %s is newer (term %d, index %d) than the log of this node (term %d, index %d): recover there; --force recovers here and loses the difference",
			name, best.Term, best.Index, r.Self.Term, r.Self.Index)
	}
	if r.Cluster == "" {
		return refuse("the cluster has no UUID yet, because some of its nodes ran an older version, so old nodes could not be distinguished from new ones. " +
			"Make sure that no old node ever starts with its old data directory, then add --force")
	}
	return nil
}

// unlessRecovered says when a majority must not be started: a member that does not answer may
// have been recovered.
func (r *roster) unlessRecovered() string {
	absent := r.names(func(e *rosterEntry) bool { return !e.there() })
	if len(absent) == 0 {
		return ""
	}
	return fmt.Sprintf(". But if a new cluster was recovered from another member (%s), %s", strings.Join(absent, ", "), startOverHere)
}
