package main

import (
	"fmt"
	"runtime"
	"slices"
)

var (
	// allPackages begins with the slowest packages, because packages start in this order.
	allPackages = []string{"./scheduling/executor/proc", "./fsm", "./scheduling/leader", "./transport/httpapi", "./..."}
	// system are the packages of the system suite. They build the program themselves, which
	// the cache of test results cannot see, so their stages use -count=1.
	system = []string{
		"./test/e2e", "./test/browser", "./test/chaos", "./test/install", "./test/bench", "./test/machine", "./test/machines",
		"./test/dashboard",
	}
	// virtual are the packages that run in virtual time.
	virtual = []string{"./test/sim", "./test/model"}
	// cross are the packages that check the program for other systems.
	cross = []string{"./test/clients"}
	// mostlySequential are packages that count as sequential although their sources mention goroutines. For fsm, see
	// concurrentStateTests.
	mostlySequential = []string{"./fsm", "./test/arch", "./test/suite"}
	// computing are the packages of longComputations and manyAlerts.
	computing = []string{
		"./cmd/rota/cli", "./scheduling/timetable/cron", "./scheduling/leader", "./transport/httpapi", "./membership/raftnode", "./membership", "./scheduling/executor",
		"./scheduling/notifier", "./scheduling/archive",
	}
	// stateMachine is the sequential package whose full size takes minutes.
	stateMachine = []string{"./fsm"}
	// bundler builds the web UI. The quick suite leaves it to the system suite, because only its tests need esbuild to be compiled.
	bundler = []string{"./transport/httpapi/ui/build"}
	// notUnit are all packages whose tests are not unit tests.
	notUnit = slices.Concat(system, virtual, cross)
)

var (
	// concurrentStateTests are the only tests of fsm that start goroutines.
	concurrentStateTests = []string{
		"TestConcurrentReadersSeeWholeEntries", "TestDifferential", "TestHashWhileApplying", "TestSnapshotIsOfItsMoment", "TestSpecsArePacked",
	}
	// largeOnly are tests that have no small size, because they reach a limit of the product, put it under load, or simulate
	// a long wait. The quick suite leaves them to the other suites. If a test can be smaller, use testing.Short instead.
	largeOnly = struct{ concurrent, sequential, virtual []string }{
		concurrent: []string{
			"TestFilesTooLargeForOneApply", "TestLargeResponseTakesConstantMemory", "TestChattyNeighbours", "TestStartStorm",
			"TestReceiverIsLeftAloneAsItAsks", "TestTheAgeLimitRemovesOneFileAtATime",
		},
		sequential: []string{
			"TestRoomOfHistory", "TestFullQueuesSilenceNoOtherReceiver", "TestAuditClassesHaveTheirOwnLimits", "TestTheWorkOfCallsIsLinear",
			"TestDynamicJobs", "TestLongCrontabs", "TestServerAcceptsAJobWithTheMostTasks", "TestApplyIsBounded", "TestVerdict",
			"TestALargeExportCanBeApplied",
		},
		virtual: []string{
			"TestTheArchiveSurvivesTheFaultsOfOneServer", "TestJoinStorm", "TestALeaseCountsFromTheSending", "TestReportsAgreeOnUndoneWork",
			"TestAnUpdateKeepsTheWaitOfAPinnedTask", "TestHeartbeatStopsWhileAlertsReachNobody", "TestACrashLoopIsReported", "TestNoFalseAlarms",
			"TestAwayWhileOthersWereReplaced", "TestAFaultyNodeThatIsLostIsDown", "TestANodeBreaksLateInALargeRun", "TestRewritesDoNotChangeWhatAJobDoes",
			"TestAdviceDoesAllWorkOnce", "TestARunThatIsCalledForANodeFollowsAbsentNodes", "TestDaylightSaving", "TestWallClockSteps",
			"TestYoungTasksOfLongJobsSurviveAnOutage", "TestAStartedAttemptIsNotMovedAfterTimeWentBack", "TestASilentLeaderDelaysOnlyClaimedRuns",
			"TestAlertsOfLostNodesAndClocks", "TestAlertsOfANodeThatIsCutOff", "TestAGapThatNoServerCanFillDegradesHealth",
			"TestTheForecastOfOverlapFollowsOverlapBy", "TestNewLeaderContinuesTheBacklog", "TestTheWaitFollowsTheAge",
			"TestARepeatRunsWhenItWasPredictedAlthoughTheLeaderStops", "TestOddReplicaStops", "TestALostRegionLeavesAStableLeader",
			"TestKillingTheLeaderBarelyDelaysOtherNodes", "TestAlertOfNoLeader", "TestWhyNamesWhatEachFailedWaitNeeds",
		},
	}
	// manyAlerts are tests of the notifier whose full size is too slow for the race detector.
	manyAlerts = []string{
		"TestBurstIsAHandfulOfMessages", "TestRobotsLimitIsNotReached", "TestPartsAreRejoinedAfterAnOutage", "TestTriesAreBoundedIfEverythingIsRefused",
	}
	// longComputations are tests of concurrent packages that compute for seconds, one step after the other.
	// Other tests run the same goroutines under the race detector.
	longComputations = []string{
		"TestFilesTooLargeForOneApply", "TestPutJobsRefuses", "TestBitFlips", "TestTableIsBoundedAndForgets",
		"TestMovesAgreeWithAWalkOverTheDays", "TestCalendarEditsAtRandom", "TestTwoYearsOfDaylightSaving", "TestASliceDecidesLikeTheFullStore",
		"TestLargeResponseTakesConstantMemory", "TestADamagedFileIsSetAsideAndFetchedAgain",
	}
	// podmanTests start real containers. The quick suite leaves them to the race suite.
	podmanTests = []string{
		"TestContainer", "TestContainerThatCannotStart", "TestContainerThatRanUnrecorded", "TestContainerIsFenced",
		"TestContainerEndedWhileItStarts", "TestContainerSlowPull", "TestContainerLimits", "TestContainerDiesWithItsMonitor",
		"TestContainerDiesWithTheSupervisor", "TestContainerPullUsesProxy", "TestAContainerReportsProgressAndIsStoppedWhenIdle",
		"TestContainerTermSparesTheCommandsOfItsHandler",
	}
	// randomSchedules are the tests of the simulator that also run with the race detector, which makes
	// them several times slower. They inject most kinds of faults that the other scenarios do.
	randomSchedules = []string{"TestRandomSchedules", "TestRandomSchedulesWithWorkers"}
	// leaderKill is the one test with a real cluster in the quick suite.
	leaderKill = []string{"TestKillLeader"}
)

