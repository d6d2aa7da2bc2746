package transport

import (
	"net"
	"net/http"
	"strings"
)

// redirectToTLS redirects a browser that has opened a page over plain HTTP to the same address with https, and reports
// whether it did. Programs are not redirected: a program that follows would keep sending its credential in clear.
// Neither is a proxy that has terminated TLS and continues without it, because the browser would loop.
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
