package ports

import (
	"errors"
	"fmt"
	"io/fs"
	"syscall"
)

// ListenError explains why the agent cannot listen on addr and how to fix it. flag names the port's setting.
func ListenError(flag, addr string, err error) error {
	switch {
	case errors.Is(err, fs.ErrPermission):
		return fmt.Errorf("%s: this user may not listen on %s: choose a port above 1023", flag, addr)
	case errors.Is(err, syscall.EADDRNOTAVAIL):
		return fmt.Errorf("listening on %s: %w: no interface of this machine has that address; correct --bind", addr, err)
	}
	return fmt.Errorf("listening on %s: %w; is another agent running there, or does %s need another port?", addr, err, flag)
}
