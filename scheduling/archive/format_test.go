package archive

import (
	"encoding/hex"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Files outlive the program that wrote them, so these encodings never change within a fileFormat.
func TestEncodingOfTheIndex(t *testing.T) {
	run := runAt(10, jobs[0], model.RunFailed)
	run.Run.StartedBy, run.Run.Params, run.Run.RetryWait = "ann", map[string]string{"day": "1"}, 5
	fire := &model.Fire{Namespace: "default", Job: "a", ScheduledAt: epoch, Until: epoch + minute, Count: 2, Outcome: model.OutcomeSkipped}
	for _, c := range []struct {
		record fsm.Record
		want   string
	}{
		{run, "009efb36117d50566e21020000000000000009523030303030313000000000000000000a " +
			"000080e090e6bed58bfb2f80b09dc2df0102000ac000240040000800046d61696e02fe8dce1cf015e510"},
		{fsm.Record{Index: 10, Fire: fire}, "019efb36117d50566e120017fb16d83be0000000000000000000000a 000080e0ba84bf032a95226d"},
		{fsm.Record{Index: 10, Audit: &model.AuditRow{Seq: 3, Actor: model.Actor{At: epoch}}}, "028a5edab2826324430000000000000000000300000000000000000a 0000808080be87b68bfb2f0036acc6c8"},
	} {
		e := entryOf(&c.record)
		key := slices.Concat(e.orderKey(), e.idKey())
		if got := hex.EncodeToString(key) + " " + hex.EncodeToString(seal(key, e.value())); got != c.want {
			t.Errorf("type %d is encoded as %s", e.typ, got)
		}
	}
}

func TestEveryTriggerCanBeStored(t *testing.T) {
	for _, trigger := range model.Triggers() {
		if i := slices.Index(storedTriggers, trigger); i < 0 || i >= 1<<(16-classBits) {
			t.Errorf("append %s to storedTriggers, which has room for 16", trigger)
		}
	}
}

func FuzzDecode(f *testing.F) {
	record := runAt(10, jobs[0], model.RunFailed)
	e := entryOf(&record)
	f.Add(slices.Concat(e.orderKey(), e.idKey()), e.value())
	f.Add([]byte{}, appendPiece(nil, piece{runRecord, 10, model.Marshal(record.Run)}))
	f.Add([]byte{}, model.Marshal(wireRecordsOf([]fsm.Record{record})))
	a := &Archive{codec: newCodec()}
	f.Fuzz(func(t *testing.T, key, value []byte) {
		var e Entry
		if e.decode(key, value) == nil && len(slices.Collect(e.Tasks())) > len(value) {
			t.Error("an entry has more tasks than bytes")
		}
		if pieces, _ := splitPieces(value); len(pieces) > len(value) {
			t.Error("a block has more pieces than bytes")
		}
		if b, err := a.batchOf(model.LogRange{Last: 10}, &Chunk{Last: 10, Records: a.codec.pack(nil, value)}); err == nil {
			for i := range b.records {
				entryOf(&b.records[i])
				detailsOf(&b.records[i])
			}
		}
	})
}
