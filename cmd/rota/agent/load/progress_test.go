package load

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestProgressIsBoundedAndExpires(t *testing.T) {
	var table ProgressTable
	note := func(shard int, now int64) bool {
		return table.Note(model.AttemptProgress{Attempt: model.AttemptRef{Shard: shard}, Progress: model.Progress{Percent: 1}}, now)
	}
	for i := range MaxProgress {
		note(i, 0)
	}
	const later = int64(forgetProgress)
	if note(MaxProgress, 1) || !note(0, later-1) {
		t.Error("a full table must refuse new attempts, and only those")
	}
	if found := table.Of([]model.AttemptRef{{Shard: 0}, {Shard: 1}}, later); found[0] == nil || found[1] != nil {
		t.Errorf("a repeated and an expired entry: %v", found)
	}
	if !table.InUse(later) || table.InUse(2*later) {
		t.Error("the table must be in use until its last entry has expired")
	}
}
