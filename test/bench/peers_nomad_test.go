package bench

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// nobody is the user and the group of Nomad. Without root it creates no cgroups and mounts, which saves it time for each
// task, lets three clients share one machine, and leaves the host unchanged.
const nobody = 65534

//go:embed testdata/nomad.hcl
var nomadSettings string

//go:embed testdata/nomad-faults.hcl
var nomadFaultSettings string

// nomadHosts are the addresses that nomadSettings lists.
var nomadHosts = []string{"127.0.1.1", "127.0.1.2", "127.0.1.3"}

// nomadAgentSettings takes the address and the data directory of an agent.
const nomadAgentSettings = `
name      = %[1]q
bind_addr = %[1]q
data_dir  = %[2]q
advertise {
  http = %[1]q
  rpc  = %[1]q
  serf = %[1]q
}
`

// nomadJob takes the name of a job, the field that says how it is started, and its program. Collecting the output would
// cost Nomad another process for each task, so it is turned off.
const nomadJob = `{"Job": {
  "ID": %q, "Type": "batch", %s,
  "TaskGroups": [{
    "Name": "main",
    "EphemeralDisk": {"SizeMB": 10},
    "Tasks": [{
      "Name": "main", "Driver": "raw_exec", "Config": {"command": %q},
      "Resources": {"CPU": 1, "MemoryMB": 10},
      "LogConfig": {"Disabled": true, "MaxFiles": 1, "MaxFileSizeMB": 1}
    }]
  }]
}}`

// nomadCluster is a scheduler.
type nomadCluster struct {
	t       *testing.T
	dir     string
	agents  [3]*exec.Cmd
	client  *http.Client
	host    string // receives the requests
	program string
	// settings are the configuration files that all agents read.
	settings []string
}

func nomadProgram(t *testing.T) string {
	t.Helper()
	path, err := exec.LookPath("nomad")
	if err != nil {
		t.Fatalf("%v; see docs/reference/performance.md for how to install Nomad", err)
	}
	return path
}

// nomadCommand returns a command that runs as nobody, and inherits no addresses or credentials from the environment.
func nomadCommand(t *testing.T, args ...string) *exec.Cmd {
	t.Helper()
	cmd := exec.Command(nomadProgram(t), args...)
	cmd.Dir, cmd.Env = "/", []string{"PATH=/usr/sbin:/usr/bin:/sbin:/bin", "CHECKPOINT_DISABLE=1"}
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
	return cmd
}

func nomadVersion(t *testing.T) string {
	t.Helper()
	out, err := nomadCommand(t, "version").CombinedOutput()
	if err != nil {
		t.Fatalf("running Nomad as the user nobody: %v; install it in a directory that all users can read\n%s", err, out)
	}
	version, _, _ := strings.Cut(string(out), "\n")
	return version
}

// readableDir returns a temporary directory that all users can read. Its path is short enough for Unix sockets.
func readableDir(t *testing.T, owner int) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "peer")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := os.RemoveAll(dir); err != nil {
			t.Error(err)
		}
	})
	if err := errors.Join(os.Chown(dir, owner, owner), os.Chmod(dir, 0o755)); err != nil {
		t.Fatal(err)
	}
	return dir
}

func startNomad(t *testing.T, starts *startLog, faults bool) scheduler {
	n := &nomadCluster{
		t: t, dir: readableDir(t, nobody), host: nomadHosts[0], program: starts.program,
		client: &http.Client{Timeout: 2 * time.Minute, Transport: &http.Transport{MaxIdleConnsPerHost: 16}},
	}
	n.settings = []string{n.writeFile("common.hcl", nomadSettings)}
	if faults {
		n.settings = append(n.settings, n.writeFile("faults.hcl", nomadFaultSettings))
	}
	t.Cleanup(n.client.CloseIdleConnections)
	for server := range n.agents {
		n.restart(server)
	}
	cluster.Eventually(t, time.Minute, "a Nomad cluster", n.checkReady)
	n.host = nomadHosts[n.leader()]
	return n
}

