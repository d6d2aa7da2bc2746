package proc

import (
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

//rota:suite system
func TestContainerPullUsesProxy(t *testing.T) {
	c := newContainers(t, 0)
	connects := make(chan string, 100)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodConnect {
			connects <- r.Host
		}
		w.WriteHeader(http.StatusForbidden)
	}))
	defer proxy.Close()
	pullEnv := []string{"HTTP_PROXY=" + proxy.URL, "HTTPS_PROXY=" + proxy.URL}

	// Podman reaches 127.0.0.1 without a proxy. 0.0.0.0 is not exempt, and also stays on this machine.
	_, port, _ := net.SplitHostPort(proxy.Listener.Addr().String())
	pull := c.request("pull", "true")
	pull.Container.Image, pull.Container.Pull, pull.Container.PullEnv = "0.0.0.0:"+port+"/image:1", "", pullEnv
	if r := c.run(pull); len(connects) == 0 {
		t.Errorf("the pull did not use the proxy: %s", r.Error)
	}

	local := c.request("local", "env")
	local.Container.PullEnv = pullEnv
	if r := c.run(local); r.Outcome != model.AttemptSucceeded || strings.Contains(string(r.Tail), proxy.URL) {
		t.Errorf("the container has the proxy's address, or failed: %s %s", r.Error, r.Tail)
	}
}
