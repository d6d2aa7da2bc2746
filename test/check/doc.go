// Package check verifies from recorded evidence that a cluster has met its guarantees. The simulator, the end-to-end
// tests and the chaos tests each collect that evidence in their own way. There are two checkers:
//
//   - [Check] takes the [Evidence] of a whole test. It performs no I/O and reads no clock.
//   - [CallHistory] takes the responses that API clients received, and checks that operations on jobs are linearizable:
//     each call must appear to take effect at one moment between its start and its end. [Callers] implements those
//     clients.
//
// [Call.Make] calls the API and records what is known about the effect, for both checkers.
//
// # Evidence
//
// The scheduler's own records are not trusted. The start and end times that job processes recorded ([Process]) are
// compared with the outcomes in the ledger, with the API's responses ([Call]), and with the scheduled times ([Due]),
// which are computed independently from the schedules.
//
// # Checks
//
//   - Every scheduled time has exactly one outcome. A fire that ran started once, and a skipped fire did not start
//     (instants.go).
//   - A time that one schedule's blackout skipped was not due in another schedule of the job (instants.go).
//   - Nothing starts early or after its deadline (instants.go).
//   - The attempts of a shard never overlap, none starts twice, and fencing tokens increase. An attempt that is
//     recorded as never started did not start. The runs of an exclusive job do not overlap (together.go).
//   - Every acknowledged change is present at the end, and nothing of a job starts after its pause or deletion was
//     acknowledged (history.go).
//   - An idle job that follows other jobs has run for their successes (followers.go).
//   - A heal or a backfill runs only the requested times, repeats no success unless it is asked to, and loses no time
//     that it has acknowledged (makeups.go).
//   - A restore brings back the jobs of the backup, reuses no fencing token, and by default starts no scheduled time
//     again (restore.go).
//   - Replicas that have applied the same log are equal (replicas.go).
//   - After the last fault, the cluster recovers without intervention (recovery.go).
//
// Checks whose evidence is missing are skipped. For example, a test without an API history leaves Calls empty.
//
// # Violations
//
// Each [Violation] has a kind and a key, and lists all events that concern that key, from all nodes, in chronological
// order.
package check
