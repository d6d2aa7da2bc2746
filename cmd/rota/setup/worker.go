package setup

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

const (
	// tokenName is the file, next to the configuration file, in which a worker's join token is stored.
	tokenName = "token"
	// maxTokenFile limits how much of a token file is read.
	maxTokenFile = 4 << 10
	// defaultHTTPPort is the port of a server whose address in --join has none.
	defaultHTTPPort = 7700
	createToken     = `"rota token create NAME --role worker --namespace NAMESPACE"`
)

// checkRole refuses the flags that do not belong to the machine's role.
func (o *options) checkRole() error {
	if !o.worker {
		if o.tokenFile != "" {
			return fmt.Errorf("%w: --token-file is for workers: add --worker, or omit the flag. A server joins with the cluster's key file", ErrUsage)
		}
		return nil
	}
	const fromToken = `of a worker comes from its join token: give it to "rota token create" instead`
	for _, flag := range []struct {
		name    string
		set     bool
		problem string
	}{
		{"--machines", len(o.machines) > 0, "creates a new cluster of servers: list a worker's servers with --join"},
		{"--address", o.address != "", "is only for servers: a worker listens on no port"},
		{"--key-file", o.keyFile != "", "is only for servers: a worker uses --token-file instead"},
		{"--open", o.open, "is only for servers: workers require a cluster with a key"},
		{"--no-jobs", o.noJobs, "is only for servers: a worker does nothing but run jobs"},
		{"--region", o.region != "", fromToken}, {"--zone", o.zone != "", fromToken},
	} {
		if flag.set {
			return fmt.Errorf("%w: %s %s", ErrUsage, flag.name, flag.problem)
		}
	}
	if len(o.join) == 0 {
		return fmt.Errorf("%w: --join is missing: a worker needs the address of at least one server", ErrUsage)
	}
	if _, err := membership.ParseServerList(o.join, defaultHTTPPort); err != nil {
		return fmt.Errorf("%w: --join %w", ErrUsage, err)
	}
	return nil
}

// setUpWorker writes the token and the settings of a worker, and prints the remaining steps.
func (o *options) setUpWorker(out io.Writer, h host) error {
	p, err := o.newPlan()
	if err != nil {
		return err
	}
	// Older versions stored the host name. It stays, so that repeating the command changes nothing.
	if p.name == "" && !o.force && p.old.textOf("name") == input.Name(h.name) {
		p.name = h.name
	}
	if err := p.checkNames(); err != nil {
		return err
	}
	if p.file, err = filepath.Abs(p.file); err != nil {
		return err
	}
	p.join, p.tokenFile = o.join, filepath.Join(filepath.Dir(p.file), tokenName)
	if err := p.checkChanges(o.force); err != nil {
		return err
	}
	token, err := o.token(p.tokenFile)
	if err != nil {
		return err
	}
	if err := writeToken(p.tokenFile, token); err != nil {
		return err
	}
	written, err := p.writeSettings()
	if err != nil {
		return err
	}
	return p.explainWorker(out, h, written)
}

// token returns the token of --token-file, or without that flag the token that is already stored.
func (o *options) token(storedAt string) ([]byte, error) {
	stored, err := tokenLine(input.ReadFile(storedAt, maxTokenFile))
	var token []byte
	switch {
	case o.tokenFile == "" && errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("%w: --token-file is missing: a worker needs the token that %s prints on a server", ErrUsage, createToken)
	case o.tokenFile == "" && err != nil:
		return nil, fmt.Errorf("%w: %s: %w", ErrUsage, storedAt, err)
	case o.tokenFile == "":
		return stored, nil
	case o.tokenFile != "-":
		token, err = tokenLine(input.ReadFile(o.tokenFile, maxTokenFile))
	case interactive(o.stdin):
		err = errors.New("a terminal would show the token: pipe it into this command, or name a file")
	default:
		token, err = tokenLine(io.ReadAll(io.LimitReader(o.stdin, maxTokenFile)))
	}
	if err != nil {
		return nil, fmt.Errorf("%w: --token-file %s: %w", ErrUsage, withoutToken(o.tokenFile), err)
	}
	if stored != nil && !bytes.Equal(stored, token) && !o.force {
		return nil, fmt.Errorf("%w: %s has another token: replace it with --force", ErrUsage, storedAt)
	}
	return token, nil
}

// withoutToken keeps a token that was given in place of a file's name out of an error message.
func withoutToken(path string) string {
	if _, err := model.ParseToken(path); err == nil {
		return "takes the name of a file, not the token itself"
	}
	return path
}

// tokenLine returns the valid token in what was read from a file or a stream, as a line.
func tokenLine(data []byte, err error) ([]byte, error) {
	if err == nil {
		data, err = input.Text(data)
	}
	if err != nil {
		return nil, input.WithoutPath(err) // the caller names the file
	}
	text := strings.TrimSpace(string(data))
	if _, err := model.ParseToken(text); err != nil {
		return nil, errors.New(model.ProblemOf(err))
	}
	return []byte(text + "\n"), nil
}

func writeToken(path string, token []byte) error {
	err := os.MkdirAll(filepath.Dir(path), 0o755)
	if err == nil {
		err = atomicfile.Write(path, token, atomicfile.Options{Perm: 0o600, OptionalDirSync: true})
	}
	if err != nil {
		return fmt.Errorf("storing the token: %w", err)
	}
	return nil
}

func (p *plan) explainWorker(out io.Writer, h host, written bool) error {
	var b strings.Builder
	name := cmp.Or(p.name, h.name)
	if written {
		fmt.Fprintf(&b, "Wrote %s: this is worker %s.\n", p.file, name)
		p.explainChanges(&b)
	} else {
		fmt.Fprintf(&b, "%s is unchanged: this is worker %s.\n", p.file, name)
	}
	if isLocalhost(name) {
		fmt.Fprintf(&b, "The host name is %s, but node names must be unique in a cluster: change it before the worker starts, or choose a name with --name.\n", name)
	}
	fmt.Fprintf(&b, "Its join token is in %s, which only its owner can read.\n", p.tokenFile)
	key := filepath.Join(filepath.Dir(p.file), filepath.Base(clusterkey.DefaultPath))
	if _, err := os.Stat(key); err == nil {
		fmt.Fprintf(&b, "Delete %s: a worker does not need it, and anyone who can read it has admin access to the cluster.\n", key)
	}
	p.explainStart(&b)
	b.WriteString("\nThen \"rota nodes\" on a server lists it, and \"rota doctor\" here checks its connection.\n")
	_, err := io.WriteString(out, b.String())
	return err
}