// checkReady returns nil if all agents are voters and can run tasks.
func (n *nomadCluster) checkReady() error {
	var nodes []struct{ Status string }
	var raft struct{ Servers []struct{ Voter bool } }
	if err := errors.Join(n.call(http.MethodGet, "nodes", "", &nodes), n.call(http.MethodGet, "operator/raft/configuration", "", &raft)); err != nil {
		return err
	}
	if len(nodes) != len(n.agents) || len(raft.Servers) != len(n.agents) {
		return fmt.Errorf("it has %d clients and %d servers", len(nodes), len(raft.Servers))
	}
	for i := range n.agents {
		if nodes[i].Status != "ready" || !raft.Servers[i].Voter {
			return fmt.Errorf("it has the clients %+v and the servers %+v", nodes, raft.Servers)
		}
	}
	return nil
}

func (n *nomadCluster) writeFile(name, text string) (path string) {
	path = filepath.Join(n.dir, name)
	if err := errors.Join(os.WriteFile(path, []byte(text), 0o600), os.Chown(path, nobody, nobody)); err != nil {
		n.t.Fatal(err)
	}
	return path
}

func (n *nomadCluster) restart(server int) {
	t, name := n.t, fmt.Sprint(server)
	own := n.writeFile(name+".hcl", fmt.Sprintf(nomadAgentSettings, nomadHosts[server], filepath.Join(n.dir, name)))
	cmd := nomadCommand(t, "agent", "-config", own)
	for _, path := range n.settings {
		cmd.Args = append(cmd.Args, "-config", path)
	}
	var log bytes.Buffer
	cmd.Env = append(cmd.Env, "TMPDIR="+n.dir)
	cmd.Stdout, cmd.Stderr = &log, &log
	cluster.StartProcess(t, cmd)
	n.agents[server] = cmd
	t.Cleanup(func() {
		signalTree(cmd.Process.Pid, syscall.SIGSTOP) // so that it starts no further process
		signalTree(cmd.Process.Pid, syscall.SIGKILL)
		_ = cmd.Wait() // it reports the signal
		if t.Failed() {
			t.Logf("the end of the log of Nomad agent %d:\n%s", server, log.Bytes()[max(0, log.Len()-4000):])
		}
	})
}

func (n *nomadCluster) addJob(name, cron string) {
	kind := `"ParameterizedJob": {}`
	if cron != "" {
		kind = fmt.Sprintf(`"Periodic": {"Enabled": true, "SpecType": "cron", "Specs": [%q]}`, cron)
	}
	if err := n.call(http.MethodPost, "jobs", fmt.Sprintf(nomadJob, name, kind, n.program), new(any)); err != nil {
		n.t.Fatal(err)
	}
}

func (n *nomadCluster) trigger(job string) error {
	return n.call(http.MethodPost, "job/"+job+"/dispatch", "{}", new(any))
}

func (n *nomadCluster) leader() int {
	var address string
	err := n.call(http.MethodGet, "status/leader", "", &address)
	host, _, _ := strings.Cut(address, ":")
	if err != nil || !slices.Contains(nomadHosts, host) {
		n.t.Fatalf("Nomad's leader is %q: %v", address, err)
	}
	return slices.Index(nomadHosts, host)
}

func (n *nomadCluster) pid(server int) int { return n.agents[server].Process.Pid }

// call sends a request to Nomad's API, and decodes the response into result.
func (n *nomadCluster) call(method, path, body string, result any) error {
	request, err := http.NewRequestWithContext(n.t.Context(), method, "http://"+n.host+":4646/v1/"+path, strings.NewReader(body))
	if err != nil {
		return err
	}
	response, err := n.client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s %s: %s: %s", method, path, response.Status, text)
	}
	return json.Unmarshal(text, result)
}
