package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// The procedures of TestLifeOfACluster. Each follows the page of the manual that its comment names. They add only the
// flags that put a machine's files in a temporary directory and give it a loopback address.

// addServer follows "Add a node" in install.md.
func (l *clusterLife) addServer() {
	l.servers = append(l.servers, l.joinNewMachine(l.newName()))
}

// replaceInPlace follows "Replace a node" in nodes.md, on the old machine.
func (l *clusterLife) replaceInPlace() {
	m := l.failServer()
	m.Wipe()
	other := l.anyServer()
	l.write(m.KeyFile, l.read(other.KeyFile))
	l.initServer(m, "--join", other.IP, "--force")
	l.start(m)
	l.servers = append(l.servers, m)
}

// replaceElsewhere follows "Replace a node" in nodes.md, on a new machine.
func (l *clusterLife) replaceElsewhere() {
	name := l.failServer().Name
	m := l.joinNewMachine(name, "--force")
	l.servers = append(l.servers, m)
}

// removeServer follows "Remove a node" in nodes.md.
func (l *clusterLife) removeServer() {
	m := l.takeServer()
	if r := l.rota(l.anyServer(), "node", "drain", m.Name, "--wait"); strings.Contains(r.Stderr, "quorum") {
		l.t.Errorf("the drain of one of %d healthy servers warns: %s", len(l.servers)+1, r.Stderr)
	}
	m.Stop()
	l.rota(l.anyServer(), "node", "remove", m.Name)
}

// drainNode follows "Drain a node" in nodes.md, and reboots the node unless the command warns of that.
func (l *clusterLife) drainNode() {
	nodes := l.nodes()
	m, verb := nodes[l.random.IntN(len(nodes))], []string{"drain", "maintenance"}[l.random.IntN(2)]
	warned := strings.Contains(l.rota(l.anyServer(), "node", verb, m.Name, "--wait").Stderr, "quorum")
	if needed := m != l.worker && (len(l.servers) == 1 || len(l.servers) == 2 && verb != "drain"); warned != needed {
		l.t.Errorf("%s of %s with %d servers: warned about the quorum: %t", verb, m.Name, len(l.servers), warned)
	}
	if !warned {
		m.Stop()
		l.start(m)
	}
	l.rota(l.anyServer(), "node", "ready", m.Name)
}

// rotateKey follows "Replace the key" in access.md.
func (l *clusterLife) rotateKey() {
	old, next := l.read(l.servers[0].KeyFile), l.rota(l.anyServer(), "keygen", "--print").Stdout
	for _, lines := range []string{old + next, next + old, next} {
		for _, m := range l.servers {
			l.write(m.KeyFile, lines)
		}
		for _, m := range l.servers {
			l.reload(m)
		}
	}
	if r := l.anyServer().Run("", "key", "status", "--wait"); r.Code != 0 {
		l.t.Errorf("rota key status --wait: %+v", r)
	}
}

// reloadAll follows settings.md: it changes a label of each server, and reloads every node.
func (l *clusterLife) reloadAll() {
	for _, m := range l.servers {
		l.write(m.Settings, strings.Replace(l.read(m.Settings), l.labels[m], l.labels[m]+"x", 1))
		l.labels[m] += "x"
	}
	for _, m := range l.nodes() {
		l.reload(m)
	}
}

// restartAll stops every node or cuts its power, and starts the nodes in a random order.
func (l *clusterLife) restartAll() {
	nodes, stop := l.nodes(), []func(*cluster.Node){(*cluster.Node).Stop, (*cluster.Node).Kill}[l.random.IntN(2)]
	l.outages++
	for _, m := range slices.Backward(nodes) {
		stop(m.Node)
	}
	for _, i := range l.random.Perm(len(nodes)) {
		l.start(nodes[i])
	}
}

// restoreToNewCluster follows "Restore a backup" in backup.md, on the same machines.
func (l *clusterLife) restoreToNewCluster() {
	backup := l.saveBackup()
	for _, m := range l.nodes() {
		m.Kill()
	}
	for _, m := range l.servers {
		m.Wipe()
		l.initServer(m, "--machines", l.serverIPs(), "--force")
		l.write(m.Settings+".cluster", "")
		l.start(m)
	}
	l.rota(l.anyServer(), "backup", "restore", backup, "--keep-tokens")
	l.restoredAt = model.At(time.Now())
	l.worker.Wipe()
	l.initWorker("--force")
	l.start(l.worker)
	for _, m := range l.servers { // the next procedure may remove the leader, which got the archive first
		cluster.Eventually(l.t, settleWithin, "the archive of "+m.Name, func() error {
			if r := m.Run("", "backup", "save", backup); r.Code != 0 || strings.Contains(r.Stderr, "has a gap") {
				return errOf(r)
			}
			return nil
		})
	}
}

