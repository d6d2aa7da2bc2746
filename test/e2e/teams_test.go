package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestTeamsShareACluster follows two teams with isolated tokens through a real cluster, by way of its followers.
func TestTeamsShareACluster(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t), Args: []string{"--audit-log"}})
	node := c.Followers()[0]
	must := func(r cluster.Result) string {
		t.Helper()
		if r.Code != 0 {
			t.Fatalf("%+v", r)
		}
		return r.Stdout
	}
	says := func(what string, run func() cluster.Result, text string) (output string) {
		t.Helper()
		cluster.Eventually(t, settleWithin, what, func() error {
			r := run()
			if output = r.Stdout + r.Stderr; !strings.Contains(output, text) {
				return errOf(r)
			}
			return nil
		})
		return output
	}
	type cli func(stdin string, args ...string) cluster.Result
	team := func(namespace string) cli {
		token := strings.TrimSpace(must(c.CLI(node, "token", "create", namespace, "--role", "operator", "--namespace", namespace, "--as", "nobody", "--isolated")))
		return func(stdin string, args ...string) cluster.Result {
			return c.StartCLIWith(node, []string{"ROTA_TOKEN=" + token}, stdin, append(args, "--namespace", namespace)...).Wait()
		}
	}
	awaitFormat(t, node)
	web, billing := team("web"), team("billing")
	must(c.StartCLI(node, `pool "db" { limit = 1 }`, "apply", "-").Wait())
	must(c.CLI(node, "quotas", "set", "billing", "--weight", "1", "--jobs", "2"))
	job := func(name, more string) string {
		return fmt.Sprintf("job %q {\n task \"main\" {\n command = \"/bin/sleep\"\n args = [\"600\"]\n user = \"nobody\"\n %s\n }\n}\n", name, more)
	}
	const usesPool = `pool = "db"`
	must(billing(job("invoices", usesPool)+job("reminders", ""), "apply", "-"))
	says("a third job", func() cluster.Result { return billing(job("third", ""), "apply", "-") }, "max_jobs is 2")
	must(web("s3cret", "secret", "put", "key"))
	must(web(job("deploy", usesPool), "apply", "-"))
	must(billing("", "run", "invoices"))
	says("the first run", func() cluster.Result { return billing("", "why", "invoices") }, "has been running")
	must(billing("", "run", "reminders"))
	says("the quota", func() cluster.Result { return billing("", "why", "reminders") }, "weight quota of namespace billing")

	must(web("", "run", "deploy"))
	seen := says("the pool", func() cluster.Result { return web("", "why", "deploy") }, "held by a job of another namespace")
	for _, command := range []string{"top", "nodes", "audit", "health", "quotas", "jobs", "runs"} {
		r := web("", command)
		seen += r.Stdout + r.Stderr
	}
	if strings.Contains(seen, "invoices") || strings.Contains(seen, "billing") {
		t.Errorf("one team sees the other:\n%s", seen)
	}
	says("the admin's view", func() cluster.Result { return c.CLI(node, "why", "deploy", "--namespace", "web") }, "invoices")

	must(c.CLI(node, "pause", "--all", "--binding"))
	must(c.CLI(node, "quotas", "set", "billing", "--weight", "none"))
	says("a resume", func() cluster.Result { return web("", "resume", "deploy") }, "binding pause")
	says("the run that waited for the quota", func() cluster.Result { return billing("", "ready") }, "waiting for an admin to end the binding pause")
	must(c.CLI(node, "resume", "--all"))
	says("the run that waited for the pause", func() cluster.Result { return billing("", "why", "reminders") }, "has been running")
	says("the last use", func() cluster.Result { return c.CLI(node, "token", "list", "-o", "json") }, "last_used_at")
	cluster.Eventually(t, settleWithin, "the audit in the log", func() error {
		if log := c.Followers()[1].Log(); !strings.Contains(log, `"command":"put_secret","subject":"secret web/key","namespaces":"web"}`) {
			return fmt.Errorf("it is not in the log:\n%s", log)
		}
		return nil
	})
}
