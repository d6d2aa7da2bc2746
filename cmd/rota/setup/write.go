package setup

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/rota-scheduler/rota/cmd/rota/internal/clustermark"
	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// writeSettings writes the configuration file in place of the old one, and reports whether that
// changed anything.
func (p *plan) writeSettings() (changed bool, err error) {
	if len(p.changes()) == 0 {
		return false, nil
	}
	if err := os.MkdirAll(filepath.Dir(p.file), 0o755); err != nil {
		return false, rights(err)
	}
	was, err := os.Stat(p.file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, fmt.Errorf("checking the old settings: %w", rights(err))
	}
	if p.old.raw != nil {
		if err := replace(p.file+".old", p.old.raw, was); err != nil {
			return false, fmt.Errorf("saving a copy of the old settings: %w", rights(err))
		}
	}
	if err := replace(p.file, p.settings().text, was); err != nil {
		return false, fmt.Errorf("writing the settings: %w", rights(err))
	}
	return true, nil
}

// replace writes a file whole or not at all. It has the mode and the owner of what was there: settings may
// hold a password. Without that, everybody may read it.
func replace(path string, text []byte, was fs.FileInfo) error {
	return atomicfile.WriteFunc(path, atomicfile.Options{Perm: 0o600, OptionalDirSync: true}, func(f *os.File) (err error) {
		mode := fs.FileMode(0o644)
		if was != nil {
			mode = was.Mode().Perm()
			if st, known := was.Sys().(*syscall.Stat_t); known {
				err = f.Chown(int(st.Uid), int(st.Gid))
			}
		}
		_, writeErr := f.Write(text)
		return errors.Join(err, writeErr, f.Chmod(mode))
	})
}

// writeMark allows this machine to create one cluster. It keeps an existing mark, because the command is also used to
// change the settings of a member.
func (p *plan) writeMark() error {
	cluster, exists, err := clustermark.Read(p.file)
	p.wasMember = cluster != ""
	if err == nil && !exists {
		err = clustermark.Create(p.file)
	}
	return rights(err)
}

// writeKey makes the cluster's key if that is this machine's part, and reports whether it did.
func (p *plan) writeKey() (made bool, err error) {
	if p.keyFile == "" {
		return false, nil
	}
	keys, err := clusterkey.Load(p.keyFile)
	if keys != nil {
		return false, nil
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, err
	}
	if !p.makesKey {
		from := p.join[0]
		if host, _, err := net.SplitHostPort(from); err == nil { // the port is that of gossip
			from = host
		}
		return false, fmt.Errorf(`%w: it needs the cluster's key. On %s, which has the key, run "scp -p %s %s", and then run this command again`,
			ErrUsage, from, p.keyFile, RemotePath(p.address(), p.keyFile))
	}
	if err := clusterkey.Create(p.keyFile); err != nil {
		return false, fmt.Errorf("creating the key file: %w", rights(err))
	}
	return true, nil
}

// RemotePath returns how a shell command names a file on another machine for scp. An IPv6 address needs brackets, and
// those need quotes.
func RemotePath(host, path string) string {
	if strings.Contains(host, ":") {
		return "'root@[" + host + "]:" + path + "'"
	}
	return "root@" + host + ":" + path
}

// address is where the others reach this machine.
func (p *plan) address() string {
	return cmp.Or(p.advertise, p.bind)
}

// rights says what to do about a lack of them.
func rights(err error) error {
	if errors.Is(err, fs.ErrPermission) {
		return fmt.Errorf("%w: run this as root, or choose other files with --config and --key-file", err)
	}
	return err
}

