package membership

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/transport/dnsname"
)

// ServerList is the join list of a worker. Its entries have the same forms as those of a server's join list, but they
// name the HTTP ports of servers, because a worker does not gossip.
type ServerList struct {
	addrs []string
	names []joinName
}

// ParseServerList parses a worker's join list. Names are not looked up.
func ParseServerList(join []string, defaultPort int) (ServerList, error) {
	for _, list := range join {
		for text := range strings.SplitSeq(list, ",") {
			text = strings.TrimSpace(text)
			_, _, err := parseSeed(text, defaultPort)
			if strings.Contains(text, "://") {
				err = errors.New("it is a URL")
			}
			if err != nil {
				return ServerList{}, fmt.Errorf("%q: %w; use the IP address or the DNS name of a server, such as 192.0.2.11 or rota.example.com, optionally with the :PORT of its API", text, err)
			}
		}
	}
	addrs, names, err := parseJoin(join, defaultPort)
	return ServerList{addrs, names}, err
}

// Resolve returns the addresses of the list as ip:port. If some names cannot be resolved, it returns the other
// addresses together with an error.
func (l ServerList) Resolve(ctx context.Context, resolver dnsname.Resolver) ([]string, error) {
	addrs := slices.Clone(l.addrs)
	var errs []error
	for _, name := range l.names {
		targets := []dnsname.Target{{Host: name.host, Port: name.port}}
		if dnsname.IsService(name.host) {
			var err error
			targets, err = dnsname.Targets(ctx, resolver, name.host)
			errs = append(errs, err)
		}
		for _, target := range targets {
			ips, err := dnsname.Addresses(ctx, resolver, target.Host)
			errs = append(errs, err)
			for _, ip := range ips {
				addrs = append(addrs, net.JoinHostPort(ip.String(), strconv.Itoa(int(target.Port))))
			}
		}
	}
	slices.Sort(addrs)
	return slices.Compact(addrs), errors.Join(errs...)
}
