package decode

import (
	"mime"
	"net/http"
	"strconv"

	"github.com/rota-scheduler/rota/transport/api"
)

// IsRota reports whether the request is from rota's own client, which has named itself since the second release.
func IsRota(r *http.Request) bool { return r.UserAgent() == "rota" }

// ClientFormat returns the newest log format that the client knows, if it has declared that.
func ClientFormat(r *http.Request) (format int, declared bool) {
	format, err := strconv.Atoi(r.Header.Get(api.HeaderClientFormat))
	return format, err == nil
}

// IsJSON reports whether the request declares its body to be JSON.
func IsJSON(r *http.Request) bool {
	kind, _, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	return err == nil && kind == "application/json"
}
