package transport

import (
	"net"
	"net/http"
	"strings"
)

// redirectToTLS redirects a browser's plain HTTP request for a page to https, and reports whether it did. It does not
// redirect programs, which would keep sending their credentials unencrypted, or requests from a proxy that terminates
// TLS, which would make the browser loop.
func redirectToTLS(w http.ResponseWriter, r *http.Request) bool {
	isPage := r.URL.Path != "/metrics" && !strings.HasPrefix(r.URL.Path, "/v1/") && strings.Contains(r.Header.Get("Accept"), "text/html")
	if !isPage || r.Method != http.MethodGet && r.Method != http.MethodHead || r.Host == "" ||
		r.Header.Get("Authorization") != "" || r.Header.Get("X-Forwarded-Proto") != "" || r.Header.Get("X-Forwarded-For") != "" {
		return false
	}
	host := r.Host
	if _, _, err := net.SplitHostPort(host); err != nil {
		host += ":80" // the same port serves HTTP and HTTPS
	}
	http.Redirect(w, r, "https://"+host+r.URL.RequestURI(), http.StatusTemporaryRedirect)
	return true
}
