package config

import (
	"bytes"
	"errors"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/cmd/rota/agent/metrics"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func valid() Config {
	return Config{
		Name: "n1", DataDir: "/data", Bind: "127.0.0.1",
		HTTPPort: DefaultHTTPPort, RPCPort: DefaultRPCPort, GossipPort: DefaultGossipPort,
	}
}

func TestConfigErrors(t *testing.T) {
	for _, tt := range []struct {
		name  string
		spoil func(c *Config)
		says  []string
	}{
		{"bad name", func(c *Config) { c.Name = "a b" }, []string{"--name"}},
		{"no data dir", func(c *Config) { c.DataDir = "" }, []string{"--data-dir", "--dev"}},
		{"no address", func(c *Config) { c.Bind = "localhost" }, []string{"--bind", `"localhost"`, "IP"}},
		{"an address of all machines", func(c *Config) { c.Bind = "255.255.255.255" }, []string{"--bind", "multicast or broadcast"}},
		{"an address of a group", func(c *Config) { c.Bind = "ff02::1" }, []string{"--bind", "multicast or broadcast"}},
		{"reached at all machines", func(c *Config) { c.Advertise = "255.255.255.255" }, []string{"--advertise"}},
		{"listens on all interfaces", func(c *Config) { c.Bind = "0.0.0.0" }, []string{"--advertise"}},
		{"advertises everywhere", func(c *Config) { c.Advertise = "::" }, []string{"--advertise"}},
		{"advertises a name", func(c *Config) { c.Advertise = "host" }, []string{"--advertise", `"host"`}},
		{"no port", func(c *Config) { c.HTTPPort = 0 }, []string{"--http-port", "0"}},
		{"no such port", func(c *Config) { c.GossipPort = 65536 }, []string{"--gossip-port", "65536"}},
		{"a member's port 0", func(c *Config) { c.Join = []string{"127.0.0.1:0"} }, []string{"--join", "127.0.0.1:0"}},
		{"one port for two", func(c *Config) { c.GossipPort = c.HTTPPort }, []string{"--http-port", "--gossip-port", "7700"}},
		{"a data dir that is a file", func(c *Config) { c.DataDir = "/proc/version" }, []string{"--data-dir", "/proc/version"}},
		{"a region that gossip cannot carry", func(c *Config) { c.Region = strings.Repeat("r", 400) }, []string{"--region", "512"}},
		{"a cupboard of labels", func(c *Config) { c.Labels = map[string]string{"k": strings.Repeat("v", 20_000)} }, []string{"--label", "16384"}},
		{"a region in Latin-1", func(c *Config) { c.Region = "K\xf6ln" }, []string{"--region", `"K\xf6ln"`, "not UTF-8"}},
		{"a zone in Latin-1", func(c *Config) { c.Zone = "K\xf6ln" }, []string{"--zone", "not UTF-8"}},
		{"a label in Latin-1", func(c *Config) { c.Labels = map[string]string{"a": "K\xf6ln"} }, []string{"--label a", "not UTF-8"}},
		{"a key in Latin-1", func(c *Config) { c.Labels = map[string]string{"K\xf6ln": "a"} }, []string{"--label", "not UTF-8"}},
		{"one key in two forms", func(c *Config) { c.Labels = map[string]string{"o\u0308l": "a", "\u00f6l": "b"} }, []string{"--label \u00f6l", "twice"}},
		{"too many founders", func(c *Config) { c.BootstrapExpect = 6 }, []string{"--bootstrap-expect", "6"}},
		{"negative founders", func(c *Config) { c.BootstrapExpect = -1 }, []string{"--bootstrap-expect"}},
		{"output that goes at once", func(c *Config) { c.OutputMaxAge = time.Second }, []string{"--output-max-age", "1s", "1m0s"}},
		{"output kept for less than no time", func(c *Config) { c.OutputMaxAge = -1 }, []string{"--output-max-age"}},
		{"no room for output", func(c *Config) { c.OutputMaxSize = 1 << 10 }, []string{"--output-max-size", "1024"}},
		{"negative capacity", func(c *Config) { c.Capacity = -1 }, []string{"--capacity", "-1"}},
		{"too much capacity", func(c *Config) { c.Capacity = model.MaxWeight + 1 }, []string{"--capacity"}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			c := valid()
			tt.spoil(&c)
			err := c.Complete()
			if !errors.Is(err, ErrBadConfig) {
				t.Fatalf("error %v", err)
			}
			for _, word := range tt.says {
				if !strings.Contains(err.Error(), word) {
					t.Errorf("%q does not say %s", err, word)
				}
			}
		})
	}
}

