package proc

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"strings"
	"sync"
	"time"
)

const (
	nssTimeout = 2 * time.Second // limits a user lookup; shorter than a start's usual expiry
	nssKill    = time.Second     // the extra wait for a killed getent to exit, which may also hang
	// nssFresh is how long the result of a lookup is cached.
	nssFresh = 5 * time.Second
	// maxNSSWaiting limits how many starts may wait for a slow directory service, so that others can still be checked.
	maxNSSWaiting = 64
	maxNSSBytes   = 1 << 20 // limits one response; a user may be in 65,536 groups
	maxNSSAnswers = 1024
)

// nss looks up users that are not in /etc/passwd, such as LDAP or SSSD users. It runs getent(1) and id(1), because this
// program is statically linked and cannot load the C library's name service modules. It is safe for concurrent use.
type nss struct {
	timeout time.Duration

	mu      sync.Mutex
	answers map[string]*nssAnswer
	waiting int
}

// nssAnswer is the result of one lookup, which concurrent callers share. If id and err are nil, the user does not exist.
type nssAnswer struct {
	done chan struct{} // closed once the other fields are set
	id   *account
	err  error
	at   time.Time
}

func (a *nssAnswer) isStale() bool {
	select {
	case <-a.done:
		return time.Since(a.at) > nssFresh
	default:
		return false
	}
}

func newNSS() *nss { return &nss{timeout: nssTimeout, answers: make(map[string]*nssAnswer)} }

// user returns the user with the given name or uid, or nil if there is none. It returns ErrExhausted if too many
// callers are waiting. Any other error means that the lookup failed.
func (n *nss) user(who string) (*account, error) {
	a, err := n.ask(who)
	if err != nil {
		return nil, err
	}
	defer func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		n.waiting--
	}()
	timer := time.NewTimer(n.timeout + nssKill)
	defer timer.Stop()
	select {
	case <-a.done:
		return a.id, a.err
	case <-timer.C:
		return nil, fmt.Errorf("look up user %q: getent hangs and cannot be killed: check the directory service of this node (SSSD, LDAP)", who)
	}
}

// ask returns a cached or pending result, starting a lookup if necessary, and counts the caller as waiting.
func (n *nss) ask(who string) (*nssAnswer, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.waiting >= maxNSSWaiting {
		return nil, fmt.Errorf("%w: %d starts are waiting for a user lookup: the directory service of this node is slow", ErrExhausted, n.waiting)
	}
	a := n.answers[who]
	if a == nil || a.isStale() {
		if len(n.answers) >= maxNSSAnswers {
			clear(n.answers)
		}
		a = &nssAnswer{done: make(chan struct{})}
		n.answers[who] = a
		go func() { // the timeout kills the lookup's commands, which ends this goroutine
			defer close(a.done)
			a.id, a.err = n.lookup(who)
			a.at = time.Now()
		}()
	}
	n.waiting++
	return a, nil
}

// lookup queries a user and the user's groups. If getent is not installed, as in small containers, it finds no user.
func (n *nss) lookup(who string) (*account, error) {
	if _, err := LookOwnPath("getent"); err != nil {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), n.timeout)
	defer cancel()
	line, err := askTool(ctx, "getent", "passwd", who)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() == 2 {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("look up user %q, which is not in %s: %w", who, passwdFile, err)
	}
	id, err := parsePasswd(line)
	if err != nil {
		return nil, fmt.Errorf("look up user %q: getent passwd: %w", who, err)
	}
	groups, err := askTool(ctx, "id", "-G", "--", id.name)
	if err != nil {
		return nil, fmt.Errorf("look up the groups of user %q: %w", who, err)
	}
	for group := range strings.FieldsSeq(groups) {
		gid, err := parseID(group)
		if err != nil {
			return nil, fmt.Errorf("look up the groups of user %q: id -G: %w", who, err)
		}
		if gid != id.gid {
			id.groups = append(id.groups, gid)
		}
	}
	return id, nil
}

// parsePasswd reads a line of passwd(5).
func parsePasswd(line string) (*account, error) {
	line, _, _ = strings.Cut(line, "\n")
	f := strings.Split(line, ":")
	if len(f) != 7 || f[0] == "" {
		return nil, fmt.Errorf("%.100q is not a valid passwd entry", line)
	}
	id := &account{name: f[0], home: f[5], shell: f[6]}
	var errs [2]error
	id.uid, errs[0] = parseID(f[2])
	id.gid, errs[1] = parseID(f[3])
	if id.home == "" {
		id.home = "/"
	}
	if id.shell == "" {
		id.shell = defaultShell
	}
	return id, errors.Join(errs[:]...)
}

// askTool runs a program and returns its standard output. The program stays in this process's session, as the package
// documentation requires.
func askTool(ctx context.Context, name string, args ...string) (string, error) {
	path, err := LookOwnPath(name)
	if err != nil {
		return "", err
	}
	var out boundedBuffer
	cmd := exec.CommandContext(ctx, path, args...) //nolint:gosec // no shell is involved, so the arguments are only data
	cmd.Dir, cmd.Stdout, cmd.WaitDelay = "/", &out, 100*time.Millisecond
	err = cmd.Run()
	if out.isFull {
		return "", fmt.Errorf("%s: its output is longer than %d bytes", name, maxNSSBytes)
	}
	if ctx.Err() != nil {
		return "", fmt.Errorf("%s did not respond in time: check the directory service of this node (SSSD, LDAP)", name)
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", name, err)
	}
	return out.text.String(), nil
}

// boundedBuffer is a buffer that accepts at most maxNSSBytes.
type boundedBuffer struct {
	text   bytes.Buffer // not embedded, because its ReadFrom would bypass the limit
	isFull bool
}

func (b *boundedBuffer) Write(p []byte) (int, error) {
	if b.text.Len()+len(p) > maxNSSBytes {
		b.isFull = true
		return 0, io.ErrShortWrite // this closes the pipe, which also ends the program
	}
	return b.text.Write(p)
}
