package podman

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// Account is the user who runs podman.
type Account struct {
	Name, Home string
	UID        uint32
}

// Problem is a reason why rootless podman does not work for an account.
type Problem struct {
	Text, Fix string
	// symptoms are parts of podman's errors for this problem. If there are none, any error may be caused by it.
	symptoms []string
}

func (p Problem) String() string { return p.Text + " (to fix: " + p.Fix + ")" }

// Host is the machine that podman runs on.
type Host struct {
	// Files is its root directory, and Path the PATH of podman.
	Files fs.FS
	Path  string
}

// ThisHost returns this machine, for a podman with the given PATH.
func ThisHost(path string) Host { return Host{Files: os.DirFS("/"), Path: path} }

func (h Host) stat(name string) (fs.FileInfo, error) {
	return fs.Stat(h.Files, cmp.Or(strings.TrimPrefix(path.Clean(name), "/"), "."))
}

func (h Host) exists(name string) bool {
	_, err := h.stat(name)
	return err == nil
}

// read returns "" for a file that cannot be read.
func (h Host) read(name string) string {
	content, _ := fs.ReadFile(h.Files, strings.TrimPrefix(name, "/"))
	return strings.TrimSpace(string(content))
}

func (h Host) hasProgram(name string) bool {
	return slices.ContainsFunc(strings.Split(h.Path, ":"), func(dir string) bool { return h.exists(path.Join(dir, name)) })
}

// Problems lists the requirements of rootless podman that an account does not meet. Root has none. A configuration of
// podman may make a requirement unnecessary, so use the list to explain and to warn, but not to refuse a container.
func (h Host) Problems(a Account) (problems []Problem) {
	if a.UID == 0 {
		return nil
	}
	if !h.ownsHome(a) {
		problems = append(problems, Problem{
			Text: fmt.Sprintf("user %s does not own its home directory %s, in which podman stores images", a.Name, a.Home),
			Fix:  fmt.Sprintf("install -d -m 700 -o %[1]s /var/lib/%[1]s-home && usermod --home /var/lib/%[1]s-home %[1]s", a.Name),
		})
	}
	mapping := []string{"subuid", "subgid", "newuidmap", "newgidmap", "insufficient UIDs", "chown"}
	if first, missing := h.lacksRange(a); missing {
		problems = append(problems, Problem{
			Text:     fmt.Sprintf("user %s has no range in /etc/subuid or /etc/subgid, which most images need", a.Name),
			Fix:      fmt.Sprintf("usermod --add-subuids %[1]d-%[2]d --add-subgids %[1]d-%[2]d %[3]s, then \"podman system migrate\" as that user", first, first+rangeSize-1, a.Name),
			symptoms: mapping,
		})
	}
	if !h.hasProgram("newuidmap") {
		problems = append(problems, Problem{Text: "newuidmap is not installed", Fix: "install the package uidmap or shadow-utils", symptoms: mapping})
	}
	for _, setting := range []string{"user.max_user_namespaces", "kernel.unprivileged_userns_clone"} {
		if h.read("/proc/sys/"+strings.ReplaceAll(setting, ".", "/")) == "0" {
			problems = append(problems, Problem{Text: "user namespaces are disabled", Fix: "raise " + setting + " with sysctl"})
		}
	}
	if !h.hasProgram("slirp4netns") && !h.hasProgram("pasta") {
		problems = append(problems, Problem{
			Text: `neither slirp4netns nor pasta is installed, so only the networks "none" and "host" work`, Fix: "install slirp4netns, or passt for podman 5",
			symptoms: []string{"slirp4netns", "pasta"},
		})
	}
	if h.exists("/run/systemd/system") && h.lacksLingering(a) {
		problems = append(problems, Problem{
			Text: fmt.Sprintf("user %s does not linger, so the directory /run/user/%d, which podman may need, exists only while the user is logged in", a.Name, a.UID),
			Fix:  enableLinger + a.Name, symptoms: []string{"/run/user/"},
		})
	}
	return problems
}

const enableLinger = "loginctl enable-linger "

func (h Host) lacksLingering(a Account) bool {
	_, err := h.stat("/var/lib/systemd/linger/" + a.Name)
	return os.IsNotExist(err)
}

func (h Host) ownsHome(a Account) bool {
	info, err := h.stat(a.Home)
	if err != nil {
		return os.IsPermission(err) // a network file system may hide it from root
	}
	stat, ok := info.Sys().(*syscall.Stat_t)
	return !ok || stat.Uid == a.UID
}

// The size of a range of subordinate IDs and the start of the first range, as useradd chooses them.
const (
	rangeSize  = 65536
	firstRange = 100_000
)

// lacksRange reports whether an account has no subordinate user IDs or group IDs, and returns the start of a free range.
func (h Host) lacksRange(a Account) (free uint64, missing bool) {
	for line := range strings.Lines(h.read("/etc/nsswitch.conf")) {
		if source, ok := strings.CutPrefix(line, "subid:"); ok && strings.TrimSpace(source) != "files" {
			return 0, false // a directory service has the ranges
		}
	}
	free = firstRange
	for _, file := range []string{"/etc/subuid", "/etc/subgid"} {
		found := false
		for line := range strings.Lines(h.read(file)) {
			fields := strings.Split(strings.TrimSpace(line), ":")
			if len(fields) != 3 {
				continue
			}
			start, _ := strconv.ParseUint(fields[1], 10, 32) // an invalid number counts as 0
			count, _ := strconv.ParseUint(fields[2], 10, 32)
			free = max(free, start+count)
			found = found || count > 0 && (fields[0] == a.Name || fields[0] == strconv.FormatUint(uint64(a.UID), 10))
		}
		missing = missing || !found
	}
	return free, missing
}

// DNSProblem returns why an account's containers would have no DNS in a named network, or nil. On a machine with
// systemd, netavark starts the DNS server through the user's own systemd instance.
func (h Host) DNSProblem(a Account) *Problem {
	if a.UID == 0 || !h.exists("/run/systemd/system") || !h.hasProgram("systemd-run") {
		return nil
	}
	if _, err := h.stat(fmt.Sprintf("/run/user/%d/systemd/private", a.UID)); err == nil || os.IsPermission(err) {
		return nil
	}
	return &Problem{
		Text: fmt.Sprintf("user %s has no systemd instance, which podman needs for DNS in named networks", a.Name),
		Fix:  enableLinger + a.Name,
	}
}

// Explain returns the problems of an account that may have caused an error of podman, as one string. If one problem
// explains any error, it names them all. Only the first comes with its fix, because the error of an attempt is short.
func (h Host) Explain(a Account, podmanError string) string {
	problems := h.Problems(a)
	general := slices.ContainsFunc(problems, func(p Problem) bool { return len(p.symptoms) == 0 })
	var texts []string
	for _, p := range problems {
		switch {
		case !general && !slices.ContainsFunc(p.symptoms, func(s string) bool { return strings.Contains(podmanError, s) }):
		case len(texts) == 0:
			texts = append(texts, p.String())
		default:
			texts = append(texts, p.Text)
		}
	}
	return strings.Join(texts, "; ")
}