// TestLabelsAreNotBoundByGossip: 508 bytes of labels once founded a cluster and kept the
// node from starting again.
func TestLabelsAreNotBoundByGossip(t *testing.T) {
	for _, size := range []int{508, 8000} {
		c := valid()
		c.Labels = map[string]string{"k": strings.Repeat("v", size)}
		if err := c.Complete(); err != nil {
			t.Errorf("%d bytes: %v", size, err)
		}
	}
}

// TestRegionThatIsNoName: an agent starts with one, as earlier versions did, and says so.
func TestRegionThatIsNoName(t *testing.T) {
	for region, warns := range map[string]bool{"": false, "eu-west": false, "Köln": false, "x y": true} {
		c := valid()
		c.Region = region
		if err := c.Complete(); err != nil {
			t.Errorf("%q: %v", region, err)
		}
		var log bytes.Buffer
		c.Warn(slog.New(slog.NewTextHandler(&log, nil)))
		if strings.Contains(log.String(), "--region") != warns {
			t.Errorf("%q: logged %q", region, &log)
		}
	}
}

// TestJobUserThatCannotBe: the agent starts, for a directory service may know the user later,
// and says so.
func TestJobUserThatCannotBe(t *testing.T) {
	for user, warns := range map[string]bool{"": false, strconv.Itoa(os.Geteuid()): false, "no-such-user": true} {
		c := valid()
		c.JobUser = user
		if err := c.Complete(); err != nil {
			t.Errorf("%q: %v", user, err)
		}
		var log bytes.Buffer
		c.Warn(slog.New(slog.NewTextHandler(&log, nil)))
		if strings.Contains(log.String(), "job_user") != warns {
			t.Errorf("%q: logged %q", user, &log)
		}
	}
}

func TestConfigDefaults(t *testing.T) {
	c := valid()
	c.Name, c.DataDir = "", "relative"
	if err := c.Complete(); err != nil {
		t.Fatal(err)
	}
	host, _ := os.Hostname()
	if c.Name != host || c.Advertise != c.Bind || c.Capacity != fsm.DefaultCapacity ||
		c.OutputMaxAge != 7*24*time.Hour || c.OutputMaxSize != 10<<30 || !filepath.IsAbs(c.DataDir) {
		t.Errorf("%+v", c)
	}
	if n := c.Node("id", 3, "v1"); n.HTTPAddr != "127.0.0.1:7700" || n.RaftAddr != "127.0.0.1:7701" || n.Incarnation != 3 {
		t.Errorf("%+v", n)
	}
}

// agentFlags returns the configuration flags of `rota agent`, bound to a Config that is discarded.
func agentFlags() *pflag.FlagSet {
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	new(Config).AddFlags(flags)
	return flags
}

// load reads a file and flags as `rota agent` does.
func load(t *testing.T, file string, args ...string) (Config, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "agent.conf")
	if err := os.WriteFile(path, []byte(file), 0o600); err != nil {
		t.Fatal(err)
	}
	var c Config
	flags := agentFlags()
	if err := flags.Parse(args); err != nil {
		t.Fatal(err)
	}
	return c, c.LoadFile(path, flags)
}

func TestConfigFile(t *testing.T) {
	const file = `
name             = "from-file"
data_dir         = "/srv/rota"
http_port        = 8700
join             = ["10.0.0.1", "10.0.0.2:7702"]
bootstrap_expect = 3
labels           = { disk = "ssd" }
capacity         = 50
leave_on_stop    = true
output_max_age   = "1d12h"
output_max_size  = "512MiB"
job_user         = "jobs"
backup {
  every = "30m"
  dir   = "/srv/backups"
}
fence {
  command = ["/sbin/power", "off"]
}
`
	c, err := load(t, file, "--name", "from-flag", "--capacity", "70")
	if err != nil {
		t.Fatal(err)
	}
	if c.Name != "" || c.Capacity != 0 { // the flags hold these; the file must not
		t.Errorf("the file won over a flag: %+v", c)
	}
	if c.DataDir != "/srv/rota" || c.HTTPPort != 8700 || c.BootstrapExpect != 3 || !c.LeaveOnStop || c.OutputMaxAge != 36*time.Hour || c.OutputMaxSize != 512<<20 || c.JobUser != "jobs" ||
		c.Backup != (BackupConfig{30 * time.Minute, 48, "/srv/backups"}) ||
		!slices.Equal(c.Fence.Command, []string{"/sbin/power", "off"}) || c.Fence.Timeout != time.Minute ||
		!slices.Equal(c.Join, []string{"10.0.0.1", "10.0.0.2:7702"}) || !maps.Equal(c.Labels, map[string]string{"disk": "ssd"}) {
		t.Errorf("%+v", c)
	}
	c, err = load(t, file, "--join", "10.9.9.9", "--label", "a=b", "--output-max-age", "1h", "--output-max-size", "1GiB", "--job-user", "root")
	if err != nil || c.JobUser != "" || c.Join != nil || c.Labels != nil || c.OutputMaxAge != 0 || c.OutputMaxSize != 0 {
		t.Errorf("the file won over a list of flags: %+v, %v", c, err)
	}
}

