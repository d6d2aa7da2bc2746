package doctor

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// healthy is a machine without a fault.
func healthy() system {
	s := thisSystem()
	s.root = true
	s.synchronised = func() bool { return true }
	s.zones = func() string { return "2025b" }
	s.disk = func(string) (proc.Disk, error) {
		return proc.Disk{Bytes: 100 << 30, FreeBytes: 80 << 30, Inodes: 1e6, FreeInodes: 9e5}, nil
	}
	s.fileSystem = func(string) (int64, error) { return 0xef53, nil }
	s.sync = func(context.Context, string, int) (time.Duration, error) { return time.Millisecond, nil }
	s.controllers = func() ([]string, bool, error) { return []string{"cpu", "memory", "pids"}, false, nil }
	s.namespaces = func(context.Context) error { return nil }
	s.rootlessProblems = func(string) []podman.Problem { return nil }
	s.service = func(context.Context) (map[string]string, error) { return nil, nil }
	return s
}

// freePorts returns three that are free on an address for TCP and UDP.
func freePorts(t *testing.T, ip string) [3]int {
	t.Helper()
	var found [3]int
	for i := range found {
		l, err := net.Listen("tcp", ip+":0")
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		found[i] = l.Addr().(*net.TCPAddr).Port
	}
	return found
}

// settings writes a configuration file of a node at 127.0.0.1. What more says counts, not the default.
func settings(t *testing.T, p [3]int, more string) string {
	t.Helper()
	text := more
	for name, value := range map[string]string{
		"name": `"n1"`, "data_dir": fmt.Sprintf("%q", t.TempDir()), "bind": `"127.0.0.1"`, "key_file": `"none"`, "bootstrap_expect": "1",
		"http_port": fmt.Sprint(p[0]), "rpc_port": fmt.Sprint(p[1]), "gossip_port": fmt.Sprint(p[2]),
	} {
		if !strings.Contains("\n"+more, "\n"+name+" ") {
			text += "\n" + name + " = " + value
		}
	}
	return write(t, []byte(text+"\n"), 0o600)
}

func write(t *testing.T, text []byte, mode os.FileMode) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, text, mode); err != nil {
		t.Fatal(err)
	}
	return path
}

