package doctor

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/transport/api"
)

// named returns findings as examine does.
func named(name string, all []Finding) []Finding {
	for i := range all {
		all[i].Check = name
	}
	return all
}

func TestClock(t *testing.T) {
	after := func(d time.Duration) *time.Duration { return &d }
	for name, c := range map[string]struct {
		synchronised bool
		ahead        *time.Duration
		within       time.Duration
		r            Result
		text         string
	}{
		"right":                      {true, after(20 * time.Millisecond), time.Millisecond, OK, "other nodes"},
		"alone":                      {true, nil, 0, OK, "not compared"},
		"alone and adrift":           {false, nil, 0, Warn, "timedatectl"},
		"adrift, and right so far":   {false, after(0), 0, Warn, "but it matches"},
		"a little behind":            {true, after(-200 * time.Millisecond), time.Millisecond, Warn, "200ms behind"},
		"far ahead":                  {true, after(3 * time.Second), time.Millisecond, Fail, "3s ahead of"},
		"a slow answer says nothing": {true, after(300 * time.Millisecond), 250 * time.Millisecond, OK, "other nodes"},
	} {
		t.Run(name, func(t *testing.T) {
			m := &machine{system: healthy(), cluster: cluster{ahead: c.ahead, within: c.within, err: errNobody}}
			m.system.synchronised = func() bool { return c.synchronised }
			want(t, named("clock", checkClock(t.Context(), m)), "clock", c.r, c.text)
		})
	}
}

func TestNames(t *testing.T) {
	node := func(id, name, health string, status model.NodeStatus) api.Node {
		return api.Node{Node: model.Node{ID: id, Name: name, HTTPAddr: "192.0.2.12:7700", Status: status}, Health: health}
	}
	for name, c := range map[string]struct {
		other api.Node
		r     Result
		text  string
	}{
		"free":                {node("b", "n2", "ok", model.NodeReady), OK, "n1"},
		"taken":               {node("b", "n1", "ok", model.NodeReady), Fail, "192.0.2.12:7700"},
		"its own":             {node("a", "n1", "ok", model.NodeReady), OK, "n1"},
		"of one that is gone": {node("b", "n1", "down", model.NodeDown), OK, "replaces the node"},
	} {
		t.Run(name, func(t *testing.T) {
			m := &machine{id: "a", cfg: config.Config{Name: "n1", Advertise: "192.0.2.11", HTTPPort: 7700}, cluster: cluster{nodes: []api.Node{c.other}}}
			want(t, named("name", checkName(t.Context(), m)), "name", c.r, c.text)
		})
	}
}

// TestReplacedNode: what the cluster has at this machine's address is no other node.
func TestReplacedNode(t *testing.T) {
	old := api.Node{Node: model.Node{ID: "old", Name: "n1", HTTPAddr: "192.0.2.11:7700", Status: model.NodeReady}, Health: "ok"}
	for _, id := range []string{"", "new"} {
		m := &machine{id: id, cfg: config.Config{Name: "n1", Advertise: "192.0.2.11", HTTPPort: 7700}, cluster: cluster{nodes: []api.Node{old}}}
		want(t, named("name", checkName(t.Context(), m)), "name", OK, "previous node at this address")
		if m.learnPeers(); len(m.peers) > 0 {
			t.Errorf("it is to connect to itself: %+v", m.peers)
		}
	}
}

