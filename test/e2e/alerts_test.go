package e2e

import (
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

const alertsFile = `
receiver "dingtalk" "ops" {
  url       = secret("ding-url")
  secret    = %q
  on        = ["failure"]
  group_for = "5s"
}
receiver "command" "count" {
  command   = "/bin/sh"
  args      = ["-c", "echo $ROTA_EVENT $ROTA_COUNT >> %s"]
  on        = ["failure"]
  group_for = "5s"
}
`

// TestAlertsOfABurst follows the manual on a secured cluster: a receiver with a wrong key is tested and corrected.
// Then 500 programs fail, and the leader is killed while their notifications wait.
//
//rota:suite long
func TestAlertsOfABurst(t *testing.T) {
	const jobs, key = 500, "SECright0123456789"
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	robot := sendtest.New("dingtalk", sendtest.Options{Secret: key})
	server := httptest.NewServer(robot)
	defer server.Close()
	node, counts := c.Followers()[0], filepath.Join(t.TempDir(), "counts")
	awaitFormat(t, node)
	var printed strings.Builder
	rota := func(stdin, command string, code int, want string) {
		t.Helper()
		got := c.StartCLI(node, stdin, strings.Fields(command)...).Wait()
		if printed.WriteString(got.Stdout + got.Stderr); got.Code != code || !regexp.MustCompile(want).MatchString(got.Stdout+got.Stderr) {
			t.Fatalf("rota %s: %+v, want exit code %d and %q", command, got, code, want)
		}
	}
	rota(fmt.Sprintf(alertsFile, "SECwrong0123456789", counts), "apply -", 0, `(?s)receiver ops +created.*rota secret put ding-url`)
	rota(server.URL+robot.Path(), "secret put ding-url", 0, "")
	if len(robot.Refused()) > 0 {
		t.Error("the robot was contacted before anything had happened")
	}
	rota("", "notify test ops", 1, "did not accept.*310000")
	rota(fmt.Sprintf(alertsFile, key, counts), "plan -", 3, `~ receiver ops \(dingtalk\): changes secret`)
	rota(fmt.Sprintf(alertsFile, key, counts), "apply -", 0, "receiver ops +updated")
	rota("", "notify test ops", 0, "accepted a test message")

	var burst strings.Builder
	for i := range jobs {
		fmt.Fprintf(&burst, "job \"j%d\" {\n after = [\"first\"]\n task \"t\" { command = \"/bin/false\" }\n}\n", i)
	}
	rota(burst.String()+"job \"first\" {\n task \"t\" { command = \"/bin/true\" }\n}\n", "apply -", 0, "")
	began := time.Now()
	rota("", "run first", 0, "")
	awaitReceivers(t, node, "all have failed", func(r *api.Receiver) bool { return r.Open == jobs })
	c.Leader().Kill()
	awaitReceivers(t, node, "all is sent", func(r *api.Receiver) bool { return r.Pending == 0 })
	if texts, most := robot.Texts()[1:], int(time.Since(began)/(5*time.Second))+2; len(texts) > most || failuresIn(texts) < jobs {
		t.Errorf("%d messages stand for %d failures, want at most %d for all: %q", len(texts), failuresIn(texts), most, texts)
	}
	if text, err := os.ReadFile(counts); err != nil || !strings.HasPrefix(string(text), "failure ") || len(text) > 500 {
		t.Errorf("the command has written %q, %v", text, err)
	}

	rota("", "receivers", 0, `ops +dingtalk .* 500 .* ok`)
	rota("", "receivers -o json", 0, `"secret": "\(redacted\)"`)
	rota("", "audit --limit 0", 0, "receiver ops")
	rota("", "receivers delete ops", 0, "Deleted")
	for _, n := range c.Nodes {
		printed.WriteString(n.Log())
	}
	if found := regexp.MustCompile(`.*(SECright|SECwrong|` + sendtest.Token + `).*`).FindString(printed.String()); found != "" {
		t.Errorf("a secret shows: %s", found)
	}
}

// awaitReceivers waits until something holds of every receiver.
func awaitReceivers(t *testing.T, n *cluster.Node, what string, holds func(*api.Receiver) bool) {
	t.Helper()
	cluster.Eventually(t, 2*settleWithin, what, func() error {
		list, err := n.Client().Receivers(t.Context(), api.AllNamespaces, api.Page{}, api.Read{Consistent: true})
		for i := range list.Items {
			if r := &list.Items[i]; !holds(r) {
				return fmt.Errorf("receiver %s: %+v", r.Spec.Name, r.ReceiverStatus)
			}
		}
		return err
	})
}

// failuresIn adds up the jobs that the titles of messages name.
func failuresIn(texts []string) (sum int) {
	for _, text := range texts {
		n := 1
		if m := regexp.MustCompile(`(\d+) jobs failed`).FindStringSubmatch(text); m != nil {
			n, _ = strconv.Atoi(m[1]) // it is digits
		}
		sum += n
	}
	return sum
}
