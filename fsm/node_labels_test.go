package fsm

import (
	"errors"
	"maps"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestLabelsOfAWorkerSurviveItsRestart(t *testing.T) {
	l := labWithWorker(t)
	l.must(model.OpSetNodeLabels, SetNodeLabels{ID: "w", Set: map[string]string{"role": "web", "rack": "7"}})
	l.must(model.OpSetNodeLabels, SetNodeLabels{ID: "w", Remove: []string{"gpu"}})
	l.must(model.OpRegisterWorker, RegisterWorker{At: l.now, ID: "w", Worker: workerNamed("w", 2)})
	if got := l.view().Node("w").Labels; !maps.Equal(got, map[string]string{"role": "web", "rack": "7"}) {
		t.Errorf("the worker has the labels %v", got)
	}
	if got := l.view().Token(newToken("farm", "").ID).Place.Labels; !maps.Equal(got, map[string]string{"gpu": "yes"}) {
		t.Errorf("its join token has the labels %v", got)
	}
	for want, cmd := range map[error]SetNodeLabels{
		model.ErrConflict: {ID: "server", Set: map[string]string{"a": "b"}},
		model.ErrInvalid:  {ID: "w", Set: map[string]string{"a": strings.Repeat("b", model.MaxWorkerLabelBytes)}},
		model.ErrNotFound: {ID: "nobody"},
	} {
		if err := l.apply(model.OpSetNodeLabels, cmd).Err; !errors.Is(err, want) {
			t.Errorf("node %s: got %v, want %v", cmd.ID, err, want)
		}
	}
}
