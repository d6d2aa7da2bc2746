package membership

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/transport/dnsname"
)

// maxJoinNames limits the number of DNS names in a join list, because each needs a separate lookup.
const maxJoinNames = 32

// joinName is a DNS name in the join list. For an SRV name, the port comes from the record instead.
type joinName struct {
	host string
	port uint16
}

// CheckJoin validates a join list without resolving names. Each entry is a comma-separated list of IP addresses or DNS
// names, each with an optional gossip port, or of SRV names.
func CheckJoin(join []string) error {
	_, _, err := parseJoin(join, 1)
	return err
}

// parseJoin returns the addresses of a join list, as ip:port, and its names, without duplicates.
func parseJoin(join []string, defaultPort int) (seeds []string, names []joinName, err error) {
	for _, list := range join {
		for text := range strings.SplitSeq(list, ",") {
			text = strings.TrimSpace(text)
			seed, name, err := parseSeed(text, defaultPort)
			switch {
			case err != nil:
				return nil, nil, fmt.Errorf("%q: %w; use the IP address or the DNS name of a member, such as 192.0.2.11 or rota.example.com, optionally with the :PORT of its gossip", text, err)
			case seed != "" && !slices.Contains(seeds, seed):
				seeds = append(seeds, seed)
			case seed == "" && !slices.Contains(names, name):
				names = append(names, name)
			}
		}
	}
	if len(names) > maxJoinNames {
		return nil, nil, fmt.Errorf("%q and %d more are DNS names, and at most %d are resolved: use one name that has all addresses", names[0].host, len(names)-1, maxJoinNames)
	}
	return seeds, names, nil
}

// parseSeed parses one entry of a join list. It returns an IP address in seed, or a DNS name in name.
func parseSeed(text string, defaultPort int) (seed string, name joinName, err error) {
	if ap, err := netip.ParseAddrPort(text); err == nil && ap.Port() != 0 {
		return ap.String(), joinName{}, nil
	}
	bare, bracketed := strings.CutPrefix(text, "[")
	if bracketed {
		bare = strings.TrimSuffix(bare, "]")
	}
	if ip, err := netip.ParseAddr(bare); err == nil && (!bracketed || ip.Is6() && text == "["+bare+"]") {
		return net.JoinHostPort(ip.String(), strconv.Itoa(defaultPort)), joinName{}, nil
	}
	if strings.Contains(text, "://") {
		return "", joinName{}, errors.New("it is a URL, but gossip does not use HTTP")
	}
	host, portText, hasPort := strings.Cut(text, ":")
	if strings.Contains(portText, ":") {
		return "", joinName{}, errors.New("it has several colons, but is not a valid IPv6 address: correct it, and put the address in brackets if a port follows")
	}
	port := uint64(defaultPort)
	if hasPort {
		if port, err = strconv.ParseUint(portText, 10, 16); err != nil || port == 0 {
			return "", joinName{}, fmt.Errorf("%q is not a valid port: use 1 to 65535", portText)
		}
	}
	if err := dnsname.Check(host); err != nil {
		return "", joinName{}, err
	}
	if dnsname.IsService(host) && hasPort {
		return "", joinName{}, errors.New("the port of a service comes from its SRV record: omit it here")
	}
	return "", joinName{host: strings.ToLower(host), port: uint16(port)}, nil
}
