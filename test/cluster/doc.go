// Package cluster runs the real program for tests. It provides agents as processes on loopback addresses, the command
// line, and jobs that record when they ran.
//
// # Guarantees
//
//   - Each program is built once and shared by all test processes of a suite ([BuildOnce]). Set $ROTA_BIN to test
//     another binary.
//   - Like real machines, the agents of a cluster use the same ports on different addresses, from 127.0.0.31 upward. A
//     neighboring port is held open, so that other test processes do not take those ports while an agent is down.
//   - Every process that a test starts is stopped during its cleanup. If the test process is killed, the parent-death
//     signal stops them; they are started from a thread that lives as long as the cluster.
//   - Each agent's output goes to a file of bounded size. A failed test prints the end of each file.
//   - Nothing sleeps for a fixed time. [Eventually] polls until a condition holds or its deadline passes.
//
// # Networks
//
// [OwnNetwork] runs one test, and [MainApart] a whole package, in a process with its own network namespace. There,
// [NewNetwork] creates a [Network], which has a namespace for each node and a switch between them. The switch can
// delay, drop and reorder packets, and cut links in one or both directions ([netswitch]).
//
// # Records and the checker
//
// The scheduler's own records do not prove that something ran exactly once. Job processes therefore append to
// [Records], a file outside the data directories. [Check] compares that file with the scheduled times and with the
// outcomes that the API lists. It detects a scheduled time with no outcome or two, a run with no start or two, a start
// without a run, an early start, and overlapping attempts of a shard.
//
// The methods of [Cluster] and [Node] are safe for concurrent use, except that Start, Kill, Stop and Restart must not
// be called concurrently for one node.
package cluster
