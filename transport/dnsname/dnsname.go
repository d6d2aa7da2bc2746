// Package dnsname parses and resolves the DNS names that users give instead of node addresses. A name whose first label
// begins with an underscore, such as _rota._tcp.example.com, is a service name, whose SRV records list the hosts and
// ports.
//
// A lookup ends after at most [Timeout], or when its context is canceled. It returns at most [MaxAnswers] records, and
// its error is an [*Error]. All functions are safe for concurrent use.
package dnsname

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"strings"
	"time"
)

const (
	// Timeout bounds a lookup. It leaves time for a second server if the first is silent.
	Timeout = 10 * time.Second
	// MaxAnswers bounds the answers to a lookup: as many mean that there may be more. Which ones of more
	// are returned is left to chance, so that in time all are.
	MaxAnswers = 64

	maxName  = 253
	maxLabel = 63
)

// Resolver asks DNS. [net.Resolver] is one.
type Resolver interface {
	LookupNetIP(ctx context.Context, network, host string) ([]netip.Addr, error)
	LookupSRV(ctx context.Context, service, proto, name string) (string, []*net.SRV, error)
}

// DialFunc opens a connection to a DNS server.
type DialFunc func(ctx context.Context, network, server string) (net.Conn, error)

// System returns the resolver of this machine.
func System() *net.Resolver { return &net.Resolver{Dial: ending(new(net.Dialer).DialContext)} }

// Over returns a resolver that reaches DNS in another way than this machine does.
func Over(dial DialFunc) *net.Resolver { return &net.Resolver{PreferGo: true, Dial: ending(dial)} }

// ending has connections end with their context: a lookup that was given up would else wait for the
// timeout of a silent server.
func ending(dial DialFunc) DialFunc {
	return func(ctx context.Context, network, server string) (net.Conn, error) {
		conn, err := dial(ctx, network, server)
		if err == nil {
			context.AfterFunc(ctx, func() { _ = conn.Close() }) // ctx also ends with the exchange
		}
		return conn, err
	}
}

// IsService reports whether a name is that of a service.
func IsService(name string) bool { return strings.HasPrefix(name, "_") }

// Check returns why a text cannot be a name, and nil if it can. One that ends in a number is refused,
// since it is an IP address with a mistake in it.
func Check(name string) error {
	labels := strings.Split(strings.TrimSuffix(name, "."), ".")
	last := labels[len(labels)-1]
	switch {
	case name == "":
		return errors.New("it is empty")
	case strings.Contains(name, "/"):
		return errors.New("it is a URL or a path, not a host name")
	case strings.ContainsAny(name, " \t\r\n"):
		return errors.New("it contains a space; separate several names with commas")
	case last != "" && strings.Trim(last, "0123456789") == "":
		return errors.New("it ends in a number, but is not a valid IP address: correct it")
	case len(name) > maxName:
		return fmt.Errorf("it has %d characters, and a name can have at most %d", len(name), maxName)
	}
	for _, label := range labels {
		if err := checkLabel(label); err != nil {
			return err
		}
	}
	return nil
}

func checkLabel(label string) error {
	other := strings.IndexFunc(label, func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9') && r != '-' && r != '_'
	})
	switch {
	case label == "":
		return errors.New("it begins with a dot, or has two dots in a row")
	case len(label) > maxLabel:
		return fmt.Errorf("one of its labels has %d characters, at most %d are allowed", len(label), maxLabel)
	case other >= 0:
		return errors.New("a name can contain only the letters a to z, digits, hyphens and dots; write other names in their xn-- form")
	case strings.HasPrefix(label, "-"), strings.HasSuffix(label, "-"):
		return errors.New("one of its labels begins or ends with a hyphen")
	}
	return nil
}

// Addresses returns the addresses of a host, sorted.
func Addresses(ctx context.Context, r Resolver, host string) ([]netip.Addr, error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	all, err := r.LookupNetIP(ctx, "ip", host)
	if err != nil {
		return nil, explain(host, err)
	}
	for i := range all {
		all[i] = all[i].Unmap()
	}
	// Filters answer 0.0.0.0 for what they block, and to connect to that is to connect to oneself.
	all = slices.DeleteFunc(all, func(ip netip.Addr) bool { return ip.IsUnspecified() || ip.IsMulticast() })
	if len(all) == 0 {
		return nil, &Error{Name: host, NotFound: true, cause: "DNS has no address for it that can be used"}
	}
	slices.SortFunc(all, netip.Addr.Compare)
	all = some(slices.Compact(all))
	slices.SortFunc(all, netip.Addr.Compare)
	return all, nil
}

// Target is where a service is.
type Target struct {
	Host string // a name, without the dot at its end, or an IP address
	Port uint16
}

// Targets returns where a service is, in the order in which its records want it to be tried.
func Targets(ctx context.Context, r Resolver, service string) ([]Target, error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	_, records, err := r.LookupSRV(ctx, "", "", service)
	if err != nil && len(records) == 0 {
		return nil, explain(service, err)
	}
	var targets []Target
	for _, record := range records {
		host := strings.TrimSuffix(record.Target, ".")
		if host != "" && record.Port != 0 { // a lone dot: there is no such service
			targets = append(targets, Target{Host: host, Port: record.Port})
		}
	}
	if len(targets) == 0 {
		return nil, &Error{Name: service, NotFound: true, cause: "its SRV record says that there is no such service"}
	}
	return targets[:min(len(targets), MaxAnswers)], nil // records of equal weight come shuffled
}

func some[T any](all []T) []T {
	if len(all) > MaxAnswers {
		rand.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		all = all[:MaxAnswers]
	}
	return all
}

// Error is why a name could not be looked up. Equal reasons have equal texts.
type Error struct {
	Name string
	// NotFound: DNS has answered that there is nothing. Otherwise it has not answered.
	NotFound bool

	cause string
	err   error
}

func (e *Error) Error() string { return fmt.Sprintf("%s cannot be looked up: %s", e.Name, e.cause) }

func (e *Error) Unwrap() error { return e.err }

func explain(name string, err error) *Error {
	e := &Error{Name: name, err: err}
	dns, ok := errors.AsType[*net.DNSError](err)
	switch {
	case ok && dns.IsNotFound && IsService(name):
		e.NotFound, e.cause = true, "DNS has no SRV record for it"
	case ok && dns.IsNotFound:
		e.NotFound, e.cause = true, "DNS has no address for it"
	case errors.Is(err, context.DeadlineExceeded), ok && dns.IsTimeout:
		e.cause = "no DNS server responded in time"
	case ok:
		parts := strings.Split(dns.Err, ": ") // the first ones name a port that is another each time
		e.cause = "the DNS server has failed: " + parts[len(parts)-1]
	default:
		e.cause = err.Error()
	}
	return e
}
