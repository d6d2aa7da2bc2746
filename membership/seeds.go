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

// maxJoinNames bounds the names of a join list: each is looked up by itself.
const maxJoinNames = 32

// joinName is an entry of the join list that is looked up. The port of a service is in its record.
type joinName struct {
	host string
	port uint16
}

// CheckJoin returns what is wrong with a join list, and nil if nothing is. An entry is the IP address or
// DNS name of a member, with or without the port of its gossip, or the name of a service; or several of
// them, separated by commas. Names are not looked up.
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

// parseSeed reads one entry of a join list: seed is empty if it is a name.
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