func look(t *testing.T, file string, sys system) []Finding {
	t.Helper()
	var all []Finding
	if err := examine(t.Context(), file, sys, func(found []Finding) error {
		all = append(all, found...)
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return all
}

// want fails the test unless the check has that finding.
func want(t *testing.T, all []Finding, name string, r Result, parts ...string) {
	t.Helper()
	for _, f := range all {
		if f.Check != name || f.Result != r {
			continue
		}
		has := true
		for _, part := range parts {
			has = has && strings.Contains(f.Text+"\n"+f.Cure, part)
		}
		if has {
			return
		}
	}
	t.Errorf("%s has no finding %s with %q:\n%+v", name, r, parts, all)
}

func TestHealthyMachine(t *testing.T) {
	all := look(t, settings(t, freePorts(t, "127.0.0.1"), ""), healthy())
	seen := map[string]bool{}
	for _, f := range all {
		if f.Result == Warn || f.Result == Fail {
			t.Errorf("%+v", f)
		}
		seen[f.Check] = true
	}
	for _, c := range checks() {
		if !seen[c.name] && c.name != "service" && c.name != "raft" && c.name != "raft-data" { // these need an agent that runs, or has run
			t.Errorf("%s says nothing", c.name)
		}
		if len(c.name) > nameWidth {
			t.Errorf("%s is wider than its column", c.name)
		}
	}
}

// TestUnusableSettings: whatever the file is, there is a message, and what needs no settings is looked at.
func TestUnusableSettings(t *testing.T) {
	for name, c := range map[string]struct {
		file string
		text string
	}{
		"missing":   {filepath.Join(t.TempDir(), "none.hcl"), "rota init; if the agent's settings are in another file: rota doctor --config FILE"},
		"binary":    {write(t, []byte("\x7fELF\x00\xff\xfe\x01"), 0o600), "UTF-8"},
		"huge":      {write(t, bytes.Repeat([]byte("# "), 1<<20), 0o600), "at most"},
		"a folder":  {t.TempDir(), "directory"},
		"misspelt":  {write(t, []byte("naming = 1"), 0o600), "naming"},
		"no folder": {write(t, []byte(`name = "n1"`), 0o600), "data-dir"},
		"log level": {write(t, []byte("data_dir = \"/tmp/x\"\nlog_level = \"loud\""), 0o600), "loud"},
	} {
		t.Run(name, func(t *testing.T) {
			all := look(t, c.file, healthy())
			want(t, all, "settings", Fail, c.text)
			want(t, all, "settings", Skip, "ports")
			want(t, all, "clock", OK)
		})
	}
}

func TestPortOfAnotherProgram(t *testing.T) {
	p := freePorts(t, "127.0.0.1")
	tcp, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", p[1]))
	if err != nil {
		t.Fatal(err)
	}
	defer tcp.Close()
	udp, err := net.ListenPacket("udp", fmt.Sprint("127.0.0.1:", p[2]))
	if err != nil {
		t.Fatal(err)
	}
	defer udp.Close()
	all := look(t, settings(t, p, ""), healthy())
	want(t, all, "ports", Fail, fmt.Sprint(p[1], "/tcp (Raft) is in use"), "rpc_port")
	want(t, all, "ports", Fail, fmt.Sprint(p[2], "/udp (gossip) is in use"), "gossip_port")
	if n := count(all, Fail); n != 2 {
		t.Errorf("%d failures: %+v", n, all)
	}
}

// TestPortsAreGivenBack: an agent can start as soon as doctor is done.
func TestPortsAreGivenBack(t *testing.T) {
	p := freePorts(t, "127.0.0.1")
	file := settings(t, p, "")
	for range 2 {
		want(t, look(t, file, healthy()), "ports", OK, "free")
	}
}

// serve is a node at that address.
func serve(t *testing.T, addr string, handle http.HandlerFunc) *httptest.Server {
	t.Helper()
	l, err := net.Listen("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	node := httptest.NewUnstartedServer(handle)
	node.Listener.Close()
	node.Listener = l
	node.Start()
	return node
}

// TestPortsStayFree: an agent can start while doctor looks, and no node tries to connect.
func TestPortsStayFree(t *testing.T) {
	p := freePorts(t, "127.0.0.1")
	tried := make(chan struct{})
	node := serve(t, fmt.Sprint("127.0.0.75:", p[0]), func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == transport.DialBackPath { // it thinks about it
			<-tried
		}
		http.NotFound(w, r)
	})
	defer node.Close()
	sys := healthy()
	sys.sync = func(context.Context, string, int) (time.Duration, error) {
		defer close(tried)
		for _, port := range p {
			l, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", port))
			if err != nil {
				t.Error(err)
				continue
			}
			l.Close()
		}
		return 0, nil
	}
	look(t, settings(t, p, `join = ["127.0.0.75"]`), sys)
}

func TestAddressOfAnotherMachine(t *testing.T) {
	all := look(t, settings(t, freePorts(t, "127.0.0.1"), `bind = "192.0.2.1"`), healthy())
	want(t, all, "address", Fail, "192.0.2.1", "bind = ")
	want(t, all, "ports", Skip, "address")
}

func TestNameOfEveryMachine(t *testing.T) {
	want(t, look(t, settings(t, freePorts(t, "127.0.0.1"), `name = "localhost"`), healthy()), "name", Fail, "localhost", "name = ")
}

func TestJobUserWhoIsMissing(t *testing.T) {
	want(t, look(t, settings(t, freePorts(t, "127.0.0.1"), `job_user = "nobody-of-that-name"`), healthy()), "job-user", Fail, "does not exist", "useradd")
}

func TestPeerWithoutAgent(t *testing.T) {
	all := look(t, settings(t, freePorts(t, "127.0.0.1"), `join = ["127.0.0.77"]`), healthy())
	want(t, all, "other-nodes", Warn, "127.0.0.77 is reachable, but no agent is running", "systemctl start rota")
	want(t, all, "way-back", Skip, "no other node responds")
}

// TestPeerThatHangs: the kernel takes connections for a program that is stopped.
func TestPeerThatHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sys := healthy()
		sys.connect = func(*net.Dialer, context.Context, string, string) (net.Conn, error) {
			near, far := net.Pipe()
			go io.Copy(io.Discard, far)
			return near, nil
		}
		all := look(t, settings(t, freePorts(t, "127.0.0.1"), `join = ["127.0.0.76"]`), sys)
		want(t, all, "other-nodes", Warn, "127.0.0.76 accepts connections but does not respond")
	})
}