func TestDisk(t *testing.T) {
	for name, c := range map[string]struct {
		disk proc.Disk
		kind int64
		r    Result
		text string
	}{
		"room":           {proc.Disk{Bytes: 100 << 30, FreeBytes: 50 << 30}, 0, OK, "50% full"},
		"nearly full":    {proc.Disk{Bytes: 100 << 30, FreeBytes: 10 << 30}, 0, Warn, "90% full"},
		"reserve":        {proc.Disk{Bytes: 100 << 30, FreeBytes: 1 << 29}, 0, Warn, "not stored"},
		"full":           {proc.Disk{Bytes: 100 << 30}, 0, Fail, "cannot start"},
		"no free inodes": {proc.Disk{Bytes: 100 << 30, FreeBytes: 50 << 30, Inodes: 1000, FreeInodes: 1}, 0, Fail, "inodes"},
		"few inodes":     {proc.Disk{Bytes: 100 << 30, FreeBytes: 50 << 30, Inodes: 1e6, FreeInodes: 1e5}, 0, Warn, "90% of the inodes"},
		"over NFS":       {proc.Disk{Bytes: 100 << 30, FreeBytes: 50 << 30}, unix.NFS_SUPER_MAGIC, Warn, "NFS"},
		"only memory":    {proc.Disk{Bytes: 100 << 30, FreeBytes: 50 << 30}, unix.TMPFS_MAGIC, Warn, "tmpfs"},
		"in container":   {proc.Disk{Bytes: 100 << 30, FreeBytes: 50 << 30}, unix.OVERLAYFS_SUPER_MAGIC, Warn, "overlay"},
	} {
		t.Run(name, func(t *testing.T) {
			m := &machine{system: healthy(), cfg: config.Config{DataDir: t.TempDir()}}
			m.disk = func(string) (proc.Disk, error) { return c.disk, nil }
			m.fileSystem = func(string) (int64, error) { return c.kind, nil }
			want(t, named("disk", checkDisk(t.Context(), m)), "disk", c.r, c.text)
		})
	}
}

func TestPodman(t *testing.T) {
	for text, err := range map[string]error{"not installed": errors.New("not found"), "if cgroups are available": nil} {
		m := &machine{system: healthy()}
		m.lookPath = func(string) (string, error) { return "", err }
		want(t, named("podman", checkPodman(t.Context(), m)), "podman", OK, text)
	}
}

func TestPodmanForTheJobUser(t *testing.T) {
	m := &machine{system: healthy(), cfg: config.Config{JobUser: "rota"}}
	m.lookPath = func(string) (string, error) { return "/usr/bin/podman", nil }
	m.rootlessProblems = func(user string) []podman.Problem {
		return []podman.Problem{{Text: user + " has no home", Fix: "usermod"}}
	}
	if found := checkPodman(t.Context(), m); len(found) != 2 || found[1].Result != Warn || found[1].Cure != "usermod" || !strings.Contains(found[1].Text, "rota has no home") {
		t.Errorf("findings: %+v", found)
	}
}

func TestDiskSpeed(t *testing.T) {
	for name, c := range map[string]struct {
		took time.Duration
		err  error
		r    Result
		text string
	}{
		"fast":      {3 * time.Millisecond, nil, OK, "3ms"},
		"slow":      {80 * time.Millisecond, nil, Warn, "80ms, but a responsive cluster needs 20ms"},
		"read-only": {0, errors.New("read-only file system"), Fail, "read-only"},
	} {
		t.Run(name, func(t *testing.T) {
			m := &machine{system: healthy(), cfg: config.Config{DataDir: t.TempDir()}}
			m.sync = func(context.Context, string, int) (time.Duration, error) { return c.took, c.err }
			want(t, named("disk-speed", checkDiskSpeed(t.Context(), m)), "disk-speed", c.r, c.text)
		})
	}
}

// TestDiskThatHangs: nobody waits for it.
func TestDiskThatHangs(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		answers := make(chan struct{})
		m := &machine{system: healthy(), cfg: config.Config{DataDir: dir}}
		m.sync = func(context.Context, string, int) (time.Duration, error) {
			<-answers
			return 0, nil
		}
		began := time.Now()
		want(t, named("disk-speed", checkDiskSpeed(t.Context(), m)), "disk-speed", Fail, "is not responding")
		if took := time.Since(began); took > checkLimit {
			t.Errorf("it took %s", took)
		}
		close(answers)
	})
}

