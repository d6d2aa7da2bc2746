// Package proc starts, monitors and kills the processes of attempts.
//
// It is the part of the executor that outlives an agent. It deals with arguments, files and deadlines, and knows
// nothing about jobs, leases or the log. Callers use the interface [Processes], whose arguments and results are plain
// data, so that the same calls can be sent over a socket. [Manager] is the in-process implementation. The package
// requires Linux 5.4 or later.
//
// # States
//
//	          refused: nothing started, the caller may decide again
//	        /
//	Start --> starting --> running --> ended --> forgotten
//	                \                   ^
//	                 `-- start_failed --'
//	Tombstone --> tombstoned --> forgotten
//
// A start is either refused with an error from errors.go or has a [Result], never both. A missing program is a result.
// A duplicate ID, an expired request and a kernel that cannot create more processes are refusals. An ID remains known
// until the caller forgets it, which the caller does once its own log contains the result.
//
// # Starting
//
// The expiry of a start is checked three times: when the start is requested, on the forking thread immediately before
// the fork, and after the exec. If the exec is confirmed after the expiry, the process is killed immediately. Nothing
// is checked between the fork and the exec, so a process that is frozen exactly there starts its program late, and is
// then killed.
//
// Before the fork, a start record is written to the journal with a single write and no fsync, because an fsync would
// cost more than the start itself. The record survives a crash of this process but not a power failure. After a reboot,
// an attempt without a record may therefore have started.
//
// An exec on an unresponsive file system would hang and block every other start. A separate goroutine, which can hang
// without affecting the others, therefore reads the program and the working directory first. This step is the
// preflight. If it has not finished by the expiry, the start is refused.
//
// No goroutine waits for an individual attempt. The preflight goroutine exits after its check, the forking thread
// delivers the response, and one shared goroutine waits for all attempts to end. An attempt gets its own goroutine only
// when it must be killed, writes output or leaves processes behind.
//
// # Killing
//
// Each attempt has its own session and process group, and a marker in its environment (ROTA_MARK). To kill an attempt,
// the Manager sends SIGTERM and SIGCONT to all its processes, waits for the grace period, and then sends SIGKILL until
// none remain. This covers the session, all descendants, and daemons that have left both through a double fork. This
// process adopts such daemons as their subreaper, and assigns them to attempts by session or marker. Only processes that
// exist before the first signal get SIGTERM, so the commands that a signal handler starts can use the grace period.
//
// An attempt that has ended must have no live processes. When the main process exits, the remaining processes are
// therefore killed in the same way before the result is reported, as systemd does with KillMode=control-group.
//
// A daemon that leaves its session, clears its environment and loses its parents before the next scan can be found only
// through the attempt's cgroup (package cgroup). Every attempt has a cgroup if the host allows it; see
// [Manager.Capabilities]. Otherwise, such a daemon survives until Close. Both methods are used together, because root
// can move a process out of its cgroup but cannot change its ancestry.
//
// Programs such as su move to the cgroup of a new login session. The Manager records each session that an attempt opens,
// and kills its processes with the attempt. The attempt's limits do not apply to them.
//
// If this process dies, the parent-death signal kills the main processes. That signal is tied to the forking thread, so
// forks run on threads that live as long as the Manager. The kernel clears the signal for set-uid programs. The next
// [New] on the same directory kills any survivors before it accepts work.
//
// Contact is the last time at which the leader confirmed this node's work. An attempt with a StartRequest.ContactBase
// is killed (fenced) once its stop_after has passed since the latest contact, even if contact is restored afterwards.
// That time can grow with the attempt's age: see StartRequest.StopAfterUpper.
//
// # Limits and users
//
// The attempt's cgroup limits the CPU, memory and number of processes of the attempt as a whole, from before its
// program begins to run. If the host cannot enforce a limit, the start fails; an attempt never runs without its limits.
// When an attempt exceeds its memory limit, the kernel chooses which of its processes to kill. Result.OOM records that,
// and the attempt fails whatever its exit code is.
//
// An attempt can run as another user. It then has that user's groups and none of this process's capabilities. HOME,
// LOGNAME, SHELL and USER are set for that user, and override the values in the request unless KeepEnv names them. The
// output files still belong to the user of this process. A user that is not in /etc/passwd is looked up in the host's
// name service, with a timeout.
//
// # Isolation
//
// A request can ask for a PID namespace (package pidns). The forked process is then rota's own init, which starts the
// program in the same way, and whose messages report the exec and the exit of the main process. SIGTERM goes to the
// init, which forwards it to all processes. SIGKILL kills the init, and the kernel then kills everything else in the
// namespace, so no scan is needed. Isolation is not the default, because many jobs need to see the host's processes and
// because it costs a second exec.
//
// Denying new privileges and providing a private /tmp need no init. The forking thread sets them up before the fork;
// see confine.go.
//
// # Containers
//
// For a container, a monitor process is forked instead of an init. It stays outside the attempt's cgroup; see package
// podman.
//
// # Output
//
// Stdout and stderr are pipes, which this process copies to files. Passing the files directly to the program would be
// cheaper for large output, but the program could exceed its limit by hundreds of megabytes between two checks, and a
// file cannot be rotated while it is being written. With a pipe, disk usage is bounded at all times, and a program
// without output needs no file, which is cheaper for most short jobs. A pipe needs this process to be alive, but so
// does the program.
//
// Because all output passes through this process, it also enforces the idle timeout and finds progress reports in the
// masked standard error. See [Processes.Activity].
//
// A stream is stored in segments, each named after the offset of its first byte. When an attempt's segments reach its
// limit, the oldest segment of the larger stream is removed before a new one is created. The newest output is thus
// kept, a verbose stdout does not displace stderr, and the total never exceeds the limit. Files of marks, which record
// when the bytes were written, add at most 24 KiB and a tenth of its size to each segment. No messages are inserted
// into the output; a reader detects missing parts from the offsets.
//
// With PackOutput, the segments and marks of both streams are records in a single file, called a pack, until they
// exceed 32 KiB. A short attempt thus creates one file and no directory.
//
// The streams of attempts that have exceeded their limit are copied one at a time, so that together they take at most one
// core. A program that writes faster blocks on its own pipe, without affecting programs within their limits. If a file
// cannot be written, the program continues, the tail of its output is still kept, and the result explains why the
// output is incomplete.
//
// Output never uses the reserve of its file system (Disk.Reserve), which is kept for the cluster's log. Output that
// does not fit is dropped. When space becomes available, later output is stored at its correct offset.
//
// # Failures
//
//   - If this process dies, the kernel kills the main processes. The next New kills the remaining processes, and lists
//     the attempts as killed with the reason "restarted". Results that were not forgotten are listed again.
//   - If the journal cannot be written, starts are refused and running attempts continue. Their results are kept only
//     in memory, and are lost if this process also dies.
//   - If a process cannot be killed because it is in uninterruptible sleep, its attempt is still listed as running.
//     Close gives up at its deadline and names the attempt. The next Manager accepts other work, and keeps listing that
//     attempt as running until the process is gone.
//
// # Requirements for the host process
//
// A process can have only one Manager. The Manager permanently makes the process a child subreaper. It reaps adopted
// orphans by PID, so it does not interfere with children that other code starts with os/exec. Those children must stay
// in this process's session: no other code may start a child with Setsid.
package proc
