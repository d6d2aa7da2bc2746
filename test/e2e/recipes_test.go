package e2e

import (
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
	"github.com/rota-scheduler/rota/test/cluster"
)

// recipeProgram replaces each program that a recipe runs. It prints its arguments, appends them to the file PROGRAM.args
// and its node to PROGRAM.calls, and fails if the file PROGRAM.broken names that node.
const recipeProgram = `#!/bin/sh
echo "$@" | tee -a "$0.args"
echo "$ROTA_NODE" >> "$0.calls"
! grep -qs "$ROTA_NODE" "$0.broken"
`

var cronAttribute = regexp.MustCompile(`cron += "[^"]*"`)

// recipeBench is a secured cluster for the recipes. Its nodes find their programs in dir.
type recipeBench struct {
	pipelineBench
	keyFile string
}

// TestRecipes runs the jobs and the commands of docs/jobs/recipes.md.
func TestRecipes(t *testing.T) {
	t.Parallel()
	needPrograms(t, "curl", "gzip", "bash", "openssl")
	shared := recipeBench{pipelineBench{t: t, dir: t.TempDir()}, cluster.NewKeyFile(t)}
	for name := range strings.FieldsSeq("pg_dump journalctl systemctl curl close-books load-orders deploy-shop deploy-site") {
		shared.write(shared.path(name), recipeProgram)
	}
	shared.c = cluster.Start(t, cluster.Options{
		KeyFile: shared.keyFile, Args: []string{"--label", "role=web"}, Env: []string{"PATH=" + shared.dir + ":" + os.Getenv("PATH")},
	})
	awaitFormat(t, shared.c.Nodes[0])
	for _, recipe := range []struct {
		name string
		test func(*recipeBench)
	}{
		{"every host", (*recipeBench).everyHost},
		{"rolling restart", (*recipeBench).rollingRestart},
		{"month-end", (*recipeBench).monthEnd},
		{"incremental load", (*recipeBench).incrementalLoad},
		{"inbox", (*recipeBench).inbox},
		{"webhook", (*recipeBench).webhook},
		{"Git pushes", (*recipeBench).gitPushes},
		{"backup", (*recipeBench).backup}, // last, because its receiver would report the failures of the other recipes
	} {
		t.Run(recipe.name, func(t *testing.T) {
			b := shared
			b.t = t
			recipe.test(&b)
		})
	}
}

func (b *recipeBench) backup() {
	slack := sendtest.New("slack", sendtest.Options{})
	server := httptest.NewServer(slack)
	defer server.Close()
	b.write(b.path("url.txt"), server.URL+slack.Path()+"\n")
	b.shell(b.block("url.txt"))
	b.apply("backup-shop")

	b.write(b.path("pg_dump.broken"), "n2")
	b.wantFailure(b.start("backup-shop"))
	if files := b.shell("ls"); strings.Contains(files, ".sql.gz") {
		b.t.Errorf("the failed dump has left a backup:\n%s", files)
	}
	cluster.Eventually(b.t, settleWithin, "the alert", func() error {
		if got := strings.Join(slack.Texts(), "\n"); !strings.Contains(got, "backup-shop failed") {
			return fmt.Errorf("the chat has %q", got)
		}
		return nil
	})

	b.write(b.path("pg_dump.broken"), "")
	awaitSuccess(b.t, b.c, b.start("backup-shop"))
	if got := b.shell("gzip -dc shop-20*.sql.gz"); got != "shop\n" {
		b.t.Errorf("the backup contains %q", got)
	}
}

func (b *recipeBench) everyHost() {
	b.apply("trim-journal")
	b.shell(b.block("rota run trim-journal"))
	b.wantNodes(slices.Sorted(slices.Values(b.calls("journalctl"))), "n1", "n2", "n3")
}

func (b *recipeBench) rollingRestart() {
	b.apply("restart-shop")
	b.write(b.path("curl.broken"), "n2")
	id := b.start("restart-shop")
	b.wantFailure(id)
	b.wantNodes(b.calls("systemctl"), "n1", "n2")

	b.write(b.path("curl.broken"), "")
	b.rota("retry", id)
	awaitSuccess(b.t, b.c, id)
	b.wantNodes(b.calls("systemctl"), "n1", "n2", "n2", "n3")
}

func (b *recipeBench) monthEnd() {
	b.apply("month-end")
	b.rota("backfill", "month-end", "--from", "2025-10-01T00:00:00Z", "--to", "2026-01-01T00:00:00Z")
	days := []string{"2025-10-31", "2025-11-28", "2025-12-30"} // the months end on a Friday, a Sunday and a holiday
	for i, run := range b.backfilled("month-end", len(days)) {
		if got := run.For.Time().UTC().Format("2006-01-02 15:04"); got != days[i]+" 17:00" {
			b.t.Errorf("run %d is for %s UTC, want %s", i, got, days[i])
		}
		b.wantOutput(run.ID, "close", "--month "+days[i][:7])
	}
}

