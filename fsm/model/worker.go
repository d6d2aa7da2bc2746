package model

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"
)

// RoleWorker is the role of a join token. It lets a machine enroll as a worker, and gives no access to the API.
const RoleWorker = "worker"

// Limits on workers.
const (
	// MaxWorkers is the maximum number of workers that a cluster knows, including those that are down or were removed.
	MaxWorkers = 20_000
	// MaxWorkerLabelBytes is the maximum size of the labels of a worker or a join token.
	MaxWorkerLabelBytes = 4 << 10
	// maxWorkerText is the maximum length of each string with which a worker describes itself.
	maxWorkerText = 128
)

// ErrTooManyWorkers is the ErrConflict of an enrollment while the cluster knows MaxWorkers workers. It is temporary.
var ErrTooManyWorkers = fmt.Errorf(`%w: the cluster knows %d workers, which is the maximum; to make room, remove workers that are gone with "rota node remove": `+
	"they are forgotten within a minute, unless a kept run names them", ErrConflict, MaxWorkers)

// WorkerPlace is the location and the labels that a join token gives its workers. A worker cannot choose them, because
// it could otherwise attract jobs and their secrets.
type WorkerPlace struct {
	// Region is the region of the workers.
	Region string `codec:"r,omitempty" json:"region,omitempty"`
	// Zone is the zone of the workers within the region.
	Zone string `codec:"z,omitempty" json:"zone,omitempty"`
	// Labels holds the labels of the workers.
	Labels map[string]string `codec:"l,omitempty" json:"labels,omitempty"`
}

// String returns the place as "region=R zone=Z labels=K=V,K=V", without the parts that are not set. p may be nil.
func (p *WorkerPlace) String() string {
	if p == nil {
		return ""
	}
	var parts, labels []string
	if p.Region != "" {
		parts = append(parts, "region="+p.Region)
	}
	if p.Zone != "" {
		parts = append(parts, "zone="+p.Zone)
	}
	for _, key := range slices.Sorted(maps.Keys(p.Labels)) {
		labels = append(labels, key+"="+p.Labels[key])
	}
	if len(labels) > 0 {
		parts = append(parts, "labels="+strings.Join(labels, ","))
	}
	return strings.Join(parts, " ")
}

// Enrollment records how a worker joined the cluster.
type Enrollment struct {
	// Token is the name of the join token.
	Token string `codec:"t" json:"token"`
	// Namespaces lists the namespaces whose jobs the worker may run. "*" means all namespaces.
	Namespaces []string `codec:"ns" json:"namespaces"`
	// Host identifies the host of the registered incarnation; see WorkerHost.
	Host string `codec:"h" json:"-"`
}

// Accepts reports whether the jobs of a namespace may run on the node. A worker accepts the namespaces of its
// join token. A server accepts all namespaces, or none if NoJobs is set.
func (n *Node) Accepts(namespace string) bool {
	e := n.Enrollment
	return !n.NoJobs && (e == nil || slices.Contains(e.Namespaces, namespace) || slices.Contains(e.Namespaces, AllNamespaces))
}

// Understands reports whether the node can run a job whose [JobSpec.Format] is format. Every server can, because the
// cluster's log format waits for the servers. It does not wait for workers.
func (n *Node) Understands(format int) bool { return !n.Worker || format <= n.Format }

// Removed reports whether the node is a worker whose access was revoked. Unlike a server, it cannot join again with
// the same identity. A worker that the autoscaler has stopped keeps its access, because the provider may only have
// switched its machine off.
func (n *Node) Removed() bool {
	return n.Worker && n.Status == NodeLeft && n.StatusSetBy != ByAutoscaler
}

// ByAutoscaler is the StatusSetBy of a status that the autoscaler has set.
const ByAutoscaler = "autoscale"

// WorkerHost returns the host of a worker (rule W8). hardware identifies the machine and may be empty, boot identifies
// its current boot, and lock the lock file of the data directory. Two agents with the same host cannot run at the same
// time, because both need that lock.
func WorkerHost(hardware, boot, lock string) string { return hardware + "/" + boot + "/" + lock }

