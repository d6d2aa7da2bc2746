package model

// Node is the replicated record of a machine in the cluster.
type Node struct {
	// ID is the unique ID of the node. A node that loses its data directory returns with a new ID.
	ID string `codec:"id" json:"id"`
	// Name is the name of the node, for display.
	Name string `codec:"n" json:"name"`
	// Incarnation is a number that increases each time the node's agent starts.
	Incarnation uint64 `codec:"in" json:"incarnation"`
	// HTTPAddr is the address of the node's HTTP API, as HOST:PORT. It is empty for a worker.
	HTTPAddr string `codec:"h" json:"http"`
	// RaftAddr is the node's Raft address, as HOST:PORT. It is empty for a worker.
	RaftAddr string `codec:"r" json:"raft"`
	// Region is the region of the node.
	Region string `codec:"re,omitempty" json:"region,omitempty"`
	// Zone is the zone of the node within its region.
	Zone string `codec:"z,omitempty" json:"zone,omitempty"`
	// Labels holds the node's labels, which placement rules can refer to.
	Labels map[string]string `codec:"l,omitempty" json:"labels,omitempty"`
	// Capacity is the total weight of the attempts that the node can run at once.
	Capacity int `codec:"c" json:"capacity"`
	// Worker is true for a machine that only runs jobs. It has no replica and no address, and takes no part in Raft or
	// gossip. Every other node is a server.
	Worker bool `codec:"wk,omitempty" json:"worker,omitempty"`
	// Enrollment records how a worker joined the cluster. It is omitted for a server.
	Enrollment *Enrollment `codec:"en,omitempty" json:"enrollment,omitempty"`
	// NoJobs is true for a server that runs no jobs and watches no triggers.
	NoJobs bool `codec:"nj,omitempty" json:"no_jobs,omitempty"`
	// OS is the operating system of the machine, such as linux.
	OS string `codec:"os,omitempty" json:"os,omitempty"`
	// Arch is the processor architecture of the machine, such as amd64.
	Arch string `codec:"ar,omitempty" json:"arch,omitempty"`
	// Version is the version of rota that the node runs.
	Version string `codec:"v,omitempty" json:"version,omitempty"`
	// Format is the newest log format that the node supports, or the format at which an operator holds it.
	Format int `codec:"f" json:"format"`
	// Limits describes the resource limits that the node can enforce, such as "v1 (cpu, memory, pids)".
	Limits string `codec:"li,omitempty" json:"limits,omitempty"`
	// Isolation is the kind of isolation that the node can give tasks: pidns. It is omitted if the node supports none.
	Isolation string `codec:"is,omitempty" json:"isolation,omitempty"`
	// Podman is true if the node can run tasks with the podman driver.
	Podman bool `codec:"pm,omitempty" json:"podman,omitempty"`
	// StopAfterGrows is true if tasks on the node continue without contact for as long as they have been running. It is
	// omitted if the node's agent or supervisor is too old for that, in which case the default stop_after is 30s.
	StopAfterGrows bool `codec:"sg,omitempty" json:"stop_after_grows,omitempty"`
	// JobUser is the user of the tasks that name none. It is omitted if it is not known.
	JobUser string `codec:"ju,omitempty" json:"job_user,omitempty"`
	// Key identifies the keys in the node's key file. Several keys are joined by plus signs, with the key in use first.
	// It is omitted if the node has no key file.
	Key string `codec:"ky,omitempty" json:"key,omitempty"`
	// Status is the status of the node. Work is placed only on nodes that are ready.
	Status NodeStatus `codec:"s" json:"status"`
	// StatusSetBy identifies who last set the status.
	StatusSetBy string `codec:"sb,omitempty" json:"status_set_by,omitempty"`
	// StatusSetAt is the time at which the status was last set.
	StatusSetAt Time `codec:"sa,omitempty" json:"status_set_at,omitempty"`
	// EvictAt is the time at which the attempts on a node that is not ready are stopped and started elsewhere. It is
	// omitted if they may run until they end.
	EvictAt Time `codec:"ea,omitempty" json:"evict_at,omitempty"`
	// StatusLife is the incarnation to which the status is limited. If it is set, the status ends with that incarnation.
	StatusLife uint64 `codec:"sl,omitempty" json:"status_life,omitempty"`
	// DeadLife is the latest incarnation whose machine is confirmed to have stopped, with all processes that it had
	// started.
	DeadLife uint64 `codec:"dl,omitempty" json:"dead_life,omitempty"`
	// DeadAt is the time at which the machine was confirmed to have stopped.
	DeadAt Time `codec:"da,omitempty" json:"dead_at,omitempty"`
	// DeadBy identifies who confirmed that the machine had stopped.
	DeadBy string `codec:"db,omitempty" json:"dead_by,omitempty"`
	// Revoked is set from when the leader found the node silent until the node registers again. No leader grants
	// it a lease in between.
	Revoked *Revocation `codec:"rv,omitempty" json:"-"`
	// Fault describes why processes fail to start on the node. It is set while they do, regardless of the node's status.
	Fault *NodeFault `codec:"fa,omitempty" json:"fault,omitempty"`
	// RecoveredAt is the time at which the node last stopped being faulty.
	RecoveredAt Time `codec:"ra,omitempty" json:"recovered_at,omitzero"`
	// Relapses is the number of consecutive times that the node became faulty again within an hour of recovering.
	Relapses int `codec:"rl,omitempty" json:"relapses,omitempty"`
	// Crashes holds the times of the latest ten starts of the agent that followed a crash, a kill or a power cut, the
	// oldest first.
	Crashes []Time `codec:"cr,omitempty" json:"crashes,omitempty"`
	// JoinedAt is the time at which the node joined the cluster.
	JoinedAt Time `codec:"j" json:"joined_at"`
	// ModifyIndex is the log index of the latest change to this object.
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
}

