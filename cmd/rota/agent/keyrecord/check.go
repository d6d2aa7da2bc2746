package keyrecord

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/roster"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// probeTimeout limits the connection to another server. It leaves time for the other checks of a reload.
const probeTimeout = 3 * time.Second

// seeSteps ends the errors about a step that was skipped.
const seeSteps = `"rota keygen --help" lists the steps that replace a key`

// ErrDropped means that the key file has lost a key that the stored data needs.
var ErrDropped = errors.New("the key file lacks a key that secrets and tokens need")

// dropped returns the missing keys that the previous agent had. Keys that were missing before are reported by the agent,
// and do not prevent other changes.
func (r *Record) dropped(file *clusterkey.Ring) string {
	return strings.Join(slices.DeleteFunc(r.Missing(file), func(id string) bool { return !slices.Contains(r.InFile, id) }), ", ")
}

// CheckStart returns an error that wraps ErrDropped if a cluster's only server would start without a key that its data
// needs. Any other server may start, because it may have missed a replacement of the key, and then catches up.
func (r *Record) CheckStart(dataDir string, file *clusterkey.Ring) error {
	others, known := roster.Read(dataDir)
	if ids := r.dropped(file); ids != "" && known && len(others) == 0 {
		return fmt.Errorf(`%w: put the line of key %s back into the file, and start the agent again; %s. `+
			`If that key is lost, or if you never had it and the record is damaged, run "truncate -s 0 %s". `+
			`Secrets, tokens and workers that need a missing key then stop working`,
			ErrDropped, ids, seeSteps, filepath.Join(dataDir, datadir.SecuredFile))
	}
	return nil
}

// CheckReload returns an error if an agent with the given key file could not read its data, or would be cut off from a
// running server.
func (r *Record) CheckReload(ctx context.Context, dataDir string, file *clusterkey.Ring) error {
	if len(r.InFile) == 0 || file.IDs() == strings.Join(r.InFile, "+") {
		return nil
	}
	if inUse := r.InFile[0]; !file.Has(inUse) {
		restart := "If the other servers have replaced the key already and this is a copy of their file, restart this agent instead of reloading it"
		if r.Complete(file).Opens(inUse) {
			restart = "If you no longer have that line, restart the agents of all servers instead of reloading them, which loses no data"
		}
		return fmt.Errorf("the key that this node uses, %s, is no longer in the file: put its line back; %s. %s", inUse, seeSteps, restart)
	}
	if ids := r.dropped(file); ids != "" {
		return fmt.Errorf(`%w: put the line of key %s back, and delete it when "rota key status" shows that no data needs it`, ErrDropped, ids)
	}
	servers, _ := roster.Read(dataDir)
	problems := make([]error, len(servers))
	var probes sync.WaitGroup
	for i, s := range servers {
		probes.Go(func() { problems[i] = r.checkServer(ctx, s, file) })
	}
	probes.Wait()
	if i := slices.IndexFunc(problems, func(err error) bool { return err != nil }); i >= 0 {
		return fmt.Errorf("%w; %s", problems[i], seeSteps)
	}
	return nil
}

// checkServer returns an error if the new key file would end the connection to a server. A server that is down, or that
// is cut off already, is no reason to refuse the file.
func (r *Record) checkServer(ctx context.Context, s roster.Server, file *clusterkey.Ring) error {
	name := strings.TrimSpace(s.Name + " at " + s.Gossip)
	err := handshake(ctx, s.Gossip, file)
	if other, ok := errors.AsType[*clusterkey.OtherKeyError](err); ok && slices.Contains(r.InFile, other.Theirs) {
		return fmt.Errorf("server %s still uses key %s: put its line back, and delete it only after every server was reloaded with the new key at the top of its file", name, other.Theirs)
	}
	if alert, ok := errors.AsType[*net.OpError](err); ok && alert.Op == "remote error" && file.ID() != r.InFile[0] {
		return fmt.Errorf("server %s does not accept key %s yet: append that key to its key file and reload it, and then reload this agent again", name, file.ID())
	}
	return nil
}

// handshake connects to a server's gossip port with the given keys, and returns the error that ends the connection.
func handshake(ctx context.Context, addr string, keys *clusterkey.Ring) error {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	conn, err := (&tls.Dialer{Config: keys.Client()}).DialContext(ctx, "tcp", addr)
	if err != nil {
		return err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	_, err = conn.Read(make([]byte, 1)) // in TLS 1.3, a client learns only now that its certificate was rejected
	return err
}
