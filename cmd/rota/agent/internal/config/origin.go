package config

import (
	"fmt"
	"reflect"
	"strings"
)

// flagOfList maps the settings that hold several values to their repeatable flags.
var flagOfList = map[string]string{"labels": "label", "origins": "origin", "trusted_proxies": "trusted-proxy"}

// settingsUsed maps flags to the settings that the file contains and that no flag overrides.
func (f *configFile) settingsUsed(given func(flag string) bool) map[string]string {
	used := map[string]string{}
	for field, value := range reflect.ValueOf(f).Elem().Fields() {
		setting, _, _ := strings.Cut(field.Tag.Get("hcl"), ",")
		flag, ok := flagOfList[setting]
		if !ok {
			flag = strings.ReplaceAll(setting, "_", "-")
		}
		if !value.IsZero() && !given(flag) {
			used[flag] = setting
		}
	}
	return used
}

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