// Rebooted reports whether two hosts are different boots of the same machine. Everything that ran on the earlier one has
// then ended.
func Rebooted(host, other string) bool {
	a, b := strings.Split(host, "/"), strings.Split(other, "/")
	return len(a) == 3 && len(b) == 3 && a[0] != "" && a[0] == b[0] && a[1] != b[1]
}

// WorkerDescription holds the attributes that a worker may report about itself.
type WorkerDescription struct {
	Name        string `codec:"n" json:"name"`
	Incarnation uint64 `codec:"in" json:"incarnation"`
	// Host is copied to the worker's Enrollment.
	Host string `codec:"h" json:"host"`
	// The following fields have the same meaning as in Node.
	Capacity  int    `codec:"c" json:"capacity"`
	OS        string `codec:"os" json:"os"`
	Arch      string `codec:"ar" json:"arch"`
	Version   string `codec:"v" json:"version"`
	Format    int    `codec:"f" json:"format"`
	Limits    string `codec:"li,omitempty" json:"limits,omitempty"`
	Isolation string `codec:"is,omitempty" json:"isolation,omitempty"`
	Podman    bool   `codec:"pm,omitempty" json:"podman,omitempty"`
	JobUser   string `codec:"ju,omitempty" json:"job_user,omitempty"`
	// StopAfterGrows has the same meaning as in Node.
	StopAfterGrows bool `codec:"sg,omitempty" json:"stop_after_grows,omitempty"`
	// Crashed is true if the previous agent of the node ended without an orderly stop.
	Crashed bool `codec:"cr,omitempty" json:"crashed,omitempty"`
}

// Validate checks everything except the name, whose rules depend on the log format.
func (d *WorkerDescription) Validate() error {
	notASCII := func(r rune) bool { return r < ' ' || r > '~' }
	for _, text := range []string{d.Host, d.OS, d.Arch, d.Version, d.Limits, d.Isolation} {
		if len(text) > maxWorkerText || strings.ContainsFunc(text, notASCII) {
			return fmt.Errorf("%w: the worker describes itself as %q: use at most %d printable ASCII characters", ErrInvalid, Clip(text, 40), maxWorkerText)
		}
	}
	switch {
	case d.Host == "" || d.Incarnation == 0:
		return fmt.Errorf("%w: the worker names no host or no incarnation", ErrInvalid)
	case d.Capacity < 1 || d.Capacity > MaxWeight:
		return fmt.Errorf("%w: capacity %d: use 1 to %d", ErrInvalid, d.Capacity, MaxWeight)
	}
	return nil
}

// validate returns the reason why a join token cannot have this place, or "". p may be nil.
func (p *WorkerPlace) validate(checkName func(string) error) string {
	if p == nil {
		return ""
	}
	if p.Region != "" && checkName(p.Region) != nil {
		return "region: " + checkName(p.Region).Error()
	}
	if badLabelText(p.Zone) || len(p.Zone) > maxWorkerText {
		return fmt.Sprintf("zone %q: use at most %d bytes of UTF-8 without control characters", Clip(p.Zone, 40), maxWorkerText)
	}
	return WorkerLabelsProblem(p.Labels)
}

// WorkerLabelsProblem returns the reason why a worker cannot have the given labels, or "".
func WorkerLabelsProblem(labels map[string]string) string {
	size := 0
	for _, key := range slices.Sorted(maps.Keys(labels)) {
		if value := labels[key]; key == "" || badLabelText(key) || badLabelText(value) {
			return fmt.Sprintf("label %q: use KEY=VALUE in UTF-8, without control characters", Clip(key+"="+value, 80))
		}
		size += len(key) + len(labels[key])
	}
	if size > MaxWorkerLabelBytes {
		return fmt.Sprintf("the labels take %d bytes, at most %d are allowed", size, MaxWorkerLabelBytes)
	}
	return ""
}

func badLabelText(text string) bool {
	return !utf8.ValidString(text) || strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r >= 0x7f && r < 0xa0 })
}
