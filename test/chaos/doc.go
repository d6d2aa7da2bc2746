// Package chaos injects machine, disk and network faults into real clusters under load, and checks the outcome against
// the records that the job processes wrote.
//
// A scenario starts a cluster with each node in its own network namespace. The load consists of about twenty jobs of
// various kinds that are due every second, while clients apply, pause, resume, run and delete other jobs. The scenario
// injects its faults, removes them, and waits for the cluster to recover. It then compares the records with the
// scheduled times and with the API, and checks the following:
//
//   - Every scheduled time has exactly one outcome, which its job allows.
//   - Each attempt started at most once, neither early nor after its deadline. No two attempts of a shard ran at the
//     same time, unless the task is idempotent.
//   - Every acknowledged change is present, and no attempt of a job started after its pause or deletion was
//     acknowledged.
//   - The responses to clients that change and read the same jobs through all nodes are linearizable (package check).
//   - Every server lists each archived run exactly once, or reports that it may not.
//   - Replicas at the same index have the same hash.
//   - Within 10 s after the last fault is removed, the nodes agree on one leader and one state, and fires are on time.
//     No run stays active without a process.
//
// "go test" runs a selection of scenarios once. With CHAOS set to a duration, as in "make chaos", it runs every scenario
// once, and begins further rounds until that time has passed. It prints the seed of their random order, and CHAOS_SEED
// reproduces it.
//
// The tests need root, the ip command and TUN devices. A scenario that needs more, such as a loop device, mkfs.ext4 or
// an older version of rota, names the missing requirement when it is skipped.
//
// Set ROTA_NO_NETNS=1 on a host where root cannot create network namespaces. To run one scenario:
//
//	CHAOS=1s CHAOS_ONLY='^hung-disk$' go test -count=1 -v -run TestChaos ./test/chaos
//	CHAOS=1s CHAOS_ONLY=region-b-lost CHAOS_OUTAGE=10m go test -count=1 -v -timeout 1h -run TestChaos ./test/chaos
//
// # Outages
//
// The scenarios outage-short, outages-1m and outages-5m replace the load with long-running tasks of three ages, which
// have default settings. They cut all links, separate the servers, cut off a worker, or let a machine fail. A task that
// is 15 s older than the outage is long must continue, unless its machine fails. A task that loses contact and is younger
// than the outage is long must be replaced once, after it has ended. To run one kind of outage:
//
//	CHAOS=1s CHAOS_ONLY=outages-5m go test -count=1 -v -timeout 1h -run TestChaos/outages-5m/all-links ./test/chaos
//
// # Failover
//
// Two scenarios measure how the failure of the leader delays twenty short jobs that are spread over ten seconds. They
// need a quiet machine. In failover-silent, at least 15 of 20 network cuts must delay no run by more than 6 s and repeat
// none. In failover-killed, no kill may delay a run on another server by more than 1 s. CHAOS_FAULTS sets the number of
// faults, CHAOS_CLUSTERS the number of clusters that run at once, and ROTA_BIN another program to measure:
//
//	CHAOS=1s CHAOS_SEED=1 CHAOS_ONLY=failover-silent go test -count=1 -v -timeout 1h -run TestChaos ./test/chaos
//
// # Faults that are not covered
//
//   - The loss of a disk's write cache, and clock steps. The simulator covers both.
//   - A disk that returns wrong data while an agent runs. Log entries and votes have checksums.
//   - Reads from a hung disk. The test freezes the file system, which still serves reads.
//   - Less than a twentieth of a core for each node. Leaders then change faster than work completes.
//   - More than fifteen nodes, and mixed versions that are far apart.
package chaos
