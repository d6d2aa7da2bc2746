package config

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/gohcl"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/cmd/rota/agent/metrics"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// maxConfigFile bounds a configuration file.
const maxConfigFile = 1 << 20

// maxConfigErrors bounds the errors that are shown for a configuration file.
const maxConfigErrors = 10

// configFile is the agent's configuration file; every attribute has the name of
// its flag.
type configFile struct {
	Name            *string            `hcl:"name"`
	DataDir         *string            `hcl:"data_dir"`
	Bind            *string            `hcl:"bind"`
	Advertise       *string            `hcl:"advertise"`
	HTTPPort        *int               `hcl:"http_port"`
	RPCPort         *int               `hcl:"rpc_port"`
	GossipPort      *int               `hcl:"gossip_port"`
	Join            []string           `hcl:"join,optional"`
	BootstrapExpect *int               `hcl:"bootstrap_expect"`
	Region          *string            `hcl:"region"`
	Zone            *string            `hcl:"zone"`
	Labels          map[string]string  `hcl:"labels,optional"`
	Capacity        *string            `hcl:"capacity"`
	LogLevel        *string            `hcl:"log_level"`
	AuditLog        *bool              `hcl:"audit_log"`
	OutputMaxAge    *string            `hcl:"output_max_age"`
	OutputMaxSize   *string            `hcl:"output_max_size"`
	CopiesMaxSize   *string            `hcl:"copies_max_size"`
	CopiesRate      *string            `hcl:"copies_rate"`
	HistoryMaxAge   *string            `hcl:"history_max_age"`
	HistoryMaxSize  *string            `hcl:"history_max_size"`
	OutputStore     *OutputStoreConfig `hcl:"output_store,block"`
	LeaveOnStop     *bool              `hcl:"leave_on_stop"`
	Drain           *string            `hcl:"drain"`
	KeyFile         *string            `hcl:"key_file"`
	HTTPCert        *string            `hcl:"http_cert"`
	HTTPKey         *string            `hcl:"http_key"`
	Origins         []string           `hcl:"origins,optional"`
	SessionLifetime *string            `hcl:"session_lifetime"`
	TrustedProxies  []string           `hcl:"trusted_proxies,optional"`
	Proxy           *string            `hcl:"proxy"`
	NoProxy         []string           `hcl:"no_proxy,optional"`
	OIDC            *OIDCConfig        `hcl:"oidc,block"`
	WorkspaceDir    *string            `hcl:"workspace_dir"`
	JobUser         *string            `hcl:"job_user"`
	MetricsMaxJobs  *int               `hcl:"metrics_max_jobs"`
	MetricsGroup    *string            `hcl:"metrics_group_label"`
	Worker          *bool              `hcl:"worker"`
	TokenFile       *string            `hcl:"token_file"`
	NoJobs          *bool              `hcl:"no_jobs"`
	XXLJobListen    *string            `hcl:"xxl_job_listen"`
	Backup          *backupBlock       `hcl:"backup,block"`
	Fence           *fenceBlock        `hcl:"fence,block"`
}