// explain prints what was done, and what is left to do.
func (p *plan) explain(out io.Writer, madeKey, written bool) error {
	var b strings.Builder
	if written {
		fmt.Fprintf(&b, "Wrote %s: this is node %s at %s.\n", p.file, p.name, p.address())
		p.explainChanges(&b)
	} else {
		fmt.Fprintf(&b, "%s is unchanged: this is node %s at %s.\n", p.file, p.name, p.address())
	}
	switch {
	case madeKey:
		fmt.Fprintf(&b, "Created %s: anyone who can read it can join the cluster and has admin access.\n", p.keyFile)
	case p.keyFile == "":
		b.WriteString("This cluster has no key: ANYONE WHO REACHES ITS PORTS CAN RUN PROGRAMS on its machines.\n")
	}
	p.warn(&b)
	p.explainStart(&b)
	if p.makesKey && len(p.others) > 0 {
		p.explainOthers(&b)
	}
	b.WriteString("\nThen \"rota nodes\" lists the cluster, and \"rota doctor\" checks it for problems.\n")
	_, err := io.WriteString(out, b.String())
	return err
}

// explainOthers prints the commands that set up the other machines. They start an agent only as a service, because an
// agent in the foreground would end with its SSH session.
func (p *plan) explainOthers(b *strings.Builder) {
	command, last := "rota init --machines "+strings.Join(p.join, ",")+p.flags(), "\nStart the agent on each of them in the same way as here.\n"
	if p.isService() {
		command, last = command+" && "+startService, ""
	}
	b.WriteString("\nThen set up the other machines, which must also have rota installed:\n")
	for _, m := range p.others {
		b.WriteString("\n")
		if p.keyFile != "" {
			fmt.Fprintf(b, "  scp -p %s %s\n", p.keyFile, RemotePath(m, p.keyFile))
		}
		fmt.Fprintf(b, "  ssh root@%s '%s'\n", m, command)
	}
	b.WriteString(last)
}

// warn says what is right for some and a mistake of others.
func (p *plan) warn(b *strings.Builder) {
	if p.advertise != "" {
		fmt.Fprintf(b, "NO INTERFACE OF THIS MACHINE HAS %s. That is expected if a NAT forwards that address to this machine; "+
			"otherwise run the command again with the correct address and --force.\n", p.advertise)
	}
	if p.wasMember && p.expect > 0 {
		fmt.Fprintf(b, "This machine has belonged to a cluster, and will not create another. To start over with an empty data directory, run: truncate -s 0 %s\n",
			clustermark.Path(p.file))
	}
	switch p.expect {
	case 1:
		fmt.Fprintf(b, "This machine is a single-node cluster; other machines can join it with: rota init --join %s%s\n", p.address(), p.flags())
	case 2:
		b.WriteString("A cluster of two machines stops if either machine fails. Use three machines to tolerate one failure.\n")
	}
}

// startService is the command that starts the agent under systemd.
const startService = "systemctl enable --now rota"

// suitsUnit reports whether systemd runs here, and rota.service would read the file that was written.
func (p *plan) suitsUnit() bool {
	_, err := os.Stat("/run/systemd/system")
	return err == nil && p.file == DefaultFile
}

// isService reports whether startService starts the agent.
func (p *plan) isService() bool {
	return p.suitsUnit() && slices.ContainsFunc([]string{"/etc", "/run", "/usr/local/lib", "/usr/lib", "/lib"}, func(dir string) bool {
		_, err := os.Stat(filepath.Join(dir, "systemd/system/rota.service"))
		return err == nil
	})
}

// explainStart prints how to start the agent.
func (p *plan) explainStart(b *strings.Builder) {
	if p.isService() {
		fmt.Fprintf(b, "\nStart it:\n\n  %s\n", startService)
		return
	}
	fmt.Fprintf(b, "\nStart it with this command, which runs in the foreground:\n\n  rota agent --config %s\n", p.file)
	if p.suitsUnit() {
		b.WriteString("\nTo run it as a service, install the package or the unit rota.service from the release archive.\n")
	}
}

// flags are those that the command on the other machines needs too.
func (p *plan) flags() string {
	flags := ""
	switch p.keyFile {
	case clusterkey.DefaultPath:
	case "":
		flags += " --open"
	default:
		flags += " --key-file " + p.keyFile
	}
	if p.jobUser != packageUser {
		flags += " --job-user " + p.jobUser
	}
	if p.noJobs {
		flags += " --no-jobs"
	}
	if p.file != DefaultFile {
		flags += " --config " + p.file
	}
	return flags
}
