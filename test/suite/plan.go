package main

import (
	"fmt"
	"runtime"
	"slices"
)

var (
	// allPackages begins with the slowest packages, because packages start in this order.
	allPackages = []string{"./scheduling/executor/proc", "./fsm", "./scheduling/leader", "./transport/httpapi", "./..."}
	// e2e and scenarios are the packages that start real clusters. They build the program themselves, which the cache of
	// test results cannot see, so their stages use -count=1.
	e2e       = []string{"./test/e2e"}
	scenarios = []string{"./test/browser", "./test/chaos", "./test/install", "./test/bench", "./test/machine", "./test/machines", "./test/dashboard"}
	// virtual are the packages that run in virtual time.
	virtual = []string{"./test/sim", "./test/model"}
	// computing are the packages that take minutes at their full size, and do not depend on real time.
	computing = slices.Concat(virtual, []string{"./fsm"})
	// cross are the packages that check the program for other systems.
	cross = []string{"./test/clients"}
	// notUnit are all packages whose tests are not unit tests.
	notUnit = slices.Concat(e2e, scenarios, virtual, cross)
	// mostlySequential are the packages of which the race detector runs only the tests that ask for it.
	mostlySequential = slices.Concat([]string{"./fsm", "./cmd/rota/dist", "./test/arch", "./test/suite"}, notUnit)
)

// suiteOf returns the suite of those tests of a package that name none.
func suiteOf(pkg string) suite {
	switch {
	case slices.Contains([]string{"./test/bench", "./test/machines"}, pkg):
		return long
	case slices.Contains(slices.Concat(e2e, scenarios, cross), pkg):
		return system
	case pkg == "./transport/httpapi/ui/build": // only its tests need esbuild, which takes long to compile
		return system
	}
	return quick
}

// busyProcessors is a flag of go test. Some packages mostly wait, so one more package than processors keeps them all busy.
var busyProcessors = fmt.Sprint("-p=", runtime.GOMAXPROCS(0)+1)

// Real clusters mostly wait, so several of them share two processors. The numbers are fixed because more clusters at once
// would miss their time limits on a small machine. Packages start in the order of their list, so test/browser runs beside
// each of the other scenarios in turn.
var (
	e2eFlags      = []string{"-count=1", "-short", "-parallel=6"}
	scenarioFlags = []string{"-count=1", "-short", "-p=2", "-parallel=4"}
)

// plans holds the lanes of each make target. The first lane has the tests that depend on real time, so only stages with
// the lowest priority run beside it.
var plans = map[string][]lane{
	// No stage of this plan may have a flag that makes the go command compile the tree again.
	"quick": {
		{
			{name: "unit", packages: allPackages, except: notUnit, suite: quick, flags: []string{"-short", busyProcessors}, lessGC: true},
			{name: "cluster", packages: e2e, suite: quick, flags: []string{"-count=1"}},
		},
		// Simulated agents mostly wake each other, which costs less on one processor.
		{{name: "virtual", packages: virtual, suite: quick, flags: []string{"-short", "-cpu=1"}, background: true, lessGC: true}},
	},
	"race": {
		{{name: "race", packages: allPackages, except: notUnit, suite: quick, flags: []string{"-short", busyProcessors}, race: true, lessGC: true}},
	},
	"system": {
		{
			{name: "e2e", packages: e2e, suite: system, flags: e2eFlags},
			{name: "scenarios", packages: scenarios, suite: system, flags: scenarioFlags},
			{name: "unit", packages: allPackages, except: notUnit, suite: system, flags: []string{"-short"}, lessGC: true},
		},
		{
			// The test reads the sources through the go command, which the cache of test results cannot see.
			{name: "cross", packages: cross, suite: system, flags: []string{"-count=1"}, background: true, lessGC: true},
			{name: "virtual", packages: virtual, suite: system, flags: []string{"-short", "-cpu=1"}, background: true, lessGC: true},
		},
	},
	// This plan runs the tests of all suites, and those outside the packages with real clusters at their full size.
	"long": {
		{
			{name: "e2e", packages: e2e, flags: e2eFlags},
			{name: "scenarios", packages: scenarios, flags: scenarioFlags},
			{name: "unit", packages: allPackages, except: slices.Concat(e2e, scenarios, computing), flags: []string{"-count=1"}, lessGC: true},
			{name: "race", packages: allPackages, except: slices.Concat(e2e, scenarios, computing), flags: []string{busyProcessors}, race: true, lessGC: true},
			{name: "race-short", packages: computing, flags: []string{"-short"}, race: true, lessGC: true},
		},
		{
			{name: "computing", packages: computing, background: true, lessGC: true},
		},
	},
	// The other targets of the Makefile name their own packages and flags.
	"custom": {{{name: "custom"}}},
}
