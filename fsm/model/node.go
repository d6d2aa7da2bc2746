package model

// Node is a machine's agent as the cluster knows it.
type Node struct {
	// ID is the UUID in the node's data dir; a node that lost its disk comes
	// back with another.
	ID   string `codec:"id" json:"id"`
	Name string `codec:"n" json:"name"`
	// Incarnation numbers the lives of the agent process.
	Incarnation uint64            `codec:"in" json:"incarnation"`
	HTTPAddr    string            `codec:"h" json:"http"`
	RaftAddr    string            `codec:"r" json:"raft"`
	Region      string            `codec:"re,omitempty" json:"region,omitempty"`
	Zone        string            `codec:"z,omitempty" json:"zone,omitempty"`
	Labels      map[string]string `codec:"l,omitempty" json:"labels,omitempty"`
	Capacity    int               `codec:"c" json:"capacity"`
	// Worker is true for a machine that only runs jobs. It has no replica and no address, and takes no part in Raft or
	// gossip. Every other node is a server.
	Worker bool `codec:"wk,omitempty" json:"worker,omitempty"`
	// Enrollment is set for a worker.
	Enrollment *Enrollment `codec:"en,omitempty" json:"enrollment,omitempty"`
	// NoJobs is true for a server that runs no jobs and watches no triggers.
	NoJobs bool `codec:"nj,omitempty" json:"no_jobs,omitempty"`
	// OS and Arch are the machine's, as Go calls them: linux, amd64.
	OS   string `codec:"os,omitempty" json:"os,omitempty"`
	Arch string `codec:"ar,omitempty" json:"arch,omitempty"`
	// Version is the program's, Format the newest log format that it knows, or the format that it holds.
	Version string `codec:"v,omitempty" json:"version,omitempty"`
	Format  int    `codec:"f" json:"format"`
	// Limits says which limits the node can keep: "v1 (cpu, memory, pids)".
	Limits string `codec:"li,omitempty" json:"limits,omitempty"`
	// Isolation says in what the node can isolate tasks: IsolationPidns, or
	// nothing.
	Isolation string `codec:"is,omitempty" json:"isolation,omitempty"`
	// Podman: the node can run the tasks of that driver.
	Podman bool `codec:"pm,omitempty" json:"podman,omitempty"`
	// Key names the keys of the node's key file, that which it uses first, with a plus between them;
	// empty: it has none.
	Key         string     `codec:"ky,omitempty" json:"key,omitempty"`
	Status      NodeStatus `codec:"s" json:"status"`
	StatusSetBy string     `codec:"sb,omitempty" json:"status_set_by,omitempty"`
	StatusSetAt Time       `codec:"sa,omitempty" json:"status_set_at,omitempty"`
	// EvictAt is when what still runs on a node that is not ready is ended there
	// and started elsewhere; 0 means that it may run to its end.
	EvictAt Time `codec:"ea,omitempty" json:"evict_at,omitempty"`
	// StatusLife, if set, is the incarnation that the status ends with.
	StatusLife uint64 `codec:"sl,omitempty" json:"status_life,omitempty"`
	// DeadLife is the latest incarnation whose machine is known to have been ended since, with all
	// that it had started. DeadAt is when DeadBy confirmed it.
	DeadLife uint64 `codec:"dl,omitempty" json:"dead_life,omitempty"`
	DeadAt   Time   `codec:"da,omitempty" json:"dead_at,omitempty"`
	DeadBy   string `codec:"db,omitempty" json:"dead_by,omitempty"`
	// Revoked is set from when the leader found the node silent until the node registers again. No leader grants
	// it a lease in between.
	Revoked *Revocation `codec:"rv,omitempty" json:"-"`
	// Fault is set while starts fail on the node, whatever its status.
	Fault *NodeFault `codec:"fa,omitempty" json:"fault,omitempty"`
	// RecoveredAt is when it last ceased to be faulty. Relapses is how often in a row it was faulty again within
	// RelapseWithin.
	RecoveredAt Time   `codec:"ra,omitempty" json:"recovered_at,omitzero"`
	Relapses    int    `codec:"rl,omitempty" json:"relapses,omitempty"`
	JoinedAt    Time   `codec:"j" json:"joined_at"`
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
}

