package config

import (
	"net"

	"github.com/spf13/pflag"
)

// Local returns where the agent that has this configuration file is called on its own machine, and the
// key file that it names. Both are empty if the file cannot be used.
func Local(file string) (addr, keyFile string) {
	var cfg Config
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	cfg.AddFlags(flags)
	if err := cfg.LoadFile(file, flags); err != nil {
		return "", ""
	}
	ip := net.ParseIP(cfg.Bind)
	switch {
	case ip == nil:
		return "", ""
	case ip.IsUnspecified() && ip.To4() != nil:
		ip = net.IPv4(127, 0, 0, 1)
	case ip.IsUnspecified():
		ip = net.IPv6loopback
	}
	return "http://" + cfg.Address(ip.String(), cfg.HTTPPort), cfg.KeyFile
}
