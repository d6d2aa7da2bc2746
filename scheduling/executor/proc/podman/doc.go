// Package podman runs the container of an attempt by podman, inside the attempt's control group.
//
// # The monitor
//
// A container is no child of podman: conmon detaches, and holds it. To end podman ends nothing. So the process manager
// forks a monitor, [Main]: this same executable, known by its arguments ([Wanted]). It takes its order and reports as
// the init of package pidns does, but makes no namespace: podman keeps pids in files that all of its calls share.
//
//	started --> podman create --> podman start --attach --> ended --> podman rm
//	                 \                   \
//	                  `-------------------`--> failed: the container never ran
//
// The attempt has started once the monitor has. So a slow pull counts towards its timeout and not towards the expiry of
// its start, and a kill or a lapse of contact ends the pull. Only podman start runs in the control group, and with it
// conmon and the container. The monitor adopts them, so they stay below the supervisor. A pull is not held to the
// limits, and the process that rootless podman keeps for each user belongs to no attempt.
//
// # Control groups
//
// Podman is to make none (--cgroups=disabled), which takes crun. Where it has runc instead and the attempt is tracked by
// version 1, runc makes groups below those that it is in. With version 2 it would make them elsewhere: there podman's
// refusal is the attempt's result. Podman gets no way to a user's systemd, which would move it to a scope.
//
// The containers of a user's named networks share a DNS server and, if podman is rootless, a process that connects them to
// the outside. These helpers start in the group of the first attempt that needs them. When that attempt ends, the monitor
// moves them to its own group, and podman stops them after the last container.
//
// # When things fail
//
//   - SIGTERM to the monitor: every process of the container gets one, once. Podman and conmon get none. If there is no
//     such process yet, the first one is killed as it appears.
//   - The parent dies: the monitor finds its socket closed, kills the container ([Killer]) and removes it.
//   - The monitor dies: the parent kills the container. The next monitor of that user removes it.
//   - Both die at once: the container runs until the next process manager on that directory kills its group.
//   - Podman hangs after the end: the monitor gives it up after a minute.
package podman
