package main

const (
	handoverDir  = "membership/raftnode/handover"
	logformatDir = "cmd/rota/agent/logformat"
)

// operationsMutants break the rules for regions, upgrades, and nodes that freeze or share a name.
var operationsMutants = []mutant{
	{
		name: "archive-writes-to-a-deleted-file", breaks: "the archive does not notice that its file was deleted.",
		promise: "past runs stay readable.",
		edits:   []edit{{"scheduling/archive/directory.go", "return isMissing(err) || err == nil && !isUnchanged(s.stat, now)", "return now == nil && err == nil"}},
		test:    "^TestRecordsAfterAChangedFileSurviveARestart$", in: "./scheduling/archive",
	},
	{
		name: "backup-keeps-erased-runs", breaks: "scheduled backups keep a part that was written before an erasure.",
		promise: "erased runs do not return from a backup.",
		edits:   []edit{{"scheduling/archive/parts.go", "if segment.Erased > p.Erased {", "if segment.Erased > p.Erased && false {"}},
		test:    "^TestErasedRunsDoNotReturnFromABackup$", in: "./scheduling/archive",
	},
	{
		name: "archived-output-not-copied", breaks: "the output of a run that has left memory gets no copy.",
		promise: "output outlives a drained node.",
		edits:   []edit{{"scheduling/executor/outputcopy/router.go", "shard, task = archivedShard(record, o.Name)", "_ = record"}},
		test:    "^TestTheOutputOfARunThatLeavesMemoryAtOnceIsCopied$", in: "./test/e2e",
	},
	{
		name: "tasks-run-as-root", breaks: "a root agent with a key starts without job_user.",
		promise: "a task cannot read the cluster's key.",
		edits:   []edit{{"cmd/rota/agent/config/access.go", "(hasKey || c.Worker) {", "c.Worker {"}},
		test:    "^TestCheckAccess$", in: "./cmd/rota/agent/config",
	},
	{
		name: "votes-never-rebalanced", breaks: "votes stay in one region although other regions have healthy nodes.",
		promise: "the cluster survives the loss of a region.",
		edits:   []edit{{"membership/electorate.go", "n < fewest {", "n < fewest-9 {"}},
		test:    "^TestEveryArrangementConverges$", in: "./membership",
	},
	{
		name: "handover-ignores-pause", breaks: "a leader hands over to the preferred region during a pause.",
		promise: "a preferred region causes no repeated elections.",
		edits:   []edit{{handoverDir + "/handover.go", "last != nil && now < last.Until {", "last != nil && now < 0 {"}},
		test:    "^TestPausesGrowAcrossLeaders$", in: "./" + handoverDir,
	},
	{
		name: "hold-not-announced", breaks: "a node with a format hold announces the newest format.",
		promise: "the previous version can return until the hold is released.",
		edits:   []edit{{logformatDir + "/hold.go", "if held == 0 {", "if held >= 0 {"}},
		test:    "^TestHoldDelaysTheFormat$", in: "./" + logformatDir,
	},
	{
		name: "writes-below-the-floor", breaks: "a leader accepts changes in a log format that it cannot write.",
		promise: "an upgrade that cannot work changes no data.",
		edits:   []edit{{logformatDir + "/format.go", "op != model.OpRaiseFormat && !removes {", "op != model.OpRaiseFormat && !removes && false {"}},
		test:    "^TestADeadServerBlocksTheFloor$", in: "./test/e2e",
	},
	{
		name: "votes-below-the-floor", breaks: "a new server lets an older leader give it a vote.",
		promise: "an older cluster does not depend on a server that cannot work in it.",
		edits:   []edit{{"cmd/rota/agent/floor.go", "return autopilot.ServerStats{}, errBlocked", "_ = errBlocked"}},
		test:    "^TestNewServersGetNoVoteInAnOldCluster$", in: "./test/e2e",
	},
	{
		name: "format-rises-without-backup", breaks: "the log format is raised although the backup failed.",
		promise: "the previous version can restore the state from before an upgrade.",
		edits:   []edit{{logformatDir + "/backup.go", "return last.err == nil", "return true"}},
		test:    "^TestFailedBackupDelaysTheFormat$", in: "./" + logformatDir,
	},
	{
		name: "start-ignores-wall-clock", breaks: "a start does not wait for a wall clock that is slightly behind.",
		promise: "nothing starts before its time.",
		edits:   []edit{{"scheduling/executor/wallclock.go", "if remaining <= 0 ||", "if remaining < time.Hour ||"}},
		test:    "^TestStartWaitsForAWallClockThatIsSlightlyBehind$", in: "./scheduling/executor",
	},
	{
		name: "namesake-takes-seat", breaks: "a newcomer replaces a node with its name that was still running when it came.",
		promise: "a member keeps its place while it restarts.",
		edits:   []edit{{"membership/member.go", "return !ranTogether &&", "return (!ranTogether || true) &&"}},
		test:    "^TestNewcomerThatRanBesideTheOwner$", in: "./membership",
	},
	{
		name: "stale-greeting-is-a-copy", breaks: "a delayed greeting is taken for that of an older copy of a data directory.",
		promise: "advice is truthful.",
		edits:   []edit{{"membership/peers/incarnations.go", "s.appliedBy = ev.Process", `s.appliedBy = ""`}},
		test:    "^TestDelayedGreetingsAreToldFromOldCopies$", in: "./membership/peers",
	},
	{
		name: "frozen-node-awaited", breaks: "a request that is passed to a frozen node waits for it.",
		promise: "every question gets a response.",
		edits:   []edit{{"cmd/rota/agent/web.go", "Gone: a.isSilent, ", ""}},
		test:    "^TestRequestsForAFrozenNodeEnd$", in: "./test/sim",
	},
	{
		name: "old-agent-replaced", breaks: "a reload replaces an agent that is too old for the new program to take over.",
		promise: "the manual's procedures work.",
		edits:   []edit{{"cmd/rota/agent/preflight/upgrade.go", "format != 0 && format < model.MinFormat", "format < 0"}},
		test:    "^TestReloadRefusesOldAgent$/^0.4.0$", in: "./test/e2e",
	},
}