func TestLimits(t *testing.T) {
	all := []string{"cpu", "memory", "pids"}
	for name, c := range map[string]struct {
		there   []string
		systemd bool
		unit    map[string]string
		agent   string // what a node that runs says
		r       Result
		text    string
	}{
		"all":              {all, false, nil, "", OK, "cpu, memory, pids"},
		"no memory":        {[]string{"cpu", "pids"}, false, nil, "", Warn, "limits of memory"},
		"not delegated":    {all, true, map[string]string{"Delegate": "no"}, "", Warn, "Delegate=yes"},
		"delegated":        {all, true, map[string]string{"Delegate": "yes"}, "", OK, "cpu"},
		"the agent's word": {all, true, nil, "none: no Delegate=yes", Warn, "systemctl edit rota"},
		"the agent has it": {nil, true, nil, "v2 (cpu, memory, pids)", OK, "cpu"},
	} {
		t.Run(name, func(t *testing.T) {
			m := &machine{system: healthy(), unit: c.unit, running: c.agent != "", id: "a"}
			m.cluster.nodes = []api.Node{{Node: model.Node{ID: "a", Limits: c.agent}}}
			m.controllers = func() ([]string, bool, error) { return c.there, c.systemd, nil }
			want(t, named("limits", checkLimits(t.Context(), m)), "limits", c.r, c.text)
		})
	}
}

func TestStopTimeoutCoversTheDrain(t *testing.T) {
	want(t, named("service", checkStopTimeout("1min 15s", 10*time.Minute)), "service", Warn, "TimeoutStopSec=675")
	for timeout, drain := range map[string]time.Duration{"1min 15s": 0, "1h 1min 15s": time.Hour, "infinity": time.Hour} {
		if found := checkStopTimeout(timeout, drain); found != nil {
			t.Errorf("a timeout of %s with a drain of %s: %+v", timeout, drain, found)
		}
	}
}

func TestService(t *testing.T) {
	m := &machine{file: "/etc/rota/agent.hcl", unit: map[string]string{
		"ExecStart": "{ path=/usr/bin/rota ; argv[]=/usr/bin/rota agent --config /etc/rota/agent.hcl ; }", "KillMode": "control-group", "LimitNOFILE": "1024",
	}}
	all := named("service", checkService(t.Context(), m))
	want(t, all, "service", Warn, "KillMode=mixed")
	want(t, all, "service", Warn, "1024 files")
	m.file = "/home/ann/trial.hcl"
	if found := checkService(t.Context(), m); len(found) > 0 {
		t.Errorf("a service for other settings: %+v", found)
	}
}

func TestNameWithoutAddress(t *testing.T) {
	m := &machine{file: "agent.hcl", unresolved: []membership.Seed{{Name: "n2.example.com", Err: errors.New("no such host")}}}
	want(t, named("other-nodes", checkOthers(t.Context(), m)), "other-nodes", Fail, "n2.example.com does not resolve to an address: no such host", "/etc/hosts")
}

// TestAgent: what the cluster says of a node that runs.
func TestAgent(t *testing.T) {
	self := api.Node{Node: model.Node{ID: "a", Name: "n1", HTTPAddr: "192.0.2.11:7700", Status: model.NodeReady}, Health: "ok"}
	ill, moved := self, self
	ill.Health, moved.HTTPAddr = "suspect", "192.0.2.99:7700"
	for name, c := range map[string]struct {
		cluster cluster
		r       Result
		text    string
	}{
		"well":           {cluster{nodes: []api.Node{self}}, OK, "n1 is ready"},
		"unhealthy":      {cluster{nodes: []api.Node{ill}}, Fail, "suspect"},
		"moved":          {cluster{nodes: []api.Node{moved}}, Warn, "192.0.2.99"},
		"not listed":     {cluster{}, Fail, "does not list"},
		"no leader":      {cluster{nodes: []api.Node{self}, noLeader: time.Now()}, Fail, "no leader since"},
		"old supervisor": {cluster{nodes: []api.Node{self}, version: api.Version{SupervisorProtocol: supervisor.Version - 1}}, Warn, "systemctl restart rota"},
		"in no cluster":  {cluster{agentErr: &api.StatusError{Code: api.CodeNoLeader, Reason: api.ReasonNoCluster, Message: "in no cluster yet: it has found a, b"}}, Fail, "it has found a, b"},
	} {
		t.Run(name, func(t *testing.T) {
			m := &machine{system: healthy(), running: true, id: "a", cfg: config.Config{Name: "n1", Advertise: "192.0.2.11", HTTPPort: 7700}, cluster: c.cluster}
			want(t, named("agent", checkAgent(t.Context(), m)), "agent", c.r, c.text)
		})
	}
}
