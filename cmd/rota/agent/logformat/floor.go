package logformat

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
)

// namedServers is the number of servers that an error names.
const namedServers = 3

// ExplainFloor returns the reason why a leader that is below the floor has not raised the format, and what to do.
func (f *Tracker) ExplainFloor() string {
	text := fmt.Sprintf("the log has format %d, and version %s runs no jobs and accepts no changes until it has raised the format to %d",
		f.cfg.Store.Settings().Format, f.cfg.Self.Version, model.MinFormat)
	if _, older := f.common(model.MinFormat); len(older) > 0 {
		return fmt.Sprintf(`%s, but %s. On each such server, stop rota, run "rota upgrade release" if it holds the format, and start this version. `+
			`If a server is gone for good, run "rota node remove %s"`, text, describe(older), older[0].name)
	}
	if problem := f.BackupProblem(); problem != "" {
		return fmt.Sprintf(`%s, but the leader cannot write the backup that precedes that: %s. Fix the cause, or run "rota leader transfer"`, text, problem)
	}
	return text + "; try again in a moment"
}

// OlderLeader returns a running voter whose older program can still schedule jobs, if the format cannot be
// raised to the floor. Such a server should lead until the others are upgraded.
func (f *Tracker) OlderLeader() (voter raft.Server, ok bool) {
	if known, _ := f.common(model.MinFormat); known >= model.MinFormat {
		return voter, false
	}
	// The newest program is chosen, and its format must be lower than this server's, so that no two servers alternate.
	newest, limit := 0, min(f.cfg.Hold.Announced()-1, model.MinFormat)
	for _, m := range f.cfg.Members() {
		servers := f.cfg.Servers()
		i := slices.IndexFunc(servers, func(s raft.Server) bool { return string(s.ID) == m.ID && s.Suffrage == raft.Voter })
		if i >= 0 && m.Status == membership.StatusAlive && m.FormatVersion > newest && m.FormatVersion <= limit {
			voter, newest = servers[i], m.FormatVersion
		}
	}
	return voter, newest > 0
}

// CheckMembers returns an error that names the running servers whose programs cannot take part in this cluster.
func (f *Tracker) CheckMembers() error {
	format := max(f.cfg.Store.Settings().Format, model.MinFormat)
	running := slices.DeleteFunc(slices.Clone(f.cfg.Members()), func(m membership.Member) bool { return m.Status != membership.StatusAlive })
	if _, older := commonFormat(nil, running, nil, format); len(older) > 0 {
		return fmt.Errorf("%s, but this server runs version %s and needs log format %d", describe(older), f.cfg.Self.Version, format)
	}
	return nil
}

// server is a server with the log format that it announced last.
type server struct {
	name, version string
	format        int
	reachable     bool
}

func (s server) String() string {
	switch {
	case s.version == "":
		return "server " + s.name + " has not reported its version"
	case s.reachable:
		return fmt.Sprintf("server %s runs version %s with log format %d", s.name, s.version, s.format)
	}
	return fmt.Sprintf("server %s is unreachable, and last ran version %s with log format %d", s.name, s.version, s.format)
}

func describe(servers []server) string {
	texts := make([]string, len(servers))
	for i, s := range servers {
		texts[i] = s.String()
	}
	slices.Sort(texts)
	return model.Few(texts, namedServers)
}

func namesOf(servers []server) string {
	names := make([]string, len(servers))
	for i, s := range servers {
		names[i] = s.name
	}
	return strings.Join(names, ", ")
}

// floorError is a [model.ErrFormat] with a complete text of its own.
type floorError string

func (e floorError) Error() string { return string(e) }
func (floorError) Unwrap() error   { return model.ErrFormat }
