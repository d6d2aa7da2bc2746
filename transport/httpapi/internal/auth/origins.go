package auth

import (
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// sites distinguishes the pages of this cluster from others that a browser may show: those must not
// have it change anything.
type sites struct {
	protection *http.CrossOriginProtection
	names      map[string]bool
}

// CheckOrigin refuses what cannot be one of Config.Origins.
func CheckOrigin(origin string) error {
	for _, whole := range originsOf(origin) {
		if err := http.NewCrossOriginProtection().AddTrustedOrigin(whole); err != nil {
			return fmt.Errorf("origin %q: use a name such as rota.example.com, or https://rota.example.com:8443", origin)
		}
	}
	return nil
}

// originsOf returns what browsers may send for one of Config.Origins.
func originsOf(origin string) []string {
	if strings.Contains(origin, "://") {
		return []string{origin}
	}
	return []string{"https://" + origin, "http://" + origin}
}

func newSites(origins []string, log *slog.Logger) *sites {
	s := &sites{protection: http.NewCrossOriginProtection(), names: map[string]bool{}}
	for _, origin := range origins {
		if err := CheckOrigin(origin); err != nil {
			log.Warn("ignoring an invalid entry of the origins setting", "origin", origin, "error", err)
			continue
		}
		for _, whole := range originsOf(origin) {
			_ = s.protection.AddTrustedOrigin(whole) // it was checked
			_, host, _ := strings.Cut(whole, "://")
			s.names[hostOf(host)] = true
		}
	}
	return s
}

// hostOf returns the name in a Host header, in the form in which names are compared.
func hostOf(header string) string {
	host, _, err := net.SplitHostPort(header)
	if err != nil {
		host = strings.Trim(header, "[]")
	}
	return strings.ToLower(strings.TrimSuffix(host, "."))
}

// has reports whether a browser that names this host means this node: a foreign name that is
// made to lead here would let a page of that name in.
func (s *sites) has(header string) bool {
	host := hostOf(header)
	_, err := netip.ParseAddr(host)
	return err == nil || host == "localhost" || strings.HasSuffix(host, ".localhost") || s.names[host]
}

// CheckSite refuses changes that a page of another site has a browser make. A browser says
// where the page is from; what sends no Origin is none.
func (a *Guard) CheckSite(r *http.Request) error {
	if isSafe(r.Method) || transport.FromNode(r) {
		return nil // a node has checked what it passes on
	}
	origin := r.Header.Get("Origin")
	if a.sites.protection.Check(r) != nil {
		return model.Reason("other_site").Wrap(respond.Forbidden("a page of another site (%.100q) requested this change: "+
			"if the site is yours, add it to origins in the configuration of the agents", origin), origin)
	}
	if origin != "" && !a.Access.Required() && !a.sites.has(r.Host) {
		return model.Reason("untrusted_host").Wrap(respond.Forbidden("a page requested this change through the host name %.100q, which is not trusted: "+
			"add it to origins in the configuration of the agents, or use the node's address", hostOf(r.Host)), hostOf(r.Host))
	}
	return nil
}
