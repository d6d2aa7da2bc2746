package report

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestWhySaysHowLongAnAssignedRunWaitsForItsNode(t *testing.T) {
	const wait = "it is not replaced until noon"
	for name, tt := range map[string]struct {
		noted          string
		cancel         bool
		wantKind, want string
	}{
		"unreachable": {noted: model.CauseNodeLost, wantKind: model.CauseNodeLost, want: "task main: " + wait},
		"full disk":   {noted: model.CauseDiskFull, wantKind: model.CauseDiskFull, want: "the note; " + wait},
		"cancelled":   {noted: model.CauseNodeLost, cancel: true, wantKind: model.CauseCancelled, want: "task main: " + wait},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, hourly("j"))
			w.skip("j", "", 1)
			id := fsm.First(w.Store.Read().Held()).RunID
			w.Do(model.OpNoteWaits, fsm.NoteWaits{Waits: []fsm.Wait{{RunID: id, Cause: model.Cause{Kind: tt.noted, Node: "n1", Text: "the note"}}}})
			if tt.cancel {
				w.Do(model.OpCancelRun, fsm.CancelRun{At: w.now, ID: id})
			}
			s := w.state()
			s.Waiting = func(*model.Shard) string { return wait }
			cause := s.WhyRun(s.Run(id), time.UTC).Cause
			if !cause.Is(tt.wantKind) || !strings.HasSuffix(cause.Text, tt.want) {
				t.Errorf("got the cause %#v, want the kind %s and a text that ends with %q", cause, tt.wantKind, tt.want)
			}
		})
	}
}
