package e2e

import (
	"os"
	"os/user"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestImportedCrontab: a line runs on its node as cron would have run it, and the API converts it as the command does.
func TestImportedCrontab(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	node, file := c.Followers()[0], filepath.Join(t.TempDir(), "mine")
	awaitFormat(t, node)
	const text = "WORD = ${é} %\n" + `0 0 1 1 * echo "$ROTA_NODE $PWD ${WORD}" '${run.id} $${a} \%{b}'; cat%one \% $HOME%two` + "\n"
	me, err := user.Current()
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	command := []string{"import", "crontab", file, "--node", "n2", "--timezone", "UTC"}
	printed := ask(t, c, node, command...).Stdout
	request := api.ImportRequest{Format: "crontab", Files: []api.JobFile{{Name: file, Text: text}}, Node: "n2", Timezone: "UTC", User: me.Username}
	if answer, err := node.Client().Import(t.Context(), request); err != nil || !answer.Complete || answer.Parts[0] != printed {
		t.Errorf("%+v, %v; the command printed\n%s", answer, err, printed)
	}
	request.Node = ""
	if _, err := node.Client().Import(t.Context(), request); api.ErrorCode(err) != api.CodeBadRequest {
		t.Errorf("without a node: %v", err)
	}

	ask(t, c, node, append(command, "--apply")...)
	name := strings.Split(printed, `"`)[1]
	got := ask(t, c, node, "run", name, "--follow").Stdout
	for _, want := range []string{"n2 " + me.HomeDir + " ${é} % ${run.id} $${a} %{b}\n", "one % $HOME\n", "two\n"} {
		if !strings.Contains(got, want) {
			t.Errorf("want %q in\n%s", want, got)
		}
	}
}