// keyServer answers at gossip's port as a node with that key does, and returns its address.
func keyServer(t *testing.T, keys *clusterkey.Ring) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.78:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	link := transport.NewLink(keys, nil)
	link.Secure()
	go func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			transport.Prober{Link: link}.Answer(conn)
			conn.Close()
		}
	}()
	return l.Addr().String()
}

func TestKeys(t *testing.T) {
	line := []byte(clusterkey.NewLine())
	keys, err := clusterkey.Parse(line)
	if err != nil {
		t.Fatal(err)
	}
	own := write(t, line, 0o600)
	readable := write(t, line, 0o644)
	if err := os.Chmod(readable, 0o644); err != nil { // whatever the umask is
		t.Fatal(err)
	}
	other := write(t, []byte(clusterkey.NewLine()), 0o600)
	half := write(t, line[:20], 0o600)
	join := fmt.Sprintf("join = [%q]\n", keyServer(t, keys))
	for name, c := range map[string]struct {
		file  string
		r     Result
		parts []string
	}{
		"the same":         {own, OK, []string{keys.ID()}},
		"another":          {other, Fail, []string{"a different key", keys.ID(), "scp -p root@127.0.0.78:"}},
		"none":             {"none", Fail, []string{"this machine has none", "scp"}},
		"for everybody":    {readable, Fail, []string{"0644", "chmod o= "}},
		"not whole":        {half, Fail, []string{"is incomplete", "scp"}},
		"a file that went": {"/nowhere/cluster.key", Fail, []string{"no such file", "scp"}},
	} {
		t.Run(name, func(t *testing.T) {
			want(t, look(t, settings(t, freePorts(t, "127.0.0.1"), join+fmt.Sprintf("key_file = %q", c.file)), healthy()), "key", c.r, c.parts...)
		})
	}
}

// TestWayBack: what a node meets on its way here is told as it is.
func TestWayBack(t *testing.T) {
	for name, c := range map[string]struct {
		met     transport.Reach
		address string
		sends   bool
		r       Result
		parts   []string
	}{
		"open":            {transport.ReachOpen, "127.0.0.1", true, OK, []string{"n2 can connect"}},
		"TCP is dropped":  {transport.ReachSilent, "127.0.0.1", true, Fail, []string{"n2 cannot connect", "/tcp (silent)", "firewall"}},
		"UDP is dropped":  {transport.ReachOpen, "127.0.0.1", false, Fail, []string{"n2 cannot connect", "/udp (silent)", "firewall"}},
		"another address": {transport.ReachOpen, "127.0.0.9", true, Warn, []string{"sees this machine as 127.0.0.9", "advertise = "}},
	} {
		t.Run(name, func(t *testing.T) {
			node := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				var q transport.DialBack
				if r.URL.Path != transport.DialBackPath || json.NewDecoder(r.Body).Decode(&q) != nil {
					http.NotFound(w, r)
					return
				}
				answer := transport.DialedBack{Node: "n2", Address: c.address, Zones: "2024a", Met: map[int]transport.Reach{}}
				for _, port := range q.Ports {
					answer.Met[port] = c.met
				}
				if conn, err := net.Dial("udp", fmt.Sprint("127.0.0.1:", q.PacketPort)); err == nil && c.sends {
					_, _ = conn.Write([]byte(q.Packet))
					conn.Close()
				}
				_ = json.NewEncoder(w).Encode(answer)
			}))
			p := freePorts(t, "127.0.0.1")
			l, err := net.Listen("tcp", fmt.Sprint("127.0.0.79:", p[0]))
			if err != nil {
				t.Fatal(err)
			}
			node.Listener.Close()
			node.Listener = l
			node.Start()
			defer node.Close()
			all := look(t, settings(t, p, `join = ["127.0.0.79"]`), healthy())
			want(t, all, "way-back", c.r, c.parts...)
			want(t, all, "time-zones", Warn, "release 2025b; n2 has 2024a")
		})
	}
}

