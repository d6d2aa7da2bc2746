package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"strconv"
	"strings"
	"sync"
	"syscall"

	"github.com/rota-scheduler/rota/cmd/rota/agent/keyrecord"
	"github.com/rota-scheduler/rota/cmd/rota/setup"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

func checkKey(ctx context.Context, m *machine) []Finding {
	path, _ := clusterkey.Path(m.cfg.KeyFile)
	switch {
	case errors.Is(m.keysErr, fs.ErrPermission) && !m.root:
		return []Finding{skip("%s: this user cannot read it: run this as root", path)}
	case m.keysErr != nil:
		return []Finding{fail(keyCure(m, path), "%s", reason(m.keysErr))}
	case errors.Is(m.linkErr, datadir.ErrNoKey):
		return []Finding{fail(m.copyKey(clusterkey.DefaultPath), "this node belongs to a secured cluster, and there is no key file")}
	case m.linkErr != nil:
		return []Finding{skip("%v", m.linkErr)}
	}
	if found := otherKeys(ctx, m); len(found) > 0 {
		return found
	}
	if m.keys == nil && m.loopback() {
		return []Finding{ok("none, which is fine for a node that only this machine reaches")}
	}
	if m.keys == nil {
		return []Finding{warn("rota secure --help", "there is no key file: anyone who reaches the ports can run programs here")}
	}
	if found := missingKeys(m, path); len(found) > 0 {
		return found
	}
	uid, gid := m.agentAccount()
	if who := otherReaders(path, uid, gid); who != "" {
		return []Finding{warn("chown "+userName(uid)+": "+path+" && chmod 0600 "+path, "%s: %s can read it, which gives admin access to the cluster", path, who)}
	}
	if m.isAlone() {
		return []Finding{ok("%s, %s", m.keys.IDs(), path)}
	}
	return []Finding{ok("%s, %s; no responding node has a different key", m.keys.IDs(), path)}
}

// missingKeys reports the keys that the node's stored data needs, and that its key file lacks.
func missingKeys(m *machine, path string) []Finding {
	record, err := keyrecord.Read(m.cfg.DataDir)
	if err != nil {
		return []Finding{skip("%v", err)}
	}
	missing := record.Missing(m.keys)
	if len(missing) == 0 {
		return nil
	}
	ids := strings.Join(missing, ", ")
	fix := "add the line of key " + ids + " to " + path + ", from another server or from the copy that you keep with your backups"
	if !m.running && len(m.peers) > 0 {
		return []Finding{warn(fix, "%s lacks key %s, which secrets or tokens needed when this node last ran; that is fine if the key was replaced since", path, ids)}
	}
	return []Finding{fail(fix, "%s lacks key %s, which secrets or tokens need", path, ids)}
}

func keyCure(m *machine, path string) string {
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return m.copyKey(path)
	case err == nil && info.Mode().Perm()&0o007 != 0:
		return "chmod o= " + path
	case errors.Is(m.keysErr, clusterkey.ErrBadFile):
		return m.copyKey(path)
	}
	return "correct " + m.file
}

// copyKey is the command that takes the key file from another node.
func (m *machine) copyKey(path string) string {
	from := anyNode
	if len(m.peers) > 0 {
		from = m.peers[0].host
	}
	return copyFrom(from, path)
}

func copyFrom(host, path string) string {
	return fmt.Sprintf("scp -p %s %s", setup.RemotePath(host, clusterkey.DefaultPath), path)
}

// otherKeys asks each machine of the cluster why this one could not join, as far as that is a matter of keys.
func otherKeys(ctx context.Context, m *machine) []Finding {
	path, _ := clusterkey.Path(m.cfg.KeyFile)
	path = cmp.Or(path, clusterkey.DefaultPath)
	ctx, cancel := context.WithTimeout(ctx, checkLimit/2)
	defer cancel()
	prober := transport.Prober{Link: m.link, Dial: m.dial}
	faults := make([]error, len(m.peers))
	var asked sync.WaitGroup
	for i, p := range m.peers {
		asked.Go(func() { faults[i] = prober.Ask(ctx, p.gossip) })
	}
	asked.Wait()
	// Most often all of them say the same.
	var found []Finding
	who, hosts := map[Finding][]string{}, map[Finding]string{}
	for i, err := range faults {
		if err == nil {
			continue
		}
		f := m.keyFault(m.peers[i], path, err)
		if who[f] == nil {
			found, hosts[f] = append(found, f), m.peers[i].host
		}
		who[f] = append(who[f], m.peers[i].name)
	}
	for i, f := range found {
		found[i].Text = strings.Join(who[f], ", ") + ": " + f.Text
		found[i].Cure = strings.NewReplacer(
			setup.RemotePath(anyNode, clusterkey.DefaultPath), setup.RemotePath(hosts[f], clusterkey.DefaultPath), anyNode, hosts[f],
		).Replace(f.Cure)
	}
	return found
}

// anyNode stands in a cure for the first node that it is about.
const anyNode = "NODE"

// keyFault says what a node has said, in words that are the same for all that have said it.
func (m *machine) keyFault(p peer, path string, err error) Finding {
	other, isOther := errors.AsType[*clusterkey.OtherKeyError](err)
	switch {
	case isOther && m.isAdmitted():
		return warn(fmt.Sprintf("scp -p %s %s, and systemctl restart rota there", path, setup.RemotePath(anyNode, clusterkey.DefaultPath)),
			"a different key is in use there: %s, while the cluster's key is %s", other.Theirs, other.Ours)
	case isOther:
		return fail(copyFrom(anyNode, path)+", unless this machine has the correct key", "a different key is in use there: %s, while this machine has %s", other.Theirs, other.Ours)
	case m.keys == nil:
		return fail(copyFrom(anyNode, path), "a key is in use there, but this machine has none")
	}
	return fail("rota secure, on "+anyNode, "%s", strings.ReplaceAll(err.Error(), p.gossip, "that node"))
}

// agentAccount returns the IDs of the agent's user and group: those of the unit's user, or else of the data directory.
// If neither is known, the agent is assumed to run as the current user.
func (m *machine) agentAccount() (uid, gid string) {
	if name := m.unit["User"]; name != "" {
		if u, err := user.Lookup(name); err == nil {
			return u.Uid, u.Gid
		}
	}
	if info, err := os.Stat(m.cfg.DataDir); err == nil {
		return ownerOf(info)
	}
	return strconv.Itoa(os.Geteuid()), "0"
}

func ownerOf(info fs.FileInfo) (uid, gid string) {
	st, known := info.Sys().(*syscall.Stat_t)
	if !known {
		return "0", "0"
	}
	return strconv.Itoa(int(st.Uid)), strconv.Itoa(int(st.Gid))
}

// otherReaders names who can read the key file besides root and the agent's user and group, or returns "".
func otherReaders(path, agentUID, agentGID string) string {
	info, err := os.Stat(path)
	if err != nil {
		return ""
	}
	uid, gid := ownerOf(info)
	if uid != "0" && uid != agentUID {
		return "user " + userName(uid)
	}
	if info.Mode().Perm()&0o040 == 0 || gid == "0" || gid == agentGID && agentUID != "0" {
		return ""
	}
	if g, err := user.LookupGroupId(gid); err == nil {
		gid = g.Name
	}
	return "group " + gid
}

func userName(uid string) string {
	if u, err := user.LookupId(uid); err == nil {
		return u.Username
	}
	return uid
}
