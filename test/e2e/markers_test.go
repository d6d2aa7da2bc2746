package e2e

import (
	"bytes"
	"compress/gzip"
	"crypto/tls"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// Each kind of secret value has its own marker.
const (
	markSecret   = "stored-7c41e09ab3d5"
	markLine     = "line-58f2a6d19c0e"
	markBody     = "body-e3907bb4c612"
	markItem     = "item-1d6c83f0a59b"
	markResult   = "result-b28e45d7f031"
	markField    = "field-94a0c7e2586d"
	markReceiver = hookSecret
	// markAdmin is in a setting of the agents. Their logs may show it.
	markAdmin = "admin-af17529e0c83"
	// markPlain is a parameter that a person gives. It is not protected, so finding it shows that a search works.
	markPlain = "plain-3be6d0948f27"
)

// markedJobs pass the markers on in every way. The markers come from files in DIR, and each task that receives one appends
// it to DIR/received. Two tasks fail until DIR/fixed exists.
const markedJobs = `
receiver "webhook" "ops" {
  url    = "HOOKS"
  secret = secret("signing")
}

job "flow" {
  history { runs = 1 }
  param "plain" { default = "" }
  task "login" {
    driver    = "shell"
    command   = "touch DIR/started; until test -e DIR/go; do sleep 0.05; done; cat DIR/line"
    sensitive = true
    ON_WORKER
  }
  task "print" {
    driver  = "shell"
    command = "echo pw=$DB"
    env     = { DB = secret("db") }
  }
  task "fetch" {
    driver    = "http"
    url       = "SERVICE"
    sensitive = true
  }
  task "list" {
    command   = "cat"
    args      = ["DIR/items"]
    sensitive = true
  }
  task "object" {
    command   = "cat"
    args      = ["DIR/object"]
    sensitive = true
    notify "job" {
      on          = ["success"]
      job         = "notified"
      params_from = "object"
    }
  }
  task "call" {
    depends_on = ["login"]
    driver     = "job"
    job        = "called"
    params     = { token = tasks.login.output, plain = params.plain }
  }
  task "each" {
    depends_on = ["list"]
    driver     = "shell"
    command    = "echo item $ROTA_SHARD_ITEM | tee -a DIR/received; test -e DIR/fixed"
    shards { items_from = "list" }
    ON_WORKER
  }
  task "use" {
    depends_on = ["print", "fetch", "call"]
    driver     = "shell"
    command    = "echo use $A $B $C | tee -a DIR/received"
    env        = { A = tasks.print.output, B = jsondecode(tasks.fetch.body).token, C = tasks.call.output }
    ON_WORKER
  }
}

job "called" {
  history { runs = 1 }
  output_from = "result"
  param "token" { required = true }
  param "plain" { required = true }
  task "result" {
    command   = "cat"
    args      = ["DIR/result"]
    sensitive = true
  }
  task "main" {
    driver  = "shell"
    command = "echo called $ROTA_PARAM_TOKEN | tee -a DIR/received; test -e DIR/fixed"
    ON_WORKER
  }
  notify "job" {
    on     = ["failure"]
    job    = "notified"
    params = { value = "again-${params.token}" }
  }
}

job "notified" {
  param "value" { required = true }
  task "main" {
    driver  = "shell"
    command = "echo notified $ROTA_PARAM_VALUE | tee -a DIR/received; false"
  }
}
`

// markedScene is a cluster with a worker, in which markedJobs run.
type markedScene struct {
	t      *testing.T
	c      *cluster.Cluster
	dir    string
	hooks  *hookServer
	viewer string
	// markers are the texts that must appear nowhere.
	markers []string
}

// TestSecretValuesAreNeitherStoredNorShown also checks that the tasks get the exact values: at first, after a replacement of
// the key, and after a restore.
func TestSecretValuesAreNeitherStoredNorShown(t *testing.T) {
	t.Parallel()
	keyFile := cluster.NewKeyFile(t)
	s := startMarkedScene(t, keyFile)
	c, n, worker := s.c, s.c.Nodes[0], s.c.Workers[0]
	id := strings.TrimSpace(ask(t, c, n, "run", "-q", "flow", "--param", "plain="+markPlain).Stdout)

	// While its agent is paused, the worker holds an output that it has not reported.
	s.awaitFile(s.dir, "started")
	worker.PauseAgent()
	s.write("go", "")
	s.awaitFile(worker.Dir, "exact.json")
	s.searchNode(worker)
	worker.ContinueAgent()

	s.awaitRun(c, id, model.RunFailed, "item "+markItem, "called "+markLine, "notified "+markField, "notified again-"+markLine)
	s.searchViewer()
	s.searchBackup()

	newKeyFile := s.replaceKey(keyFile)
	backup := s.searchBackup()
	s.write("fixed", "")
	afterRetry := []string{"item " + markItem, "called " + markLine, fmt.Sprintf("use pw=%s %s %s", markSecret, markBody, markResult)}
	ask(t, c, n, "retry", id)
	s.awaitRun(c, id, model.RunSucceeded, afterRetry...)
	if calls := s.runs("called"); len(calls) != 1 || calls[0].Retries != 1 {
		t.Errorf("the retry has not resumed the called run: %+v", calls)
	}

	ask(t, c, n, "run", "--wait", "flow", "--param", "plain="+markPlain)
	past{t, c, n}.expect(0, "Archived", "status", id)
	s.searchViewer()
	s.search("the alerts", []byte(s.alerts()))
	s.stopAndSearch(c)

	restored := startWithWorker(t, cluster.Options{Nodes: 1, KeyFile: newKeyFile})
	ask(t, restored, restored.Nodes[0], "backup", "restore", "--keep-tokens", backup)
	s.write("received", "")
	ask(t, restored, restored.Nodes[0], "retry", id, "--keep")
	s.awaitRun(restored, id, model.RunSucceeded, afterRetry...)
	s.stopAndSearch(restored)
}

func startWithWorker(t *testing.T, opts cluster.Options) *cluster.Cluster {
	c := cluster.Start(t, opts)
	c.StartWorker("w1", c.JoinToken("farm", "--namespace", "*"))
	return c
}

func startMarkedScene(t *testing.T, keyFile string) *markedScene {
	s := &markedScene{t: t, dir: t.TempDir(), hooks: newHookServer(t, 0)}
	for name, text := range map[string]string{
		"line": markLine, "items": `["` + markItem + `"]`, "object": `{"value": "` + markField + `"}`, "result": markResult,
	} {
		s.write(name, text+"\n")
	}
	service := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintf(w, `{"token": %q}`, markBody) }))
	t.Cleanup(service.Close)
	s.c = startWithWorker(t, cluster.Options{Nodes: 2, KeyFile: keyFile, LogLevel: "debug"})
	n := s.c.Nodes[0]
	putSecret(t, s.c, n, "db", markSecret)
	putSecret(t, s.c, n, "signing", markReceiver)
	s.viewer = strings.TrimSpace(ask(t, s.c, n, "token", "create", "watcher", "--role", "viewer").Stdout)
	s.markers = []string{markSecret, markLine, markBody, markItem, markResult, markField, markReceiver, s.viewer[len(s.viewer)-20:]}
	onWorker := "constraint {\n attribute = \"name\"\n value = \"w1\"\n}"
	apply(t, s.c, strings.NewReplacer("DIR", s.dir, "HOOKS", s.hooks.URL, "SERVICE", service.URL, "ON_WORKER", onWorker).Replace(markedJobs))
	return s
}

