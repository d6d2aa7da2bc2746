// Package pidns runs a program in its own PID namespace, so that the kernel kills every process that the program leaves
// behind.
//
// # The init and its parent
//
// The first process of a PID namespace is its init. When the init exits, the kernel kills all other processes in the
// namespace and waits for them. An init does not receive signals for which it has no handler, so most programs would
// ignore SIGTERM in that role. The package therefore provides a small init, [Main], which is this executable started
// with special arguments ([Wanted]). It mounts /proc for the namespace, starts the program as its child, forwards
// signals to all processes in the namespace, and reaps them.
//
// The parent process uses a [ControlPipe]. It passes the order, which describes the program to start, in a sealed
// in-memory file. The init reports over a socket whether the program has started and how it ended. The init's exit
// status cannot carry that result, because an init cannot kill itself with a signal.
//
//	Prepare --> (fork) --> Forked --> started --> ended --> (the init exits)
//	                             \--> failed, expired: nothing was started
//	                             \--> no message: the init and all its processes were killed
//
// # Privileges of the init
//
// The init has the user and the cgroup of its parent, so limits apply only to the program. The program gets the user,
// umask, directory, environment and cgroup from the order. It has its own session and inherits none of the init's
// files. The init does not get the program's environment, because variables for the dynamic loader must not affect a
// more privileged process.
//
// Mounts that the program creates are invisible to the host and disappear with the namespace. Mounts that the host
// creates later also appear in the namespace.
//
// # Requirements
//
// The caller must be root with CAP_SYS_ADMIN, or the kernel must allow unprivileged user namespaces. In a user
// namespace, the program keeps its user and no other user is mapped, so programs such as sudo do not work.
//
// # Failures
//
//   - If the parent dies, the parent-death signal kills the init and with it all other processes. If the parent died
//     before that signal was set, the init finds its socket closed and exits.
//   - If the init is killed, all processes die, and the socket is closed without a message.
//   - If the init hangs in the exec of a program on an unresponsive file system, the parent kills it. That aborts the
//     exec if the kernel allows it.
package pidns
