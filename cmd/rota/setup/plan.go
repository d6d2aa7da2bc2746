package setup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

const (
	// maxFounders is how many nodes may make a cluster together; further ones join it.
	maxFounders = 5
	maxMachines = 100
	maxName     = 128
	lookupLimit = 5 * time.Second
)

// plan is what becomes of this machine.
type plan struct {
	name, region, zone string
	file, keyFile      string // no key file: the cluster is open
	bind, advertise    string // advertise is empty if it is bind
	join               []string
	expect             int  // 0: the node joins
	makesKey           bool // else it takes one that was copied
	others             []string
	noJobs             bool
	jobUser            string
	tokenFile          string // set only for a worker
	old                existing
	wasMember          bool // its mark keeps the machine from creating a cluster
}

// newPlan returns a plan with the existing settings, and with the options that need no other information.
func (o *options) newPlan() (*plan, error) {
	old, err := readExisting(o.file)
	if err != nil {
		return nil, err
	}
	noJobs := o.noJobs || !o.noJobsGiven && old.isTrue("no_jobs")
	return &plan{name: o.name, region: o.region, zone: o.zone, file: o.file, noJobs: noJobs, jobUser: o.jobUser, old: old}, nil
}

// checkNames normalizes and validates the name, region and zone of the node.
func (p *plan) checkNames() error {
	if isLocalhost(p.name) {
		return fmt.Errorf("%w: the host name is %s, but node names must be unique in a cluster: choose a name with --name", ErrUsage, p.name)
	}
	for flag, text := range map[string]*string{"--name": &p.name, "--region": &p.region, "--zone": &p.zone} {
		if *text = input.Name(*text); *text == "" {
			continue
		}
		if err := input.CheckName(*text, maxName); err != nil {
			return fmt.Errorf("%w: %s %q: %w", ErrUsage, flag, *text, err)
		}
	}
	return nil
}

// identify sets the name and the address of a server. The existing settings supply them if they belong to this machine,
// and not to one from which it was copied.
func (o *options) identify(ctx context.Context, p *plan, h host) (ownAddress, error) {
	own, err := o.own(ctx, h, net.ParseIP(p.old.address()))
	if err == nil && own.ip.Equal(net.ParseIP(p.old.address())) {
		p.name = cmp.Or(p.name, p.old.textOf("name"))
	}
	p.name = cmp.Or(p.name, h.name)
	if err := cmp.Or(p.checkNames(), err); err != nil {
		return ownAddress{}, err
	}
	p.setAddress(own, h)
	return own, nil
}

// plan works out what the options mean for a server on this machine. It changes nothing.
func (o *options) plan(ctx context.Context, h host) (*plan, error) {
	p, err := o.newPlan()
	if err != nil {
		return nil, err
	}
	if !o.open {
		var named bool
		p.keyFile, named = clusterkey.Path(o.keyFile)
		if kept := p.old.textOf("key_file"); !named && kept != "" && kept != clusterkey.None {
			p.keyFile = kept
		}
	}
	for _, file := range []*string{&p.file, &p.keyFile} { // the agent may start in another folder
		if abs, err := filepath.Abs(*file); err == nil && *file != "" {
			*file = abs
		}
	}
	p.join = slices.Concat(o.machines, o.join)
	if len(p.join) > maxMachines {
		return nil, fmt.Errorf("%w: %d machines were given, but the maximum is %d", ErrUsage, len(p.join), maxMachines)
	}
	if err := membership.CheckJoin(p.join); err != nil { // the agent would not start
		return nil, fmt.Errorf("%w: %w", ErrUsage, err)
	}
	own, err := o.identify(ctx, p, h)
	if err != nil {
		return nil, err
	}
	if len(o.machines) == 0 {
		return p, nil
	}
	at := slices.Index(o.machines, own.listed)
	if at == 0 && o.hasFirst {
		return nil, fmt.Errorf("%w: %s is this machine and is listed first: list the machines in the same order as on the first machine, which creates the cluster's key", ErrUsage, own.listed)
	}
	p.makesKey = at == 0
	if at < maxFounders {
		p.expect = min(len(o.machines), maxFounders)
	}
	p.others = slices.Delete(slices.Clone(o.machines), at, at+1)
	return p, nil
}

// ownAddress is where others reach this machine.
type ownAddress struct {
	ip     net.IP
	listed string // as it stands in --machines
}

