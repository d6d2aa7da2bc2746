// Package dev implements "rota dev", which runs a temporary cluster on one machine. [WithPrivateNode] runs the node of
// "rota try" in the same way, but secures it and never restarts it.
//
// It starts one agent for each node on the loopback interface, with its data in a temporary directory. When there is
// a leader, it applies the job files or the jobs of the demo. It shows the runs as a table that is redrawn in place on
// a terminal, and as one line for each change in a pipe.
//
// # Guarantees
//
//   - No agent starts before all job files have been checked.
//   - An agent that dies is restarted two seconds later, with the same ports and data. If an agent dies before the
//     cluster has formed, or repeatedly right after its start, the command fails and prints the end of its log.
//   - No agent outlives the command. Agents get SIGTERM, and SIGKILL five seconds later. If rota dev itself is killed,
//     the kernel sends them SIGTERM, so that they stop their jobs. The directory is removed unless --keep is given or
//     rota dev is killed.
//   - The state of the terminal is restored.
//
// # Goroutines
//
// One goroutine starts all agents. It is locked to its thread, because the kernel sends the parent-death signal when
// the thread that started a process ends. One goroutine for each node restarts its agent. Two more watch the nodes and
// the runs, and try each node until one responds. All of them send updates to the loop in [run], which owns the
// overview and the display, and returns when they have ended.
package dev
