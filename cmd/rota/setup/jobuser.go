package setup

import (
	"cmp"
	"fmt"
	"os"
	"os/user"

	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// packageUser is the user that the packages create for tasks.
const packageUser = "rota"

// defaultJobUser returns the user for tasks that name none, or "" if a person must choose. Only root can start programs as
// another user.
func defaultJobUser() string {
	if os.Geteuid() != 0 {
		if own, err := user.Current(); err == nil {
			return own.Username
		}
		return fmt.Sprintf("%d:%d", os.Geteuid(), os.Getegid())
	}
	if proc.CheckUser(packageUser) == nil {
		return packageUser
	}
	return ""
}

// chooseJobUser sets the job user of the options unless a flag has done so. It asks if there is no default and q is not nil.
func (o *options) chooseJobUser(q *questions, h host) error {
	if o.jobUser != "" {
		return checkJobUser(o.jobUser)
	}
	old, err := readExisting(o.file)
	if err != nil {
		return err
	}
	if !old.isTemplate {
		o.jobUser = old.textOf("job_user")
	}
	o.jobUser = cmp.Or(o.jobUser, h.jobUser)
	if o.jobUser != "" {
		return nil
	}
	if q == nil {
		return fmt.Errorf(`%w: tasks that name no user need one, and the user %s does not exist: create it with "useradd --system --create-home %[2]s", `+
			"or choose another with --job-user; tasks that run as root can read this node's keys", ErrUsage, packageUser)
	}
	o.jobUser, err = q.ask("User for tasks that name none (root lets them read this node's keys)", "nobody")
	if err != nil {
		return err
	}
	return checkJobUser(o.jobUser)
}

func checkJobUser(name string) error {
	if err := proc.CheckUser(name); err != nil {
		return fmt.Errorf("%w: tasks cannot run as %q: %w; nothing was written", ErrUsage, name, err)
	}
	return nil
}