// own finds this machine among those of --machines, or its address. previous is the address in the existing settings, or nil.
func (o *options) own(ctx context.Context, h host, previous net.IP) (ownAddress, error) {
	var given net.IP
	if o.address != "" {
		if given = net.ParseIP(o.address); given == nil || given.IsUnspecified() {
			return ownAddress{}, fmt.Errorf("%w: --address %q: must be an IP address at which other nodes reach this machine", ErrUsage, o.address)
		}
	}
	own, err := o.listed(ctx, h, given)
	if err != nil {
		return ownAddress{}, err
	}
	switch {
	case len(own) > 1:
		return ownAddress{}, fmt.Errorf("%w: this machine appears in --machines as both %s and %s: list it once, or set --address", ErrUsage, own[0].listed, own[1].listed)
	case len(own) == 1 && own[0].ip != nil:
		return own[0], nil
	case len(own) == 0 && len(o.machines) > 0 && given != nil:
		return ownAddress{}, fmt.Errorf("%w: --address %s is not in --machines", ErrUsage, given)
	case len(own) == 0 && len(o.machines) > 0:
		return ownAddress{}, fmt.Errorf("%w: none of --machines is an address of this machine, which has %s: correct the list, or set --address to the address that is forwarded to this machine",
			ErrUsage, h)
	}
	found := ownAddress{ip: given}
	if len(own) == 1 {
		found.listed = own[0].listed
	}
	if given == nil && len(h.addresses) == 1 {
		found.ip = h.addresses[0]
	}
	if found.ip == nil && h.has(previous) {
		found.ip = previous
	}
	if found.ip == nil {
		return ownAddress{}, fmt.Errorf("%w: this machine has %s: set --address to the address at which other nodes reach it", ErrUsage, h)
	}
	return found, nil
}

// listed returns the entries of --machines that are this machine. One that only its name tells has no
// address yet: many machines have their own name at a loopback address, in /etc/hosts.
func (o *options) listed(ctx context.Context, h host, given net.IP) ([]ownAddress, error) {
	var own []ownAddress
	for i, m := range o.machines {
		if slices.Contains(o.machines[:i], m) {
			return nil, fmt.Errorf("%w: %s appears twice in --machines", ErrUsage, m)
		}
		isNamed := h.isNamed(m)
		ips, err := h.lookup(ctx, m)
		if err != nil && !isNamed {
			return nil, fmt.Errorf("%w: --machines %s: %w", ErrUsage, m, err)
		}
		at := slices.IndexFunc(ips, func(ip net.IP) bool { return given != nil && ip.Equal(given) || given == nil && h.has(ip) })
		switch {
		case at >= 0:
			own = append(own, ownAddress{ips[at], m})
		case isNamed, !isLocalhost(m) && net.ParseIP(m) == nil && slices.ContainsFunc(ips, net.IP.IsLoopback):
			own = append(own, ownAddress{nil, m})
		}
	}
	return own, nil
}

// isLocalhost reports whether every machine has that name.
func isLocalhost(name string) bool {
	return name == "localhost" || strings.HasPrefix(name, "localhost.")
}

// isNamed reports whether a name is this machine's, of which either may lack the domain.
func (h host) isNamed(name string) bool {
	own, name := strings.ToLower(h.name), strings.ToLower(strings.TrimSuffix(name, "."))
	if own == "" || isLocalhost(name) || net.ParseIP(name) != nil {
		return false
	}
	return own == name || strings.HasPrefix(name, own+".") && !strings.Contains(own, ".") || strings.HasPrefix(own, name+".") && !strings.Contains(name, ".")
}

// lookup returns the addresses of a machine that is named by one of them or in DNS.
func (h host) lookup(ctx context.Context, machine string) ([]net.IP, error) {
	if ip := net.ParseIP(machine); ip != nil {
		return []net.IP{ip}, nil
	}
	if strings.ContainsAny(machine, ":/ ") || machine == "" {
		return nil, errors.New("must be an IP address or a host name, without a port")
	}
	ctx, cancel := context.WithTimeout(ctx, lookupLimit)
	defer cancel()
	return h.resolve(ctx, "ip", machine)
}

// setAddress has the node listen on the address, or everywhere if no interface has it, as behind NAT.
func (p *plan) setAddress(own ownAddress, h host) {
	p.bind = own.ip.String()
	if !h.has(own.ip) && !own.ip.IsLoopback() {
		p.bind, p.advertise = "0.0.0.0", own.ip.String()
	}
}

func (h host) has(ip net.IP) bool {
	return slices.ContainsFunc(h.addresses, ip.Equal)
}

// String lists the addresses.
func (h host) String() string {
	if len(h.addresses) == 0 {
		return "no address that other machines can reach"
	}
	texts := make([]string, len(h.addresses))
	for i, ip := range h.addresses {
		texts[i] = ip.String()
	}
	return strings.Join(texts, ", ")
}
