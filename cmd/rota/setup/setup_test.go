package setup

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/cmd/rota/internal/clustermark"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// machineAt is a machine with these addresses.
func machineAt(addresses ...string) host {
	h := host{name: "box", jobUser: "rota", resolve: net.DefaultResolver.LookupIP, access: unix.Access}
	for _, a := range addresses {
		h.addresses = append(h.addresses, net.ParseIP(a))
	}
	return h
}

func TestPlan(t *testing.T) {
	three := []string{"192.0.2.11", "192.0.2.12", "192.0.2.13"}
	for name, c := range map[string]struct {
		o    options
		h    host
		want string // lines of the settings, or of the error after "!"
	}{
		"first of three":  {options{machines: three}, machineAt("192.0.2.11"), `name = "box"|bind = "192.0.2.11"|join = ["192.0.2.11", "192.0.2.12", "192.0.2.13"]|bootstrap_expect = 3`},
		"alone":           {options{machines: three[:1]}, machineAt("192.0.2.11"), "bootstrap_expect = 1"},
		"sixth of seven":  {options{machines: []string{"192.0.2.1", "192.0.2.2", "192.0.2.3", "192.0.2.4", "192.0.2.5", "192.0.2.6", "192.0.2.7"}}, machineAt("192.0.2.6"), "# bootstrap_expect = 3"},
		"fifth of seven":  {options{machines: []string{"192.0.2.1", "192.0.2.2", "192.0.2.3", "192.0.2.4", "192.0.2.5", "192.0.2.6", "192.0.2.7"}}, machineAt("192.0.2.5"), "bootstrap_expect = 5"},
		"one that joins":  {options{join: three[:1], region: "eu"}, machineAt("192.0.2.20"), `region = "eu"|bind = "192.0.2.20"|join = ["192.0.2.11"]|# bootstrap_expect = 3`},
		"behind NAT":      {options{machines: three, address: "192.0.2.12"}, machineAt("10.0.0.5"), `bind = "0.0.0.0"|advertise = "192.0.2.12"`},
		"version 6":       {options{machines: []string{"2001:db8::1", "2001:db8::2"}}, machineAt("2001:db8:0::1"), `bind = "2001:db8::1"`},
		"without a key":   {options{machines: three, open: true}, machineAt("192.0.2.11"), `key_file = "none"`},
		"a name":          {options{machines: []string{"localhost", "192.0.2.12"}}, machineAt("127.0.0.1", "::1"), `join = ["localhost", "192.0.2.12"]`},
		"not in the list": {options{machines: three}, machineAt("10.0.0.5"), "!has 10.0.0.5"},
		"twice":           {options{machines: []string{"192.0.2.11", "192.0.2.11"}}, machineAt("192.0.2.11"), "!appears twice"},
		"two of its own":  {options{machines: three[:2]}, machineAt("192.0.2.11", "192.0.2.12"), "!list it once"},
		"which address":   {options{join: three}, machineAt("10.0.0.5", "10.1.0.5"), "!set --address"},
		"with a port":     {options{machines: []string{"192.0.2.11:7702"}}, machineAt("192.0.2.11"), "!without a port"},
		"joins a URL":     {options{join: []string{"http://192.0.2.11:7700"}}, machineAt("192.0.2.20"), "!it is a URL"},
		"bad name":        {options{machines: three, name: "a b"}, machineAt("192.0.2.11"), `!--name "a b"`},
		"no host name":    {options{machines: three}, host{name: "localhost"}, "!choose a name with --name"},
		"bad address":     {options{machines: three, address: "0.0.0.0"}, machineAt("192.0.2.11"), "!--address"},
	} {
		t.Run(name, func(t *testing.T) {
			p, err := c.o.plan(t.Context(), c.h)
			if why, refused := strings.CutPrefix(c.want, "!"); refused {
				if !errors.Is(err, ErrUsage) || !strings.Contains(err.Error(), why) {
					t.Fatalf("error %v, want %q", err, why)
				}
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			text := string(p.settings().text)
			for line := range strings.SplitSeq(c.want, "|") {
				if !strings.Contains(text, "\n"+line+"\n") {
					t.Errorf("no line %s in\n%s", line, text)
				}
			}
		})
	}
}

// TestInitAfterAnUpgrade covers files from an older version, whose template has other comments.
func TestInitAfterAnUpgrade(t *testing.T) {
	o := options{machines: []string{"192.0.2.11"}, file: filepath.Join(t.TempDir(), "agent.hcl"), open: true}
	initWith := func(text []byte) string {
		t.Helper()
		var out bytes.Buffer
		if err := errors.Join(os.WriteFile(o.file, text, 0o644), o.run(t.Context(), &out, machineAt("192.0.2.11"))); err != nil {
			t.Fatal(err)
		}
		return out.String()
	}
	older := func(text []byte) []byte { return append([]byte("# An older explanation.\n\n"), text...) }
	initWith(older(Settings))
	written, err := os.ReadFile(o.file)
	if err != nil || !bytes.Contains(written, []byte("\nbootstrap_expect = 1")) {
		t.Fatalf("the older template was not replaced: %v\n%s", err, written)
	}
	if out := initWith(older(written)); !strings.Contains(out, "is unchanged") {
		t.Errorf("repeating the command printed:\n%s", out)
	}
}

// TestSameCommandEverywhere: the first machine makes the key, the others want a copy of it; doing it
// again changes nothing, and what a person has changed is not lost.
func TestSameCommandEverywhere(t *testing.T) {
	machines := []string{"192.0.2.11", "192.0.2.12", "192.0.2.13"}
	on := func(dir, ip string, force bool) (string, error) {
		o := options{machines: machines, file: filepath.Join(dir, "etc", "agent.hcl"), keyFile: filepath.Join(dir, "etc", "key"), force: force}
		var out bytes.Buffer
		err := o.run(t.Context(), &out, machineAt(ip))
		return out.String(), err
	}
	first, second := t.TempDir(), t.TempDir()
	if _, err := on(second, "192.0.2.12", false); !errors.Is(err, ErrUsage) || !strings.Contains(err.Error(), "scp -p") {
		t.Fatalf("without the key: %v", err)
	}
	if _, err := os.Stat(filepath.Join(second, "etc", "agent.hcl")); err == nil {
		t.Error("it has settings, and no key")
	}
	out, err := on(first, "192.0.2.11", false)
	if err != nil || strings.Count(out, "rota init --machines 192.0.2.11,192.0.2.12,192.0.2.13") != 2 {
		t.Fatalf("%v\n%s", err, out)
	}
	if strings.Contains(out, "&& rota agent") || !strings.Contains(out, "in the foreground") {
		t.Errorf("without a service, the agent must not be started over SSH:\n%s", out)
	}
	key, err := os.ReadFile(filepath.Join(first, "etc", "key"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := clusterkey.Parse(key); err != nil {
		t.Error(err)
	}
	if err := errors.Join(os.MkdirAll(filepath.Join(second, "etc"), 0o755), os.WriteFile(filepath.Join(second, "etc", "key"), key, 0o600)); err != nil {
		t.Fatal(err)
	}
	if out, err := on(second, "192.0.2.12", false); err != nil || strings.Contains(out, "ssh ") {
		t.Fatalf("with the key: %v\n%s", err, out)
	}

	if out, err := on(first, "192.0.2.11", false); err != nil || !strings.Contains(out, "is unchanged") {
		t.Errorf("again: %v\n%s", err, out)
	}
	settings := filepath.Join(first, "etc", "agent.hcl")
	mine := []byte("# mine\n")
	if err := os.WriteFile(settings, mine, 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := on(first, "192.0.2.11", false); !errors.Is(err, ErrUsage) {
		t.Errorf("over a person's settings: %v", err)
	}
	if _, err := on(first, "192.0.2.11", true); err != nil {
		t.Error(err)
	}
	if kept, err := os.ReadFile(settings + ".old"); err != nil || !bytes.Equal(kept, mine) {
		t.Errorf("the old settings: %q, %v", kept, err)
	}
	if again, err := os.ReadFile(filepath.Join(first, "etc", "key")); err != nil || !bytes.Equal(again, key) {
		t.Errorf("another key: %v", err)
	}
}

// TestWithoutAPerson: a script that gives no flags is not left waiting.
func TestWithoutAPerson(t *testing.T) {
	cmd := Command()
	cmd.SetArgs([]string{"--config", filepath.Join(t.TempDir(), "agent.hcl")})
	cmd.SetIn(strings.NewReader(""))
	cmd.SetOut(io.Discard)
	cmd.SetErr(io.Discard)
	if err := cmd.Execute(); !errors.Is(err, ErrUsage) {
		t.Error(err)
	}
}

// TestWarnings: what may be a mistake is said.
func TestWarnings(t *testing.T) {
	for name, c := range map[string]struct {
		o    options
		want string
	}{
		"an address of nobody": {options{join: []string{"192.0.2.12"}, address: "192.0.2.111"}, "NO INTERFACE OF THIS MACHINE HAS 192.0.2.111"},
		"alone":                {options{machines: []string{"192.0.2.11"}}, "a single-node cluster; other machines can join it with: rota init --join 192.0.2.11"},
		"two":                  {options{machines: []string{"192.0.2.11", "192.0.2.12"}}, "two machines stops if either machine fails"},
		"three":                {options{machines: []string{"192.0.2.11", "192.0.2.12", "192.0.2.13"}}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			c.o.file, c.o.open = filepath.Join(t.TempDir(), "agent.hcl"), true
			var out bytes.Buffer
			if err := c.o.run(t.Context(), &out, machineAt("192.0.2.11")); err != nil || !strings.Contains(out.String(), c.want) {
				t.Errorf("%v, want %q in\n%s", err, c.want, out.String())
			}
			if c.want == "" && (strings.Contains(out.String(), "NO INTERFACE") || strings.Contains(out.String(), "cluster of")) {
				t.Errorf("a warning without a cause:\n%s", out.String())
			}
		})
	}
}

// TestNamesOfMachines: a machine finds itself where its own name leads to a loopback address, as on Debian.
func TestNamesOfMachines(t *testing.T) {
	names := map[string]string{"n1": "192.0.2.11", "n2": "127.0.1.1", "n2.example.com": "127.0.1.1", "alias": "127.0.1.1", "n3": "192.0.2.13", "n1.example.com": "192.0.2.11", "localhost": "127.0.0.1"}
	for name, c := range map[string]struct {
		machines  []string
		address   string
		addresses []string
		want      string // the address that it listens on, or the error after "!"
	}{
		"its name":             {[]string{"n1", "n2", "n3"}, "", []string{"192.0.2.12"}, "192.0.2.12"},
		"with a domain":        {[]string{"n1.example.com", "n2.example.com"}, "", []string{"192.0.2.12"}, "192.0.2.12"},
		"another name":         {[]string{"n1", "alias"}, "", []string{"192.0.2.12"}, "192.0.2.12"},
		"not in DNS":           {[]string{"n1", "n2.internal"}, "", []string{"192.0.2.12"}, "192.0.2.12"},
		"two addresses":        {[]string{"n1", "n2"}, "", []string{"192.0.2.12", "10.0.0.5"}, "!set --address"},
		"one of them is said":  {[]string{"n1", "n2"}, "10.0.0.5", []string{"192.0.2.12", "10.0.0.5"}, "10.0.0.5"},
		"only others":          {[]string{"n1", "n3"}, "", []string{"192.0.2.12"}, "!none of --machines"},
		"others, and a say-so": {[]string{"n1", "n3"}, "192.0.2.12", []string{"192.0.2.12"}, "!is not in --machines"},
		"a loopback address":   {[]string{"n1", "127.0.1.1"}, "", []string{"192.0.2.12"}, "!none of --machines"},
		"everybody's name":     {[]string{"n1", "localhost"}, "", []string{"192.0.2.12"}, "!none of --machines"},
		"unknown":              {[]string{"n2", "n9"}, "", []string{"192.0.2.12"}, "!n9"},
	} {
		t.Run(name, func(t *testing.T) {
			h := machineAt(c.addresses...)
			h.name = "n2"
			h.resolve = func(_ context.Context, _, name string) ([]net.IP, error) {
				if ip := net.ParseIP(names[name]); ip != nil {
					return []net.IP{ip}, nil
				}
				return nil, &net.DNSError{Err: "no such host", Name: name, IsNotFound: true}
			}
			p, err := (&options{machines: c.machines, address: c.address}).plan(t.Context(), h)
			if why, refused := strings.CutPrefix(c.want, "!"); refused {
				if !errors.Is(err, ErrUsage) || !strings.Contains(err.Error(), why) {
					t.Errorf("%v, want %q", err, why)
				}
				return
			}
			if err != nil || p.bind != c.want || p.makesKey != (c.machines[0] == "n2") {
				t.Errorf("%+v, %v", p, err)
			}
		})
	}
}

func TestHostNames(t *testing.T) {
	for own, names := range map[string]map[string]bool{
		"n2":             {"n2": true, "N2.example.com.": true, "n1": false, "n": false, "n22.example.com": false},
		"n2.example.com": {"n2": true, "n2.example.com": true, "n2.example.org": false, "n2.example": false},
		"localhost":      {"localhost": false},
		"192":            {"192.0.2.11": false},
	} {
		for name, want := range names {
			if got := (host{name: own}).isNamed(name); got != want {
				t.Errorf("%s is the name of %s: %t", name, own, got)
			}
		}
	}
}

// TestSettingsStayPrivate: they may hold a password, and so may the copy of the old ones.
func TestSettingsStayPrivate(t *testing.T) {
	o := options{machines: []string{"192.0.2.11"}, file: filepath.Join(t.TempDir(), "agent.hcl"), open: true, force: true}
	if err := os.WriteFile(o.file, []byte("# a password\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	owner := os.Geteuid()
	if owner == 0 { // only root gives files away
		owner = 65534
		if err := os.Chown(o.file, owner, owner); err != nil {
			t.Fatal(err)
		}
	}
	if err := o.run(t.Context(), io.Discard, machineAt("192.0.2.11")); err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{o.file, o.file + ".old"} {
		info, err := os.Stat(file)
		if err != nil {
			t.Fatal(err)
		}
		if uid := int(info.Sys().(*syscall.Stat_t).Uid); info.Mode().Perm() != 0o600 || uid != owner {
			t.Errorf("%s has mode %s and owner %d", file, info.Mode(), uid)
		}
	}
}

// TestFlagsForTwoThings: the error is the program's own, with the exit status of wrong usage.
func TestFlagsForTwoThings(t *testing.T) {
	cmd := Command()
	cmd.SetArgs([]string{"--machines", "192.0.2.11", "--join", "192.0.2.12", "--config", filepath.Join(t.TempDir(), "agent.hcl")})
	cmd.SetOut(io.Discard)
	cmd.SetErr(io.Discard)
	if err := cmd.Execute(); !errors.Is(err, ErrUsage) || !strings.Contains(err.Error(), "use only one of them") {
		t.Error(err)
	}
}

// TestWithoutRights: who may not write the settings hears of that first, and not of the key.
func TestWithoutRights(t *testing.T) {
	dir := t.TempDir()
	h := machineAt("192.0.2.12")
	h.access = func(path string, mode uint32) error {
		if path == dir && mode == unix.W_OK {
			return unix.EACCES
		}
		return nil
	}
	o := options{join: []string{"192.0.2.11"}, file: filepath.Join(dir, "rota", "agent.hcl"), keyFile: filepath.Join(dir, "key")}
	if err := o.setUp(t.Context(), nil, io.Discard, h); !errors.Is(err, ErrUsage) || !strings.Contains(err.Error(), "run this as root") {
		t.Error(err)
	}
}

func TestInitKeepsTheClusterMark(t *testing.T) {
	o := options{machines: []string{"192.0.2.11"}, open: true, file: filepath.Join(t.TempDir(), "agent.hcl")}
	for i, want := range []string{"", "first", "first"} {
		o.force = i == 2
		if err := o.run(t.Context(), io.Discard, machineAt("192.0.2.11")); err != nil {
			t.Fatal(err)
		}
		if got, exists, err := clustermark.Read(o.file); got != want || !exists {
			t.Errorf("run %d: the mark is %q (exists: %t, error: %v), want %q", i+1, got, exists, err, want)
		}
		if err := clustermark.Record(o.file, "first"); err != nil {
			t.Fatal(err)
		}
	}
}