// AddFlags adds the flags that set the fields of a Config, with their defaults.
func (c *Config) AddFlags(f *pflag.FlagSet) {
	f.StringVar(&c.Name, "name", "", "the node's name, unique in the cluster (default: the host name)")
	f.StringVar(&c.DataDir, "data-dir", "", "directory for this node's state")
	f.StringVar(&c.Bind, "bind", "127.0.0.1", "`IP` to listen on")
	f.StringVar(&c.Advertise, "advertise", "", "`IP` at which other nodes reach this node (default: --bind)")
	f.IntVar(&c.HTTPPort, "http-port", DefaultHTTPPort, "port for the API and for calls between nodes")
	f.IntVar(&c.RPCPort, "rpc-port", DefaultRPCPort, "port for Raft")
	f.IntVar(&c.GossipPort, "gossip-port", DefaultGossipPort, "port for gossip, TCP and UDP")
	f.StringArrayVar(&c.Join, "join", nil, "gossip `ADDR` of a member: an IP or DNS name with an optional :PORT, or an SRV name; may be repeated or comma-separated, and may include this node")
	f.IntVar(&c.BootstrapExpect, "bootstrap-expect", 0, "number of nodes that form a new cluster together; omit it on nodes that join later")
	f.StringVar(&c.Region, "region", "", "region of this node")
	f.StringVar(&c.Zone, "zone", "", "zone of this node within its region")
	f.StringToStringVar(&c.Labels, "label", nil, "label of this node, as `KEY=VALUE`; may be repeated")
	f.Var(capacityFlag{&c.Capacity}, "capacity", "total weight of the work that may run here at once, or auto: the lower of 25 per core and 12.5 per GiB of memory (default 100)")
	f.StringVar(&c.LogLevel, "log-level", "info", "log level: debug, info, warn or error")
	f.BoolVar(&c.AuditLog, "audit-log", false, "write each entry of the cluster's audit log to the agent's log, as a line of JSON")
	c.OutputMaxAge, c.OutputAgeUnset = defaultOutputAge, true
	f.Var(outputAgeFlag{(*input.DurationFlag)(&c.OutputMaxAge), &c.OutputAgeUnset}, "output-max-age", "how long this node keeps output; unless set, each job's newest five runs are exempt")
	c.OutputMaxSize = defaultOutputSize
	f.Var((*sizeFlag)(&c.OutputMaxSize), "output-max-size", "maximum size of job output on this node; the oldest output is deleted first")
	c.CopiesMaxSize, c.CopiesRate = defaultCopiesSize, defaultCopiesRate
	f.Var((*sizeFlag)(&c.CopiesMaxSize), "copies-max-size", "maximum size of this server's copies of other nodes' output; the oldest copies are deleted first")
	f.Var((*sizeFlag)(&c.CopiesRate), "copies-rate", "maximum size of the output copies that this server accepts per second")
	c.addHistoryFlags(f)
	f.BoolVar(&c.LeaveOnStop, "leave-on-stop", false, "leave the cluster permanently when the agent is stopped")
	f.Var((*input.DurationFlag)(&c.Drain), "drain", "on shutdown, accept no new work and wait up to this `DURATION` for running work")
	f.StringVar(&c.KeyFile, "key-file", "", KeyFileUsage)
	f.StringVar(&c.DevKeyFile, devKeyFlag, "", "`FILE` with a throwaway key that encrypts secrets and leaves the cluster open")
	f.Lookup(devKeyFlag).Hidden = true // only "rota dev" gives it
	f.StringVar(&c.HTTPCert, "http-cert", "", "PEM `FILE` with the certificate to present to browsers")
	f.StringVar(&c.HTTPKey, "http-key", "", "PEM `FILE` with the key of --http-cert")
	f.StringArrayVar(&c.Origins, "origin", nil, "host `NAME` at which browsers reach an open cluster, in addition to IP addresses and localhost; may be repeated")
	c.SessionLifetime = defaultSessionLifetime
	f.Var((*input.DurationFlag)(&c.SessionLifetime), "session-lifetime", "how long a sign-in to the web UI or with \"rota login\" lasts")
	f.StringArrayVar(&c.TrustedProxies, "trusted-proxy", nil, "`ADDR` or network of a reverse proxy whose X-Forwarded-For header is trusted; may be repeated")
	f.StringVar(&c.Proxy, "proxy", "", "`URL` of the proxy for alerts, image pulls, the output store and OIDC")
	f.StringArrayVar(&c.NoProxy, "no-proxy", nil, "`HOST`, domain or network to reach without the proxy; may be repeated")
	f.StringVar(&c.JobUser, "job-user", "", "run tasks that specify no user as this `USER`: a name, a uid, or uid:gid; required for root on a worker or with a key (default: the agent's user)")
	f.StringVar(&c.WorkspaceDir, "workspace-dir", "", "`DIR` for the workspaces of runs (default: DATA_DIR-workspaces for root, otherwise DATA_DIR/workspaces)")
	f.IntVar(&c.Metrics.MaxJobs, "metrics-max-jobs", metrics.DefaultMaxJobs, "maximum number of jobs for per-job metrics; above it, metrics are reported per group")
	f.StringVar(&c.Metrics.GroupLabel, "metrics-group-label", "", "`KEY` of the job label that divides a namespace into groups for metrics (default: one group per namespace)")
	f.BoolVar(&c.Worker, "worker", false, "only run jobs, without storing the cluster's state or listening on a port; --join then takes the API addresses of servers")
	f.StringVar(&c.TokenFile, "token-file", "", "`FILE` with the join token that a worker uses to enroll")
	f.BoolVar(&c.NoJobs, "no-jobs", false, "run no jobs on this server")
	f.StringVar(&c.XXLJobListen, "xxl-job-listen", "", "`IP:PORT` on which XXL-JOB executors register, in plain HTTP (default: off)")
	f.BoolVar(&c.Dev, "dev", false, "run a single-node cluster with its data in a temporary directory")
}

// LoadFile reads an HCL file into the configuration. What was given as a flag
// wins over the file.
func (c *Config) LoadFile(path string, flags *pflag.FlagSet) error {
	f, err := readConfigFile(path)
	if err != nil {
		return err
	}
	c.File, c.FileSettings = path, map[string]string{}
	var badBackup, badFence error
	c.Backup, badBackup = f.Backup.read()
	c.Fence, badFence = f.Fence.read()
	err = errors.Join(c.takeAttributes(f, flags.Changed), badBackup, badFence)
	if err != nil {
		return fmt.Errorf("%w: --config %s: %s", ErrBadConfig, path, strings.ReplaceAll(err.Error(), "\n", "; "))
	}
	c.OIDC, c.OutputStore = f.OIDC, f.OutputStore
	return nil
}

