package machines

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/guest"
)

// TestQuickStart runs the commands of docs/tutorials/quick-start.md on three servers and a worker. The resulting cluster must then lose
// no scheduled time to reloads, a reboot and power cuts. TestDev covers the first step of the page.
func TestQuickStart(t *testing.T) {
	long(t)
	deb, recorder := currentPackage(t), cluster.RecorderBinary(t)
	for _, image := range []guest.Image{guest.Debian12, guest.Debian13} {
		t.Run(image.Name, func(t *testing.T) {
			network := guest.NewNetwork(t, image)
			if network == nil {
				return
			}
			nodes := []*guest.Guest{network.Add(image, 11), network.Add(image, 12), network.Add(image, 13), network.Add(image, 21)}
			guest.Boot(t, nodes...)
			s := createCluster(t, deb, nodes)
			runPipeline(t, s)
			getAlert(t, nodes[0])
			signIn(t, nodes[0], nodes[3].Login(t, guest.User))

			s.startLoad(t, recorder)
			disturb(t, s)
			s.judge(t)
			s.succeeds(t, "report", "publishing")
		})
	}
}

func createCluster(t *testing.T, deb string, nodes []*guest.Guest) *site {
	t.Helper()
	steps := manual(t, "tutorials/quick-start.md", "2. Create a cluster", 4)[1:] // TestPackagesFromAClone covers the build
	for _, g := range nodes {
		g.Copy(t, deb, filepath.Base(deb))
		g.Run(t, steps[0])
	}
	nodes[0].Run(t, steps[1])
	nodes[0].Run(t, strings.TrimSpace(steps[2])+" || true") // as the page says, its last command may come too early
	s := connect(t, nodes[:3])
	nodes[0].Run(t, manual(t, "tutorials/quick-start.md", "3. Add a worker", 1)[0])
	s.nodes = nodes
	s.waitReady(t)
	wantText(t, "the output of rota doctor on the worker", doctor(nodes[3]), trialStarted)
	return s
}

func runPipeline(t *testing.T, s *site) {
	t.Helper()
	steps := manual(t, "tutorials/quick-start.md", "4. Run a pipeline", 2)
	s.servers[0].Write(t, "report.hcl", steps[0])
	out := s.servers[0].Run(t, steps[1])
	for _, g := range s.nodes {
		wantText(t, "the pipeline's output", out, "processing 42 rows on "+g.Name)
	}
}

func getAlert(t *testing.T, server *guest.Guest) {
	t.Helper()
	url, received := startWebhook(t)
	steps := manual(t, "tutorials/quick-start.md", "5. Get an alert", 3)
	server.Write(t, "alerts.hcl", steps[0])
	server.Pipe(t, strings.NewReader(url), steps[1])
	wantText(t, "the output of rota why", server.Run(t, "set +e\n"+steps[2]), "publish", "exit code 3")
	guest.Eventually(t, timeout, "an alert with the task's output", func() error {
		if all := received(); !strings.Contains(all, "publishing") {
			return fmt.Errorf("the webhook has received %s", all)
		}
		return nil
	})
}

// startWebhook returns the URL of a server, and a function that returns the bodies of its requests.
func startWebhook(t *testing.T) (url string, received func() string) {
	t.Helper()
	listener, err := net.Listen("tcp", guest.HostIP+":0")
	if err != nil {
		t.Fatal(err)
	}
	var mu sync.Mutex
	var bodies strings.Builder
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // an incomplete body fails the test later
		mu.Lock()
		defer mu.Unlock()
		bodies.Write(body)
	}))
	server.Listener.Close()
	server.Listener = listener
	server.Start()
	t.Cleanup(server.Close)
	return server.URL, func() string {
		mu.Lock()
		defer mu.Unlock()
		return bodies.String()
	}
}

func signIn(t *testing.T, server *guest.Guest, user *guest.Shell) {
	t.Helper()
	steps := manual(t, "tutorials/quick-start.md", "6. Sign in from your own machine", 2)
	token := regexp.MustCompile(`rota_\S{20,}`).FindString(server.Run(t, steps[0]))
	wantText(t, "the output of rota jobs", user.Run(t, strings.Replace(steps[1], "rota_…", token, 1)), "report")
}

// disturb subjects a cluster under load to the events that every machine meets.
func disturb(t *testing.T, s *site) {
	t.Helper()
	t.Log("reloading every node")
	for _, g := range s.nodes {
		reload(t, g)
		s.waitReady(t)
	}

	leader := s.waitReady(t)
	t.Log("cutting the power of the leader,", leader.Name)
	leader.CutPower()
	s.waitWorking(t, slices.DeleteFunc(slices.Clone(s.nodes), func(g *guest.Guest) bool { return g == leader })...)
	guest.Boot(t, leader)

	leader = s.waitReady(t)
	t.Log("rebooting the leader,", leader.Name)
	leader.Reboot(t)
	s.waitReady(t)

	t.Log("cutting the power of all servers")
	for _, g := range s.servers {
		g.CutPower()
	}
	guest.Boot(t, s.servers...)
	s.waitReady(t)
	s.waitWorking(t, s.servers...)
}