func TestOutput(t *testing.T) {
	file := settings(t, freePorts(t, "127.0.0.1"), `name = "localhost"`)
	for _, asJSON := range []bool{false, true} {
		var out bytes.Buffer
		if err := run(t.Context(), &out, asJSON, file, healthy()); !errors.Is(err, ErrFailed) {
			t.Errorf("a failure ends with %v", err)
		}
		var all []Finding
		if asJSON {
			if err := json.Unmarshal(out.Bytes(), &all); err != nil {
				t.Fatal(err)
			}
			want(t, all, "name", Fail, "localhost")
		} else if text := out.String(); !strings.Contains(text, "\nfail  name           the node is named localhost") || !strings.Contains(text, "\n"+strings.Repeat(" ", 21)+"-> set name = ") {
			t.Errorf("printed:\n%s", text)
		}
	}
	var out bytes.Buffer
	if err := run(t.Context(), &out, false, settings(t, freePorts(t, "127.0.0.1"), ""), healthy()); err != nil || !strings.Contains(out.String(), "No check failed; 0 warnings.") {
		t.Errorf("%v:\n%s", err, out.String())
	}
}

// TestDataDirOfAnotherCluster: a start would not help.
func TestDataDirOfAnotherCluster(t *testing.T) {
	const own, theirs = "11111111-1111-4111-8111-111111111111", "22222222-2222-4222-8222-222222222222"
	p := freePorts(t, "127.0.0.1")
	node := serve(t, fmt.Sprint("127.0.0.74:", p[0]), func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/v1/nodes":
			fmt.Fprint(w, `{"items": [{"id": "b", "name": "n2", "http_addr": "127.0.0.74:7700", "status": "ready", "health": "ok"}]}`)
		case "/v1/settings":
			fmt.Fprintf(w, `{"format": 3, "cluster": %q}`, theirs)
		default:
			http.NotFound(w, r)
		}
	})
	defer node.Close()
	for id, c := range map[string]struct {
		r     Result
		parts []string
	}{
		own:    {Fail, []string{"cluster " + own, "cluster " + theirs, "correct join", "empty "}},
		theirs: {Warn, []string{"systemctl start rota"}},
	} {
		dir := t.TempDir()
		for name, text := range map[string]string{"node-id": "33333333-3333-4333-8333-333333333333", clusterFile: id} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text+"\n"), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		want(t, look(t, settings(t, p, fmt.Sprintf("join = [\"127.0.0.74\"]\ndata_dir = %q", dir)), healthy()), "agent", c.r, c.parts...)
	}
}

// TestAgentThatListensElsewhere: it runs, so nobody is told to start one.
func TestAgentThatListensElsewhere(t *testing.T) {
	p := freePorts(t, "127.0.0.1")
	m := &machine{system: healthy(), running: true, file: "agent.hcl"}
	m.cfg.Bind, m.cfg.Advertise, m.cfg.HTTPPort = "127.0.0.1", "127.0.0.1", p[0]
	m.askCluster(t.Context())
	found := named("agent", checkAgent(t.Context(), m))
	want(t, found, "agent", Fail, "the agent is running, but nothing responds at 127.0.0.1:", "started with other settings than agent.hcl")
	if strings.Contains(fmt.Sprint(found), "Start one") {
		t.Errorf("%+v", found)
	}
}
