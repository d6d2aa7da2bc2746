package api_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestTextThatIsNotUTF8IsNotSent(t *testing.T) {
	client, err := api.NewClient("http://127.0.0.1:1")
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	_, err = client.StartRun(t.Context(), model.JobKey{Namespace: "default", Name: "a"}, api.RunOptions{Params: map[string]string{"customer": "M\xfcller"}})
	if !errors.Is(err, model.ErrInvalid) || !strings.Contains(err.Error(), "params/customer is not UTF-8") {
		t.Errorf("got %v", err)
	}
}
