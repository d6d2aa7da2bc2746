package config

import (
	"errors"
	"fmt"
	"strings"
)

// flagOfList maps the settings that hold several values to their repeatable flags.
var flagOfList = map[string]string{"labels": "label", "origins": "origin", "trusted_proxies": "trusted-proxy"}

// flagError is an ErrBadConfig about the value of one flag.
type flagError struct {
	flag string
	// problem continues the message after the flag.
	problem error
}

// badFlag returns a flagError. In the message, a space follows the flag unless format begins with a colon.
func badFlag(flag, format string, args ...any) error {
	if !strings.HasPrefix(format, ":") {
		format = " " + format
	}
	return &flagError{flag, fmt.Errorf(format, args...)}
}

func (e *flagError) Error() string   { return fmt.Sprintf("%s: %s%s", ErrBadConfig, e.flag, e.problem) }
func (e *flagError) Unwrap() []error { return []error{ErrBadConfig, e.problem} }

// blameFile makes an error about a flag name the setting of the configuration file, if the value came from there.
func (c *Config) blameFile(err error) error {
	if bad, ok := errors.AsType[*flagError](err); ok {
		if setting := c.FileSettings[strings.TrimPrefix(bad.flag, "--")]; setting != "" {
			return fmt.Errorf("%w: %s: %s%w", ErrBadConfig, c.File, setting, bad.problem)
		}
	}
	return err
}
