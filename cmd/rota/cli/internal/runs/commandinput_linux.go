package runs

import (
	"errors"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// closeWait is the time to wait for an empty pipe to close. A pipe that stays open is assumed to have input.
const closeWait = time.Second

// checkPipeHasEnded returns an error unless a pipe or a socket is empty, and its writer closes it within closeWait.
func checkPipeHasEnded(pipe *os.File) error {
	fd, deadline := int(pipe.Fd()), time.Now().Add(closeWait)
	for time.Now().Before(deadline) {
		ready, err := unix.Poll([]unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}, int(time.Until(deadline).Abs().Milliseconds()))
		if errors.Is(err, unix.EINTR) {
			continue
		}
		if err != nil || ready == 0 {
			break
		}
		if unread, err := unix.IoctlGetInt(fd, unix.TIOCINQ); err != nil || unread != 0 {
			return errInputWaits
		}
		return nil
	}
	return errInputOpen
}
