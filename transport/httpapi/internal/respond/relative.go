package respond

import (
	"net/http"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// safePrefix matches a path prefix that cannot lead to another host and needs no escaping in HTML.
var safePrefix = lazyregexp.New(`^(/[\w~-][\w.~-]{0,99}){1,10}$`)

// Root returns a reference to the root of this server, ending in a slash. It is relative to the request, so links and
// redirects work under any prefix that a reverse proxy removes. A proxy that also serves the prefix without its
// trailing slash names the prefix in X-Forwarded-Prefix.
func Root(r *http.Request) string {
	if prefix := strings.TrimSuffix(r.Header.Get("X-Forwarded-Prefix"), "/"); safePrefix().MatchString(prefix) {
		return prefix + "/"
	}
	if depth := strings.Count(r.URL.EscapedPath(), "/") - 1; depth > 0 {
		return strings.Repeat("../", depth)
	}
	return "./"
}

// Redirect redirects to a path below [Root]. Unlike http.Redirect, it keeps the reference relative.
func Redirect(w http.ResponseWriter, r *http.Request, status int, path string) {
	w.Header().Set("Location", Root(r)+path)
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
}
