package agent

import (
	"os"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/pidns"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
)

// IsInit reports whether this process is to be the init of an isolated job or the monitor of a container, for which
// the supervisor starts the program a second time.
func IsInit(args []string) bool { return pidns.Wanted(args) || podman.Wanted(args) }

// Init is that init or monitor. It returns the status to exit with.
func Init() int {
	if podman.Wanted(os.Args) {
		return podman.Main()
	}
	return pidns.Main()
}
