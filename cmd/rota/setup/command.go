package setup

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"
	"golang.org/x/sys/unix"
	"golang.org/x/term"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// DefaultFile is the configuration file that the service of the packages reads.
const DefaultFile = "/etc/rota/agent.hcl"

// ErrUsage: the flags or the answers cannot be used.
var ErrUsage = errors.New("cannot set up this machine")

// options are the flags of "rota init".
type options struct {
	file, keyFile  string
	name           string
	jobUser        string
	address        string
	machines       []string
	join           []string
	region, zone   string
	hasFirst       bool // another machine of --machines is the first, and has the key
	open           bool
	force          bool
	worker, noJobs bool
	noJobsGiven    bool
	tokenFile      string // "-" is stdin
	stdin          io.Reader
}

// Command returns "rota init".
func Command() *cobra.Command {
	var o options
	cmd := &cobra.Command{
		Use:   "init",
		Short: "Set up this machine as a node of a cluster",
		Long: `Set up this machine as a node of a cluster. The command writes the agent's configuration file
and the cluster's key, then lists the remaining steps for this machine and the others. In a
terminal, it prompts for any value that is not given as a flag.

To create a cluster, run the same command on every machine; each machine finds its own address
in --machines. Start with the first machine in the list, which creates the key.

A machine that joins an existing cluster needs a copy of the cluster's key and the address of
any node.

A worker only runs jobs. It needs the addresses of servers and a join token, but no key. The
token is stored next to the configuration file. Without --name, a worker uses the host name that
it has when it starts, so the files can be part of a machine image.

An existing configuration file is changed only with --force. The command then keeps the settings
that its flags do not concern, such as data_dir and labels, and lists each change. A worker keeps
its name only with --name. If a server becomes a worker or a worker a server, all other settings
are removed, and listed too.`,
		Example: `  # Create a cluster of three machines.
  rota init --machines 192.0.2.11,192.0.2.12,192.0.2.13

  # Join an existing cluster.
  rota init --join 192.0.2.11

  # Set up a worker.
  rota init --worker --join 192.0.2.11,192.0.2.12,192.0.2.13 --token-file token.txt`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			host, err := thisHost()
			if err != nil {
				return err
			}
			o.stdin, o.noJobsGiven = cmd.InOrStdin(), cmd.Flags().Changed("no-jobs")
			var q *questions
			if interactive(cmd.InOrStdin()) {
				q = &questions{ctx: cmd.Context(), in: bufio.NewReader(cmd.InOrStdin()), out: cmd.ErrOrStderr()}
			}
			return o.setUp(cmd.Context(), q, cmd.OutOrStdout(), host)
		},
	}
	o.addFlags(cmd)
	return cmd
}

func (o *options) addFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringSliceVar(&o.machines, "machines", nil, "comma-separated `ADDRESSES` of all machines of a new cluster, including this machine")
	f.StringSliceVar(&o.join, "join", nil, "`ADDRESSES` of nodes of an existing cluster to join")
	f.StringVar(&o.address, "address", "", "`IP` at which other nodes reach this machine (default: its address in --machines, or its only address)")
	f.StringVar(&o.name, "name", "", "the node's name, unique in the cluster (default: the host name)")
	f.StringVar(&o.region, "region", "", "region of this node")
	f.StringVar(&o.zone, "zone", "", "zone of this node")
	f.StringVar(&o.file, "config", DefaultFile, "`FILE` to write the settings to")
	f.StringVar(&o.keyFile, "key-file", "", "`FILE` of the cluster's key (default: $"+clusterkey.PathVariable+", then "+clusterkey.DefaultPath+")")
	f.StringVar(&o.jobUser, "job-user", "", "`USER` for tasks that name none (default: "+packageUser+" for root, and the current user for others)")
	f.BoolVar(&o.open, "open", false, "create a cluster without a key: anyone who can reach its ports can run programs on it")
	f.BoolVar(&o.force, "force", false, "change a configuration file that has different settings, and keep the old file as FILE.old")
	f.BoolVar(&o.worker, "worker", false, "set up this machine as a worker of the servers in --join")
	f.StringVar(&o.tokenFile, "token-file", "", "`FILE` with the worker's join token, or - for standard input")
	f.BoolVar(&o.noJobs, "no-jobs", false, "run no jobs on this server")
}

// host is what is known of this machine.
type host struct {
	name      string
	jobUser   string   // the default, or ""
	addresses []net.IP // those that other machines may reach it at
	resolve   func(ctx context.Context, network, name string) ([]net.IP, error)
	access    func(path string, mode uint32) error // as access(2)
}

func thisHost() (host, error) {
	name, err := os.Hostname()
	if err != nil {
		return host{}, fmt.Errorf("reading the host name: %w", err)
	}
	h := host{name: name, jobUser: defaultJobUser(), resolve: net.DefaultResolver.LookupIP, access: unix.Access}
	all, err := net.InterfaceAddrs()
	if err != nil {
		return host{}, fmt.Errorf("reading the addresses of this machine: %w", err)
	}
	for _, a := range all {
		if n, ok := a.(*net.IPNet); ok && n.IP.IsGlobalUnicast() {
			h.addresses = append(h.addresses, n.IP)
		}
	}
	return h, nil
}

// setUp asks for what is missing, and makes a node of this machine.
func (o *options) setUp(ctx context.Context, q *questions, out io.Writer, h host) error {
	if err := o.checkRole(); err != nil {
		return err
	}
	if len(o.machines) > 0 && len(o.join) > 0 {
		return fmt.Errorf("%w: --machines is for a new cluster and --join for an existing cluster: use only one of them", ErrUsage)
	}
	if dir := Nearest(filepath.Dir(o.file)); h.access(dir, unix.W_OK) != nil { // before anybody copies a key in vain
		return fmt.Errorf("%w: this user cannot write to %s: run this as root, or choose another file with --config", ErrUsage, dir)
	}
	if !o.worker {
		if err := o.ask(q, h); err != nil {
			return err
		}
	}
	if err := o.chooseJobUser(q, h); err != nil {
		return err
	}
	if o.worker {
		return o.setUpWorker(out, h)
	}
	return o.run(ctx, out, h)
}

// run writes what the options say, and prints what is left to do.
func (o *options) run(ctx context.Context, out io.Writer, h host) error {
	p, err := o.plan(ctx, h)
	if err != nil {
		return err
	}
	if err := p.checkChanges(o.force); err != nil {
		return err
	}
	// The key comes first: an agent that starts in between must not make an open cluster.
	made, err := p.writeKey()
	if err != nil {
		return err
	}
	written, err := p.writeSettings()
	if err != nil {
		return err
	}
	if err := p.writeMark(); err != nil {
		return err
	}
	return p.explain(out, made, written)
}

// Nearest returns the folder, or the one above it that is there.
func Nearest(dir string) string {
	for {
		if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) || dir == filepath.Dir(dir) {
			return dir
		}
		dir = filepath.Dir(dir)
	}
}

// interactive reports whether a person can be asked.
func interactive(in io.Reader) bool {
	f, ok := in.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}
