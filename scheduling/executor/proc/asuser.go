package proc

import (
	"errors"
	"fmt"
	"os"
	"runtime"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// asUser calls f with the file permissions of a user, so that f cannot access files that the user could not. A nil
// credential means this process's own user. Goroutines that f starts do not share those permissions.
func asUser(cred *syscall.Credential, f func()) error {
	if cred == nil || cred.Uid == 0 {
		f()
		return nil
	}
	done := make(chan error, 1)
	go runAs(cred, f, done)
	return <-done
}

// runAs calls f on a locked thread with the given credentials. The other threads of the process keep their credentials.
func runAs(cred *syscall.Credential, f func(), done chan<- error) {
	runtime.LockOSThread()
	if unix.Gettid() == unix.Getpid() {
		// Avoid the main thread. It holds the process's parent-death signal, which a change of credentials would clear.
		other := make(chan error, 1)
		go runAs(cred, f, other)
		err := <-other
		runtime.UnlockOSThread()
		done <- err
		return
	}
	own, err := threadRights()
	if err == nil {
		if err = own.limitedTo(cred).apply(); err == nil {
			f()
		}
		if own.apply() == nil { // if this fails, the thread stays locked, so the runtime terminates it
			runtime.UnlockOSThread()
		}
	}
	if err != nil {
		err = fmt.Errorf("cannot read files as uid %d: %w", cred.Uid, err)
	}
	done <- err
}

// rights are the credentials that the kernel checks when a thread accesses a file.
type rights struct {
	uid, gid int
	groups   []int
	caps     [2]unix.CapUserData
}

func capHeader() *unix.CapUserHeader {
	return &unix.CapUserHeader{Version: unix.LINUX_CAPABILITY_VERSION_3}
}

func threadRights() (r rights, err error) {
	r.uid, r.gid = os.Geteuid(), os.Getegid()
	r.groups, err = unix.Getgroups()
	return r, errors.Join(err, unix.Capget(capHeader(), &r.caps[0]))
}

// limitedTo returns r with the IDs of cred, and with only the capabilities that are needed to switch back afterwards.
func (r rights) limitedTo(cred *syscall.Credential) rights {
	r.uid, r.gid, r.groups = int(cred.Uid), int(cred.Gid), nil
	for _, group := range cred.Groups {
		r.groups = append(r.groups, int(group))
	}
	r.caps[0].Effective &= 1<<unix.CAP_SETUID | 1<<unix.CAP_SETGID
	r.caps[1].Effective = 0
	return r
}

// apply sets the credentials of only the calling thread, whereas the functions of package syscall change all threads.
func (r rights) apply() error {
	if err := errors.Join(unix.Setgroups(r.groups), unix.Setfsgid(r.gid), unix.Setfsuid(r.uid), unix.Capset(capHeader(), &r.caps[0])); err != nil {
		return err
	}
	// setfsuid and setfsgid do not report failures, so read the IDs back by passing an invalid ID.
	uid, _ := unix.SetfsuidRetUid(-1)
	gid, _ := unix.SetfsgidRetGid(-1)
	if uid != r.uid || gid != r.gid {
		return unix.EPERM
	}
	return nil
}

// accountLifetime is how long an Inspector caches the result of a user lookup.
const accountLifetime = time.Minute

// Inspector reads files with the permissions of other users. It is safe for concurrent use.
type Inspector struct {
	nss *nss

	mu       sync.Mutex
	accounts map[string]*account
	since    time.Time // when accounts was last emptied
}

// NewInspector returns an Inspector that looks up users in the host's files, and then in its directory service.
func NewInspector() *Inspector { return &Inspector{nss: newNSS(), accounts: map[string]*account{}} }

// As calls f with the file permissions of a user (see StartRequest), or with those of this process if user is empty.
// Goroutines that f starts do not share those permissions. If As returns an error, it has not called f.
func (in *Inspector) As(user string, f func()) error {
	if user == "" {
		return asUser(nil, f)
	}
	who, err := in.account(user)
	if err != nil {
		return err
	}
	cred, err := who.credential(os.Geteuid(), os.Getegid())
	if err != nil {
		return err
	}
	return asUser(cred, f)
}

// IDs returns the uid and gid of a user (see StartRequest). Both are -1 if no switch is needed: user is empty, or this
// process is not root and already runs as that user. IDs returns an error if no process could be started as that user.
func (in *Inspector) IDs(user string) (uid, gid int, err error) {
	if user == "" {
		return -1, -1, nil
	}
	who, err := in.account(user)
	if err != nil {
		return -1, -1, err
	}
	cred, err := who.credential(os.Geteuid(), os.Getegid())
	if cred == nil {
		return -1, -1, err
	}
	return int(cred.Uid), int(cred.Gid), nil
}

func (in *Inspector) account(user string) (*account, error) {
	in.mu.Lock()
	if time.Since(in.since) > accountLifetime {
		clear(in.accounts)
		in.since = time.Now()
	}
	who := in.accounts[user]
	in.mu.Unlock()
	if who != nil {
		return who, nil
	}
	who, err := findUser(user, in.nss.user)
	if err == nil {
		in.mu.Lock()
		defer in.mu.Unlock()
		in.accounts[user] = who
	}
	return who, err
}