func TestConfigFileErrors(t *testing.T) {
	for name, tt := range map[string]struct{ file, says string }{
		"unknown attribute": {"name = \"n1\"\nnmae = \"n1\"\n", "agent.conf:2"}, //nolint:misspell // that is the fault
		"wrong type":        {"\n\nhttp_port = \"many\"\n", "agent.conf:3"},
		"no span":           {"output_max_age = \"7D\"\n", `output_max_age: "7D" is not a duration: write "7d"`},
		"no size":           {"output_max_size = \"10 GB\"\n", "output_max_size: \"10 GB\" is not a size"},
		"no span to drain":  {"drain = \"long\"\n", "drain"},
		"syntax":            {"name = \n", "agent.conf:1"},
		"Latin-1":           {"# K\xF6ln\nname = \"K\xF6ln\"\n", "agent.conf:2,10-10: Invalid character encoding; The text is not UTF-8: byte 0xF6 at offset 16"},
		"UTF-16":            {"\xFF\xFEn\x00=\x001\x00", `"n" is not expected`},
		"backup, too often": {"backup {\n  every = \"1s\"\n  dir = \"/b\"\n}\n", "backup: every = 1s is out of range: use 1m0s to"},
		"backup, none kept": {"backup {\n  keep = 0\n  dir = \"/b\"\n}\n", "backup: keep = 0 is out of range: use 1 to"},
		"backup, somewhere": {"backup {\n  dir = \"b\"\n}\n", "backup: dir = \"b\": use the absolute path"},
		"fence, no path":    {"fence {\n  command = [\"ipmitool\"]\n}\n", "the program's absolute path"},
		"fence, no time":    {"fence {\n  command = [\"/f\"]\n  timeout = \"0s\"\n}\n", "fence: timeout = 0s is out of range: use 1s to"},
		"backup, nowhere":   {"backup {\n}\n", "agent.conf:1"},
		"backup, twice":     {"backup {\n  dir = \"/a\"\n}\nbackup {\n  dir = \"/b\"\n}\n", "agent.conf:4"},
		"two mistakes":      {"bnd = 1\ncapcity = 3\n", "\"bind\"? Line 2: Unsupported argument"},
		"many mistakes":     {strings.Repeat("x {}\n", maxConfigErrors+2), "2 more are not shown"},
		"two bad values":    {"capacity = \"x\"\nbackup {\n  dir = \"b\"\n}\n", "; backup: dir"},
		"too large":         {strings.Repeat("#", maxConfigFile+1), "at most"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := load(t, tt.file)
			if !errors.Is(err, ErrBadConfig) || !strings.Contains(err.Error(), tt.says) || strings.Count(err.Error(), "agent.conf") != 1 {
				t.Errorf("error %v, want one that names the file once and says %s", err, tt.says)
			}
		})
	}
	var c Config
	if err := c.LoadFile(filepath.Join(t.TempDir(), "none"), agentFlags()); !errors.Is(err, ErrBadConfig) || !errors.Is(err, os.ErrNotExist) {
		t.Errorf("error %v", err)
	}
}

// TestConfigFromAPipe is refused: it would hang, and the agent proper reads it again.
func TestConfigFromAPipe(t *testing.T) {
	path := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(path, 0o600); err != nil {
		t.Fatal(err)
	}
	var c Config
	if err := c.LoadFile(path, agentFlags()); !errors.Is(err, ErrBadConfig) || !strings.Contains(err.Error(), "pipe") {
		t.Errorf("error %v", err)
	}
}

// TestNamesInEitherForm: a host name and a flag may write ü as u and its dots.
func TestNamesInEitherForm(t *testing.T) {
	const composed, decomposed = "\u00fc", "u\u0308"
	c := valid()
	c.Name, c.Region, c.Zone, c.Labels = decomposed, decomposed, decomposed, map[string]string{decomposed: decomposed}
	if err := c.Complete(); err != nil {
		t.Fatal(err)
	}
	if c.Name != composed || c.Region != composed || c.Zone != composed || c.Labels[composed] != composed {
		t.Errorf("got %+q", []string{c.Name, c.Region, c.Zone, c.Labels[composed]})
	}
}

func TestMetricsSettings(t *testing.T) {
	for settings, good := range map[metrics.Settings]bool{
		{}: true, {MaxJobs: metrics.MostJobs, GroupLabel: "team"}: true,
		{MaxJobs: -1}: false, {MaxJobs: metrics.MostJobs + 1}: false, {GroupLabel: "\xff"}: false,
	} {
		cfg := Config{Metrics: settings}
		if err := cfg.completeMetrics(); errors.Is(err, ErrBadConfig) == good {
			t.Errorf("%+v: %v", settings, err)
		}
	}
}
