// Package sim runs real agents in one process and in virtual time, inside a testing/synctest bubble. Hours pass in
// seconds, and the timing of every fault is exact.
//
// The agents are real, including Raft, gossip, HTTP, the leader's loops and the executor. The simulator replaces the
// network (package memnet for gossip, and this package's Network for streams), Raft's stores, the wall clocks, and the
// supervisor with its processes.
//
// The simulated supervisor refuses a repeated or expired start, keeps results until they are forgotten, kills attempts
// at stop_after, and outlives its agent. It can be frozen independently of its agent, and it loses unsynced data when
// its machine loses power (frozen.go). TestSupervisorContract runs one set of rules against it and against the real
// supervisor with real processes. When the executor comes to rely on another rule, add it to contractrules_test.go.
//
// The [Recorder] records the true time of every process start. Package check verifies the guarantees against those
// records instead of trusting the scheduler.
//
// # Scenes and schedules
//
// A scene is a separate test that injects faults at chosen times. A [Schedule] is a list of steps, one per line. [Play]
// runs a schedule, removes all faults, gives the cluster ten seconds to recover, and calls [check.Check]. It also checks
// that every server lists each archived run once (archive.go), and that the replicas equal a store that has applied the
// whole log without any snapshot (replay.go).
//
// [Generate] creates a schedule from a seed. Its faults include crashes of agents and nodes, power loss, frozen agents
// and supervisors, partitions in one or both directions, flapping and slow links, slow and hung disks, clock steps and
// leadership transfers (faults.go). Meanwhile, simulated users apply, pause, resume, run, cancel, retry, delete and
// drain through the API of any node (generate.go). Every second schedule also has a job that waits or has a workspace
// (pipelines.go).
//
// Operators act during those faults too (operations.go). They heal and backfill, release a hold of the log format in
// half of the schedules, and save and later restore a backup in a third. In four of five schedules, the servers take a
// snapshot after a few entries and compact their logs, so a server that has fallen behind must install one. A fault can
// keep any of these from happening, so the tests count each [Effect] and fail if one never occurs.
//
// A restore discards what happened since the backup, so such a schedule is checked twice (restore.go): up to the
// restore, against the state that was replaced, and to its end, without the discarded processes and calls.
//
// A failed schedule is reduced to the steps that are needed for the failure, and is printed with each node's view of
// the affected key. After the fix, add it to testdata/schedules. Steps have exact virtual times, but goroutine
// scheduling and Raft's timeouts are random, so a schedule may need several runs to fail again.
//
//	make sim ROTA_SIM_SEEDS=5000                                         more random schedules
//	ROTA_SIM_SEED=4711 go test -run TestRandomSchedules ./test/sim       the schedule of one seed
//	ROTA_SIM_FILE=steps.txt go test -run TestKeptSchedules ./test/sim    a schedule that a failed test printed
//	go test -race -short -timeout 1h ./test/sim                          all scenes under the race detector
//
// # Following the advice
//
// TestAdviceDoesAllWorkOnce generates jobs (advicejobs_test.go), and simulates what their processes read and write
// (adviceworld_test.go). The jobs suffer failures, broken versions, pauses, side runs, outages and a restore. An operator then runs
// the commands that alerts, "rota why" and "rota heal" print (adviceoperator_test.go), and answers their questions from
// what the author of the job knows (advicetruth_test.go). The judge compares rota's claims with the effects of the
// processes (advicejudge_test.go). A failed seed prints the job and the end of its story.
//
//	ROTA_SIM_SEEDS=200 go test -v -run TestAdviceDoesAllWorkOnce ./test/sim    also counts the questions; ROTA_SIM_SEED selects one seed
//
// # Limits
//
// Between regions, the simulator models delay, jitter and TCP retransmissions, but not lost gossip packets or limited
// bandwidth. The interval between the supervisor's last check and the exec is tested only with real processes.
//
// A backup is restored once, and only into its own cluster. All servers run the same program, so a hold of the log
// format stands in for an older version. The backup that precedes a raise of the format is not written. The simulated
// supervisor has no output, limits or idle timeout, and every program that it accepts starts.
package sim
