package notifier

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAnOutputThatIsNotUTF8SetsNoParam(t *testing.T) {
	spec := &model.JobSpec{Params: []model.Param{{Name: "customer"}}}
	if params, err := paramsIn("{\"customer\": \"M\xfcller\"}", spec); err == nil {
		t.Errorf("got %q, want an error", params)
	}
}
