package app

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
)

func TestWorkerServesNoAPI(t *testing.T) {
	for _, onWorker := range []bool{false, true} {
		a := &App{used: used{onWorker: onWorker}}
		err := a.inContext(fmt.Errorf("listing: %w", api.ErrNoServer))
		if !errors.Is(err, api.ErrNoServer) || strings.Contains(err.Error(), "a worker serves no API") != onWorker {
			t.Errorf("on a worker: %t, error: %v", onWorker, err)
		}
	}
}
