package runs

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestPrintedItemsAreMaskedAndBounded(t *testing.T) {
	for name, c := range map[string]struct {
		state model.RunState
		task  model.RunTask
		want  api.ItemList
	}{
		"masked": {
			task: model.RunTask{Items: []string{"a", "key=secret"}, Masked: &model.MaskedOutput{Items: []string{"a", "key=***"}}},
			want: api.ItemList{First: []string{"a", "key=***"}, Total: 2},
		},
		"many": {
			task: model.RunTask{Items: slices.Repeat([]string{"a"}, 1001)},
			want: api.ItemList{First: slices.Repeat([]string{"a"}, 1000), Total: 1001},
		},
		"long": {
			task: model.RunTask{Items: []string{strings.Repeat("a", 129)}},
			want: api.ItemList{First: []string{strings.Repeat("a", 125) + "…"}, Total: 1},
		},
		"empty":   {state: model.RunFailed},
		"dropped": {state: model.RunSucceeded, want: api.ItemList{Dropped: true}},
	} {
		if diff := cmp.Diff(&c.want, printedItems(&model.Run{State: c.state}, &c.task)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
