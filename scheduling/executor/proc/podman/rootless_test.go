package podman

import (
	"io/fs"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"
)

var ann = Account{Name: "ann", Home: "/home/ann", UID: 1000}

// readyHost has everything that ann needs, after the given changes. An empty content removes a file.
func readyHost(changes map[string]string) Host {
	files := fstest.MapFS{
		".":        {Mode: fs.ModeDir, Sys: &syscall.Stat_t{}},
		"home/ann": {Mode: fs.ModeDir, Sys: &syscall.Stat_t{Uid: ann.UID}},
	}
	for _, set := range []map[string]string{{
		"etc/subuid": "bob:100000:65536\nann:165536:65536\n", "etc/subgid": "# comment\n1000:165536:65536",
		"bin/newuidmap": "x", "bin/pasta": "x", "bin/systemd-run": "x", "run/systemd/system": "x", "run/user/1000/systemd/private": "x",
		"var/lib/systemd/linger/ann": "x",
	}, changes} {
		for name, content := range set {
			if files[name] = (&fstest.MapFile{Data: []byte(content)}); content == "" {
				delete(files, name)
			}
		}
	}
	return Host{Files: files, Path: "/usr/bin:/bin"}
}

func TestProblemsOfRootlessPodman(t *testing.T) {
	for _, c := range []struct {
		changes           map[string]string
		podmanError, want string
	}{
		{nil, "chown", ""},
		{map[string]string{"home/ann": ""}, "anything", "does not own its home directory /home/ann"},
		{map[string]string{"etc/subgid": ""}, "lchown /etc/shadow: invalid argument", "--add-subuids 231072-296607"},
		{map[string]string{"etc/subgid": ""}, "image not known", ""},
		{map[string]string{"etc/subgid": "", "etc/nsswitch.conf": "passwd: files\nsubid: sss\n"}, "chown", ""},
		{map[string]string{"bin/newuidmap": ""}, `exec: "newuidmap"`, "newuidmap is not installed"},
		{map[string]string{"proc/sys/user/max_user_namespaces": "0\n"}, "cannot re-exec process", "user namespaces are disabled"},
		{map[string]string{"bin/pasta": ""}, "could not find pasta", "neither slirp4netns nor pasta"},
		{map[string]string{"var/lib/systemd/linger/ann": ""}, "mkdir /run/user/1000: permission denied", "loginctl enable-linger ann"},
		{map[string]string{"var/lib/systemd/linger/ann": ""}, "image not known", ""},
		{map[string]string{"var/lib/systemd/linger/ann": "", "run/systemd/system": ""}, "mkdir /run/user/1000: permission denied", ""},
	} {
		host := readyHost(c.changes)
		if got := host.Explain(ann, c.podmanError); !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("with %v, %q is explained by %q, want %q", c.changes, c.podmanError, got, c.want)
		}
		if problems := host.Problems(Account{Name: "root", Home: "/root"}); problems != nil {
			t.Errorf("root has problems: %v", problems)
		}
	}
	packaged := Account{Name: "rota", Home: "/", UID: 995}
	if got := readyHost(nil).Explain(packaged, "mkdir /.local: permission denied"); !strings.Contains(got, "usermod --home") || !strings.Contains(got, "/etc/subuid") {
		t.Errorf("the user of the packages: %q", got)
	}
}

func TestDNSNeedsTheUsersSystemdOnlyUnderSystemd(t *testing.T) {
	const session = "run/user/1000/systemd/private"
	if p := readyHost(map[string]string{session: ""}).DNSProblem(ann); p == nil || p.Fix != "loginctl enable-linger ann" {
		t.Errorf("without a session: %v", p)
	}
	for _, changes := range []map[string]string{nil, {session: "", "run/systemd/system": ""}} {
		if p := readyHost(changes).DNSProblem(ann); p != nil {
			t.Errorf("with %v: %v", changes, p)
		}
	}
}
