package config

import (
	"fmt"
	"path/filepath"
	"time"
)

// FenceConfig is how this node, while it leads, ends the machine of a lost node. Without a command
// it does not.
type FenceConfig struct {
	Command []string
	Timeout time.Duration
}

// Bounds of the fence block.
const (
	defaultFenceTimeout = time.Minute
	maxFenceTimeout     = 10 * time.Minute
)

// fenceBlock is the block of the configuration file.
type fenceBlock struct {
	Command []string `hcl:"command"`
	Timeout *string  `hcl:"timeout"`
}

// read returns what the block says, with the default for what it leaves out.
func (b *fenceBlock) read() (FenceConfig, error) {
	if b == nil {
		return FenceConfig{}, nil
	}
	c := FenceConfig{Command: b.Command, Timeout: defaultFenceTimeout}
	if err := parseDuration(&c.Timeout, b.Timeout); err != nil {
		return c, fmt.Errorf("fence: timeout: %w", err)
	}
	if c.Timeout < time.Second || c.Timeout > maxFenceTimeout {
		return c, fmt.Errorf("fence: timeout = %s is out of range: use 1s to %s", c.Timeout, maxFenceTimeout)
	}
	if len(c.Command) == 0 || !filepath.IsAbs(c.Command[0]) {
		return c, fmt.Errorf("fence: command = %q: use a list of the program's absolute path and then each of its arguments", c.Command)
	}
	return c, nil
}