// restoreInPlace follows "Into a cluster that has jobs" in backup.md.
func (l *clusterLife) restoreInPlace() {
	backup := l.saveBackup()
	for _, m := range l.nodes() {
		l.rota(l.anyServer(), "node", "drain", m.Name, "--force", "--wait")
	}
	l.rota(l.anyServer(), "backup", "restore", backup, "--force")
	l.restoredAt = model.At(time.Now())
	for _, m := range l.nodes() {
		l.rota(l.anyServer(), "node", "ready", m.Name)
	}
}

func (l *clusterLife) saveBackup() string {
	file := filepath.Join(l.t.TempDir(), "rota.backup")
	l.rota(l.anyServer(), "backup", "save", file)
	return file
}

// failServer cuts the power of a server, and returns it once health reports a problem.
func (l *clusterLife) failServer() *cluster.Machine {
	m := l.takeServer()
	m.Kill()
	l.outages++
	cluster.Eventually(l.t, settleWithin, "a problem in rota health", func() error {
		if r := l.health(); r.Code == 0 {
			return errOf(r)
		}
		return nil
	})
	return m
}

// takeServer removes a server from the list. It prefers the oldest one, whose address the others are likely to have in
// their settings.
func (l *clusterLife) takeServer() *cluster.Machine {
	i := l.random.IntN(2) * l.random.IntN(len(l.servers))
	m := l.servers[i]
	l.servers = slices.Delete(l.servers, i, i+1)
	return m
}

func (l *clusterLife) joinNewMachine(name string, flags ...string) *cluster.Machine {
	m, oldest := l.newMachine(name), l.servers[0]
	l.write(m.KeyFile, l.read(oldest.KeyFile))
	l.initServer(m, append(flags, "--join", oldest.IP)...)
	l.customize(m)
	l.start(m)
	return m
}

func (l *clusterLife) newName() string {
	l.names++
	return fmt.Sprint("n", l.names)
}

func (l *clusterLife) newMachine(name string) *cluster.Machine {
	l.machines++
	return cluster.NewMachine(l.t, name, fmt.Sprint(l.subnet, ".", l.machines))
}

func (l *clusterLife) initServer(m *cluster.Machine, flags ...string) {
	l.t.Helper()
	l.rota(m, append([]string{"init", "--config", m.Settings, "--job-user", strconv.Itoa(os.Geteuid()), "--key-file", m.KeyFile, "--address", m.IP, "--name", m.Name}, flags...)...)
}

func (l *clusterLife) initWorker(flags ...string) {
	l.t.Helper()
	m := l.worker
	l.rota(m, append([]string{"init", "--config", m.Settings, "--job-user", strconv.Itoa(os.Geteuid()), "--worker", "--name", m.Name, "--token-file", l.joinToken, "--join", l.serverIPs()}, flags...)...)
}

// customize gives a machine settings of its own: a data directory, and on a server a label.
func (l *clusterLife) customize(m *cluster.Machine) {
	text := regexp.MustCompile(`(?m)^data_dir .*$`).ReplaceAllString(l.read(m.Settings), "")
	text += fmt.Sprintf("data_dir = %q\n", m.Dir)
	if m != l.worker {
		l.labels[m] = fmt.Sprint("rack-", l.machines)
		text += fmt.Sprintf("labels = { rack = %q }\n", l.labels[m])
	}
	l.write(m.Settings, text)
}

func (l *clusterLife) start(m *cluster.Machine) {
	l.t.Helper()
	if !strings.Contains(l.read(m.Settings), m.Dir) { // the agent would use the default directory of this host
		l.t.Fatalf("the settings of %s have lost their data_dir", m.Name)
	}
	if err := m.StartService(); err != nil {
		l.t.Fatal(err)
	}
}

func (l *clusterLife) reload(m *cluster.Machine) {
	l.t.Helper()
	if err := m.ReloadService(); err != nil {
		l.t.Fatal(err)
	}
}

func (l *clusterLife) anyServer() *cluster.Machine { return l.servers[l.random.IntN(len(l.servers))] }

func (l *clusterLife) nodes() []*cluster.Machine { return append(slices.Clone(l.servers), l.worker) }

func (l *clusterLife) serverIPs() string {
	var ips []string
	for _, m := range l.servers {
		ips = append(ips, m.IP)
	}
	return strings.Join(ips, ",")
}

// rota runs a command on a machine, and ends the test if it fails.
func (l *clusterLife) rota(m *cluster.Machine, args ...string) cluster.Result {
	l.t.Helper()
	r := m.Run("", args...)
	if r.Code != 0 {
		l.t.Fatalf("rota %s on %s: %+v", strings.Join(args, " "), m.Name, r)
	}
	return r
}

func (l *clusterLife) read(path string) string {
	l.t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		l.t.Fatal(err)
	}
	return string(data)
}

// write writes a private file, and returns its path.
func (l *clusterLife) write(path, text string) string {
	l.t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		l.t.Fatal(err)
	}
	return path
}