// Revocation records that a node has no lease.
type Revocation struct {
	// Index is that of the log entry that made the record.
	Index uint64 `codec:"i"`
	// Silent is how long before that entry a leader last granted the node a lease, at least.
	Silent Duration `codec:"s"`
}

// RegisteredAt returns a log index at which the given incarnation of the node is registered and may get a lease. It
// returns 0 if the node has to register first, was removed, or is nil.
func (n *Node) RegisteredAt(incarnation uint64) uint64 {
	if n == nil || n.Incarnation != incarnation || n.Revoked != nil || n.Removed() {
		return 0
	}
	return n.ModifyIndex
}

// MaxStatusBy bounds the name of who set a status, in bytes.
const MaxStatusBy = 128

// Gone reports whether the cluster counts the node as lost or left, until it is heard
// of again.
func (n *Node) Gone() bool { return n.Status.Gone() }

// NodeLoad is what a node reports of its machine in each heartbeat. It is not replicated. Fields are 0 where the
// system does not tell.
type NodeLoad struct {
	// Average is how many processes wanted a core over the last minute.
	Average float64 `json:"average"`
	Cores   int     `json:"cores"`
	// MemoryTotal and MemoryAvailable are bytes: what there is, and what programs
	// could get of it.
	MemoryTotal     int64 `json:"memory_total"`
	MemoryAvailable int64 `json:"memory_available"`
	// Weight is that of the attempts that run.
	Weight int `json:"weight"`
	// The file system of the data dir, in bytes and in inodes, of which there are 0 where it
	// makes them as it needs them.
	DiskTotal       int64 `json:"disk_total"`
	DiskAvailable   int64 `json:"disk_available"`
	InodesTotal     int64 `json:"inodes_total"`
	InodesAvailable int64 `json:"inodes_available"`
	// DiskNearlyFull: 85% of the bytes or of the inodes are in use. OutputCut: output of jobs is not stored, since
	// what is free is reserved for the log.
	DiskNearlyFull bool `json:"disk_nearly_full"`
	OutputCut      bool `json:"output_cut"`
	// LogWrite is the median duration of the node's latest writes to its log. It is absent until there have been a few.
	LogWrite Duration `json:"log_write,omitempty"`
	// VoterRoundTrip is the round trip from the node to the farthest voter. It is absent until that is measured.
	VoterRoundTrip Duration `json:"voter_round_trip,omitempty"`
	// ClockOffset is how far the wall clock is ahead of cluster time; within the leader's
	// table, of cluster time without its correction.
	ClockOffset Duration `json:"clock_offset"`
	// BackupError says why the node could not write its latest backup; empty if it did, or
	// is to write none.
	BackupError string `json:"backup_error,omitempty"`
	// FormatHold is the log format at which an operator holds the node; 0 if there is no hold.
	FormatHold int `json:"format_hold,omitempty"`
	// UpgradeError says why the node, as the leader, could not write the backup that precedes a new log format.
	UpgradeError string `json:"upgrade_error,omitempty"`
	// StateDiffers: the replicas are not equal, and nobody knows which is right.
	StateDiffers bool `json:"state_differs,omitempty"`
	// Copies is the state of the node's copies of output. It is absent if nothing is waiting or failing, unless the node is being drained.
	Copies *OutputCopies `json:"output_copies,omitempty"`
	// Probe is the latest trial start of a node that has a fault.
	Probe *Probe `json:"probe,omitempty"`
}

// Utilisation returns how hard a machine works, in tenths of its cores or of its memory,
// whichever is more. It is coarse, so that what a measurement wavers by decides
// nothing, and bounded.
func (l NodeLoad) Utilisation() int {
	const most = 20
	tenths := 0
	if l.Cores > 0 {
		tenths = int(min(10*l.Average/float64(l.Cores), most))
	}
	if l.MemoryTotal > 0 {
		tenths = max(tenths, int(10*(l.MemoryTotal-l.MemoryAvailable)/l.MemoryTotal))
	}
	return min(max(tenths, 0), most)
}