// takeAttributes sets each attribute of the file as its flag would, unless that flag was given. It records these
// attributes in FileSettings.
func (c *Config) takeAttributes(f *configFile, given func(flag string) bool) (errs error) {
	// The command may have only some of the flags, so all are bound here. Binding a flag resets its field.
	before, flags := *c, pflag.NewFlagSet("", pflag.ContinueOnError)
	c.AddFlags(flags)
	*c = before
	for field, value := range reflect.ValueOf(f).Elem().Fields() {
		setting, _, _ := strings.Cut(field.Tag.Get("hcl"), ",")
		flag := cmp.Or(flagOfList[setting], strings.ReplaceAll(setting, "_", "-"))
		if value.IsZero() || given(flag) {
			continue
		}
		c.FileSettings[flag] = setting
		var err error
		switch v := reflect.Indirect(value).Interface().(type) {
		case string, int, bool:
			err = flags.Lookup(flag).Value.Set(fmt.Sprint(v))
		case []string:
			err = flags.Lookup(flag).Value.(pflag.SliceValue).Replace(v)
		case map[string]string:
			c.Labels = v
		}
		if err != nil {
			errs = errors.Join(errs, fmt.Errorf("%s: %w", setting, err))
		}
	}
	return errs
}

// readConfigFile decodes a file. Its errors wrap ErrBadConfig.
func readConfigFile(path string) (*configFile, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, fmt.Errorf("%w: --config: %w", ErrBadConfig, err)
	}
	if info.Mode()&(os.ModeNamedPipe|os.ModeSocket) != 0 {
		return nil, fmt.Errorf("%w: --config %s is a pipe: use a file, because each reload reads it again", ErrBadConfig, path)
	}
	if info.Size() > maxConfigFile {
		return nil, fmt.Errorf("%w: --config %s has %d bytes, at most %d are read", ErrBadConfig, path, info.Size(), maxConfigFile)
	}
	src, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("%w: --config: %w", ErrBadConfig, err)
	}
	var f configFile
	if diags := decodeHCL(path, src, &f); diags.HasErrors() {
		return nil, fmt.Errorf("%w: --config %s%s", ErrBadConfig, path, strings.ReplaceAll(listErrors(diags), " at "+path+":", " at line "))
	}
	return &f, nil
}

// decodeHCL reads src as HCL, regardless of the file's extension.
func decodeHCL(path string, src []byte, into any) hcl.Diagnostics {
	file, diags := jobspec.Parse(jobspec.NewSource(path, src))
	if diags.HasErrors() {
		return diags
	}
	return gohcl.DecodeBody(file.Body, nil, into)
}

// listErrors formats the diagnostics of a file in the order of their positions. The result follows the file's name.
func listErrors(diags hcl.Diagnostics) string {
	rangeOf := func(d *hcl.Diagnostic) hcl.Range {
		r := *cmp.Or(d.Subject, &hcl.Range{Start: hcl.InitialPos, End: hcl.InitialPos})
		r.Filename = ""
		return r
	}
	if len(diags) == 1 {
		return fmt.Sprintf("%s: %s; %s", rangeOf(diags[0]), diags[0].Summary, diags[0].Detail)
	}
	slices.SortStableFunc(diags, func(a, b *hcl.Diagnostic) int { return rangeOf(a).Start.Byte - rangeOf(b).Start.Byte })
	lines := []string{fmt.Sprintf(" has %d errors:", len(diags))}
	for _, d := range diags[:min(len(diags), maxConfigErrors)] {
		lines = append(lines, fmt.Sprintf("Line %d: %s; %s", rangeOf(d).Start.Line, d.Summary, d.Detail))
	}
	if len(diags) > maxConfigErrors {
		lines = append(lines, fmt.Sprintf("%d more are not shown.", len(diags)-maxConfigErrors))
	}
	return strings.Join(lines, " ")
}

// parseDuration sets an optional attribute of a block.
func parseDuration(to *time.Duration, text *string) (err error) {
	if text != nil {
		*to, err = input.Duration(*text)
	}
	return err
}

// Load returns what an agent that is started with this configuration file alone would go by. The
// error is the one that it would end with.
func Load(path string) (Config, error) {
	c, err := readFile(path)
	if err == nil {
		err = c.CheckOutputBounds()
	}
	if err == nil {
		_, err = c.level()
	}
	if err == nil {
		err = c.Complete()
	}
	return *c, err
}
