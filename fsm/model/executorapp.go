package model

import (
	"fmt"
	"net/netip"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// Limits of executor apps.
const (
	MaxExecutorApps = 1000
	// MaxAppExecutors is for one app, and MaxExecutors for the cluster.
	MaxAppExecutors = 2000
	MaxExecutors    = 20_000
	// MaxAppNetworks is the number of networks of one app.
	MaxAppNetworks = 256
	// MaxExecutorAddress is the length of an executor's URL. XXL-JOB has the same limit.
	MaxExecutorAddress = 255
)

// ExecutorExpiry is how long an executor stays registered without renewing its registration. Executors renew it every
// 30 seconds.
const ExecutorExpiry = 90 * time.Second

// ExecutorApp declares an application whose XXL-JOB executors may register with the cluster. It is the JSON form of an
// executor_app block in a job file.
type ExecutorApp struct {
	// Namespace is the namespace whose jobs may call the app. In a request, it defaults to the namespace parameter.
	Namespace string `codec:"ns" json:"namespace"`
	// Name is the app name with which the executors register.
	Name string `codec:"n" json:"name"`
	// TokenSecret is the name of the secret, in the same namespace, that holds the executors' access token.
	TokenSecret string `codec:"t" json:"token_secret"`
	// Networks lists IP addresses and CIDR ranges. Executors may register only from these, and rota calls no others.
	Networks []string `codec:"nw" json:"networks"`
}

// Key returns the app's name within the cluster.
func (a *ExecutorApp) Key() JobKey { return JobKey{a.Namespace, a.Name} }

// Allows reports whether an address is in one of the app's networks. Link-local addresses are never allowed, because
// cloud providers serve credentials on them.
func (a *ExecutorApp) Allows(ip netip.Addr) bool {
	ip = ip.Unmap().WithZone("")
	if ip.IsLinkLocalUnicast() || ip.IsMulticast() || ip.IsUnspecified() {
		return false
	}
	return slices.ContainsFunc(a.Networks, func(text string) bool {
		network, ok := parseNetwork(text)
		return ok && network.Contains(ip)
	})
}

// parseNetwork reads a CIDR range or a single address.
func parseNetwork(text string) (netip.Prefix, bool) {
	if network, err := netip.ParsePrefix(text); err == nil {
		return network, true
	}
	ip, err := netip.ParseAddr(text)
	return netip.PrefixFrom(ip, ip.BitLen()), err == nil && ip.Zone() == ""
}

var appNameForm = lazyregexp.New(`^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$`)

func (v *validator) appName(path, name string) {
	if !appNameForm().MatchString(name) {
		v.add(path, "%.80q is not an app name: use up to 64 letters, digits, dashes, underscores and dots, beginning with a letter or a digit", name)
	}
}

// Validate returns the rules that an app breaks, by the names of its attributes. It is for an app that is about to enter
// the cluster.
func (a *ExecutorApp) Validate() []*FieldError {
	errs := a.ValidateLogged(CheckName)
	for _, text := range a.Networks[:min(len(a.Networks), MaxAppNetworks)] {
		switch network, ok := parseNetwork(text); {
		case !ok:
			errs = append(errs, &FieldError{Path: "networks", Message: fmt.Sprintf(`%.80q is not an IP address or a CIDR range, such as "10.0.3.0/24"`, text)})
		case network.Bits() == 0:
			errs = append(errs, &FieldError{Path: "networks", Message: fmt.Sprintf("%q would let rota call any address: name the networks of the executors", text)})
		case network != network.Masked():
			errs = append(errs, &FieldError{Path: "networks", Message: fmt.Sprintf("%q is ambiguous: write %q for the range, or %q for the address", text, network.Masked(), network.Addr())})
		}
	}
	return errs
}

// ValidateLogged is the part of Validate that Apply repeats. It does not depend on a parser of the standard library.
func (a *ExecutorApp) ValidateLogged(checkName func(string) error) []*FieldError {
	const maxNetworkText = 64
	v := &validator{checkName: checkName}
	v.appName("name", a.Name)
	v.name("namespace", a.Namespace)
	if a.TokenSecret == "" || len(a.TokenSecret) > MaxNameLength {
		v.add("token", `name the secret that holds the executors' access token, as in token = secret("NAME")`)
	}
	switch {
	case len(a.Networks) == 0:
		v.add("networks", `list the networks of the executors, as in networks = ["10.0.3.0/24"]`)
	case len(a.Networks) > MaxAppNetworks || slices.ContainsFunc(a.Networks, func(text string) bool { return len(text) > maxNetworkText }):
		v.add("networks", "use at most %d IP addresses or CIDR ranges", MaxAppNetworks)
	}
	return v.errs
}

// Executor is an instance of an application that has registered with the cluster.
type Executor struct {
	// Namespace is the namespace of the app.
	Namespace string `codec:"ns" json:"namespace"`
	// App is the name of the app.
	App string `codec:"a" json:"app"`
	// Address is the base URL at which rota calls the executor.
	Address string `codec:"u" json:"address"`
	// RegisteredAt is the time at which the executor registered. Renewals do not change it.
	RegisteredAt Time `codec:"t,omitempty" json:"registered_at"`
}

// Key returns the name of the executor's app within the cluster.
func (e *Executor) Key() JobKey { return JobKey{e.Namespace, e.App} }
