package e2e

import (
	"fmt"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
	"github.com/rota-scheduler/rota/test/cluster"
)

const silenceFile = `
receiver "slack" "ops" {
  url             = %q
  on              = ["failure"]
  group_for       = "1s"
  repeat_interval = "1h"
  language        = "zh"
  timezone        = "Asia/Shanghai"
}
job "poison" {
  task "t" { command = "/bin/false" }
}
job "waiting" {
  task "t" { command = "/bin/false" }
}
job "known" {
  labels = { team = "data" }
  task "t" { command = "/bin/false" }
}
`

// TestSilencedAndRefusedAlerts has three jobs fail: one is silenced, and the chat refuses every message about the second.
//
//rota:suite long
func TestSilencedAndRefusedAlerts(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	chat := sendtest.New("slack", sendtest.Options{Forbidden: "poison"})
	server := httptest.NewServer(chat)
	defer server.Close()
	node := c.Followers()[0]
	awaitFormat(t, node)
	rota := func(stdin, command, want string) (match []string) {
		t.Helper()
		cluster.Eventually(t, settleWithin, "rota "+command, func() error {
			got := c.StartCLI(node, stdin, strings.Fields(command)...).Wait()
			if match = regexp.MustCompile(want).FindStringSubmatch(got.Stdout + got.Stderr); match == nil {
				return fmt.Errorf("%+v, want %q", got, want)
			}
			return nil
		})
		return match
	}
	awaitMessage := func(want string) {
		t.Helper()
		cluster.Eventually(t, settleWithin, "a message with "+want, func() error {
			if !regexp.MustCompile(want).MatchString(strings.Join(chat.Texts(), "\n")) {
				return fmt.Errorf("the chat has %q, and refused %q", chat.Texts(), chat.Refused())
			}
			return nil
		})
	}
	rota(fmt.Sprintf(silenceFile, server.URL+chat.Path()), "apply -", "receiver ops +created")
	id := rota("", "silence --label team=data --for 1d --reason migration", `(?s)covers 1 job.*rota silence expire (\w+)`)[1]
	for _, job := range []string{"known", "poison", "waiting"} {
		rota("", "run --wait "+job, "failed")
	}
	awaitMessage(`(?s)waiting 失败.*UTC\+08:00`)
	rota("", "notifications --status failed", `(?s)poison.*invalid_blocks.*Some alerts are silenced`)
	rota("", "silence list", id+` +jobs with team=data.* active .* 1 .*migration`)
	rota("", "silence list -o json", `"suppressed": 1`)
	rota("", "job known", `Silenced +until .*migration`)
	rota("", "jobs", `known .*failed, silenced`)
	rota("", "health", `known.*silenced until`)
	if texts := chat.Texts(); len(texts) != 1 {
		t.Errorf("during the silence the chat has %q", texts)
	}
	rota("", "silence expire "+id, "ended at")
	awaitMessage("known 失败.*仍未解决")
	rota("", "audit", "(?s)expire_silence.*put_silence")
}
