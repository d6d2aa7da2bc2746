package fsm

import (
	"bytes"
	"io"
	"testing"
	"unsafe"

	"github.com/hashicorp/go-msgpack/v2/codec"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestLoadedRowsShareTheirStrings(t *testing.T) {
	const runs, tasks, shards = 8, 9, 10 // the numbers of the tables in a snapshot
	var snapshot bytes.Buffer
	rows := &rowWriter{w: &snapshot, encoder: codec.NewEncoderBytes(nil, model.Msgpack)}
	rows.write(snapshotHeader{Version: snapshotVersion})
	rows.write(&model.Run{ID: "run-1", Namespace: "data", Job: "load", State: model.RunSucceeded}, runs)
	rows.write(&model.RunTask{RunID: "run-1", Name: "main", State: model.TaskSucceeded}, tasks)
	rows.write(&model.Shard{RunID: "run-1", Task: "main", Namespace: "data", Job: "load", State: model.ShardSucceeded}, shards)
	snapshot.WriteByte(0)
	store := NewStore(func(err error) { t.Error(err) })
	if err := store.Restore(io.NopCloser(&snapshot)); err != nil {
		t.Fatal(err)
	}
	v := store.Read()
	run, task, shard := v.Run("run-1"), v.Task("run-1", "main"), v.Shard("run-1", "main", 0)
	for want, texts := range map[string][2]string{
		"run-1": {run.ID, shard.RunID}, "load": {run.Job, shard.Job}, "main": {task.Name, shard.Task}, "succeeded": {string(run.State), string(task.State)},
	} {
		if texts[0] != want || texts[1] != want || unsafe.StringData(texts[0]) != unsafe.StringData(texts[1]) {
			t.Errorf("got %q, want %q twice in the same memory", texts, want)
		}
	}
}
