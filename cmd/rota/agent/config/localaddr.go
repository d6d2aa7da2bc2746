package config

import (
	"net"

	"github.com/spf13/pflag"
)

// Local returns where the agent that has this configuration file is called on its own machine, and the
// key file that it names. Both are empty if the file cannot be used.
func Local(file string) (addr, keyFile string) {
	cfg, err := readFile(file)
	if err != nil || cfg.LocalURL() == "" {
		return "", ""
	}
	return cfg.LocalURL(), cfg.KeyFile
}

// LocalURL returns the address at which this machine reaches the agent's API, or "" if there is none.
func (c *Config) LocalURL() string {
	ip := net.ParseIP(c.Bind)
	switch {
	case ip == nil || c.Worker:
		return ""
	case ip.IsUnspecified() && ip.To4() != nil:
		ip = net.IPv4(127, 0, 0, 1)
	case ip.IsUnspecified():
		ip = net.IPv6loopback
	}
	return "http://" + c.Address(ip.String(), c.HTTPPort)
}

// LocalDataDir returns the data directory that a configuration file names, or "" if the file cannot be used.
func LocalDataDir(file string) string {
	cfg, err := readFile(file)
	if err != nil {
		return ""
	}
	return cfg.DataDir
}

// IsWorker reports whether a configuration file is that of a worker. It returns false if the file cannot be used.
func IsWorker(file string) bool {
	cfg, err := readFile(file)
	return err == nil && cfg.Worker
}

// readFile returns the defaults and the settings of a file, without validating them.
func readFile(file string) (*Config, error) {
	var cfg Config
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	cfg.AddFlags(flags)
	return &cfg, cfg.LoadFile(file, flags)
}
