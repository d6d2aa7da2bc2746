package config

import (
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/cmd/rota/setup"
)

// TestEverySettingIsExplained: the configuration file of the packages names each setting, and is
// right both as it is and with all its examples in force.
func TestEverySettingIsExplained(t *testing.T) {
	text := string(setup.Settings)
	fields := reflect.TypeFor[configFile]()
	for i := range fields.NumField() {
		name, _, _ := strings.Cut(fields.Field(i).Tag.Get("hcl"), ",")
		if n := len(regexp.MustCompile(`(?m)^(# )?`+name+` *[={]`).FindAllString(text, -1)); n != 1 {
			t.Errorf("%s stands there %d times", name, n)
		}
	}
	// A commented setting, or a line of a commented block.
	inForce := regexp.MustCompile(`(?m)^# ((?:  )?[a-z_]+ *(?:"\w+" )?[={].*|})$`).ReplaceAllString(text, "$1")
	for name, text := range map[string]string{"as it is": text, "all in force": inForce} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "agent.hcl")
			if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
			var cfg Config
			flags := pflag.NewFlagSet("", pflag.ContinueOnError)
			cfg.AddFlags(flags)
			if err := cfg.LoadFile(path, flags); err != nil {
				t.Fatal(err)
			}
			cfg.DataDir = t.TempDir()
			if err := cfg.Complete(); err != nil {
				t.Error(err)
			}
			if all := len(cfg.Fence.Command) > 0 && cfg.Backup.Keep == defaultBackupKeep; all != (name == "all in force") {
				t.Errorf("fence %v, backup %v", cfg.Fence, cfg.Backup)
			}
		})
	}
}

// TestEveryAttributeTakesEffect: none is read from the file and then forgotten.
func TestEveryAttributeTakesEffect(t *testing.T) {
	load := func(text string) (cfg Config, err error) {
		path := filepath.Join(t.TempDir(), "agent.hcl")
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		err = cfg.LoadFile(path, pflag.NewFlagSet("", pflag.ContinueOnError))
		return cfg, err
	}
	unset, err := load("")
	if err != nil {
		t.Fatal(err)
	}
	for field := range reflect.TypeFor[configFile]().Fields() {
		name, kind, _ := strings.Cut(field.Tag.Get("hcl"), ",")
		changes := func(value string) bool {
			cfg, err := load(name + " = " + value)
			return err == nil && !reflect.DeepEqual(cfg, unset)
		}
		if kind != "block" && !slices.ContainsFunc([]string{`7`, `true`, `"7m"`, `"7GiB"`, `["a"]`, `{ a = "b" }`}, changes) {
			t.Errorf("%s changes nothing: LoadFile has to take it", name)
		}
	}
}

// TestLocal: the commands find the node of this machine by its settings.
func TestLocal(t *testing.T) {
	for text, want := range map[string][2]string{
		`bind = "192.0.2.11"`:                          {"http://192.0.2.11:7700", ""},
		`bind = "0.0.0.0"` + "\n" + `http_port = 8800`: {"http://127.0.0.1:8800", ""},
		`bind = "::"` + "\n" + `key_file = "/srv/k"`:   {"http://[::1]:7700", "/srv/k"},
		`bind = "nowhere"`:                             {},
		`what = "is this"`:                             {},
	} {
		path := filepath.Join(t.TempDir(), "agent.hcl")
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if addr, key := Local(path); [2]string{addr, key} != want {
			t.Errorf("%s: %q %q", text, addr, key)
		}
	}
}
