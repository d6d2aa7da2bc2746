package config

import (
	"fmt"
	"strings"
)

// flagOfList maps the settings that hold several values to their repeatable flags.
var flagOfList = map[string]string{"labels": "label", "origins": "origin", "trusted_proxies": "trusted-proxy"}

// blameFile rewrites an error that begins with a flag, if the value came from the configuration file.
func (c *Config) blameFile(err error) error {
	if err == nil {
		return nil
	}
	message, ok := strings.CutPrefix(err.Error(), ErrBadConfig.Error()+": --")
	end := strings.IndexAny(message, " :")
	if !ok || end < 0 || c.FileSettings[message[:end]] == "" {
		return err
	}
	return fmt.Errorf("%w: %s: %s%s", ErrBadConfig, c.File, c.FileSettings[message[:end]], message[end:])
}
