package e2e

import (
	"errors"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"github.com/rota-scheduler/rota/test/cluster"
)

const wideNamesFile = `
pool "数据库" { limit = 2 }
job "数据备份" {
  namespace = "生产"
  region    = "华东"
  param "日期" { default = "昨天" }
  task "导出" {
    driver  = "shell"
    command = "echo $ROTA_JOB $ROTA_TASK $ROTA_NODE $ROTA_PARAM_U65E5U671F ${params.日期}"
    pools   = { 数据库 = 1 }
    constraint {
      attribute = "label.größe"
      value     = "groß"
    }
  }
  task "检查" {
    depends_on = ["导出"]
    command    = "echo"
    args       = ["${tasks.导出.output}", "${node.labels.größe}"]
    constraint {
      attribute = "label.größe"
      value     = "groß"
    }
  }
}
job "每秒" {
  namespace = "生产"
  schedule { every = "1s" }
  task "空" { driver = "noop" }
}
`

// TestNamesOfEveryScript follows a job through the command line whose names, and those of
// its nodes, are in no ASCII; the agents, the file and the commands write them in different
// forms.
//
//rota:suite long
func TestNamesOfEveryScript(t *testing.T) {
	t.Parallel()
	names := []string{"节点一", "Müller", "узел-3"}
	c := cluster.New(t, cluster.Options{NodeArgs: func(i int) []string {
		args := []string{"--name", norm.NFD.String(names[i]), "--region", "华东"}
		if names[i] == "Müller" {
			args = append(args, "--label", norm.NFD.String("größe=groß"))
		}
		return args
	}})
	for i, n := range c.Nodes {
		n.Name = names[i]
		n.Start()
	}
	c.WaitReady()
	apply(t, c, wideNamesFile)

	const key = "生产/数据备份"
	for _, n := range c.LeaderLast() {
		run := func(says string, args ...string) string {
			t.Helper()
			r := c.CLI(n, append([]string{"--namespace", "生产"}, args...)...)
			if r.Code != 0 || !strings.Contains(r.Stdout, says) {
				t.Errorf("%s, rota %s: exit code %d, want %q in\n%s%s", n.Name, strings.Join(args, " "), r.Code, says, r.Stdout, r.Stderr)
			}
			return r.Stdout
		}
		id := strings.TrimSpace(run("", "run", "--quiet", "--wait", "--param", "日期=今天", "数据备份"))
		run("数据备份 导出 Müller 今天 今天\n", "logs", id, "导出")
		run("数据备份 导出 Müller 今天 今天 groß\n", "logs", id, "检查")
		run("数据备份 导出 ", "logs", "数据备份", "导出")
		run("Müller", "status", id)
		run(key, "jobs")
		run(id, "runs", "数据备份")
		run(key, "pause", "数据备份")
		run(key, "resume", "数据备份")
		run("数据库", "pools")
		run("Müller is draining", "node", "drain", norm.NFD.String("Müller"))
		run("Müller is ready", "node", "ready", "Müller")
	}
	cluster.Eventually(t, settleWithin, "a fire", func() error {
		if r := c.CLI(c.Leader(), "fires", "--namespace", "生产", "每秒"); !strings.Contains(r.Stdout, "ran") {
			return errors.New(r.Stdout + r.Stderr)
		}
		return nil
	})
	for _, args := range [][]string{{"delete", "--namespace", "生产", "数据备份"}, {"pools", "delete", "数据库"}} {
		if r := c.CLI(c.Followers()[0], args...); r.Code != 0 {
			t.Errorf("rota %s: %s", strings.Join(args, " "), r.Stderr)
		}
	}
}