func (s *markedScene) write(name, text string) {
	if err := os.WriteFile(filepath.Join(s.dir, name), []byte(text), 0o600); err != nil {
		s.t.Fatal(err)
	}
}

// awaitFile waits until a directory tree has a file with the given name.
func (s *markedScene) awaitFile(dir, name string) {
	cluster.Eventually(s.t, settleWithin, "the file "+name, func() error {
		for path, data := range contentsOf(dir) {
			if filepath.Base(path) == name && (name != "exact.json" || len(data) > 0) {
				return nil
			}
		}
		return fs.ErrNotExist
	})
}

// awaitRun waits until a run has a state, and its tasks have received the given lines. It then forgets what was received.
func (s *markedScene) awaitRun(c *cluster.Cluster, id string, state model.RunState, lines ...string) {
	s.t.Helper()
	cluster.Eventually(s.t, settleWithin, "the exact values", func() error {
		run, _, err := c.Client(0).Run(s.t.Context(), id, api.Read{})
		received, _ := os.ReadFile(filepath.Join(s.dir, "received"))
		missing := slices.ContainsFunc(lines, func(line string) bool { return !bytes.Contains(received, []byte(line+"\n")) })
		if err == nil && (missing || run.State != state) {
			err = fmt.Errorf("the tasks have received %q\n%s", received, c.DescribeRun(id))
		}
		return err
	})
	s.write("received", "")
}

