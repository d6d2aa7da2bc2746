package config

import (
	"errors"
	"path/filepath"
	"testing"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

func TestDevKeyIsOnlyForAnUnreachableOpenNode(t *testing.T) {
	file := filepath.Join(t.TempDir(), "key")
	if err := clusterkey.Create(file); err != nil {
		t.Fatal(err)
	}
	if keys, err := (&Config{DevKeyFile: file, Bind: "127.0.0.1", KeyFile: clusterkey.None}).DevKeys(); keys == nil || err != nil {
		t.Errorf("on loopback: %v", err)
	}
	for _, c := range []Config{{DevKeyFile: file, Bind: "0.0.0.0", KeyFile: clusterkey.None}, {DevKeyFile: file, Bind: "127.0.0.1", KeyFile: file}} {
		if _, err := c.DevKeys(); !errors.Is(err, ErrBadConfig) {
			t.Errorf("bind %s, key file %s: %v", c.Bind, c.KeyFile, err)
		}
	}
}
