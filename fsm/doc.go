// Package fsm implements rota's replicated state machine: the commands that change the types of package model, and the
// store that every server builds by applying the same log.
//
// # Files by subject
//
// The files refer to each other too closely to be separate packages, so each name begins with its subject. If a file is
// named after the subject alone, such as run.go, start there.
//
//	store     the store, the dispatch of commands, the tables, and snapshots
//	job       applying, deleting and pausing jobs
//	fire      what starts a run: schedules, backfills, triggers, and other jobs
//	run       the life of a run
//	done      when work counts as done, and how a time is made up
//	task      the graph of a run's tasks, with conditions, waits and approvals
//	shard     placing, claiming, reporting and moving the attempts of a task
//	call      tasks that run another job
//	retry     repeating or updating a run that has ended
//	node      servers and workers, their faults, and autoscaling
//	capacity  pools and quotas
//	alert     events, alerts, and the messages that receivers get
//	access    tokens, secrets, and views that are limited to some namespaces
//	audit     the audit log
//	history   removing old runs, and passing them to the archive
//	cluster   the cluster's settings, log format and clock
//	backup    writing, reading and restoring backups
//	xxljob    the executors and handlers of XXL-JOB
//	replay    functions that only logs and backups from before format 11 reach
//
// # Guarantees
//
// Apply is deterministic. It reads no clock, generates no random numbers, performs no I/O and starts no goroutines; the
// proposer puts times and IDs into the command. At the same applied index, every server's state has the same hash (see
// [Store.Hash]), even if it was restored from a snapshot.
//
// Every command is safe to repeat and to deliver late. A fire carries its key, which is the job and the scheduled time.
// A placement carries the attempt number that it was decided for, and a report carries its attempt and incarnation.
// Apply refuses a command that does not match the state. The refusal is returned as the command's result and changes
// nothing.
//
// # States
//
// A [Shard] is the unit that is placed and run:
//
//	waiting -> pending -> armed -> running -> succeeded | failed | cancelled
//	              ^         |         |
//	              |         v         |
//	              |     retracting    |
//	              +---------+---------+   (never started, moved, lost)
//
// A scheduled run is opened by one shard, its gate, which is the first shard of its first task without dependencies.
// Only the gate carries the scheduled time, the start deadline and the overlap condition, so a single node decides
// whether the run starts, is skipped or is missed. The other shards wait until the log shows that the gate has started,
// which delays them by one commit.
//
// The shards of a large task are created as earlier shards end, so the cost of a log entry hardly depends on the number
// of shards. A failed run can be retried with [RetryRun]; it keeps its shards, and their attempt numbers continue.
//
// # Failures
//
// A command that cannot be decoded, or whose opcode is unknown and not marked as ignorable, stops the node, because a
// replica that skipped an entry would differ from the others permanently. A refused command is a normal result;
// fsm/model/errors.go lists the sentinel errors.
//
// # Concurrency
//
// Raft calls Apply and Restore from one goroutine. Reads ([Store.Read], [View]) are safe from any goroutine at any
// time, and each sees one consistent state. A snapshot is written from an immutable view of the store while Apply
// continues.
package fsm
