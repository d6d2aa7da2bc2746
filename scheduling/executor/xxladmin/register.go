package xxladmin

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// renewTimeout bounds a renewal. It is shorter than the 3 s for which a Java executor waits.
	renewTimeout = 2 * time.Second
	// lookupTimeout bounds the resolution of an executor's host name.
	lookupTimeout = 2 * time.Second
)

// registration is the body of /api/registry and /api/registryRemove.
type registration struct {
	Group   string `json:"registryGroup"`
	App     string `json:"registryKey"`
	Address string `json:"registryValue"`
}

// register adds, renews or removes an executor. apps are those that the sender may act for.
func (l *Listener) register(ctx context.Context, apps []*model.ExecutorApp, reg *registration, remove bool) error {
	apps = slices.DeleteFunc(apps, func(app *model.ExecutorApp) bool { return app.Name != strings.TrimSpace(reg.App) })
	switch {
	case reg.Group != "EXECUTOR":
		return fmt.Errorf(`registryGroup is %.40q, but must be "EXECUTOR"`, reg.Group)
	case len(apps) == 0:
		return fmt.Errorf("the access token does not belong to an app named %.80q: correct the app name, or declare an executor_app for it", reg.App)
	case len(apps) > 1:
		return fmt.Errorf("several namespaces have an app %s with this access token: give each its own token", apps[0].Name)
	}
	address, host, err := parseAddress(reg.Address)
	if err != nil {
		return err
	}
	app, timeout := apps[0], registerTimeout
	renewal := !remove && l.cfg.Store.Read().Executor(app.Key(), address) != nil
	if renewal {
		timeout = renewTimeout
	}
	if !remove {
		if err := checkHost(ctx, app, host, !renewal); err != nil {
			return err
		}
	}
	resp, err := l.submit(ctx, &Request{Change: &fsm.ExecutorRegistration{App: app.Key(), Address: address, Remove: remove}}, timeout)
	switch {
	case err != nil && renewal: // nothing expires without a leader, and the next leader starts the time anew
		return nil
	case resp.Refusal != "":
		return errors.New(resp.Refusal)
	}
	return err
}

// parseAddress returns the base URL of an executor in one spelling, without a final slash, and its host.
func parseAddress(text string) (address, host string, err error) {
	if address = strings.TrimRight(strings.TrimSpace(text), "/"); !strings.Contains(address, "://") {
		address = "http://" + address
	}
	unusual := func(r rune) bool { return r <= ' ' || r > '~' || strings.ContainsRune(`"#<>?@\`, r) }
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" || strings.ContainsFunc(address, unusual) || len(address) > model.MaxExecutorAddress {
		return "", "", fmt.Errorf("the executor's address %.100q is not a URL of the form http://HOST:PORT/PATH with at most %d characters", text, model.MaxExecutorAddress)
	}
	return address, u.Hostname(), nil
}

// checkHost refuses a host outside the app's networks. A name is checked only if resolve is set; each call checks the
// address again when it connects.
func checkHost(ctx context.Context, app *model.ExecutorApp, host string, resolve bool) error {
	ip, err := netip.ParseAddr(host)
	ips := []netip.Addr{ip}
	if err != nil && !resolve {
		return nil
	} else if err != nil {
		ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
		defer cancel()
		if ips, err = net.DefaultResolver.LookupNetIP(ctx, "ip", host); err != nil {
			return fmt.Errorf("the executor's host name %s cannot be resolved on this server: register with an IP address", host)
		}
	}
	if !slices.ContainsFunc(ips, app.Allows) {
		return fmt.Errorf("the executor's address %s is outside the networks of app %s: correct the address, or add it to networks", host, app.Name)
	}
	return nil
}
