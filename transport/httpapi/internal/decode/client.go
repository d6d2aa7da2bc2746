package decode

import (
	"mime"
	"net/http"
	"strconv"

	"github.com/rota-scheduler/rota/transport/api"
)

// ClientFormat returns the newest log format that the client knows, and whether the client is rota's own. A client older
// than version 0.4.0 declares no format, and gets 0. Webhooks have the same User-Agent, but send no Accept header.
func ClientFormat(r *http.Request) (format int, isRota bool) {
	format, err := strconv.Atoi(r.Header.Get(api.HeaderClientFormat))
	return format, err == nil || r.UserAgent() == "rota" && r.Header.Get("Accept") != ""
}

// IsJSON reports whether the request declares its body to be JSON.
func IsJSON(r *http.Request) bool {
	kind, _, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	return err == nil && kind == "application/json"
}
