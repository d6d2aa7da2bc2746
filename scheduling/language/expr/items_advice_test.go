package expr

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestPlainLinesInPlaceOfJSONGetAdvice(t *testing.T) {
	for output, want := range map[string]bool{"a\nb\n": true, "1\n": true, "": false, `["a",`: false, `{"a":1}`: false} {
		_, err := ParseList([]byte(output), model.ItemsJSON)
		if err == nil || strings.Contains(err.Error(), `items_format = "lines"`) != want {
			t.Errorf("%q: %v", output, err)
		}
	}
}