// busyProcessors is a flag of go test. Some packages mostly wait, so one more package than processors keeps them all busy.
var busyProcessors = fmt.Sprint("-p=", runtime.GOMAXPROCS(0)+1)

// suites holds the lanes of each suite. The first lane has the tests that depend on real time.
var suites = map[string][]lane{
	// No stage of this suite may have a flag that makes the go command compile the tree again.
	"quick": {
		{
			{
				name: "concurrent", packages: allPackages, except: notUnit, kind: concurrent,
				skip: slices.Concat(largeOnly.concurrent, podmanTests), flags: []string{"-short", busyProcessors}, lessGC: true,
			},
			{
				name: "sequential", packages: allPackages, except: slices.Concat(notUnit, bundler), kind: sequential,
				skip: largeOnly.sequential, flags: []string{"-short"}, lessGC: true,
			},
			{name: "cluster", packages: []string{"./test/e2e"}, run: leaderKill, flags: []string{"-count=1"}},
		},
		{
			// Simulated agents mostly wake each other, which costs less on one processor.
			{name: "virtual-short", packages: virtual, skip: largeOnly.virtual, flags: []string{"-short", "-cpu=1"}, background: true, lessGC: true},
		},
	},
	// This suite has one lane, because concurrent go commands would each compile the packages that they share.
	"race": {
		{
			{
				name: "race", packages: allPackages, except: notUnit, kind: concurrent,
				skip: slices.Concat(longComputations, manyAlerts), flags: []string{busyProcessors}, race: true, lessGC: true,
			},
			{
				name: "race-short", packages: []string{"./test/sim", "./fsm", "./scheduling/notifier"},
				run:   slices.Concat(concurrentStateTests, manyAlerts, randomSchedules),
				flags: []string{"-short"}, race: true, lessGC: true,
			},
		},
	},
	// The test reads the sources through the go command, which the cache of test results cannot see.
	"cross": {{{name: "cross", packages: cross, flags: []string{"-count=1"}, lessGC: true}}},
	// Real clusters mostly wait, so several of them share two processors. The numbers are fixed
	// because more clusters at once would miss their time limits on a small machine.
	"system": {
		{
			// Some of these tests assert time limits, so only stages with the lowest priority run beside them.
			{name: "e2e", packages: []string{"./test/e2e"}, skip: leaderKill, flags: []string{"-count=1", "-short", "-parallel=6"}},
			// The packages start in the order of the list, so test/browser runs beside each of the others in turn.
			{name: "scenarios", packages: system, except: []string{"./test/e2e"}, flags: []string{"-count=1", "-short", "-p=2", "-parallel=4"}},
			// With "race" and "full-state", these stages run every unit test without -short. Some of them have time limits.
			{name: "full-size", packages: allPackages, except: slices.Concat(notUnit, stateMachine), kind: sequential, lessGC: true},
			{name: "computations", packages: computing, run: slices.Concat(longComputations, manyAlerts), lessGC: true},
		},
		{
			{name: "virtual", packages: virtual, background: true, lessGC: true},
			{name: "full-state", packages: stateMachine, background: true, lessGC: true},
		},
	},
	// The long suites of the Makefile name their own packages and flags.
	"custom": {{{name: "custom"}}},
}
