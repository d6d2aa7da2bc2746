package membership

import (
	"context"
	"sync"

	"github.com/rota-scheduler/rota/transport/dnsname"
)

// Seed is an entry of a join list with its resolved addresses.
type Seed struct {
	// Name is the IP address or the DNS name.
	Name string
	// Addrs are the gossip addresses as ip:port. Err is the error of the DNS lookup, if any.
	Addrs []string
	Err   error
}

// LookUp resolves a join list that has passed [CheckJoin]. It looks up all names concurrently, without retries.
func LookUp(ctx context.Context, join []string, defaultPort int) []Seed {
	addrs, names, err := parseJoin(join, defaultPort)
	if err != nil {
		return nil
	}
	seeds := make([]Seed, len(names), len(names)+len(addrs))
	var asked sync.WaitGroup
	for i, name := range names {
		asked.Go(func() {
			found, err := name.resolve(ctx, dnsname.System())
			seeds[i] = Seed{Name: name.host, Err: err}
			for _, at := range found {
				seeds[i].Addrs = append(seeds[i].Addrs, at.String())
			}
		})
	}
	asked.Wait()
	for _, addr := range addrs {
		seeds = append(seeds, Seed{Name: addr, Addrs: []string{addr}})
	}
	return seeds
}