func (b *recipeBench) incrementalLoad() {
	b.apply("load-orders")
	load := func(at string) string { return b.start("load-orders", "--time", at) }
	b.wantOutput(load("2026-03-02T01:00:00Z"), "load", "--since 1970-01-01T00:00:00Z --until 2026-03-02T01:00:00Z")
	b.write(b.path("load-orders.broken"), "n1 n2 n3")
	b.wantFailure(load("2026-03-02T02:00:00Z"))
	b.write(b.path("load-orders.broken"), "")
	b.wantOutput(load("2026-03-02T03:00:00Z"), "load", "--since 2026-03-02T01:00:00Z --until 2026-03-02T03:00:00Z")
}

func (b *recipeBench) inbox() {
	b.shell("mkdir -p inbox/done")
	b.apply("load-inbox")
	want := "a b.csv\nc.csv\n"
	// The node ignores the files that are there when it first looks, so the first run is started by hand.
	b.shell(`touch "inbox/a b.csv" inbox/c.csv inbox/.d.csv`)
	awaitSuccess(b.t, b.c, b.start("load-inbox"))
	if got := b.shell("ls -A inbox/done"); got != want {
		b.t.Errorf("the loaded files are %q, want %q", got, want)
	}
	b.shell("mv inbox/.d.csv inbox/d.csv")
	cluster.Eventually(b.t, settleWithin, "the run for the new file", func() error {
		_, err := os.Stat(b.path("inbox/done/d.csv"))
		return err
	})
}

func (b *recipeBench) webhook() {
	b.apply("deploy")
	b.shell(b.block("rota token create"))
	call := b.block("Idempotency-Key")
	b.shell(call + call)
	b.shell("! " + strings.NewReplacer("v2.4.0", "main", "build-1234", "build-1235").Replace(call))
	runs := b.runs("deploy")
	if len(runs) != 1 {
		b.t.Fatalf("a repeated call and an invalid call have started %d runs, want 1", len(runs))
	}
	b.wantOutput(runs[0].ID, "deploy", "v2.4.0")
}

func (b *recipeBench) path(name string) string { return filepath.Join(b.dir, name) }

// block returns the code block that contains a text, with the hosts, users and directories of the test.
func (b *recipeBench) block(text string) string {
	b.t.Helper()
	user := strconv.Quote(strconv.Itoa(os.Getuid()))
	return strings.NewReplacer(
		`"db1"`, `"n2"`, `"sftp1"`, `"n2"`, "/srv/inbox", b.path("inbox"),
		`"postgres"`, user, `"root"`, user, "/var/backups/shop", b.dir,
		"192.0.2.11:7700", b.c.HTTPAddrs()[0],
	).Replace(example(b.t, "jobs/recipes.md", text))
}

// apply applies the file of a job. Its schedule ends in the past, so that the time of day cannot affect the test.
func (b *recipeBench) apply(job string) {
	b.t.Helper()
	file := b.block(fmt.Sprintf("job %q", job))
	apply(b.t, b.c, cronAttribute.ReplaceAllString(file, "\n$0\nnot_after = \"2026-04-01T00:00:00Z\"\n"))
}

// shell runs commands in dir as an administrator would on a server, and returns their output.
func (b *recipeBench) shell(script string) string {
	b.t.Helper()
	env := []string{"dir=" + b.dir, "rota=" + cluster.Binary(b.t), "ROTA_ADDR=" + b.c.Nodes[0].Addr(b.c), "ROTA_KEY_FILE=" + b.keyFile, "no_proxy=*"}
	return runScript(b.t, "sh", `set -e; cd "$dir"; rota() { "$rota" "$@"; }; `+script, env)
}

// calls returns the nodes that have run a program, in the order of the calls.
func (b *recipeBench) calls(program string) []string {
	b.t.Helper()
	return strings.Fields(b.shell("cat " + program + ".calls"))
}

func (b *recipeBench) wantNodes(got []string, want ...string) {
	b.t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		b.t.Errorf("nodes (-want +got):\n%s", diff)
	}
}

func (b *recipeBench) wantFailure(id string) {
	b.t.Helper()
	if waitRun(b.t, b.c.Client(0), id).State != model.RunFailed {
		b.t.Fatalf("the run has not failed: %s", b.c.DescribeRun(id))
	}
}
