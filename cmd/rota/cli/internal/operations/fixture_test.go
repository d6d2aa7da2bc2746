package operations

import (
	"encoding/json"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/transport/api"
)

// present is when the tests take place.
var present = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

// answer is a handler that gives one answer.
func answer(status int, v any) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set(api.HeaderIndex, "42")
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(v)
	}
}