func (s *markedScene) runs(job string) []model.Run {
	var list api.List[model.Run]
	if err := json.Unmarshal(s.getAsViewer("/v1/runs?job="+job), &list); err != nil {
		s.t.Fatal(err)
	}
	return list.Items
}

func (s *markedScene) alerts() (encoded string) {
	cluster.Eventually(s.t, settleWithin, "an alert with masked output", func() error {
		data, err := json.Marshal(s.hooks.requests())
		if encoded = string(data); err == nil && !strings.Contains(encoded, "called (redacted)") {
			err = fmt.Errorf("the alerts are %s", encoded)
		}
		return err
	})
	return encoded
}

// replaceKey follows the steps of the manual, and returns a file that has only the new key. The agents also get a setting
// whose error only admins may read.
func (s *markedScene) replaceKey(keyFile string) (newKeyFile string) {
	old, next := keyLines(s.t, keyFile)
	for _, lines := range []string{old + next, next + old, next} {
		for _, n := range s.c.Nodes {
			newKeyFile = giveKeys(s.t, n, lines)
			if lines == next {
				n.Set(fmt.Sprintf("key_file = %q\nfence { command = [%q] }\n", newKeyFile, "/nowhere/"+markAdmin))
			}
			newAgent(s.t, n, func() { n.Signal(syscall.SIGHUP) })
			s.c.WaitReady()
		}
		s.c.UseKeyFile(newKeyFile)
	}
	ask(s.t, s.c, s.c.Nodes[0], "key", "status", "--wait")
	past{s.t, s.c, s.c.Nodes[0]}.expect(0, markAdmin, "nodes", s.c.Nodes[0].Name)
	s.c.WaitWorkers(s.c.Workers...)
	return newKeyFile
}

// search fails the test if data contains a marker, and reports whether it contains markPlain.
func (s *markedScene) search(where string, data []byte) (hasPlain bool) {
	s.t.Helper()
	markers := s.markers
	if !strings.HasPrefix(where, "the log of ") {
		markers = append(slices.Clip(markers), markAdmin)
	}
	for _, marker := range markers {
		if containsInAnyForm(data, marker) {
			s.t.Errorf("%s contains %s", where, marker)
		}
	}
	return containsInAnyForm(data, markPlain)
}

// containsInAnyForm reports whether data contains a text, either as it is or in base64, as JSON writes bytes.
func containsInAnyForm(data []byte, text string) bool {
	for shift := range 3 { // the base64 of three bytes does not depend on the others
		rest := text[shift:]
		if bytes.Contains(data, base64.StdEncoding.AppendEncode(nil, []byte(rest[:len(rest)/3*3]))) {
			return true
		}
	}
	return bytes.Contains(data, []byte(text))
}

// contentsOf returns the content of the files below a directory, by path. It omits files that vanish meanwhile.
func contentsOf(dir string) map[string][]byte {
	files := map[string][]byte{}
	_ = filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			files[path], _ = os.ReadFile(path)
		}
		return nil
	})
	return files
}

// searchNode searches the log and the data directory of a node, and returns the subdirectories that contain markPlain.
func (s *markedScene) searchNode(n *cluster.Node) (withPlain []string) {
	s.t.Helper()
	s.search("the log of "+n.Name, []byte(n.Log()))
	for path, data := range contentsOf(n.Dir) {
		s.search(path, []byte(path))
		top, _, _ := strings.Cut(strings.TrimPrefix(path, n.Dir+"/"), "/")
		if s.search(path, data) && top != "history" || s.search(path+", decompressed,", zstdFramesIn(data)) {
			withPlain = append(withPlain, top)
		}
	}
	return withPlain
}

// stopAndSearch stops all nodes, so that the servers write their archives, and searches them.
func (s *markedScene) stopAndSearch(c *cluster.Cluster) {
	s.t.Helper()
	for _, n := range slices.Concat(c.Workers, c.Nodes) {
		n.Stop()
		withPlain := s.searchNode(n)
		if slices.Contains(s.c.Nodes, n) && (!slices.Contains(withPlain, "raft") || !slices.Contains(withPlain, "history")) {
			s.t.Errorf("the search of %s does not work: it has found the plain parameter only in %q", n.Name, withPlain)
		}
	}
}

