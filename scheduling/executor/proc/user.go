package proc

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

const (
	passwdFile   = "/etc/passwd"
	defaultShell = "/bin/sh"
)

// account describes the user that an attempt runs as.
type account struct {
	name, home, shell string
	uid, gid          uint32
	groups            []uint32 // the supplementary groups
}

// findUser resolves "name", "uid", "name:gid" or "uid:gid". A uid without an account requires a gid, because a guessed
// group could grant unintended access. If the host's files lack the user, it calls the function elsewhere,
// unless spec is "uid:gid".
func findUser(spec string, elsewhere func(who string) (*account, error)) (*account, error) {
	who, group, explicit := strings.Cut(spec, ":")
	id, err := knownUser(who)
	uid, nerr := parseID(who)
	if err == nil && id == nil && !(explicit && nerr == nil) && !strings.HasPrefix(who, "-") {
		id, err = elsewhere(who)
	}
	if err != nil {
		return nil, err
	}
	if id == nil {
		switch {
		case nerr != nil:
			return nil, fmt.Errorf("user %q does not exist on this node", who)
		case !explicit:
			return nil, fmt.Errorf("uid %s has no entry on this node, so its group is unknown: give it as %q", who, who+":GID")
		}
		id = &account{name: who, uid: uid, home: "/", shell: defaultShell}
	}
	if explicit {
		if id.gid, err = parseID(group); err != nil {
			return nil, fmt.Errorf("user %q: group %q is not a number", spec, group)
		}
	}
	return id, nil
}

// knownUser looks up a user in the host's files, by name and then by uid. It returns nil if there is no such user.
func knownUser(who string) (*account, error) {
	u, err := user.Lookup(who)
	if _, nerr := parseID(who); err != nil && nerr == nil {
		u, err = user.LookupId(who)
	}
	var noName user.UnknownUserError
	var noID user.UnknownUserIdError
	switch {
	case errors.As(err, &noName) || errors.As(err, &noID):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("look up user %q: %w", who, err)
	}
	id := &account{name: u.Username, home: u.HomeDir, shell: shellOf(u.Username)}
	if id.uid, err = parseID(u.Uid); err == nil {
		id.gid, err = parseID(u.Gid)
	}
	if err != nil {
		return nil, fmt.Errorf("look up user %q: %w", who, err)
	}
	groups, err := u.GroupIds()
	if err != nil {
		return nil, fmt.Errorf("look up the groups of user %q: %w", who, err)
	}
	for _, g := range groups {
		if n, err := parseID(g); err == nil && n != id.gid {
			id.groups = append(id.groups, n)
		}
	}
	return id, nil
}

// parseID parses a uid or gid. It rejects the highest number, which the kernel interprets as "leave unchanged".
func parseID(s string) (uint32, error) {
	n, err := strconv.ParseUint(s, 10, 32)
	if err == nil && n == 1<<32-1 {
		err = strconv.ErrRange
	}
	return uint32(n), err
}

// shellOf returns a user's login shell from /etc/passwd, or defaultShell if it is not listed there.
func shellOf(name string) string {
	f, err := os.Open(passwdFile)
	if err != nil {
		return defaultShell
	}
	defer f.Close()
	lines := bufio.NewScanner(f)
	for lines.Scan() {
		if e := strings.Split(lines.Text(), ":"); len(e) == 7 && e[0] == name && e[6] != "" {
			return e[6]
		}
	}
	return defaultShell
}

// credential returns the credentials for running a process as this account, given the agent's own uid and gid. It
// returns nil if the agent is not root and already runs as the account.
func (id *account) credential(uid, gid int) (*syscall.Credential, error) {
	if uid == 0 {
		return &syscall.Credential{Uid: id.uid, Gid: id.gid, Groups: id.groups}, nil
	}
	if int(id.uid) == uid && int(id.gid) == gid {
		return nil, nil
	}
	return nil, fmt.Errorf("cannot run as user %s: only root can, and the agent runs as uid %d", id.name, uid)
}

// CheckUser returns an error if no process could be started as the user (see StartRequest). It takes up to three
// seconds if the directory service does not respond.
func CheckUser(spec string) error {
	id, err := findUser(spec, newNSS().user)
	if err == nil {
		_, err = id.credential(os.Geteuid(), os.Getegid())
	}
	return err
}

// Homes finds the home directories of users. It is safe for concurrent use.
type Homes struct{ nss *nss }

// NewHomes returns a Homes that looks up users in the host's files, and then in its directory service.
func NewHomes() Homes { return Homes{newNSS()} }

// Of returns the home directory of a user (see StartRequest), or of this process's user if spec is empty. It takes up
// to three seconds if the directory service does not respond.
func (h Homes) Of(spec string) (string, error) {
	id, err := findUser(cmp.Or(spec, strconv.Itoa(os.Geteuid())), h.nss.user)
	if err != nil {
		return "", err
	}
	return id.home, nil
}

// OwnEnvironment returns HOME, LOGNAME, SHELL and USER for this process's user, or nil if /etc/passwd lacks that user.
func OwnEnvironment() map[string]string {
	id, err := knownUser(strconv.Itoa(os.Geteuid()))
	if err != nil || id == nil {
		return nil
	}
	env := make(map[string]string)
	for _, kv := range id.variables() {
		name, value, _ := strings.Cut(kv, "=")
		env[name] = value
	}
	return env
}

func (id *account) variables() []string {
	return []string{"HOME=" + id.home, "LOGNAME=" + id.name, "SHELL=" + UsableShell(id.shell), "USER=" + id.name}
}

// UsableShell returns shell, or /bin/sh if shell is empty or only refuses logins, like nologin. This matters because
// programs such as flock run their commands with $SHELL.
func UsableShell(shell string) string {
	if shell == "" || slices.Contains([]string{"nologin", "false", "true"}, filepath.Base(shell)) {
		return defaultShell
	}
	return shell
}

// environment returns env with the account's HOME, LOGNAME, SHELL and USER, except for the variables listed in keep.
func (id *account) environment(env, keep []string) []string {
	own := slices.DeleteFunc(id.variables(), func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return slices.Contains(keep, name)
	})
	out := slices.DeleteFunc(slices.Clone(env), func(kv string) bool {
		return slices.ContainsFunc(own, func(o string) bool {
			name, _, _ := strings.Cut(o, "=")
			return strings.HasPrefix(kv, name+"=")
		})
	})
	return append(out, own...)
}