// Revocation records that a node has no lease.
type Revocation struct {
	// Index is the index of the log entry that created the record.
	Index uint64 `codec:"i"`
	// Silent is how long before that entry a leader last granted the node a lease, at least.
	Silent Duration `codec:"s"`
	// Since is the cluster time at which the silence began, and Wait is how long after that the leader replaces the last
	// of the node's attempts. Both serve only to inform users, and are 0 before [FeatureGrowingStopAfter].
	Since Time     `codec:"si,omitempty"`
	Wait  Duration `codec:"w,omitempty"`
}

// RegisteredAt returns a log index at which the given incarnation of the node is registered and may get a lease. It
// returns 0 if the node has to register first, was removed, or is nil.
func (n *Node) RegisteredAt(incarnation uint64) uint64 {
	if n == nil || n.Incarnation != incarnation || n.Revoked != nil || n.Removed() {
		return 0
	}
	return n.ModifyIndex
}

// MaxStatusBy is the maximum length, in bytes, of the name of the user who set a status.
const MaxStatusBy = 128

// Gone reports whether the node counts as lost or as having left. That lasts until the node makes contact again.
func (n *Node) Gone() bool { return n.Status.Gone() }

// NodeLoad holds the measurements that a node reports in each heartbeat. A value is 0 if the operating system does not
// provide it.
//
// It is not replicated.
type NodeLoad struct {
	// Average is the load average of the machine over the last minute.
	Average float64 `json:"average"`
	// Cores is the number of processor cores.
	Cores int `json:"cores"`
	// MemoryTotal is the total memory of the machine, in bytes.
	MemoryTotal int64 `json:"memory_total"`
	// MemoryAvailable is the memory that is available to programs, in bytes.
	MemoryAvailable int64 `json:"memory_available"`
	// Weight is the total weight of the running attempts.
	Weight int `json:"weight"`
	// DiskTotal is the size of the file system that holds the data directory, in bytes.
	DiskTotal int64 `json:"disk_total"`
	// DiskAvailable is the available space on that file system, in bytes.
	DiskAvailable int64 `json:"disk_available"`
	// InodesTotal is the number of inodes of that file system. It is 0 if the file system allocates inodes on demand.
	InodesTotal int64 `json:"inodes_total"`
	// InodesAvailable is the number of available inodes of that file system.
	InodesAvailable int64 `json:"inodes_available"`
	// DiskNearlyFull is true if at least 85% of the space or of the inodes is in use.
	DiskNearlyFull bool `json:"disk_nearly_full"`
	// OutputCut is true if job output is not being stored, because the remaining space is reserved for the Raft log.
	OutputCut bool `json:"output_cut"`
	// LogWrite is the median duration of the node's latest writes to its log. It is absent until there have been a few.
	LogWrite Duration `json:"log_write,omitempty"`
	// VoterRoundTrip is the round trip from the node to the farthest voter. It is absent until that is measured.
	VoterRoundTrip Duration `json:"voter_round_trip,omitempty"`
	// ClockOffset is the amount by which the node's wall clock is ahead of cluster time.
	//
	// In the leader's own table, it is relative to cluster time without its correction.
	ClockOffset Duration `json:"clock_offset"`
	// TimeZones is the release of the time zone rules that the node uses: a name such as 2026b, "built in" or "unknown". A
	// zone that is taken from another release follows in parentheses. Older versions omit the field.
	TimeZones string `json:"time_zones,omitempty"`
	// BackupError explains why the node could not write its latest backup. It is omitted if the backup succeeded, or if
	// the node writes no backups.
	BackupError string `json:"backup_error,omitempty"`
	// FormatHold is the log format at which an operator holds the node. It is omitted if there is no hold.
	FormatHold int `json:"format_hold,omitempty"`
	// UpgradeError explains why the node, as the leader, could not write the backup that precedes a new log format.
	UpgradeError string `json:"upgrade_error,omitempty"`
	// StateDiffers is true if the replicas of the state differ, and it is not known which is correct.
	StateDiffers bool `json:"state_differs,omitempty"`
	// Copies is the state of the node's copies of output. It is absent if nothing is waiting or failing, unless the node is being drained.
	Copies *OutputCopies `json:"output_copies,omitempty"`
	// Probe is the result of the latest trial start on a node that has a fault.
	Probe *Probe `json:"probe,omitempty"`
	// Findings holds the node's lasting errors and the things on it that expire. It is omitted if there are none.
	//
	// It is a pointer so that NodeLoad stays comparable. Read it with the methods Errors and Expiries.
	Findings *NodeFindings `json:"findings,omitempty"`
}

// Utilisation returns the machine's CPU or memory usage, whichever is higher, in tenths. The value is capped, and is
// deliberately coarse so that measurement noise does not affect decisions.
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