// zstdFramesIn returns the content of all zstd frames in data, such as the blocks of the archive.
func zstdFramesIn(data []byte) (content []byte) {
	const magic = "\x28\xb5\x2f\xfd"
	decoder, _ := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1)) // the option is valid
	defer decoder.Close()
	for at := bytes.Index(data, []byte(magic)); at >= 0; at = bytes.Index(data, []byte(magic)) {
		content, _ = decoder.DecodeAll(data[at:], content) // it fails at the bytes after the frame
		data = data[at+len(magic):]
	}
	return content
}

// searchBackup saves a backup, searches it, and returns its path.
func (s *markedScene) searchBackup() string {
	s.t.Helper()
	path := filepath.Join(s.t.TempDir(), "backup")
	ask(s.t, s.c, s.c.Nodes[0], "backup", "save", path)
	data, err := os.ReadFile(path)
	if err != nil {
		s.t.Fatal(err)
	}
	s.search("the backup", data)
	if !s.search("the unpacked backup", unpackBackup(s.t, data)) {
		s.t.Error("the search of the backup does not work: it has not found the plain parameter")
	}
	return path
}

// unpackBackup returns the uncompressed state and archived records of a backup.
func unpackBackup(t *testing.T, data []byte) []byte {
	whole, err := backup.NewReader(bytes.NewReader(data), backup.Parts{})
	if err != nil {
		t.Fatal(err)
	}
	state, err := backup.NewDecoder(whole)
	if err != nil {
		t.Fatal(err)
	}
	packed, err := gzip.NewReader(state)
	if err != nil {
		t.Fatal(err)
	}
	content, err := io.ReadAll(packed)
	err = errors.Join(err, whole.EachChunk(func(c *backup.Chunk) error {
		content = append(content, zstdFramesIn(c.Records)...)
		return nil
	}))
	if err != nil {
		t.Fatal(err)
	}
	return content
}

// getAsViewer returns the body of a response, whatever its status.
func (s *markedScene) getAsViewer(path string) []byte {
	client := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true}}
	url := strings.Replace(s.c.Nodes[0].Addr(s.c), "http://", "https://", 1) + path
	req, err := http.NewRequestWithContext(s.t.Context(), http.MethodGet, url, http.NoBody)
	if err != nil {
		s.t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+s.viewer)
	resp, err := client.Do(req)
	if err != nil || resp.StatusCode == http.StatusUnauthorized {
		s.t.Fatalf("GET %s: %v, %v", path, resp, err)
	}
	defer resp.Body.Close()
	if strings.HasPrefix(path, "/v1/events") { // that stream never ends
		defer time.AfterFunc(time.Second, func() { resp.Body.Close() }).Stop()
	}
	body, _ := io.ReadAll(resp.Body)
	return body
}

// searchViewer searches what a viewer gets from every GET route of the API, and from the commands that export.
func (s *markedScene) searchViewer() {
	s.t.Helper()
	commands := []string{"export", "runs --csv", "fires flow --csv", "audit", "health", "nodes " + s.c.Nodes[0].Name}
	// Each of the replacers fills the placeholders of the routes.
	var places []*strings.Replacer
	for _, job := range []string{"flow", "called", "notified"} {
		for _, run := range s.runs(job) {
			commands = append(commands, "status "+run.ID, "logs "+run.ID, "why "+run.ID)
			for _, task := range strings.Fields("login print fetch list object call each use result main") {
				places = append(places, strings.NewReplacer("nodes/{name}", "nodes/w1", "receivers/{name}", "receivers/ops", "{name}", job, "{id}", run.ID, "{task}", task))
			}
		}
	}
	var document struct{ Paths map[string]map[string]any }
	if err := json.Unmarshal(s.getAsViewer("/v1/openapi.json"), &document); err != nil {
		s.t.Fatal(err)
	}
	paths, hasPlain := map[string]bool{"/metrics": true, "/v1/events?index=1": true}, false
	for route, methods := range document.Paths {
		for _, place := range places {
			if methods["get"] != nil {
				paths[place.Replace(route)] = true
			}
		}
	}
	for path := range paths {
		hasPlain = s.search("GET "+path, s.getAsViewer(path)) || hasPlain
	}
	if !hasPlain {
		s.t.Error("the search of the API does not work: it has not found the plain parameter")
	}
	for _, command := range commands {
		r := s.c.StartCLIWith(s.c.Nodes[0], []string{"ROTA_KEY_FILE=", "ROTA_TOKEN=" + s.viewer}, "", strings.Fields(command)...).Wait()
		if r.Stdout == "" && command == "export" {
			s.t.Errorf("rota %s: %+v", command, r)
		}
		s.search("rota "+command, []byte(r.Stdout+r.Stderr))
	}
}
