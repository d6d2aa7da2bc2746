package runs

import (
	"regexp"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestStatusListsEveryFailedStart(t *testing.T) {
	run := retrying(time.Unix(1_700_000_000, 0))
	shard := &run.Tasks[0].Items[0]
	shard.State, shard.Past = model.ShardFailed, nil
	for i, node := range []string{"id1", "id2", "id3", "id1", "id1"} {
		shard.Current = model.Attempt{Number: i + 1, Node: node, Error: "no such file", ExitResult: model.ExitResult{Outcome: model.AttemptStartFailed}}
		shard.Past = append(shard.Past, shard.Current)
	}
	shard.Past = shard.Past[:4]
	var out app.Output
	s := runStatus{run: run, names: map[string]string{"id1": "n1", "id2": "n2", "id3": "n3"}}
	s.write(&out)
	want := `WHY\nmain +0 +5 +start_failed .*\n\nFailed starts .*\nTASK.*\nmain +n1 +1, 4 +no such file\nmain +n2 +2 .*\nmain +n3 +3 `
	if !regexp.MustCompile(want).MatchString(out.String()) {
		t.Error(out.String())
	}
}
