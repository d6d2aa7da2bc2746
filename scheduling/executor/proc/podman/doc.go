// Package podman runs the container of an attempt with podman, inside the attempt's cgroup.
//
// # The monitor
//
// A container is a child of conmon, which detaches from podman, so killing podman does not stop the container. The
// process manager therefore forks a monitor, [Main], which is this executable started with special arguments
// ([Wanted]). The monitor receives its order and reports results in the same way as the init of package pidns. It
// creates no PID namespace, because podman stores PIDs in files that all its invocations share.
//
//	started --> podman create --> podman start --attach --> ended --> podman rm
//	                 \                   \
//	                  `-------------------`--> failed: the container never ran
//
// The attempt counts as started once the monitor has started. A slow image pull therefore counts toward the attempt's
// timeout and not toward the expiry of its start, and a kill or a lapse of contact aborts the pull. For
// [PullNewer], the monitor first updates the node's copy of the image with "podman pull", at most every few minutes.
//
// Only "podman start" runs in the attempt's cgroup, together with conmon and the container. The monitor adopts them, so
// they remain descendants of the supervisor. The attempt's limits do not apply to a pull, and the process that rootless
// podman keeps for each user belongs to no attempt.
//
// # Cgroups
//
// Podman is told not to create cgroups (--cgroups=disabled), which requires crun. If podman uses runc and the attempt
// is tracked with cgroup v1, runc creates its groups below the attempt's groups. With cgroup v2, runc would create them
// elsewhere, so the attempt fails with podman's error. Podman is given no access to the user's systemd instance, which
// would move it to another scope.
//
// The containers in a user's named networks share a DNS server and, if podman is rootless, a process that connects them
// to the outside. These helpers start in the cgroup of the first attempt that needs them. When that attempt ends, the
// monitor moves them to its own cgroup, and podman stops them after the last container.
// Named networks are tested with netavark 1.4 and slirp4netns under systemd.
//
// # Signals and failures
//
//   - When the monitor receives SIGTERM, it sends one SIGTERM to every process of the container, but not to podman or
//     conmon. If the container has no process yet, its first process is killed as soon as it appears.
//   - If the parent dies, the monitor finds its socket closed, kills the container ([Killer]) and removes it.
//   - If the monitor dies, the parent kills the container. The next monitor of that user removes it.
//   - If both die at once, the container runs until the next process manager on that directory kills its cgroup.
//   - If podman hangs after the container has ended, the monitor stops waiting for it after a minute.
package podman
